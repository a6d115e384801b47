# Makes kubeadm's static pod read /etc/kubernetes/scheduler/config.yaml (docs/deploy.md).
# For `kubectl patch --local` and for `kubeadm upgrade --patches`.
- op: add
  path: /spec/containers/0/command/-
  value: --config=/etc/kubernetes/scheduler/config.yaml
- op: add
  path: /spec/containers/0/volumeMounts/-
  value: {name: scheduler-config, mountPath: /etc/kubernetes/scheduler, readOnly: true}
- op: add
  path: /spec/volumes/-
  value: {name: scheduler-config, hostPath: {path: /etc/kubernetes/scheduler, type: Directory}}
