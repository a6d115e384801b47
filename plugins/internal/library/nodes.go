// SPDX-License-Identifier: Apache-2.0

package library

/*
#include <tightfit/tightfit.h>

#cgo noescape tightfit_nodes_rank
#cgo nocallback tightfit_nodes_rank
#cgo noescape tightfit_nodes_rank_replica
#cgo nocallback tightfit_nodes_rank_replica
*/
import "C"

import (
	"runtime"
	"unsafe"
)

// Nodes is a tightfit_nodes.
type Nodes struct{ c *C.tightfit_nodes }

// NewNodes is tightfit_nodes_new.
func (s *Scorer) NewNodes() (*Nodes, error) {
	var made *C.tightfit_nodes
	var detail C.tightfit_error
	if err := result(C.tightfit_nodes_new(s.c, &made, &detail), &detail, s); err != nil {
		return nil, err
	}
	n := &Nodes{c: made}
	runtime.AddCleanup(n, func(c *C.tightfit_nodes) { C.tightfit_nodes_free(c) }, made)
	return n, nil
}

// Set is tightfit_nodes_set_named.
func (n *Nodes) Set(row int, name string, node *Node) error {
	var detail C.tightfit_error
	return result(C.tightfit_nodes_set_named(n.c, C.size_t(row), node.c, chars(name), size(name), &detail), &detail, n, node)
}

// Remove is tightfit_nodes_remove.
func (n *Nodes) Remove(row int) error {
	var detail C.tightfit_error
	return result(C.tightfit_nodes_remove(n.c, C.size_t(row), &detail), &detail, n)
}

// LeftOut is tightfit_nodes_left_out.
func (n *Nodes) LeftOut(pod *Pod) uint32 {
	defer runtime.KeepAlive([]any{n, pod})
	return uint32(C.tightfit_nodes_left_out(n.c, pod.c))
}

// RowReplicas is a tightfit_row_replicas.
type RowReplicas C.tightfit_row_replicas

// OnRow says that a row has count replicas.
func OnRow(row, count int) RowReplicas {
	return RowReplicas{row: C.size_t(row), count: C.int64_t(count)}
}

// Rank is tightfit_nodes_rank if replicas is nil, and otherwise tightfit_nodes_rank_replica. It calls visit for each row of
// the result.
func (n *Nodes) Rank(pod *Pod, replicas []RowReplicas, most int, visit func(row int, score int64)) error {
	rows := make([]C.tightfit_ranked_row, most)
	var count C.size_t
	var detail C.tightfit_error
	var status C.tightfit_status
	if replicas == nil {
		status = C.tightfit_nodes_rank(n.c, pod.c, unsafe.SliceData(rows), C.size_t(most), &count, &detail)
	} else {
		status = C.tightfit_nodes_rank_replica(n.c, pod.c, (*C.tightfit_row_replicas)(unsafe.SliceData(replicas)),
			C.size_t(len(replicas)), nil, 0, unsafe.SliceData(rows), C.size_t(most), &count, &detail)
	}
	for _, each := range rows[:count] {
		visit(int(each.row), int64(each.score))
	}
	return result(status, &detail, n, pod)
}
