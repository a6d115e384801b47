apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - name: NodeResourcesMostAllocated
    args: {resources: [{name: cpu}]}
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
