apiVersion: tightfit.dev/v1alpha1
kind: TightFitArgs
scoringStrategy: {type: LeastAllocated}
scarceResources: [{name: nvidia.com/gpu, weight: 1}]
