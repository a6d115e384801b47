apiVersion: tightfit.dev/v1alpha1
kind: TightFitArgs
scoringStrategy:
  type: LeastAllocated
  resources:
  - {name: cpu}
  - {name: memory}
  - {name: nvidia.com/gpu, weight: 3, type: MostAllocated}
