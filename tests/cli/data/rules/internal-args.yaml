apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - name: InterPodAffinity
    args:
      apiVersion: kubescheduler.config.k8s.io/__internal
      HardPodAffinityWeight: 5
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
