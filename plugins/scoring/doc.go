// SPDX-License-Identifier: Apache-2.0

// Package scoring is kube-scheduler's plugin NodeResourcesFit for your own program. It says whether a pod fits on a node,
// and gives the node the score that a scheduler with your configuration gives it. It also has the strategies of
// TightFitArgs, which kube-scheduler lacks.
//
//	scorer, err := scoring.LoadFile("scheduler.yaml", scoring.Strict())
//	...
//	fits, err := scorer.Fits(pod, node, podsOnTheNode...)
//	score, err := scorer.Score(pod, node, podsOnTheNode...)
//
// A [Table] holds many nodes with their pods, and finds the best node for a pod.
//
// # What counts
//
// Only resources count. Taints, node selectors, affinities, cordons, ResourceClaims and kube-scheduler's other plugins are
// not part of this package. In a cluster, the scores of other plugins can outvote this one. Of TightFitArgs, scarceNodeLabels
// and ignoreUnusableNodes are left out, and only [Table.RankReplica] applies protectReplicas, avoidNodes and replicaLimits.
// [Scorer.Warnings] says if a configuration has them.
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
// GCC 12, but no installed library. The package imports nothing of k8s.io/kubernetes.
package scoring
