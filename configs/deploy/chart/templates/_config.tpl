{{- /* The configuration's leaderElection. Flags go first, as they do in kube-scheduler, and then the values.
Schedulers for the same pods must share a Lease, and those for different pods must not. */ -}}
{{- define "tightfit.leaderElection" -}}
{{- $replacement := ne (include "tightfit.isReplacement" .) "" -}}
{{- $given := deepCopy (.Values.config.leaderElection | default dict) -}}
{{- range .Values.args -}}
  {{- $flag := splitn "=" 2 . -}}
  {{- $name := replace "_" "-" $flag._0 -}}
  {{- if eq $name "--leader-elect" -}}
    {{- $_ := set $given "leaderElect" (not (has (lower (toString $flag._1)) (list "false" "f" "0"))) -}}
  {{- else if eq $name "--leader-elect-resource-name" -}}
    {{- $_ := set $given "resourceName" (required (printf "args: %s needs =NAME" $name) $flag._1) -}}
  {{- else if eq $name "--leader-elect-resource-namespace" -}}
    {{- $_ := set $given "resourceNamespace" (required (printf "args: %s needs =NAME" $name) $flag._1) -}}
  {{- end -}}
{{- end -}}
{{- $elects := ne (toString $given.leaderElect) "false" -}}
{{- $name := coalesce $given.resourceName .Values.lease (ternary "kube-scheduler" .Release.Name $replacement) -}}
{{- $namespace := $given.resourceNamespace | default (ternary "kube-system" .Release.Namespace (and $replacement (eq $name "kube-scheduler"))) -}}
{{- $ofCluster := and (eq $name "kube-scheduler") (eq $namespace "kube-system") -}}
{{- if and (not $elects) (gt (int .Values.replicas) 1) -}}
  {{- fail "replicas: without leader election all replicas are active and overfill nodes; set replicas to 1, or remove leaderElect: false and --leader-elect=false" -}}
{{- end -}}
{{- if and $elects $ofCluster (not $replacement) -}}
  {{- fail "lease: kube-system/kube-scheduler belongs to the cluster's scheduler, but no profile is named default-scheduler; choose another lease" -}}
{{- end -}}
{{- if and $elects $replacement (not $ofCluster) (not $given.resourceName) -}}
  {{- fail "lease: with a Lease of its own, a default-scheduler profile is active beside the cluster's scheduler; remove it, or name that scheduler's Lease in config.leaderElection.resourceName and resourceNamespace" -}}
{{- end -}}
{{- mergeOverwrite $given (dict "leaderElect" $elects "resourceName" $name "resourceNamespace" $namespace) | toYaml -}}
{{- end }}

{{- /* The whole KubeSchedulerConfiguration. What the values say goes first. */ -}}
{{- define "config" -}}
{{- $config := include "tightfit.scheduling" . | fromYaml -}}
{{- if not (or (include "tightfit.isReplacement" .) (hasKey $config "percentageOfNodesToScore")) -}}
  {{- $_ := set $config "percentageOfNodesToScore" 100 -}}
{{- end -}}
{{- $_ := set $config "leaderElection" (include "tightfit.leaderElection" . | fromYaml) -}}
{{- merge $config (dict "apiVersion" "kubescheduler.config.k8s.io/v1" "kind" "KubeSchedulerConfiguration") | toYaml }}
{{- end }}

{{- /* Who chooses the nodes; empty for kube-scheduler. The native cycle looks at all nodes, so unless it is asked for,
it must not take over a profile that looks at a sample. */ -}}
{{- define "tightfit.cycle" -}}
{{- $config := include "config" . | fromYaml -}}
{{- $native := and (ne (.Values.policy | default "") "") (not (include "tightfit.isStock" .)) -}}
{{- range $config.profiles -}}
  {{- if ne (int (dig "percentageOfNodesToScore" $config.percentageOfNodesToScore .)) 100 }}{{ $native = false }}{{ end -}}
{{- end -}}
{{- /* YAML reads a bare off as false. */ -}}
{{- if not (has (toString .Values.cycle) (list "off" "false")) }}{{ .Values.cycle | default (ternary "native" "" $native) }}{{ end -}}
{{- end }}

{{- /* The ConfigMap's present text, if pods of a chart before 0.4.0 still start from it. It must stay as it is. */ -}}
{{- define "tightfit.mountedConfig" -}}
{{- $name := print .Release.Name "-config" -}}
{{- $isMounted := false -}}
{{- range (lookup "apps/v1" "ReplicaSet" .Release.Namespace "").items -}}
  {{- if .spec.replicas -}}
    {{- range .spec.template.spec.volumes }}{{ if eq (dig "configMap" "name" "" .) $name }}{{ $isMounted = true }}{{ end }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- with and $isMounted (lookup "v1" "ConfigMap" .Release.Namespace $name | dig "data" "scheduler-config.yaml" "") -}}
  {{- $note := "# This is a former revision's file. Newer pods read their annotation tightfit.dev/scheduler-config.\n" -}}
  {{- print $note (trimPrefix $note . | trim) -}}
{{- end -}}
{{- end }}
