# SPDX-License-Identifier: Apache-2.0
# The pod as a whole requests what its container does not.
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: x}
spec:
  resources: {requests: {cpu: 2900m}}
  containers:
  - {name: web}
