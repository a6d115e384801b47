apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    filter:
      enabled: [{name: NodeResourcesFit, weight: 5}]
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
