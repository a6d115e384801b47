# Replaces the cluster's own scheduler if that is not a static pod whose image can be changed. It takes
# all pods and shares the Lease with the old scheduler, which takes over if this one stops.
lease: kube-scheduler
config:
  profiles:
    - schedulerName: default-scheduler
nodeSelector:
  node-role.kubernetes.io/control-plane: ""
tolerations:
  - key: node-role.kubernetes.io/control-plane
    operator: Exists
    effect: NoSchedule
