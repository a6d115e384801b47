apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
- plugins:
    multiPoint:
      disabled: [{name: PodTopologySpread}, {name: NodeResourcesBalancedAllocation}]
  pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: RequestedToCapacityRatio
        resources: [{name: cpu}]
        requestedToCapacityRatio:
          shape:
          - {utilization: 0, score: 1}
          - {utilization: 50, score: 10}
          - {utilization: 100, score: 10}
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
