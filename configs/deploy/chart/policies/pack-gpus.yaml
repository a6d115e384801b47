# Goal: a GPU cluster that can be filled completely.
# The node with the least free resources after placing the pod wins, and free GPUs keep CPU and memory.
# In a simulation of the OpenB trace 95 % of the GPUs are allocated in the end, and 90 % with
# MostAllocated (docs/policies.md). Set largestNode to the size of your largest nodes.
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
          scoringStrategy:
            type: BestFit
            resources:
              - name: cpu
                largestNode: 96
              - name: nvidia.com/gpu
                largestNode: 8
              - name: nvidia.com/gpu
                type: Pairing
                weight: 2
          scarceResources:
            - name: nvidia.com/gpu
              weight: 6
          # GPUs from a DRA driver count like those of a device plugin. Without this class nothing changes.
          deviceClasses:
            - name: gpu.nvidia.com
              resource: nvidia.com/gpu
