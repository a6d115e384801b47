# A kubeadm patch (--patches): kube-scheduler's static pod with tightfit's image.
apiVersion: v1
kind: Pod
metadata:
  name: kube-scheduler
  namespace: kube-system
spec:
  containers:
    - name: kube-scheduler
      image: tightfit-scheduler:0.4.0-k8s1.37
