# A policy for the descheduler (0.36) beside a scheduler that packs. HighNodeUtilization evicts the pods of nodes
# that are little used. It does not know where they will go, so it evicts a pod that comes back in every pass.
# Do not use it with pack-gpus-spread-cpu, pack-jobs or least-allocated, which spread pods on purpose.
apiVersion: descheduler/v1alpha2
kind: DeschedulerPolicy
# Leave out GPU nodes: they look idle by cpu and memory, and their last pod has nowhere else to go.
# Use a label that your GPU nodes have.
nodeSelector: "!nvidia.com/gpu.product"
profiles:
  - name: pack
    plugins:
      balance:
        enabled: [HighNodeUtilization]
    pluginConfig:
      - name: DefaultEvictor
        args:
          nodeFit: true
          # A pod that comes back in spite of the other settings is evicted at most once a day.
          minPodAge: 24h
      - name: HighNodeUtilization
        args:
          thresholds: {cpu: 40, memory: 40}
          # Packing can leave one node partly filled in each zone of each pool. Set this to their number.
          # Empty nodes count too, so a node autoscaler must remove them.
          numberOfNodes: 3
          # List all namespaces whose pods go to a scheduler that spreads.
          evictableNamespaces:
            exclude: [kube-system]
