{{- /* GKE admits the system's priority classes outside kube-system only where a ResourceQuota covers them. */ -}}
{{- if and (eq (include "tightfit.platform" .) "gke") (ne .Release.Namespace "kube-system") (hasPrefix "system-" (.Values.priorityClassName | default "")) }}
apiVersion: v1
kind: ResourceQuota
metadata:
  name: {{ .Release.Name }}-critical-pods
  namespace: {{ .Release.Namespace }}
spec:
  hard:
    {{- /* The quota is to admit pods, and must not hold up a rollout or another critical pod of the namespace. */}}
    pods: "1000"
  scopeSelector:
    matchExpressions:
      - scopeName: PriorityClass
        operator: In
        {{- /* After a failed upgrade, the old pods may have the other class. */}}
        values: [system-cluster-critical, system-node-critical]
{{- end }}
