apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: LeastAllocated
        resources: [{name: hugepages}, {name: pods}, {name: cpu}]
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
