# pack-nodes, by tightfit suggest.
# Values for configs/deploy/chart. Its README says what routing risks.
routing:
  pods: all
clusterSize:
  nodes: 8
  pods: 24
cycle: native
config:
  apiVersion: kubescheduler.config.k8s.io/v1
  kind: KubeSchedulerConfiguration
  percentageOfNodesToScore: 100
  profiles:
    - schedulerName: tightfit
      plugins:
        score:
          enabled:
            - name: NodeResourcesFit
              weight: 5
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
