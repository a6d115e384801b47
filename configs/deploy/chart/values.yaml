image:
  # Build it from configs/deploy/Containerfile and push it to a registry that your nodes can use.
  repository: tightfit-scheduler
  tag: ""  # appVersion
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Only one is active; the others wait for the Lease. Without leader election, at most 1.
replicas: 2
# The Lease's name. If empty: the cluster's kube-system/kube-scheduler if a profile is named
# default-scheduler, else the release's name and namespace.
lease: ""
# Keeps a drain from evicting the last ready replica.
podDisruptionBudget: true

# A KubeSchedulerConfiguration; check it with `tightfit validate`. This one packs.
# percentageOfNodesToScore is 100 unless you set it or a profile is named default-scheduler.
config:
  profiles:
    - schedulerName: tightfit
      plugins:
        score:
          enabled:
            - name: NodeResourcesFit
              weight: 10
          disabled:
            - name: NodeResourcesBalancedAllocation
      pluginConfig:
        - name: NodeResourcesFit
          args:
            scoringStrategy:
              type: MostAllocated
              resources:
                - name: cpu
                  weight: 1
                - name: memory
                  weight: 1
        - name: PodTopologySpread
          args:
            defaultingType: List
            defaultConstraints: []

# false keeps the in-tree PodTopologySpread and InterPodAffinity, and their names in metrics.
replaceSpreadAndAffinity: true
# More flags, such as --tightfit-shadow-fraction=0.01.
args: []
resources:
  requests:
    cpu: 100m
    memory: 128Mi
priorityClassName: system-cluster-critical
nodeSelector: {}
tolerations: []
# Without a podAntiAffinity here, the replicas prefer different nodes.
affinity: {}

# For the Prometheus operator. Its service account needs `get` on /metrics.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}
# A ConfigMap that Grafana's sidecar finds.
dashboard:
  enabled: false
  labels:
    grafana_dashboard: "1"
