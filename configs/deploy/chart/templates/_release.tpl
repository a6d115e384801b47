{{- /* The name of objects outside the release's namespace. Releases in two namespaces may have one name. */ -}}
{{- define "tightfit.clusterWideName" -}}
{{- .Release.Name }}{{ if ne .Release.Namespace "kube-system" }}.{{ .Release.Namespace }}{{ end -}}
{{- end }}

{{- /* routing.pods, or nothing if no pod is routed. `helm upgrade --reuse-values` may leave newer values unset. */ -}}
{{- define "tightfit.routedPods" -}}
{{- $pods := (.Values.routing).pods | default "none" -}}
{{- if ne $pods "none" }}{{ $pods }}{{ end -}}
{{- end }}

{{- /* The resources that routing.pods=resources looks for, as a list in JSON and CEL. */ -}}
{{- define "tightfit.routedResources" -}}
{{- .Values.routing.resources | default (list (include "tightfit.gpuResource" .)) | toJson -}}
{{- end }}

{{- /* The namespaces whose pods are never routed, as a list in JSON. */ -}}
{{- define "tightfit.unroutedNamespaces" -}}
{{- concat (list "kube-system" .Release.Namespace) (.Values.routing.exceptNamespaces | default list) | uniq | toJson -}}
{{- end }}

{{- /* The namespaces that EKS, AKS, GKE and OpenShift manage, as a regular expression. `suggest` has the same list. */ -}}
{{- define "tightfit.providerNamespaces" -}}
{{- list "amazon-cloudwatch" "amazon-guardduty"
  "aks-command" "aks-istio-.*" "app-routing-system" "calico-system" "gatekeeper-system" "tigera-operator"
  "config-management-.*" "gke-connect" "gke-gmp-system" "gke-managed-.*" "gke-mcs" "gmp-system"
  "openshift" "openshift-.*" | join "|" -}}
{{- end }}

{{- /* Not empty if the running replicas serve the routed name, but are of a chart that did not label them with it. */ -}}
{{- define "tightfit.servesWithoutLabel" -}}
{{- $labels := lookup "apps/v1" "Deployment" .Release.Namespace .Release.Name | dig "spec" "template" "metadata" "labels" dict -}}
{{- if and $labels (not (hasKey $labels "tightfit.dev/serves")) -}}
  {{- $map := lookup "v1" "ConfigMap" .Release.Namespace (print .Release.Name "-config") -}}
  {{- range (dig "data" "scheduler-config.yaml" "" $map | fromYaml).profiles -}}
    {{- if eq (toString .schedulerName) (include "tightfit.schedulerName" $) }}true{{ end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- /* An expression in CEL: whether the pod requests a resource of the given list. */ -}}
{{- define "tightfit.requestsOneOf" -}}
(object.spec.containers + object.spec.?initContainers.orValue([])).exists(c,
{{ . }}.exists(name,
name in c.?resources.?requests.orValue({}) || name in c.?resources.?limits.orValue({})))
{{- end }}

{{- /* gke, openshift or other. */ -}}
{{- define "tightfit.platform" -}}
{{- if .Values.platform }}{{ .Values.platform }}
{{- else if contains "-gke." .Capabilities.KubeVersion.Version }}gke
{{- else if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}openshift
{{- else }}other
{{- end -}}
{{- end }}

{{- /* The container's resources. docs/chart.md#memory has the measurement behind the request. */ -}}
{{- define "tightfit.resources" -}}
{{- $resources := deepCopy (.Values.resources | default dict) -}}
{{- with .Values.clusterSize -}}
  {{- $mebibytes := add 128 (div (add (mul 128 .nodes) (mul 50 .pods) 1023) 1024) -}}
  {{- $resources = mergeOverwrite $resources (dict "requests" (dict "memory" (printf "%dMi" $mebibytes))) -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end }}
