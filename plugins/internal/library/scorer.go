// SPDX-License-Identifier: Apache-2.0

package library

// #include <tightfit/tightfit.h>
import "C"

import (
	"runtime"
	"unsafe"

	"tightfit.dev/plugins/internal/capi"
)

// Scorer is a tightfit_scorer.
type Scorer struct{ c *C.tightfit_scorer }

func ownScorer(c *C.tightfit_scorer, err error) (*Scorer, error) {
	if err != nil {
		return nil, err
	}
	s := &Scorer{c}
	runtime.AddCleanup(s, func(c *C.tightfit_scorer) { C.tightfit_scorer_free(c) }, c)
	return s, nil
}

func handlesOf(nodes []*Node) **C.tightfit_node {
	handles := make([]*C.tightfit_node, len(nodes))
	for i, node := range nodes {
		handles[i] = node.c
	}
	return unsafe.SliceData(handles)
}

// ForCluster is tightfit_scorer_for_cluster.
func (s *Scorer) ForCluster(nodes []*Node) (*Scorer, error) {
	var made *C.tightfit_scorer
	var detail C.tightfit_error
	err := result(C.tightfit_scorer_for_cluster(s.c, handlesOf(nodes), C.size_t(len(nodes)), &made, &detail), &detail, s, nodes)
	return ownScorer(made, err)
}

// NeedsCluster is tightfit_scorer_needs_cluster.
func (s *Scorer) NeedsCluster() bool {
	defer runtime.KeepAlive(s)
	return C.tightfit_scorer_needs_cluster(s.c) != 0
}

// Warnings are all of tightfit_scorer_warning.
func (s *Scorer) Warnings() (warnings []string) {
	defer runtime.KeepAlive(s)
	for {
		warning := C.tightfit_scorer_warning(s.c, C.size_t(len(warnings)))
		if warning == nil {
			return warnings
		}
		warnings = append(warnings, C.GoString(warning))
	}
}

// ReplicaLimits are all of tightfit_scorer_replica_limit, but none with protectReplicas.
func (s *Scorer) ReplicaLimits() (keys []string, maxPercents []int32) {
	defer runtime.KeepAlive(s)
	if C.tightfit_scorer_protects_replicas(s.c) != 0 {
		return nil, nil
	}
	for {
		var percent C.int32_t
		key := C.tightfit_scorer_replica_limit(s.c, C.size_t(len(keys)), &percent)
		if key == nil {
			return keys, maxPercents
		}
		keys, maxPercents = append(keys, C.GoString(key)), append(maxPercents, int32(percent))
	}
}

// RankReplica is tightfit_scorer_rank_replica. The three slices must have the same length.
func (s *Scorer) RankReplica(pod *Pod, replicas capi.Replica, nodes []*Node, counts []capi.ReplicaNode, scores []uint8) error {
	var detail C.tightfit_error
	return result(C.tightfit_scorer_rank_replica(s.c, pod.c, (*C.tightfit_replica)(unsafe.Pointer(&replicas)), handlesOf(nodes),
		(*C.tightfit_replica_node)(unsafe.Pointer(unsafe.SliceData(counts))), C.size_t(len(nodes)),
		(*C.uint8_t)(unsafe.SliceData(scores)), &detail), &detail, s, pod, nodes)
}

// Score is tightfit_scorer_score.
func (s *Scorer) Score(pod *Pod, node *Node) (int64, error) {
	var score C.uint8_t
	var detail C.tightfit_error
	err := result(C.tightfit_scorer_score(s.c, pod.c, node.c, &score, &detail), &detail, s, pod, node)
	return int64(score), err
}

// Resource is a tightfit_resource_score. A tightfit_insufficient_resource has only its name and amounts.
type Resource struct {
	Name, Strategy, LeftOut                string
	Allocatable, NodeRequested, PodRequest int64
	Utilization, Score, Weight             int64
	Counted                                bool
}

// Filter is tightfit_scorer_filter.
func (s *Scorer) Filter(pod *Pod, node *Node) (insufficient []Resource, err error) {
	found, err := list(func(out *C.tightfit_insufficient_resource, capacity C.size_t, count *C.size_t) error {
		var detail C.tightfit_error
		return result(C.tightfit_scorer_filter(s.c, pod.c, node.c, out, capacity, count, &detail), &detail, s, pod, node)
	})
	for _, r := range found {
		insufficient = append(insufficient, Resource{Name: C.GoString(&r.name[0]),
			Allocatable: int64(r.allocatable), NodeRequested: int64(r.node_requested), PodRequest: int64(r.pod_request)})
	}
	return insufficient, err
}

// Explanation is a tightfit_explanation with its resources.
type Explanation struct {
	Score, WeightedSum, WeightSum int64
	Rule                          int
	Resources                     []Resource
}

// Explain is tightfit_scorer_explain.
func (s *Scorer) Explain(pod *Pod, node *Node) (Explanation, error) {
	var whole C.tightfit_explanation
	found, err := list(func(out *C.tightfit_resource_score, capacity C.size_t, count *C.size_t) error {
		var detail C.tightfit_error
		return result(C.tightfit_scorer_explain(s.c, pod.c, node.c, &whole, out, capacity, count, &detail), &detail, s, pod, node)
	})
	e := Explanation{Score: int64(whole.score), WeightedSum: int64(whole.weighted_sum), WeightSum: int64(whole.weight_sum), Rule: int(whole.rule)}
	for _, r := range found {
		e.Resources = append(e.Resources, Resource{
			Name: C.GoString(&r.name[0]), Strategy: C.GoString(&r.strategy[0]), LeftOut: C.GoString(&r.left_out[0]),
			Allocatable: int64(r.allocatable), NodeRequested: int64(r.node_requested), PodRequest: int64(r.pod_request),
			Utilization: int64(r.utilization), Score: int64(r.score), Weight: int64(r.weight), Counted: r.counted != 0})
	}
	return e, err
}
