version: v1alpha1
cluster:
  scheduler:
    config:
      percentageOfNodesToScore: 101
