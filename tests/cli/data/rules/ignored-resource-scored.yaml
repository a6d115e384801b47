apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - name: NodeResourcesFit
    args:
      ignoredResources: [example.com/foo]
      scoringStrategy:
        type: LeastAllocated
        resources: [{name: example.com/foo, weight: 1}]
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
