{{- /* Kubernetes' own FlowSchemas give these levels to kube-scheduler and to the accounts of kube-system. */ -}}
{{- if and (ne (toString .Values.flowSchemas) "false") (ne .Release.Namespace "kube-system") }}
{{- range $level, $precedence := dict "leader-election" 150 "workload-high" 850 }}
{{- $forLease := eq $level "leader-election" }}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: {{ include "tightfit.clusterWideName" $ }}-{{ $level }}
spec:
  matchingPrecedence: {{ $precedence }}
  priorityLevelConfiguration:
    name: {{ $level }}
  distinguisherMethod:
    type: {{ ternary "ByUser" "ByNamespace" $forLease }}
  rules:
    - subjects:
        - kind: ServiceAccount
          serviceAccount:
            name: {{ $.Release.Name }}
            namespace: {{ $.Release.Namespace }}
      resourceRules:
        {{- if $forLease }}
        - apiGroups: [coordination.k8s.io]
          resources: [leases]
          verbs: [get, create, update]
          namespaces: ["*"]
        {{- else }}
        - apiGroups: ["*"]
          resources: ["*"]
          verbs: ["*"]
          namespaces: ["*"]
          clusterScope: true
      nonResourceRules:
        - nonResourceURLs: ["*"]
          verbs: ["*"]
        {{- end }}
{{- end }}
{{- end }}
