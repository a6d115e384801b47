// SPDX-License-Identifier: Apache-2.0

package library

// #include <tightfit/tightfit.h>
import "C"

import (
	"runtime"
	"unsafe"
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

// These are the bits of tightfit_parts.
const (
	LargestNodes     = C.TIGHTFIT_LARGEST_NODES
	Replicas         = C.TIGHTFIT_REPLICAS
	AvoidNodes       = C.TIGHTFIT_AVOID_NODES
	PodPreferences   = C.TIGHTFIT_POD_PREFERENCES
	UnusableNodes    = C.TIGHTFIT_UNUSABLE_NODES
	ScarceNodeLabels = C.TIGHTFIT_SCARCE_NODE_LABELS
	DeviceClasses    = C.TIGHTFIT_DEVICE_CLASSES
	PackDomains      = C.TIGHTFIT_PACK_DOMAINS
)

// LeftOut is tightfit_scorer_left_out.
func (s *Scorer) LeftOut() uint32 {
	defer runtime.KeepAlive(s)
	return uint32(C.tightfit_scorer_left_out(s.c))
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

// Explain is tightfit_scorer_explain, or tightfit_nodes_explain if table is not nil.
func (s *Scorer) Explain(pod *Pod, node *Node, table *Nodes) (Explanation, error) {
	var whole C.tightfit_explanation
	found, err := list(func(out *C.tightfit_resource_score, capacity C.size_t, count *C.size_t) error {
		var detail C.tightfit_error
		if table != nil {
			return result(C.tightfit_nodes_explain(table.c, pod.c, node.c, &whole, out, capacity, count, &detail), &detail, table, pod, node)
		}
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
