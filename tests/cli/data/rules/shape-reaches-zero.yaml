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
        resources: [{name: cpu}, {name: memory}]
        requestedToCapacityRatio:
          shape:
          - {utilization: 0, score: 0}
          - {utilization: 85, score: 10}
          - {utilization: 100, score: 0}
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
