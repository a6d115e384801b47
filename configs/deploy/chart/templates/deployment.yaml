{{- $config := include "config" . | fromYaml -}}
{{- $stock := include "tightfit.isStock" . -}}
{{- if $stock }}{{ include "tightfit.checkStock" . }}{{ else }}{{ include "tightfit.checkAge" . }}{{ end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicas }}
  {{- if $config.leaderElection.leaderElect }}
  # The last old replica stops as soon as a new one is Ready. Otherwise it could keep the Lease while
  # pods are routed to a name that only the new one serves.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: {{ max 0 (sub (int .Values.replicas) 1) }}
  {{- /* A replacement must stay until it has placed its successor. */}}
  {{- else if not (include "tightfit.isReplacement" .) }}
  # Without a leader, the old pod has to stop first.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .Release.Name }}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ .Release.Name }}
        # No release routes the pods of another.
        tightfit.dev/scheduler: default-scheduler
        tightfit.dev/serves: {{ include "tightfit.serves" . }}
        {{- if $stock }}
        tightfit.dev/image: stock
        {{- end }}
      annotations:
        checksum/config: {{ include "config" . | sha256sum }}
        {{- /* A kubelet would write a changed ConfigMap into the old pods, which must survive a failed upgrade. */}}
        tightfit.dev/scheduler-config: |
          {{- include "config" . | nindent 10 }}
    spec:
      serviceAccountName: {{ .Release.Name }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations: {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- with .Values.affinity }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if not (hasKey (.Values.affinity | default dict) "podAntiAffinity") }}
        # Only preferred, so that it can be installed and updated where one node is eligible.
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: {{ .Release.Name }}
                matchLabelKeys: [pod-template-hash]
        {{- end }}
      securityContext:
        runAsNonRoot: true
        {{- /* OpenShift gives a pod an id from its namespace's range and refuses others, except in these namespaces. */}}
        {{- if or (ne (include "tightfit.platform" .) "openshift") (has .Release.Namespace (list "default" "kube-public" "kube-system" "openshift" "openshift-infra" "openshift-node")) }}
        runAsUser: 65532
        runAsGroup: 65532
        {{- end }}
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: tightfit-scheduler
          image: {{ include "tightfit.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- if $stock }}
          command: [kube-scheduler]
          {{- end }}
          args:
            - --config=/etc/tightfit/scheduler-config.yaml
            {{- if and (not $stock) (eq (toString .Values.replaceSpreadAndAffinity) "false") }}
            - --tightfit-replace-spread-and-affinity=false
            {{- end }}
            {{- with include "tightfit.cycle" . }}
            - --tightfit-cycle={{ . }}
            {{- end }}
            {{- with .Values.args }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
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
              {{- /* A standby that delays its cache would never be Ready, and no rollout would end. */}}
              path: /readyz{{ if $config.delayCacheUntilActive }}?exclude=sched-handler-sync{{ end }}
              port: https
            periodSeconds: 1
            timeoutSeconds: 15
            failureThreshold: 3
          resources: {{- include "tightfit.resources" . | nindent 12 }}
          volumeMounts:
            - name: config
              mountPath: /etc/tightfit
              readOnly: true
      volumes:
        - name: config
          downwardAPI:
            items:
              - path: scheduler-config.yaml
                fieldRef:
                  fieldPath: metadata.annotations['tightfit.dev/scheduler-config']
