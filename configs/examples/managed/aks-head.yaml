# Append a KubeSchedulerConfiguration, indented by four spaces. AKS requires this name.
apiVersion: aks.azure.com/v1alpha1
kind: SchedulerConfiguration
metadata:
  name: upstream
spec:
  rawConfig: |
