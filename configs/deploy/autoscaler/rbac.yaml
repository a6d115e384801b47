# The permissions of kube-controller-manager's autoscaler, from the cluster's own role, and four more.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tightfit-autoscaler
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tightfit-autoscaler
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:controller:horizontal-pod-autoscaler
subjects:
  - kind: ServiceAccount
    name: tightfit-autoscaler
    namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tightfit-autoscaler
rules:
  # Scales from a cache. Without this each sync asks the API server, and everything else is the same.
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [list, watch]
  # Only for --dry-run-annotate.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tightfit-autoscaler-more
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: tightfit-autoscaler
subjects:
  - kind: ServiceAccount
    name: tightfit-autoscaler
    namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: tightfit-autoscaler
  namespace: kube-system
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [tightfit-autoscaler]
    verbs: [get, update]
  # Which kube-controller-manager leads. Not needed with --take-over.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [kube-controller-manager]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: tightfit-autoscaler
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: tightfit-autoscaler
subjects:
  - kind: ServiceAccount
    name: tightfit-autoscaler
    namespace: kube-system
