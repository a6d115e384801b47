apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins:
    score: {disabled: [{name: NodePorts}]}
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
