# pack-nodes, by tightfit suggest.
# Values for tightfit's chart. docs/deploy.md in its manual says what routing risks.
stockImage:
  enabled: true
routing:
  pods: all
  daemonSets: true
clusterSize:
  nodes: 8
  pods: 24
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
