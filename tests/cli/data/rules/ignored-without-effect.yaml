apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - name: NodeResourcesFit
    args:
      ignoredResources: [cpu, hugepages-2Mi]
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
