{{- /* Its EndpointSlices tell Prometheus and the routing policy where the replicas are, and which are Ready. */ -}}
{{- if or .Values.serviceMonitor.enabled (include "tightfit.routedPods" .) }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: {{ .Release.Name }}
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: {{ .Release.Name }}
  ports:
    - name: https
      port: 10259
{{- end }}
