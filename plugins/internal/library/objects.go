// SPDX-License-Identifier: Apache-2.0

package library

/*
#include <tightfit/tightfit.h>

#cgo noescape tightfit_node_add_pod
#cgo nocallback tightfit_node_add_pod
*/
import "C"

import "runtime"

// Pod is a tightfit_pod.
type Pod struct{ c *C.tightfit_pod }

// Node is a tightfit_node.
type Node struct{ c *C.tightfit_node }

func ownNode(c *C.tightfit_node, err error) (*Node, error) {
	if err != nil {
		return nil, err
	}
	n := &Node{c}
	runtime.AddCleanup(n, func(c *C.tightfit_node) { C.tightfit_node_free(c) }, c)
	return n, nil
}

// Copy is tightfit_node_copy.
func (n *Node) Copy() (*Node, error) {
	var made *C.tightfit_node
	var detail C.tightfit_error
	err := result(C.tightfit_node_copy(n.c, &made, &detail), &detail, n)
	return ownNode(made, err)
}

// Add is tightfit_node_add_pod.
func (n *Node) Add(pod *Pod) error {
	var detail C.tightfit_error
	return result(C.tightfit_node_add_pod(n.c, pod.c, &detail), &detail, n, pod)
}

// Remove is tightfit_node_remove_pod.
func (n *Node) Remove(pod *Pod) error {
	var detail C.tightfit_error
	return result(C.tightfit_node_remove_pod(n.c, pod.c, &detail), &detail, n, pod)
}

// Request is tightfit_pod_request.
func (p *Pod) Request(resource string) int64 {
	defer runtime.KeepAlive(p)
	return int64(C.tightfit_pod_request(p.c, chars(resource+"\x00")))
}

// Amounts are tightfit_node_allocatable and tightfit_node_requested.
func (n *Node) Amounts(resource string) (allocatable, requested int64) {
	defer runtime.KeepAlive(n)
	name := chars(resource + "\x00")
	return int64(C.tightfit_node_allocatable(n.c, name)), int64(C.tightfit_node_requested(n.c, name))
}

// CheckName returns an error if the name is a misspelt one of a standard resource.
func CheckName(resource string) error {
	var amount C.int64_t
	var detail C.tightfit_error
	return result(C.tightfit_quantity_parse(chars(resource+"\x00"), chars("0\x00"), &amount, &detail), &detail)
}
