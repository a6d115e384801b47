// SPDX-License-Identifier: Apache-2.0

// Package scoring is kube-scheduler's plugin NodeResourcesFit for your own program. It says whether a pod fits on a node,
// and gives the node the score that a scheduler with your configuration gives it. It also has the strategies of
// TightFitArgs, which kube-scheduler lacks.
//
//	scorer, err := scoring.Load([]byte("scoringStrategy: {type: MostAllocated}"))
//	if err != nil {
//		log.Fatal(err)
//	}
//	q := resource.MustParse
//	has := v1.ResourceList{"cpu": q("8"), "memory": q("32Gi"), "pods": q("110")}
//	wants := v1.ResourceRequirements{Requests: v1.ResourceList{"cpu": q("2"), "memory": q("8Gi")}}
//	node := &v1.Node{Status: v1.NodeStatus{Allocatable: has}}
//	pod := &v1.Pod{Spec: v1.PodSpec{Containers: []v1.Container{{Resources: wants}}}}
//	fmt.Println(scorer.Fits(pod, node))  // true <nil>
//	fmt.Println(scorer.Score(pod, node)) // 25 <nil>
//
// A [Table] holds many nodes with their pods, and finds the best node for a pod. `go doc -http` shows further examples.
//
// # What counts
//
// Only resources count. Taints, node selectors, affinities, cordons, ResourceClaims and kube-scheduler's other plugins are
// not part of this package. In a cluster, the scores of other plugins can outvote this one. [Scorer.LeftOut] and
// [Table.LeftOut] tell which parts of TightFitArgs a call does not apply. For policies such as pack-gpus, use a [Table].
//
// A node has its Status.Allocatable, or without that its Status.Capacity. As in kube-scheduler, no pod fits on a node that
// has no amount of the resource "pods".
//
// A pod's containers, init containers, sidecars, overhead, pod-level requests and resizes count as in kube-scheduler. A pod
// that has succeeded or failed takes nothing of its node. In scores, a container that does not request cpu or memory counts
// with 100m and 200Mi. These defaults never decide whether a pod fits.
//
// An object with a CreationTimestamp comes from an API server, and is taken as it is. In any other object, a limit stands
// for a missing request, and a misspelt resource such as "CPU" is an error.
//
// # Units, errors and concurrency
//
// Amounts are returned as milli-CPU for cpu, and as bytes or counts for other resources. Scores are 0 to 100, and the
// higher score wins. An invalid configuration, pod or node gives an [*Error].
//
// All functions and methods are safe for concurrent use. They neither change nor keep the objects that you pass, and nothing
// needs to be closed.
//
// # Building
//
// The rules are those of the C++ library libtightfit, which `go build` compiles. You need cgo and a C++20 compiler, such as
// GCC 12, but no installed library. The package imports nothing of k8s.io/kubernetes. To keep your own version of client-go,
// take the package from the small module that plugins/scoring-module.sh writes.
package scoring
