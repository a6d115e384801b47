# kube-scheduler's MostAllocated with GPUs in the list, for the comparison in the demo.
# tightfit: ignore-file packing-outvoted, packing-samples -- all else is kube-scheduler's default
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
            resources:
              - name: cpu
                weight: 1
              - name: memory
                weight: 1
              - name: nvidia.com/gpu
                weight: 1
