apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - name: NodeResourcesFit
    args:
      scoringStrategy:
        type: MostAllocated
        resources:
        - name: cpu
        - name: nvidia.com/gpus
        - name: example.com/fpga
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
