apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
  - plugins:
      score:
        enabled: [{name: NodeResourcesFit, weight: 5}]
    pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: RequestedToCapacityRatio
            resources: [{name: intel.com/foo, weight: 5}, {name: memory, weight: 1}, {name: cpu, weight: 3}]
            requestedToCapacityRatio:
              shape: [{utilization: 0, score: 1}, {utilization: 20, score: 2}, {utilization: 100, score: 10}]
