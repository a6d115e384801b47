# The autoscaler instead of the one in kube-controller-manager: see docs/autoscaler.md, also for the order
# of the steps. For a dry run add --dry-run to the arguments.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tightfit-autoscaler
  namespace: kube-system
  labels:
    app.kubernetes.io/name: tightfit-autoscaler
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: tightfit-autoscaler
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tightfit-autoscaler
    spec:
      serviceAccountName: tightfit-autoscaler
      priorityClassName: system-cluster-critical
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: tightfit-autoscaler
          image: tightfit-autoscaler:0.4.0
          imagePullPolicy: IfNotPresent
          args:
            - --record=/var/lib/tightfit/decisions.jsonl
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          ports:
            - name: http
              containerPort: 10269
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
          volumeMounts:
            - name: record
              mountPath: /var/lib/tightfit
      volumes:
        - name: record
          emptyDir:
            sizeLimit: 1Gi
