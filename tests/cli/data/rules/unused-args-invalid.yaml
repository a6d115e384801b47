apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    multiPoint:
      disabled: [{name: NodeResourcesFit}]
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: Most
        resources: [{name: cpu, weight: 500}]
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
