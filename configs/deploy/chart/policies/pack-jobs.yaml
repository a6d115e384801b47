# Goal: fewer nodes for CI and batch jobs, while services stay spread as they are today.
# Pods of ReplicaSets, StatefulSets and ReplicationControllers keep kube-scheduler's default scoring. All other
# pods are packed: those of Jobs, of the runners of CI systems, of Spark and of workflows.
# docs/tasks/ci-and-batch.md has the saving and its price on a public trace.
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
        disabled:
          - name: NodeResourcesFit
    pluginConfig:
      - name: TightFit
        args:
          apiVersion: tightfit.dev/v1alpha1
          kind: TightFitArgs
          rules:
            - ownerKind: ReplicaSet
              scoringStrategy:
                type: LeastAllocated
            - ownerKind: StatefulSet
              scoringStrategy:
                type: LeastAllocated
            - ownerKind: ReplicationController
              scoringStrategy:
                type: LeastAllocated
          scoringStrategy:
            type: MostAllocated
