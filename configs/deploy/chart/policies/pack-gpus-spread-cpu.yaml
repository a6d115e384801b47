# Goal: GPU nodes and CPU nodes in one cluster without taints, with GPUs free for pods that need them.
# Pods with a GPU are packed as by pack-gpus. All other pods spread, and use nodes with free GPUs last.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 100
profiles:
  - plugins:
      # What a pod or a node asks for counts before packing, so these have 100 times their usual weights.
      multiPoint:
        enabled:
          - {name: TaintToleration, weight: 300}
          - {name: NodeAffinity, weight: 200}
          - {name: PodTopologySpread, weight: 200}
          - {name: InterPodAffinity, weight: 200}
          - {name: DynamicResources, weight: 200}
      preScore:
        enabled: [{name: TightFit}]
        disabled: [{name: NodeResourcesFit}]
      # With this weight, ImageLocality and NodeResourcesBalancedAllocation cannot outvote replicaLimits.
      score:
        enabled: [{name: TightFit, weight: 20}]
        disabled: [{name: NodeResourcesFit}]
    pluginConfig:
      # replicaLimits take the place of default spreading.
      - name: PodTopologySpread
        args: {defaultingType: List, defaultConstraints: []}
      # NodeResourcesFit scores the placements of pod groups, by these resources.
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
            resources: [{name: cpu}, {name: memory}, {name: nvidia.com/gpu}, {name: amd.com/gpu}]
      - name: TightFit
        args:
          apiVersion: tightfit.dev/v1alpha1
          kind: TightFitArgs
          replicaLimits:
            - {topologyKey: kubernetes.io/hostname, maxPercent: 50}
            - {topologyKey: topology.kubernetes.io/zone, maxPercent: 50}
          # This strategy and the scarce resources are for pods without a GPU.
          scoringStrategy:
            type: LeastAllocated
            resources:
              - {name: cpu}
              - {name: memory}
          scarceResources:
            - {name: nvidia.com/*, weight: 3}
            - {name: amd.com/gpu, weight: 3}
          ignoreAbsentResources: true
          # Each kind of GPU has a rule, so that the other kinds do not dilute its score.
          rules:
            - requests: nvidia.com/gpu
              scarceResources: []
              scoringStrategy:
                type: BestFit
                resources:
                  - {name: cpu, weight: 2}
                  - {name: memory}
                  - {name: nvidia.com/gpu, weight: 8}
                  - {name: nvidia.com/gpu, type: Pairing, weight: 6}
            - requests: amd.com/gpu
              scarceResources: []
              scoringStrategy:
                type: BestFit
                resources:
                  - {name: cpu, weight: 2}
                  - {name: memory}
                  - {name: amd.com/gpu, weight: 8}
                  - {name: amd.com/gpu, type: Pairing, weight: 6}
            - requests: nvidia.com/mig-*
              scarceResources: []
              scoringStrategy:
                type: BestFit
                resources:
                  - {name: cpu, weight: 2}
                  - {name: memory}
                  - {name: nvidia.com/mig-*, weight: 8}
                  - {name: nvidia.com/mig-*, type: Pairing, weight: 6}
            - requests: nvidia.com/*
              scarceResources: []
              scoringStrategy:
                type: BestFit
                resources:
                  - {name: cpu, weight: 2}
                  - {name: memory}
                  - {name: nvidia.com/*, weight: 8}
                  - {name: nvidia.com/*, type: Pairing, weight: 6}
          # GPUs from a DRA driver count like those of a device plugin.
          deviceClasses:
            - {name: gpu.nvidia.com, resource: nvidia.com/gpu}
            - {name: mig.nvidia.com, resource: nvidia.com/mig-device}
            - {name: gpu.amd.com, resource: amd.com/gpu}
          # These labels name a node's GPU model.
          scarceNodeLabels:
            - nvidia.com/gpu.product
            - amd.com/gpu.product-name
            - cloud.google.com/gke-accelerator
            - k8s.amazonaws.com/accelerator
            - karpenter.k8s.aws/instance-gpu-name
