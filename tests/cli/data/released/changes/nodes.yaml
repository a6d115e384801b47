# SPDX-License-Identifier: Apache-2.0
# Two nodes; b is larger, and has more in use.
apiVersion: v1
kind: Node
metadata: {name: a}
status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}
---
apiVersion: v1
kind: Node
metadata: {name: b}
status: {allocatable: {cpu: "5", memory: 16Gi, pods: "110"}}
---
apiVersion: v1
kind: Pod
metadata: {name: on-a, namespace: x}
spec: {nodeName: a, containers: [{name: c, resources: {requests: {cpu: "1", memory: 400Mi}}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: on-b, namespace: x}
spec: {nodeName: b, containers: [{name: c, resources: {requests: {cpu: 1200m, memory: 3Gi}}}]}
