kind: Node
metadata: {name: a}
status: {capacity: {cpu: 8}}
---
kind: PodList
items:
- spec: {nodeName: a, containers: [{name: c, resources: {limits: {cpu: 1}}}]}
  status: {containerStatuses: [{name: c, allocatedResources: {cpu: 2}}]}
