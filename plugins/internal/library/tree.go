// SPDX-License-Identifier: Apache-2.0

package library

/*
#include "tree.h"

#cgo noescape tightfit_go_read_tree
#cgo nocallback tightfit_go_read_tree
*/
import "C"

import (
	"encoding/binary"
	"runtime"
	"unsafe"

	"tightfit.dev/plugins/internal/capi"
)

// A Tree holds the values of a Pod or a Node in the form of tree.h. Trees with equal bytes give equal objects.
type Tree struct{ bytes []byte }

// Object replaces the tree by an object of this kind, whose further members fill writes. A stored object gets no defaults.
func (t *Tree) Object(kind string, stored bool, fill func()) {
	t.bytes = append(t.bytes[:0], byte(flag(stored)))
	t.Map("", func() {
		t.Text("kind", kind)
		fill()
	})
}

// Bytes are valid until the tree changes.
func (t *Tree) Bytes() []byte { return t.bytes }

// Map writes a map, whose members fill writes. Within a list, the key of this and the next methods is empty.
func (t *Tree) Map(key string, fill func()) {
	t.begin(C.kTreeMap, key)
	fill()
	t.bytes = append(t.bytes, C.kTreeEnd)
}

// List writes a list of maps, unless count is 0. fill writes the members of each.
func (t *Tree) List(key string, count int, fill func(i int)) {
	if count == 0 {
		return
	}
	t.begin(C.kTreeList, key)
	for i := range count {
		t.Map("", func() { fill(i) })
	}
	t.bytes = append(t.bytes, C.kTreeEnd)
}

// Text writes a string.
func (t *Tree) Text(key, value string) {
	t.begin(C.kTreeText, key)
	t.text(value)
}

// True writes the boolean true.
func (t *Tree) True(key string) { t.begin(C.kTreeTrue, key) }

func (t *Tree) begin(kind byte, key string) {
	t.bytes = append(t.bytes, kind)
	t.text(key)
}

func (t *Tree) text(text string) {
	length := uint32(len(text))
	t.bytes = append(binary.NativeEndian.AppendUint32(t.bytes, length), text[:length]...)
}

func (t *Tree) read(semantics capi.Semantics) (pod *C.tightfit_pod, node *C.tightfit_node, err error) {
	var finding C.tightfit_finding
	var detail C.tightfit_error
	err = result(C.tightfit_go_read_tree(C.tightfit_semantics(semantics), (*C.char)(unsafe.Pointer(&t.bytes[1])),
		C.int32_t(t.bytes[0]), &pod, &node, &finding, &detail), &detail)
	if finding.message[0] != 0 {
		err = problemOf(&finding)
	}
	return pod, node, err
}

// Pod reads the tree of a Pod. The error is a Problem if the object is refused.
func (t *Tree) Pod(semantics capi.Semantics) (*Pod, error) {
	made, _, err := t.read(semantics)
	if err != nil {
		return nil, err
	}
	p := &Pod{made}
	runtime.AddCleanup(p, func(c *C.tightfit_pod) { C.tightfit_pod_free(c) }, made)
	return p, nil
}

// Node does the same for a Node.
func (t *Tree) Node(semantics capi.Semantics) (*Node, error) {
	_, made, err := t.read(semantics)
	return ownNode(made, err)
}
