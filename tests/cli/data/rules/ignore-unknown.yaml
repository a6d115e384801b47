apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
parallelism: 16  # tightfit: ignore wait-zero -- because
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
