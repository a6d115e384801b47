apiVersion: v1
kind: ConfigMap
metadata: {name: packer}
data:
  config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    leaderElection: {resourceName: packer}
    profiles: [{schedulerName: packer}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: packer}
spec:
  template:
    spec:
      serviceAccountName: packer
      volumes: [{name: config, configMap: {name: packer}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: packer}
subjects: [{kind: ServiceAccount, name: packer}]
roleRef: {kind: ClusterRole, name: "system:kube-scheduler"}
