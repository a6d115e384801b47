# Goal: that of pack-nodes, where HPAs scale Deployments in and many pods cannot be evicted. A ReplicaSet then
# deletes pods from the youngest nodes first, so that cluster-autoscaler finds them empty.
# This needs tightfit-scheduler. Read docs/scale-in.md first if anything else sets pod-deletion-cost.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
  - plugins:
      score:
        enabled:
          - name: NodeResourcesFit
            weight: 5
      # DefaultBinder comes last, and binds the pods that get no cost.
      bind:
        disabled:
          - name: DefaultBinder
        enabled:
          - name: TightFitDeletionCost
          - name: DefaultBinder
    pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
            resources:
              - name: cpu
                weight: 1
              - name: memory
                weight: 1
