{{- /* Not empty if a profile takes the pods of the cluster's own scheduler. */ -}}
{{- define "tightfit.isReplacement" -}}
{{- range .Values.config.profiles | default (list dict) }}
{{- if eq (.schedulerName | default "default-scheduler") "default-scheduler" }}true{{ end }}
{{- end }}
{{- end }}

{{- /* The whole KubeSchedulerConfiguration. What the values say goes first.
Schedulers for the same pods must share a Lease, and those for different pods must not. */ -}}
{{- define "config" -}}
{{- $replacement := ne (include "tightfit.isReplacement" .) "" -}}
{{- $given := .Values.config.leaderElection | default dict -}}
{{- $name := coalesce $given.resourceName .Values.lease (ternary "kube-scheduler" .Release.Name $replacement) -}}
{{- $namespace := $given.resourceNamespace | default (ternary "kube-system" .Release.Namespace (and $replacement (eq $name "kube-scheduler"))) -}}
{{- if and (not $replacement) (eq $name "kube-scheduler") (eq $namespace "kube-system") -}}
{{- fail "lease: kube-system/kube-scheduler belongs to the cluster's scheduler, but no profile is named default-scheduler; choose another lease" -}}
{{- end -}}
{{- if and $replacement (or (ne $name "kube-scheduler") (ne $namespace "kube-system")) (not $given.resourceName) -}}
{{- fail "lease: with a Lease of its own, a default-scheduler profile is active beside the cluster's scheduler; remove it, or name that scheduler's Lease in config.leaderElection.resourceName and resourceNamespace" -}}
{{- end -}}
{{- if eq (toString $given.leaderElect) "false" -}}
{{- fail "config.leaderElection.leaderElect: must be true, or two pods are active during a rollout" -}}
{{- end -}}
{{- range .Values.args -}}
{{- if regexMatch "^--leader-elect(=|-resource-name|$)" (toString .) -}}
{{- if not (regexMatch "^--leader-elect(=true)?$" (toString .)) -}}
{{- fail (printf "args: %s could leave two schedulers active; name a Lease in config.leaderElection" .) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $config := deepCopy .Values.config -}}
{{- if not (or $replacement (hasKey $config "percentageOfNodesToScore")) -}}
{{- $_ := set $config "percentageOfNodesToScore" 100 -}}
{{- end -}}
{{- $lease := dict "leaderElect" true "resourceName" $name "resourceNamespace" $namespace -}}
{{- merge $config (dict "apiVersion" "kubescheduler.config.k8s.io/v1" "kind" "KubeSchedulerConfiguration" "leaderElection" $lease) | toYaml }}
{{- end }}
