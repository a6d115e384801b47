apiVersion: v1
kind: Node
metadata:
  name: large
  labels: {node.kubernetes.io/instance-type: m6i.8xlarge, topology.kubernetes.io/zone: eu-west-1a}
status:
  allocatable: {cpu: 31850m, memory: 122Gi, pods: "234"}
