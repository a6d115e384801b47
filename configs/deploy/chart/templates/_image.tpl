{{- /* Not empty if the pods run Kubernetes' own kube-scheduler. */ -}}
{{- define "tightfit.isStock" -}}
{{- if (.Values.stockImage).enabled }}true{{ end -}}
{{- end }}

{{- /* The cluster's minor, such as 37. Providers append a plus to the one that Helm reports. */ -}}
{{- define "tightfit.clusterMinor" -}}
{{- (semver .Capabilities.KubeVersion.Version).Minor -}}
{{- end }}

{{- /* The image with its tag. The tags of ours are those of plugins/image.sh. */ -}}
{{- define "tightfit.image" -}}
{{- if include "tightfit.isStock" . -}}
  {{- /* Without the provider's suffix, as in v1.36.1-eks-1a2b3c. */ -}}
  {{- $version := regexFind `[0-9]+\.[0-9]+\.[0-9]+(-(alpha|beta|rc)\.[0-9]+)?` .Capabilities.KubeVersion.Version -}}
  {{- /* `helm template --kube-version` takes a minor alone. */ -}}
  {{- $version = $version | default (printf "1.%s.0" (include "tightfit.clusterMinor" .)) -}}
  {{- .Values.stockImage.repository | default "registry.k8s.io/kube-scheduler" }}:{{ .Values.stockImage.tag | default (print "v" $version) -}}
{{- else -}}
  {{- $minor := .Values.image.kubernetes | default (print "1." (include "tightfit.clusterMinor" . | int | max 35 | min 38)) -}}
  {{- .Values.image.repository }}:{{ .Values.image.tag | default (printf "%s-k8s%s" .Chart.AppVersion $minor) -}}
{{- end -}}
{{- end }}

{{- /* Fails if the values need more than Kubernetes' own kube-scheduler has, because its pods would crash. */ -}}
{{- define "tightfit.checkStock" -}}
{{- $remedy := "remove it, or set stockImage.enabled=false and use our image" -}}
{{- $inTree := .Files.Get "in-tree-plugins.yaml" | fromYaml -}}
{{- $minor := include "tightfit.clusterMinor" . | int -}}
{{- $source := ternary "config" (print "policy " .Values.policy) (empty .Values.policy) -}}
{{- range (include "tightfit.scheduling" . | fromYaml).profiles -}}
  {{- $enabled := list -}}
  {{- range .plugins }}{{ $enabled = concat $enabled ((. | default dict).enabled | default list) }}{{ end -}}
  {{- range concat $enabled (.pluginConfig | default list) -}}
    {{- /* kube-scheduler ignores the arguments of a plugin that it lacks. A later minor may have further plugins. */ -}}
    {{- $isUnknown := and (has . $enabled) (le $minor (int $inTree.lastMinor)) (lt $minor (int (dig (toString .name) 99 $inTree.firstMinor))) -}}
    {{- if or $isUnknown (hasPrefix "TightFit" (toString .name)) -}}
      {{- fail (printf "stockImage.enabled: %s names the plugin %s, which kube-scheduler 1.%d does not have; %s" $source .name $minor $remedy) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if has (toString .Values.cycle) (list "native" "shadow") -}}
  {{- fail (printf "stockImage.enabled: kube-scheduler has no cycle %q; %s" .Values.cycle $remedy) -}}
{{- end -}}
{{- range .Values.args -}}
  {{- if regexMatch "^--tightfit[-_]" . -}}
    {{- fail (printf "stockImage.enabled: kube-scheduler has no flag %s; %s" . $remedy) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- /* The release, such as 0.3, if image.tag shows one that is older than this chart. 0.1 has the policies of 0.2. */ -}}
{{- define "tightfit.olderRelease" -}}
{{- $tag := .Values.image.tag | default "" | trimPrefix "v" -}}
{{- if and (not (include "tightfit.isStock" .)) (regexMatch `^0\.[123](\.[0-9]+-k8s|(\.0)?($|[-@]))` $tag) }}{{ trunc 3 $tag | replace "0.1" "0.2" }}{{ end -}}
{{- end }}

{{- /* `policy`, or with an older image the newest form of that policy which the image reads. */ -}}
{{- define "tightfit.policyName" -}}
{{- $former := printf "%s-%s" .Values.policy (include "tightfit.olderRelease" .) -}}
{{- if or (.Files.Get (printf "policies/%s.yaml" $former)) (.Files.Get (printf "policies/former/%s.yaml" $former)) }}{{ $former }}{{ else }}{{ .Values.policy }}{{ end -}}
{{- end }}

{{- /* Fails if the configuration has a part that an older image refuses, because its pods would crash. */ -}}
{{- define "tightfit.checkAge" -}}
{{- with $release := include "tightfit.olderRelease" . -}}
  {{- range (include "tightfit.scheduling" $ | fromYaml).profiles -}}
    {{- $unknown := list -}}
    {{- range .plugins -}}
      {{- if contains `"TightFitReplicas"` (toJson (. | default dict).enabled) }}{{ $unknown = list "TightFitReplicas" }}{{ end -}}
    {{- end -}}
    {{- range .pluginConfig -}}
      {{- with $args := and (eq (toString .name) "TightFit") .args -}}
        {{- $unknown = concat $unknown (pick $args "policy" "protectReplicas" "ignoreUnusableNodes" "packDomains" | keys) -}}
        {{- range $args.scarceResources }}{{ $unknown = concat $unknown (pick . "avoidNodes" | keys) }}{{ end -}}
        {{- if eq $release "0.2" -}}
          {{- $unknown = concat $unknown (pick $args "replicaLimits" "ignoreAbsentResources" | keys) -}}
          {{- range $args.rules }}{{ if hasKey . "scarceResources" }}{{ $unknown = append $unknown "a rule's scarceResources" }}{{ end }}{{ end -}}
          {{- range $owner := append ($args.rules | default list) $args -}}
            {{- range ($owner.scoringStrategy).resources | default (list dict) -}}
              {{- if and (eq (toString (.type | default ($owner.scoringStrategy).type)) "BestFit") (not .largestNode) -}}
                {{- $unknown = append $unknown "BestFit without largestNode" -}}
              {{- end -}}
            {{- end -}}
          {{- end -}}
        {{- end -}}
      {{- end -}}
    {{- end -}}
    {{- if $unknown -}}
      {{- fail (printf "image.tag: tightfit %s does not know %s; push the image of %s, and set image.tag to its tag" $release ($unknown | uniq | sortAlpha | join ", ") $.Chart.AppVersion) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}
