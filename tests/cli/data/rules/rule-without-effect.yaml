apiVersion: tightfit.dev/v1alpha1
kind: TightFitArgs
rules:
- {requests: "nvidia.com/*", scoringStrategy: {type: MostAllocated}}
- {requests: nvidia.com/gpu, namespace: research, scoringStrategy: {type: LeastAllocated}}
