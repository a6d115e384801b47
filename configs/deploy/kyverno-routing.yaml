# SPDX-License-Identifier: Apache-2.0
# Routes all new pods to the chart's scheduler. See docs/deploy.md#without-mutatingadmissionpolicy.
apiVersion: policies.kyverno.io/v1
kind: MutatingPolicy
metadata:
  name: tightfit-scheduler
spec:
  failurePolicy: Ignore
  autogen:
    podControllers:
      controllers: []  # workloads must not name the scheduler themselves
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system]}
        - {key: tightfit.dev/scheduler, operator: NotIn, values: [default-scheduler]}
    objectSelector:
      matchExpressions:
        - {key: tightfit.dev/scheduler, operator: NotIn, values: [default-scheduler]}
  matchConditions:
    - name: waits-for-the-default-scheduler
      expression: object.spec.schedulerName == "default-scheduler" && !has(object.spec.nodeName)
    - name: not-of-a-provider
      expression: >-
        !request.namespace.matches("^(amazon-cloudwatch|amazon-guardduty|aks-command|aks-istio-.*|app-routing-system|calico-system|gatekeeper-system|tigera-operator|config-management-.*|gke-connect|gke-gmp-system|gke-managed-.*|gke-mcs|gmp-system|openshift|openshift-.*)$")
    - name: not-of-a-daemonset
      expression: '!object.metadata.?ownerReferences.orValue([]).exists(o, o.kind == "DaemonSet")'
    - name: a-replica-is-ready
      expression: >-
        resource.Get("apps/v1", "deployments", "kube-system", "tightfit-scheduler").status.?readyReplicas.orValue(0) > 0
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: '[JSONPatch{op: "replace", path: "/spec/schedulerName", value: "tightfit"}]'
