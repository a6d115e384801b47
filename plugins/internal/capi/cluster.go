// SPDX-License-Identifier: Apache-2.0

package capi

/*
#include <tightfit/tightfit.h>

#cgo noescape tightfit_policy_for_cluster
#cgo nocallback tightfit_policy_for_cluster
#cgo noescape tightfit_limit_replicas
#cgo nocallback tightfit_limit_replicas
#cgo noescape tightfit_pack_domains
#cgo nocallback tightfit_pack_domains
*/
import "C"

import (
	"runtime"
	"unsafe"
)

// ForCluster makes a copy of the policy for a cluster whose largest nodes have these amounts, one for each resource of
// the policy. The caller closes it. The error is an *Error. It is safe for concurrent use.
func (p *Policy) ForCluster(largest []int64, ignoreAbsent bool) (*Policy, error) {
	var ignore C.int32_t
	if ignoreAbsent {
		ignore = 1
	}
	var pointer *C.tightfit_policy
	var detail C.tightfit_error
	status := C.tightfit_policy_for_cluster(p.c(), int64s(largest), C.size_t(len(largest)), ignore, &pointer, &detail)
	runtime.KeepAlive(p)
	if status != C.TIGHTFIT_OK {
		return nil, failure(detail)
	}
	return OwnPolicy(unsafe.Pointer(pointer)), nil
}

// LimitReplicas applies replicaLimits to the scores of all nodes where a pod fits. tightfit.h describes the arguments.
// The error is an *Error with InvalidArgument. It is safe for concurrent use.
func LimitReplicas(maxPercents []int32, placed int32, counts []int32, scores []uint8) error {
	var detail C.tightfit_error
	status := C.tightfit_limit_replicas((*C.int32_t)(unsafe.SliceData(maxPercents)), C.size_t(len(maxPercents)), C.int32_t(placed),
		(*C.int32_t)(unsafe.SliceData(counts)), C.size_t(len(counts)), (*C.uint8_t)(unsafe.SliceData(scores)), C.size_t(len(scores)), &detail)
	if status != C.TIGHTFIT_OK {
		return failure(detail)
	}
	return nil
}

// Replica has the layout of tightfit_replica.
type Replica struct {
	Placed, LoneNodes                               int32
	IsStateful, OnlySpreadsItself, SpreadsOverZones bool
}

// ReplicaNode has the layout of tightfit_replica_node.
type ReplicaNode struct {
	OnNode, InZone                   int32
	IsAvoided, HasSoftTaint, IsEmpty bool
}

// Domain has the layout of tightfit_packed_domain.
type Domain struct{ Peers, Owed int32 }

// DomainNode has the layout of tightfit_packed_node.
type DomainNode struct{ Domain, Slots int32 }

// DomainQuestion has the arguments that tightfit_pack_domains adds to those of tightfit_protect_replicas.
type DomainQuestion struct {
	Size, Placed int32
	Domains      []Domain
	Nodes        []DomainNode
}

// These do not compile if a size differs.
var (
	_ [C.sizeof_tightfit_packed_domain]byte = [unsafe.Sizeof(Domain{})]byte{}
	_ [C.sizeof_tightfit_packed_node]byte   = [unsafe.Sizeof(DomainNode{})]byte{}
	_ [C.sizeof_tightfit_replica]byte       = [unsafe.Sizeof(Replica{})]byte{}
	_ [C.sizeof_tightfit_replica_node]byte  = [unsafe.Sizeof(ReplicaNode{})]byte{}
)

// PackDomains is tightfit_pack_domains. Each of scores and second is nil or as long as nodes.
// The error is an *Error. It is safe for concurrent use.
func PackDomains(question DomainQuestion, pod Replica, nodes []ReplicaNode, scores, second []uint8) error {
	if scores != nil && len(scores) != len(nodes) || second != nil && len(second) != len(nodes) ||
		len(question.Domains) > 0 && len(question.Nodes) != len(nodes) {
		return &Error{Status: InvalidArgument, Message: "there must be one score and one place for each node"}
	}
	var detail C.tightfit_error
	status := C.tightfit_pack_domains((*C.tightfit_replica)(unsafe.Pointer(&pod)),
		(*C.tightfit_replica_node)(unsafe.Pointer(unsafe.SliceData(nodes))),
		(*C.tightfit_packed_node)(unsafe.Pointer(unsafe.SliceData(question.Nodes))), C.size_t(len(nodes)),
		(*C.tightfit_packed_domain)(unsafe.Pointer(unsafe.SliceData(question.Domains))), C.size_t(len(question.Domains)),
		C.int32_t(question.Size), C.int32_t(question.Placed), (*C.uint8_t)(unsafe.SliceData(scores)), (*C.uint8_t)(unsafe.SliceData(second)), &detail)
	if status != C.TIGHTFIT_OK {
		return failure(detail)
	}
	return nil
}
