// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/library"
)

// ErrNodeNotFound is wrapped by the error of a [Table] that has no node of the given name.
var ErrNodeNotFound = errors.New("not in the table")

// A Table holds nodes by name, with the pods on them. It keeps them in columns, so that the processor filters and scores
// many nodes at a time. Get it from [Scorer.NewTable].
//
// A table sees no taints, cordons or selectors. Leave out the nodes that your pods may not use, or skip them in the result of
// [Table.Rank].
//
// Each call is atomic. If several goroutines place pods, hold a lock of your own from Best to AddPod.
type Table struct {
	scorer *Scorer

	lock  sync.RWMutex
	rows  []*row
	named map[string]*row
	// Pods can come before their node, and stay after it.
	nodeOf map[podName]string
	podsOn map[string]map[podName]*library.Pod
	// It is nil in a new table and after a failed change, and the next reader then makes it.
	columns *library.Nodes
}

type row struct {
	index int
	name  string
	added []*library.Pod // by AddPod
	node  *library.Node  // with the pods
}

// NewTable makes a table of the nodes. Each pod counts on the node that its Spec.NodeName names, so you can pass all pods of a
// cluster. A pod with a name counts as by [Table.SetPod], and any other as by [Table.AddPod]. Both lists may be nil. A node or
// a bound pod that is given twice is an error.
func (s *Scorer) NewTable(nodes []*v1.Node, pods []*v1.Pod) (*Table, error) {
	t := &Table{scorer: s, named: map[string]*row{},
		nodeOf: make(map[podName]string, len(pods)), podsOn: map[string]map[podName]*library.Pod{}}
	for i, node := range nodes {
		if err := t.SetNode(node); err != nil {
			return nil, err
		}
		if len(t.rows) == i {
			return nil, refusal("node "+node.Name, "metadata.name", "the node is given twice")
		}
	}
	for _, pod := range pods {
		if err := t.firstPod(pod); err != nil {
			return nil, err
		}
	}
	return t, nil
}

// Clone returns an independent copy, in which you can try a change.
func (t *Table) Clone() (*Table, error) {
	t.lock.RLock()
	defer t.lock.RUnlock()
	c := &Table{scorer: t.scorer, named: map[string]*row{}, nodeOf: maps.Clone(t.nodeOf), podsOn: maps.Clone(t.podsOn)}
	for name, pods := range t.podsOn {
		c.podsOn[name] = maps.Clone(pods)
	}
	for _, r := range t.rows {
		node, err := r.node.Copy()
		if err != nil {
			return nil, err
		}
		own := *r
		own.node, own.added = node, slices.Clone(r.added)
		c.rows, c.named[r.name] = append(c.rows, &own), &own
	}
	return c, nil
}

// NodeNames returns the names of the nodes, sorted.
func (t *Table) NodeNames() []string {
	t.lock.RLock()
	defer t.lock.RUnlock()
	return slices.Sorted(maps.Keys(t.named))
}

// SetNode adds a node, which must have a name. If the table has a node of this name, that node is updated and keeps its pods.
func (t *Table) SetNode(node *v1.Node) error {
	empty, err := t.scorer.objects.node(node, true)
	if err != nil {
		return err
	}
	if node.Name == "" {
		return refusal("node", "metadata.name", "a node in a table needs a name")
	}
	t.lock.Lock()
	defer t.lock.Unlock()
	r := &row{index: len(t.rows), name: node.Name, node: empty}
	old := t.named[r.name]
	if old != nil {
		r.index, r.added = old.index, old.added
	}
	if err := addPods(r.node, slices.AppendSeq(slices.Clone(r.added), maps.Values(t.podsOn[r.name]))); err != nil {
		return err
	}
	if old == nil {
		t.rows = append(t.rows, nil)
	}
	t.rows[r.index], t.named[r.name] = r, r
	t.write(r)
	return nil
}

// RemoveNode removes a node, and reports whether the table had it. The pods of [Table.SetPod] count again if the node comes
// back. Those of [Table.AddPod] are gone.
func (t *Table) RemoveNode(nodeName string) bool {
	t.lock.Lock()
	defer t.lock.Unlock()
	r, err := t.find(nodeName)
	if err != nil {
		return false
	}
	if t.columns != nil && t.columns.Remove(r.index) != nil {
		t.columns = nil
	}
	last := len(t.rows) - 1
	t.rows[r.index], t.rows[last].index = t.rows[last], r.index
	t.rows = slices.Delete(t.rows, last, last+1)
	delete(t.named, nodeName)
	return true
}

// Amounts returns how much of a resource a node has, and how much its pods request without the defaults of scoring. The resource
// "pods" gives the number of its pods. The error is [ErrNodeNotFound] for an unknown node.
func (t *Table) Amounts(nodeName string, resource v1.ResourceName) (allocatable, requested int64, err error) {
	t.lock.RLock()
	defer t.lock.RUnlock()
	r, err := t.find(nodeName)
	if err != nil {
		return 0, 0, err
	}
	if allocatable, requested = r.node.Amounts(string(resource)); allocatable == 0 && requested == 0 {
		err = library.CheckName(string(resource))
	}
	return allocatable, requested, err
}

func (t *Table) find(nodeName string) (*row, error) {
	if r := t.named[nodeName]; r != nil {
		return r, nil
	}
	return nil, fmt.Errorf("node %q: %w", nodeName, ErrNodeNotFound)
}

// write copies a row into the columns. If that fails, the next reader tries again and reports it.
func (t *Table) write(r *row) {
	if t.columns != nil && t.columns.Set(r.index, r.name, r.node) != nil {
		t.columns = nil
	}
}

// read calls use while the columns are complete and nothing changes.
func (t *Table) read(pod *v1.Pod, use func(*library.Pod) error) error {
	p, err := t.scorer.objects.newPod(pod)
	if err != nil {
		return err
	}
	t.lock.RLock()
	if t.columns != nil {
		defer t.lock.RUnlock()
		return use(p)
	}
	t.lock.RUnlock()
	t.lock.Lock()
	defer t.lock.Unlock()
	if t.columns == nil {
		if err := t.makeColumns(); err != nil {
			return err
		}
	}
	return use(p)
}

func (t *Table) makeColumns() error {
	columns, err := t.scorer.scorer.NewNodes()
	for i := 0; err == nil && i < len(t.rows); i++ {
		err = columns.Set(i, t.rows[i].name, t.rows[i].node)
	}
	if err == nil {
		t.columns = columns
	}
	return err
}
