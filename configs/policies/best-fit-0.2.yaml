# Goal: fewer nodes, and room for large pods. For clusters without GPUs.
# The node with the least free resources after placing the pod wins, so a small pod goes to a small
# node. Set largestNode to the size of your largest nodes. If it is much larger, all nodes score alike.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
  - plugins:
      preScore:
        enabled:
          - name: TightFit
        disabled:
          - name: NodeResourcesFit
      score:
        enabled:
          - name: TightFit
            weight: 10
        disabled:
          - name: NodeResourcesFit
    pluginConfig:
      - name: TightFit
        args:
          apiVersion: tightfit.dev/v1alpha1
          kind: TightFitArgs
          scoringStrategy:
            type: BestFit
            resources:
              - name: cpu
                largestNode: 64
              - name: memory
                largestNode: 256Gi
