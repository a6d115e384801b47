apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    filter:
      enabled:
      - name: NodeResourcesFit
        weight: 5
    score:
      enabled:
      - name: NodeResourcesFit
        weight: 0  # tightfit: ignore weight-zero -- read as 1, which is what we want
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: RequestedToCapacityRatio
        resources: [{name: "Gerät, groß"}, {name: cpu}]  # üben
        requestedToCapacityRatio:
          shape: [{utilization: 0, score: 10}, {utilization: 100, score: 2}]
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
