{{- /* With one replica it blocks drains. That is right only where no other scheduler could place the next pod. */ -}}
{{- if and (ne (toString .Values.podDisruptionBudget) "false") (or (gt (int .Values.replicas) 1) (include "tightfit.isReplacement" .)) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
spec:
  minAvailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .Release.Name }}
{{- end }}
