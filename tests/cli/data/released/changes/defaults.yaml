# SPDX-License-Identifier: Apache-2.0
# Neither container says anything of memory.
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: x}
spec:
  containers:
  - {name: web, resources: {requests: {cpu: 100m}}}
  - {name: log, resources: {requests: {cpu: 0}}}
