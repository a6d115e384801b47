apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
parallelism: 16  # tightfit: ignore weight-zero, shape-flat -- because
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
