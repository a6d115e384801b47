apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- plugins: {score: {enabled: [{name: NodeResourcesFitPlus, weight: 2}]}}
  pluginConfig:
  - name: NodeResourcesFitPlus
    args: {resources: {cpu: {type: MostAllocated}}}
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
