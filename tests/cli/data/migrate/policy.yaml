# Packing, from a guide of 2018.
kind: Policy
apiVersion: v1
priorities:
- {name: MostRequestedPriority, weight: 4}
- {name: InterPodAffinityPriority, weight: 2}
- {name: EvenPodsSpreadPriority, weight: 1}
- {name: NodeAffinityPriority, weight: 1}
- {name: FastestFirst, weight: 1}
hardPodAffinitySymmetricWeight: 7
