apiVersion: tightfit.dev/v1alpha1
kind: TightFitArgs
scoringStrategy:
  type: BestFit
  resources:
  - {name: cpu, largestNode: 64}
  - {name: memory, largestNode: 4Ti}
