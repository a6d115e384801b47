// SPDX-License-Identifier: Apache-2.0

package library

/*
#include <tightfit/tightfit.h>

#cgo noescape tightfit_nodes_rank
#cgo nocallback tightfit_nodes_rank
*/
import "C"

import (
	"runtime"
	"unsafe"
)

// Nodes is a tightfit_nodes.
type Nodes struct {
	c       *C.tightfit_nodes
	cleanup runtime.Cleanup
}

// NewNodes is tightfit_nodes_new.
func (s *Scorer) NewNodes() (*Nodes, error) {
	var made *C.tightfit_nodes
	var detail C.tightfit_error
	if err := result(C.tightfit_nodes_new(s.c, &made, &detail), &detail, s); err != nil {
		return nil, err
	}
	n := &Nodes{c: made}
	n.cleanup = runtime.AddCleanup(n, func(c *C.tightfit_nodes) { C.tightfit_nodes_free(c) }, made)
	return n, nil
}

// Free releases the columns at once, because the garbage collector does not know their size. Later calls fail.
func (n *Nodes) Free() {
	n.cleanup.Stop()
	C.tightfit_nodes_free(n.c)
	n.c = nil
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

// Rank is tightfit_nodes_rank. It calls visit for each row of the result.
func (n *Nodes) Rank(pod *Pod, most int, visit func(row int, score int64)) error {
	rows := make([]C.tightfit_ranked_row, most)
	var count C.size_t
	var detail C.tightfit_error
	err := result(C.tightfit_nodes_rank(n.c, pod.c, unsafe.SliceData(rows), C.size_t(most), &count, &detail), &detail, n, pod)
	for _, each := range rows[:count] {
		visit(int(each.row), int64(each.score))
	}
	return err
}
