apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    multiPoint:
      enabled:
      - name: TightFitDeletionCost
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
