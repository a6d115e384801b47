# Goal: GPU nodes and CPU nodes in one cluster without taints, with GPUs free for pods that need them.
# Pods that request a GPU pack the GPU nodes. All others spread, and use GPU nodes last.
# In a simulation of a mixed cluster over five days, 1 % of the requested GPU-hours are refused. With
# kube-scheduler's default it is half of them (docs/policies.md).
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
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
      # It scores the placements of pod groups, by these resources.
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
            resources:
              - name: cpu
              - name: memory
              - name: nvidia.com/gpu
      - name: TightFit
        args:
          apiVersion: tightfit.dev/v1alpha1
          kind: TightFitArgs
          rules:
            - requests: nvidia.com/gpu
              scoringStrategy:
                type: MostAllocated
                resources:
                  - name: cpu
                  - name: memory
                  - name: nvidia.com/gpu
          scoringStrategy:
            type: LeastAllocated
            resources:
              - name: cpu
              - name: memory
          scarceResources:
            - name: nvidia.com/gpu
              weight: 3
          # GPUs from a DRA driver count like those of a device plugin. Without this class nothing changes.
          deviceClasses:
            - name: gpu.nvidia.com
              resource: nvidia.com/gpu
