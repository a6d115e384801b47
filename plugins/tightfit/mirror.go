// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"sync"
	"sync/atomic"
	"time"

	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/capi"
)

// notScored marks a slot that was not part of a batch; scores end at 100.
const notScored = 255

// batch is the result of one batch call. It does not change after it is published.
type batch struct {
	index  nodeIndex
	scores []uint8 // by slot
}

// score is the node's score, if there is a batch and the node was in it.
func (b *batch) score(node fwk.NodeInfo) (uint8, bool) {
	info, ok := node.(*framework.NodeInfo)
	if b == nil || !ok {
		return 0, false
	}
	slot, ok := b.index.slot(info)
	if !ok || int(slot) >= len(b.scores) || b.scores[slot] == notScored {
		return 0, false
	}
	return b.scores[slot], true
}

// mirror keeps the nodes of the scheduler's snapshot as rows of a table, and copies only those whose
// generation has changed. The scheduler keeps one NodeInfo object per node for as long as the node lives, and
// gives each state of it another generation.
type mirror struct {
	resources resources

	mu          sync.Mutex
	policy      *capi.Policy // the scorer's; nil once closed
	table       *capi.Table
	index       nodeIndex    // shared with published batches: replaced, not changed
	generations []int64      // by slot
	nodeCount   int          // nodes in the snapshot at the last batch
	devices     deviceCounts // those that the rows have

	// Buffers for one batch: the rows to score, and those that must be copied before.
	rows, changed []uint32
	scores        []uint8
	cost          batchCost

	copying atomic.Pointer[copying] // set while there is much to copy, so that other goroutines can help
	buffers sync.Pool               // of *rowValues
}

// batchCost is what a batch did.
type batchCost struct {
	scored, refreshed int
	inLibrary         time.Duration
}

// score scores the nodes in one call. nodeCount is the number of nodes in the snapshot. If it has decreased,
// the mirror drops all nodes and starts again with these.
func (m *mirror) score(podRequest []int64, devices deviceCounts, nodes []fwk.NodeInfo, nodeCount int) (*batch, batchCost, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.policy == nil {
		return nil, batchCost{}, errClosed
	}
	if nodeCount < m.nodeCount {
		m.forget()
	}
	m.nodeCount = nodeCount
	m.setDevices(devices)
	m.findSlots(nodes)
	if len(m.index.nodes) > max(nodeCount, len(nodes)) {
		m.forget()
		m.findSlots(nodes)
	}

	m.cost = batchCost{scored: len(m.rows)}
	result, err := m.scoreRows(podRequest)
	if err != nil {
		m.forget() // the generations may belong to rows that have not been written
	}
	return result, m.cost, err
}

// setDevices outdates the rows of nodes whose devices have changed, which does not change their generation.
func (m *mirror) setDevices(now deviceCounts) {
	if now.counts != m.devices.counts {
		for slot, info := range m.index.nodes {
			if node := info.Node(); node != nil && now.counts.Differ(m.devices.counts, node.Name) {
				m.generations[slot] = 0
			}
		}
	}
	m.devices = now
}

func (m *mirror) forget() {
	m.index, m.generations = nodeIndex{}, nil
}

// findSlots sets rows to the slots of the nodes, in their order, and changed to the slots of new and changed
// nodes. New nodes get a slot. It does this in one pass, because with many nodes accessing each one takes
// most of the time.
func (m *mirror) findSlots(nodes []fwk.NodeInfo) {
	m.rows, m.changed = m.rows[:0], m.changed[:0]
	owned := false
	next := uint32(0)
	for _, node := range nodes {
		info, ok := node.(*framework.NodeInfo)
		if !ok {
			continue // Score computes it by itself
		}
		// The scheduler always lists nodes in the same order, so trying the next slot first avoids most
		// look-ups.
		slot, known := next, int(next) < len(m.index.nodes) && m.index.nodes[next] == info
		if !known {
			slot, known = m.index.slot(info)
		}
		// Generation 0 belongs to an object that was not made by the scheduler, and has no meaning.
		if generation := info.Generation; !known || generation == 0 || m.generations[slot] != generation {
			if !known {
				slot = uint32(len(m.index.nodes))
				m.index, owned = m.index.with(info, owned), true
				m.generations = append(m.generations, 0)
			}
			m.generations[slot] = generation
			m.changed = append(m.changed, slot)
		}
		m.rows = append(m.rows, slot)
		next = slot + 1
	}
}

// refresh copies the new and changed nodes. If there are many, other goroutines may help.
func (m *mirror) refresh() error {
	if m.table == nil {
		table, err := capi.NewTable(len(m.resources))
		if err != nil {
			return err
		}
		m.table = table
	}
	if m.table.RowCount() != len(m.index.nodes) {
		if err := m.timed(func() error { return m.table.Resize(len(m.index.nodes)) }); err != nil {
			return err
		}
	}
	m.cost.refreshed = len(m.changed)
	if len(m.changed) == 0 {
		return nil
	}
	c := newCopying(m, m.changed)
	if len(m.changed) > rowsPerCall {
		m.copying.Store(c)
		defer m.copying.Store(nil)
	}
	c.help()
	spent, err := c.wait()
	m.cost.inLibrary += spent
	return err
}

// timed is a call of the library.
func (m *mirror) timed(call func() error) error {
	start := time.Now()
	defer func() { m.cost.inLibrary += time.Since(start) }()
	return call()
}

// scoreRows updates the table and scores the rows.
func (m *mirror) scoreRows(podRequest []int64) (*batch, error) {
	if err := m.refresh(); err != nil {
		return nil, err
	}
	bySlot := make([]uint8, len(m.index.nodes))
	if m.inOrder() {
		if err := m.timed(func() error { return m.policy.ScoreRows(m.table, podRequest, nil, bySlot) }); err != nil {
			return nil, err
		}
		return &batch{index: m.index, scores: bySlot}, nil
	}
	if cap(m.scores) < len(m.rows) {
		m.scores = make([]uint8, len(m.index.nodes))
	}
	m.scores = m.scores[:len(m.rows)]
	if err := m.timed(func() error { return m.policy.ScoreRows(m.table, podRequest, m.rows, m.scores) }); err != nil {
		return nil, err
	}
	for slot := range bySlot {
		bySlot[slot] = notScored
	}
	for i, slot := range m.rows {
		bySlot[slot] = m.scores[i]
	}
	return &batch{index: m.index, scores: bySlot}, nil
}

// inOrder reports whether the rows to score are the whole table, from the first to the last.
func (m *mirror) inOrder() bool {
	if len(m.rows) != len(m.index.nodes) {
		return false
	}
	for i, slot := range m.rows {
		if slot != uint32(i) {
			return false
		}
	}
	return true
}

// shrink is for scoring without a batch: if there are fewer nodes, it frees the mirror. Otherwise only the
// next batch would free it, and there may never be one.
func (m *mirror) shrink(nodeCount int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if nodeCount < m.nodeCount {
		m.free()
	}
}

// close frees the table once no batch is running. Later batches fail with errClosed.
func (m *mirror) close() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.policy = nil
	m.free()
}

func (m *mirror) free() {
	if m.table != nil {
		m.table.Close()
		m.table = nil
	}
	m.nodeCount = 0
	m.forget()
}
