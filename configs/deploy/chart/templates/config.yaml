apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-config
  namespace: {{ .Release.Namespace }}
data:
  scheduler-config.yaml: |
    {{- include "tightfit.mountedConfig" . | default (include "config" .) | nindent 4 }}
  {{- /* The command line reads these keys to know which pods the release will get. */}}
  {{- with $pods := include "tightfit.routedPods" . }}
  routing.pods: {{ $pods }}
  routing.schedulerName: {{ include "tightfit.schedulerName" $ | quote }}
  routing.resources: {{ include "tightfit.routedResources" $ | fromJsonArray | join " " | quote }}
  routing.resourceClaims: {{ $.Values.routing.resourceClaims | default false | quote }}
  routing.exceptNamespaces: {{ include "tightfit.unroutedNamespaces" $ | fromJsonArray | join " " | quote }}
  routing.exceptResources: {{ $.Values.routing.exceptResources | default list | join " " | quote }}
  {{- end }}
