// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/capi"
)

// rowsPerCall is how many changed rows go to the library in one call: enough that the cost of the call does
// not matter, and few enough that their values are still in a fast cache when the library reads them.
const rowsPerCall = 512

// copying copies a batch's new and changed nodes into the table. If all nodes have changed, this takes most
// of the cycle, so other goroutines that call Score meanwhile help.
type copying struct {
	resources resources
	devices   deviceCounts
	table     *capi.Table
	buffers   *sync.Pool            // of *rowValues
	nodes     []*framework.NodeInfo // by slot
	slots     []uint32              // those to copy

	next    atomic.Int64   // the first slot that no goroutine has taken
	ongoing sync.WaitGroup // by calls of the library

	mu    sync.Mutex // the library writes to a table in one thread at a time
	spent time.Duration
	err   error // the first
}

// rowValues has the amounts of rowsPerCall nodes.
type rowValues struct{ allocatable, allocated []int64 }

func newCopying(m *mirror, slots []uint32) *copying {
	c := &copying{resources: m.resources, devices: m.devices, table: m.table, buffers: &m.buffers, nodes: m.index.nodes, slots: slots}
	c.ongoing.Add((len(slots) + rowsPerCall - 1) / rowsPerCall)
	return c
}

// help copies nodes until all are taken. Any number of goroutines may call it, even when everything is done.
func (c *copying) help() {
	buffer, _ := c.buffers.Get().(*rowValues)
	if buffer == nil {
		values := rowsPerCall * len(c.resources)
		buffer = &rowValues{make([]int64, values), make([]int64, values)}
	}
	defer c.buffers.Put(buffer)
	for {
		from := int(c.next.Add(rowsPerCall)) - rowsPerCall
		if from >= len(c.slots) {
			return
		}
		slots := c.slots[from:min(from+rowsPerCall, len(c.slots))]
		for i, slot := range slots {
			at := i * len(c.resources)
			c.resources.read(c.nodes[slot], buffer.allocatable[at:], buffer.allocated[at:])
			c.devices.add(c.nodes[slot], buffer.allocatable[at:], buffer.allocated[at:])
		}
		values := len(slots) * len(c.resources)
		c.set(slots, buffer.allocatable[:values], buffer.allocated[:values])
		c.ongoing.Done()
	}
}

func (c *copying) set(slots []uint32, allocatable, allocated []int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	start := time.Now()
	if err := c.table.Set(slots, allocatable, allocated); err != nil && c.err == nil {
		c.err = err
	}
	c.spent += time.Since(start)
}

// wait returns once all nodes have been copied, with the time that the library took.
func (c *copying) wait() (time.Duration, error) {
	c.ongoing.Wait()
	return c.spent, c.err
}
