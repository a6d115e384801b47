apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: ""}
leaderElection: {resourceName: packing}
profiles:
- schedulerName: default-scheduler
- schedulerName: packing
