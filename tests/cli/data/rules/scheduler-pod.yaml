# The static pod of a kube-scheduler that loads no configuration.
apiVersion: v1
kind: Pod
metadata:
  name: kube-scheduler-cp
  namespace: kube-system
  annotations:
    kubernetes.io/config.mirror: "1"
spec:
  nodeName: cp
  containers:
    - name: kube-scheduler
      image: registry.k8s.io/kube-scheduler:v1.37.0
      command: [kube-scheduler, --kubeconfig=/etc/kubernetes/scheduler.conf]
