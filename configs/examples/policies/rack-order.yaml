# The stock kube-scheduler fills the racks a, b and c in this order, so that the last ones stay empty for jobs.
# The pods of jobs set schedulerName: jobs, and choose their rack by their own preferred affinities.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
  - schedulerName: default-scheduler
    plugins:
      score:
        enabled: [{name: NodeResourcesFit, weight: 20}, {name: NodeAffinity, weight: 1}]
        # Otherwise the anti-affinity of the jobs would push other pods into the empty racks.
        disabled: [{name: InterPodAffinity}]
    pluginConfig: &packing
      - name: NodeResourcesFit
        args: {scoringStrategy: {type: MostAllocated, resources: [{name: nvidia.com/gpu, weight: 8}, {name: cpu}, {name: memory}]}}
      - name: NodeAffinity
        args:
          addedAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 3, preference: {matchExpressions: [{key: nvidia.com/gpu.clique, operator: In, values: [a]}]}}
              - {weight: 2, preference: {matchExpressions: [{key: nvidia.com/gpu.clique, operator: In, values: [b]}]}}
              - {weight: 1, preference: {matchExpressions: [{key: nvidia.com/gpu.clique, operator: In, values: [c]}]}}
  - schedulerName: jobs
    plugins:
      score:
        enabled: [{name: NodeResourcesFit, weight: 20}, {name: NodeAffinity, weight: 1}, {name: InterPodAffinity, weight: 100}]
    pluginConfig: *packing
