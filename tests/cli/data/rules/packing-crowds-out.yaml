apiVersion: tightfit.dev/v1alpha1
kind: TightFitArgs
scoringStrategy:
  type: MostAllocated
