apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    score:
      enabled: [{name: NodeResourcesFit, weight: 0}]
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
