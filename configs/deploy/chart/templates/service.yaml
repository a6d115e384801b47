{{- /* Its EndpointSlices tell Prometheus and the routing policy where the replicas are, and which are Ready.
It selects only those that serve the routed name, because an upgrade may change that name and then fail. */ -}}
{{- if or .Values.serviceMonitor.enabled (include "tightfit.routedPods" .) }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: {{ .Release.Name }}
    tightfit.dev/serves: {{ include "tightfit.serves" . }}
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: {{ .Release.Name }}
    {{- if not (include "tightfit.servesWithoutLabel" .) }}
    tightfit.dev/serves: {{ include "tightfit.serves" . }}
    {{- end }}
  ports:
    - name: https
      port: 10259
{{- end }}
