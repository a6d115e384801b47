# Two nodes whose GPUs are published by a DRA driver, and one without GPUs. docs/modelled.md uses it.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: gpu-1}
  status: {allocatable: {cpu: "32", memory: 128Gi, pods: "110"}}
- apiVersion: v1
  kind: Node
  metadata: {name: gpu-2}
  status: {allocatable: {cpu: "32", memory: 128Gi, pods: "110"}}
- apiVersion: v1
  kind: Node
  metadata: {name: cpu-1}
  status: {allocatable: {cpu: "32", memory: 128Gi, pods: "110"}}
- apiVersion: resource.k8s.io/v1
  kind: DeviceClass
  metadata: {name: gpu.nvidia.com}
  spec:
    extendedResourceName: nvidia.com/gpu
    selectors: [{cel: {expression: "device.driver == 'gpu.nvidia.com'"}}]
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: {name: gpu-1}
  spec:
    driver: gpu.nvidia.com
    nodeName: gpu-1
    pool: {name: gpu-1, generation: 1, resourceSliceCount: 1}
    devices: [{name: gpu-0}, {name: gpu-1}, {name: gpu-2}, {name: gpu-3}]
- apiVersion: resource.k8s.io/v1
  kind: ResourceSlice
  metadata: {name: gpu-2}
  spec:
    driver: gpu.nvidia.com
    nodeName: gpu-2
    pool: {name: gpu-2, generation: 1, resourceSliceCount: 1}
    devices: [{name: gpu-0}, {name: gpu-1}, {name: gpu-2}, {name: gpu-3}]
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  metadata: {name: one-gpu, namespace: ml}
  spec:
    spec:
      devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.nvidia.com, count: 1}}]}
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaimTemplate
  metadata: {name: four-gpus, namespace: ml}
  spec:
    spec:
      devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.nvidia.com, count: 4}}]}
- apiVersion: v1
  kind: Pod
  metadata:
    name: infer-1
    namespace: ml
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: infer, controller: true}]
  spec:
    nodeName: gpu-1
    containers: [{name: main, image: app, resources: {requests: {cpu: "4", memory: 16Gi}}}]
    resourceClaims: [{name: gpu, resourceClaimTemplateName: one-gpu}]
  status: {phase: Running, resourceClaimStatuses: [{name: gpu, resourceClaimName: infer-1-gpu}]}
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  metadata: {name: infer-1-gpu, namespace: ml}
  spec:
    devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.nvidia.com, count: 1}}]}
  status:
    reservedFor: [{resource: pods, name: infer-1}]
    allocation:
      devices: {results: [{request: gpu, driver: gpu.nvidia.com, pool: gpu-1, device: gpu-0}]}
      nodeSelector:
        nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [gpu-1]}]}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: infer-2
    namespace: ml
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: infer, controller: true}]
  spec:
    nodeName: gpu-2
    containers: [{name: main, image: app, resources: {requests: {cpu: "4", memory: 16Gi}}}]
    resourceClaims: [{name: gpu, resourceClaimTemplateName: one-gpu}]
  status: {phase: Running, resourceClaimStatuses: [{name: gpu, resourceClaimName: infer-2-gpu}]}
- apiVersion: resource.k8s.io/v1
  kind: ResourceClaim
  metadata: {name: infer-2-gpu, namespace: ml}
  spec:
    devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.nvidia.com, count: 1}}]}
  status:
    reservedFor: [{resource: pods, name: infer-2}]
    allocation:
      devices: {results: [{request: gpu, driver: gpu.nvidia.com, pool: gpu-2, device: gpu-0}]}
      nodeSelector:
        nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [gpu-2]}]}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-1
    namespace: ml
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}]
  spec:
    nodeName: cpu-1
    containers: [{name: main, image: app, resources: {requests: {cpu: "4", memory: 16Gi}}}]
  status: {phase: Running}
- apiVersion: v1
  kind: Pod
  metadata:
    name: train-1
    namespace: ml
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: train, controller: true}]
  spec:
    containers: [{name: main, image: app, resources: {requests: {cpu: "4", memory: 16Gi}}}]
    resourceClaims: [{name: gpu, resourceClaimTemplateName: four-gpus}]
