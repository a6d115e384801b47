# Goal: few nodes, but none completely full. This file also works with kube-scheduler.
# A node scores higher the closer it is to 80 %. In the example of docs/cli/compare.md, 7 of 12 nodes stay
# in use, as with pack-nodes.
# tightfit: ignore-file shape-starts-at-zero, shape-falls -- as it is meant
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
  - plugins:
      score:
        enabled:
          - name: NodeResourcesFit
            weight: 5
    pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: RequestedToCapacityRatio
            resources:
              - name: cpu
                weight: 1
              - name: memory
                weight: 1
            requestedToCapacityRatio:
              shape:
                - utilization: 0
                  score: 0
                - utilization: 80
                  score: 10
                - utilization: 100
                  score: 1
