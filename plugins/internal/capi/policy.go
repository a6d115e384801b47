// SPDX-License-Identifier: Apache-2.0

package capi

/*
#include <tightfit/tightfit.h>

#cgo noescape tightfit_policy_new_from
#cgo nocallback tightfit_policy_new_from
#cgo noescape tightfit_policy_free
#cgo nocallback tightfit_policy_free
#cgo noescape tightfit_policy_resource_count
#cgo nocallback tightfit_policy_resource_count
#cgo noescape tightfit_policy_semantics
#cgo nocallback tightfit_policy_semantics
#cgo noescape tightfit_policy_json
#cgo nocallback tightfit_policy_json
#cgo noescape tightfit_score_node
#cgo nocallback tightfit_score_node
#cgo noescape tightfit_explain_node
#cgo nocallback tightfit_explain_node
*/
import "C"

import (
	"runtime"
	"unsafe"
)

// Policy defines how the nodes for a pod are scored by their resources.
type Policy struct {
	handle
	resourceCount int
}

// Strategy is how a resource of a policy is scored.
type Strategy int32

// The strategies of tightfit.h.
const (
	LeastAllocated           Strategy = C.TIGHTFIT_LEAST_ALLOCATED
	MostAllocated            Strategy = C.TIGHTFIT_MOST_ALLOCATED
	RequestedToCapacityRatio Strategy = C.TIGHTFIT_REQUESTED_TO_CAPACITY_RATIO
	BestFit                  Strategy = C.TIGHTFIT_BEST_FIT
	Pairing                  Strategy = C.TIGHTFIT_PAIRING
	Scarce                   Strategy = C.TIGHTFIT_SCARCE
)

// Resource is one of those that a policy scores.
type Resource struct {
	Name   string
	Weight int64 // 1 to 100
}

// ShapePoint is a point of RequestedToCapacityRatio's shape: utilization 0 to 100, score 0 to 10.
type ShapePoint struct{ Utilization, Score int32 }

// ScoredResource is a resource with its own strategy.
type ScoredResource struct {
	Resource
	Strategy    Strategy
	Shape       []ShapePoint // required for RequestedToCapacityRatio, else empty
	LargestNode int64        // only for BestFit: the amount of the largest node, or 0 to leave it to ForCluster
}

// NewPolicy makes a policy of 1 to 1024 resources that share a strategy. RequestedToCapacityRatio needs a
// shape, and other strategies must not have one. The error is an *Error with InvalidArgument.
func NewPolicy(semantics Semantics, strategy Strategy, resources []Resource, shape []ShapePoint) (*Policy, error) {
	scored := make([]ScoredResource, len(resources))
	for i, resource := range resources {
		scored[i] = ScoredResource{Resource: resource, Strategy: strategy, Shape: shape}
	}
	return NewMixedPolicy(semantics, scored)
}

// NewMixedPolicy makes a policy of 1 to 1024 resources. If one of them has Pairing, the policy gets two more
// resources at its end, cpu and memory. The error is an *Error with InvalidArgument.
func NewMixedPolicy(semantics Semantics, resources []ScoredResource) (*Policy, error) {
	if err := CheckABI(); err != nil {
		return nil, err
	}
	var names []byte
	var points []C.tightfit_shape_point
	values := make([]C.tightfit_resource, len(resources))
	for i, resource := range resources {
		names = append(names, resource.Name...)
		for _, point := range resource.Shape {
			points = append(points, C.tightfit_shape_point{utilization: C.int32_t(point.Utilization), score: C.int32_t(point.Score)})
		}
		values[i] = C.tightfit_resource{
			weight: C.int64_t(resource.Weight), largest_node: C.int64_t(resource.LargestNode), strategy: C.tightfit_strategy(resource.Strategy),
			name_length: C.uint32_t(len(resource.Name)), point_count: C.uint32_t(len(resource.Shape)),
		}
	}
	var pointer *C.tightfit_policy
	var detail C.tightfit_error
	status := C.tightfit_policy_new_from(C.tightfit_semantics(semantics), bytesPointer(names), C.size_t(len(names)),
		unsafe.SliceData(values), C.size_t(len(values)), unsafe.SliceData(points), C.size_t(len(points)), &pointer, &detail)
	if status != C.TIGHTFIT_OK {
		return nil, failure(detail)
	}
	return OwnPolicy(unsafe.Pointer(pointer)), nil
}

// OwnPolicy takes over a tightfit_policy that another package has made.
func OwnPolicy(pointer unsafe.Pointer) *Policy {
	p := &Policy{resourceCount: int(C.tightfit_policy_resource_count((*C.tightfit_policy)(pointer)))}
	own(p, &p.handle, pointer, freePolicy)
	return p
}

// Lend returns the tightfit_policy for a call of another package. The caller keeps p until then.
func (p *Policy) Lend() unsafe.Pointer { return p.ptr() }

// Semantics is the release that the policy was made for.
func (p *Policy) Semantics() Semantics {
	semantics := Semantics(C.tightfit_policy_semantics(p.c()))
	runtime.KeepAlive(p)
	return semantics
}

// ResourceCount is the number of resources scored: the length that the slices below must have.
func (p *Policy) ResourceCount() int { return p.resourceCount }

// JSON is the policy as NodeResourcesFitArgs, or as TightFitArgs if the former cannot express it, with
// defaults filled in. Equal policies give equal text, and reading it back gives the same policy.
func (p *Policy) JSON() ([]byte, error) {
	out, err := textOut(func(out *C.char, capacity C.size_t, length *C.size_t, e *C.tightfit_error) C.tightfit_status {
		return C.tightfit_policy_json(p.c(), out, capacity, length, e)
	})
	runtime.KeepAlive(p)
	return out, err
}

// ScoreNode scores one node, 0 to 100. The slices hold one value per resource of the policy, in its order:
// cpu in milli-CPU, all else in its base unit. allocated is what the node's pods request, without the pod to
// be placed. It does not allocate.
func (p *Policy) ScoreNode(allocatable, allocated, podRequest []int64) (uint8, error) {
	if err := p.checkNode(allocatable, allocated, podRequest); err != nil {
		return 0, err
	}
	var score C.uint8_t
	var detail C.tightfit_error
	status := C.tightfit_score_node(p.c(), int64s(allocatable), int64s(allocated), int64s(podRequest),
		C.size_t(len(podRequest)), &score, &detail)
	runtime.KeepAlive(p)
	if status != C.TIGHTFIT_OK {
		return 0, failure(detail)
	}
	return uint8(score), nil
}

// ExplainNode is the arithmetic behind ScoreNode as one JSON object; tightfit.h shows its form.
func (p *Policy) ExplainNode(allocatable, allocated, podRequest []int64) ([]byte, error) {
	if err := p.checkNode(allocatable, allocated, podRequest); err != nil {
		return nil, err
	}
	out, err := textOut(func(out *C.char, capacity C.size_t, length *C.size_t, e *C.tightfit_error) C.tightfit_status {
		return C.tightfit_explain_node(p.c(), int64s(allocatable), int64s(allocated), int64s(podRequest),
			C.size_t(len(podRequest)), out, capacity, length, e)
	})
	runtime.KeepAlive(p)
	return out, err
}

func (p *Policy) c() *C.tightfit_policy { return (*C.tightfit_policy)(p.ptr()) }

func freePolicy(pointer unsafe.Pointer) { C.tightfit_policy_free((*C.tightfit_policy)(pointer)) }

func (p *Policy) checkNode(allocatable, allocated, podRequest []int64) error {
	if len(allocatable) != p.resourceCount {
		return lengthError("allocatable", len(allocatable), p.resourceCount)
	}
	if len(allocated) != p.resourceCount {
		return lengthError("allocated", len(allocated), p.resourceCount)
	}
	if len(podRequest) != p.resourceCount {
		return lengthError("podRequest", len(podRequest), p.resourceCount)
	}
	return nil
}

func int64s(values []int64) *C.int64_t { return (*C.int64_t)(unsafe.SliceData(values)) }
