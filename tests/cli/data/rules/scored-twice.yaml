apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    score:
      enabled:
      - name: TightFit
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
