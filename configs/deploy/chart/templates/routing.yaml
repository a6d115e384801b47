{{- with $pods := include "tightfit.routedPods" . }}
{{- $scheduler := include "tightfit.schedulerName" $ }}
{{- if eq $scheduler "default-scheduler" }}
  {{- fail "routing.pods: the profile default-scheduler gets all pods without routing; set it to none" }}
{{- end }}
{{- /* Without a cluster, as in `helm template`, Helm knows no kinds, not even Pod. */}}
{{- $served := $.Capabilities.APIVersions }}
{{- $version := "admissionregistration.k8s.io/v1" }}
{{- if $served.Has (print $version "/MutatingAdmissionPolicy") }}
{{- else if $served.Has (print $version "beta1/MutatingAdmissionPolicy") }}
  {{- $version = print $version "beta1" }}
{{- else if or ($served.Has "v1/Pod") (semverCompare "<1.36.0-0" $.Capabilities.KubeVersion.Version) }}
  {{- fail "routing.pods: the cluster does not serve MutatingAdmissionPolicy, which is on from Kubernetes 1.36; set it to none, and route with Kyverno as docs/deploy.md shows" }}
{{- end }}
{{- if and $.Values.routing.daemonSets (ne $pods "all") }}
  {{- fail "routing.daemonSets: with only some pods routed, DaemonSets would collide with the others instead; set it to false, or routing.pods to all" }}
{{- end }}
{{- /* A policy of their own routes the pods of DaemonSets, because they share each node, whatever their namespace. */}}
{{- range $daemonSets := ternary (list false) (list false true) (not $.Values.routing.daemonSets) }}
{{- $name := print (include "tightfit.clusterWideName" $) (ternary "-daemonsets" "" $daemonSets) }}
---
apiVersion: {{ $version }}
kind: MutatingAdmissionPolicy
metadata:
  name: {{ $name }}
spec:
  # A pod that cannot be routed goes to the cluster's scheduler.
  failurePolicy: Ignore
  reinvocationPolicy: IfNeeded
  paramKind:
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE]
        resources: [pods]
    namespaceSelector:
      matchExpressions:
        {{- if not $daemonSets }}
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: {{ include "tightfit.unroutedNamespaces" $ }}
        {{- end }}
        - key: tightfit.dev/scheduler
          {{- if eq $pods "namespaces" }}
          operator: In
          values: [{{ quote $scheduler }}]
          {{- else }}
          operator: NotIn
          values: [default-scheduler]
          {{- end }}
    objectSelector:
      matchExpressions:
        - key: tightfit.dev/scheduler
          operator: NotIn
          values: [default-scheduler]
  matchConditions:
    - name: waits-for-the-default-scheduler
      expression: object.spec.schedulerName == "default-scheduler" && !has(object.spec.nodeName)
    {{- if $daemonSets }}
    - name: of-a-daemonset
      expression: object.metadata.?ownerReferences.orValue([]).exists(o, o.kind == "DaemonSet")
    {{- else }}
    - name: not-of-a-provider
      expression: >-
        !request.namespace.matches("^({{ include "tightfit.providerNamespaces" $ }})$")
    - name: not-of-a-daemonset
      expression: '!object.metadata.?ownerReferences.orValue([]).exists(o, o.kind == "DaemonSet")'
    {{- end }}
    {{- if eq $pods "resources" }}
    - name: requests-a-resource
      expression: >-
        {{- include "tightfit.requestsOneOf" (include "tightfit.routedResources" $) | nindent 8 }}
        {{- if $.Values.routing.resourceClaims }}
        || has(object.spec.resourceClaims)
        {{- end }}
    {{- end }}
    {{- with $.Values.routing.exceptResources }}
    - name: requests-no-excepted-resource
      expression: >-
        {{- print "!" (include "tightfit.requestsOneOf" (toJson .)) | nindent 8 }}
    {{- end }}
    {{- /* An EndpointSlice changes its labels and its endpoints together. So the label tells whose replicas it lists,
    also while an upgrade has changed only this policy or only the Service. */}}
    - name: a-replica-is-ready
      expression: >-
        params.metadata.labels[?"tightfit.dev/serves"].orValue("") == {{ include "tightfit.serves" $ }} &&
        params.?endpoints.orValue([]).exists(e, e.?conditions.?ready.orValue(false))
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{op: "replace", path: "/spec/schedulerName", value: {{ quote $scheduler }}}]
---
apiVersion: {{ $version }}
kind: MutatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
spec:
  policyName: {{ $name }}
  paramRef:
    namespace: {{ $.Release.Namespace }}
    selector:
      matchLabels:
        kubernetes.io/service-name: {{ $.Release.Name }}
    parameterNotFoundAction: Allow
{{- end }}
{{- end }}
