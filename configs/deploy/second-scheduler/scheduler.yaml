# Generated from configs/deploy/chart by `UPDATE=1 go test` in tests/helm: do not edit.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tightfit-scheduler
  namespace: kube-system
  labels:
    app.kubernetes.io/name: tightfit-scheduler
spec:
  replicas: 2
  # The last old replica stops as soon as a new one is Ready. Otherwise it could keep the Lease while
  # pods are routed to a name that only the new one serves.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: tightfit-scheduler
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tightfit-scheduler
        # No release routes the pods of another.
        tightfit.dev/scheduler: default-scheduler
        tightfit.dev/serves: "tightfit"
    spec:
      serviceAccountName: tightfit-scheduler
      priorityClassName: system-node-critical
      affinity:
        # Only preferred, so that it can be installed and updated where one node is eligible.
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: tightfit-scheduler
                matchLabelKeys: [pod-template-hash]
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: tightfit-scheduler
          image: tightfit-scheduler:0.4.0-k8s1.37
          imagePullPolicy: IfNotPresent
          args:
            - --config=/etc/tightfit/scheduler-config.yaml
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          ports:
            - name: https
              containerPort: 10259
          # The timings are kubeadm's: a scheduler that is busy must not be killed.
          startupProbe:
            httpGet:
              scheme: HTTPS
              path: /livez
              port: https
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 15
            failureThreshold: 24
          livenessProbe:
            httpGet:
              scheme: HTTPS
              path: /livez
              port: https
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 15
            failureThreshold: 8
          readinessProbe:
            httpGet:
              scheme: HTTPS
              path: /readyz
              port: https
            periodSeconds: 1
            timeoutSeconds: 15
            failureThreshold: 3
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
          volumeMounts:
            - name: config
              mountPath: /etc/tightfit
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: tightfit-scheduler-config
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tightfit-scheduler
  namespace: kube-system
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: tightfit-scheduler
---
# The permissions of kube-scheduler, from the cluster's own roles, and one for the Lease.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tightfit-scheduler
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tightfit-scheduler
  annotations:
    tightfit.dev/scheduler-names: "tightfit"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:kube-scheduler
subjects:
  - kind: ServiceAccount
    name: tightfit-scheduler
    namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tightfit-scheduler-volumes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:volume-scheduler
subjects:
  - kind: ServiceAccount
    name: tightfit-scheduler
    namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: tightfit-scheduler-authentication-reader
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: extension-apiserver-authentication-reader
subjects:
  - kind: ServiceAccount
    name: tightfit-scheduler
    namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: tightfit-scheduler-lease
  namespace: kube-system
rules:
  # system:kube-scheduler may create Leases, but use only the one named kube-scheduler.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [tightfit-scheduler]
    verbs: [get, update, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: tightfit-scheduler-lease
  namespace: kube-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: tightfit-scheduler-lease
subjects:
  - kind: ServiceAccount
    name: tightfit-scheduler
    namespace: kube-system
