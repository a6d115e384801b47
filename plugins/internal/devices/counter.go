// SPDX-License-Identifier: Apache-2.0

// Package devices counts the devices of DeviceClasses (DRA) as extended resources, for deviceClasses of
// TightFitArgs: how many a node has, how many of them are in use, and how many a pod claims.
package devices

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/dynamic-resource-allocation/structured"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/utils/clock"

	"tightfit.dev/plugins/fitargs"
)

// maxAge is how long pods without devices reuse the counts. kube-scheduler reuses a ranking of nodes for as long.
const maxAge = 500 * time.Millisecond

// Counter counts the devices of some classes. It is safe for concurrent use.
type Counter struct {
	manager   fwk.SharedDRAManager
	resources []v1.ResourceName
	classes   map[string]int // the index in resources, by the name of the class
	clock     clock.PassiveClock
	key       counterKey
	users     int // guarded by counters.mu

	mu        sync.Mutex
	inventory *inventory
	counts    *Counts
	counted   *structured.AllocatedState // by counts, if a Judge has read it
	expires   time.Time
}

type counterKey struct {
	manager fwk.SharedDRAManager
	classes string
}

// counters are shared, so that the plugin and the native cycle of a profile score by the same counts.
var counters = struct {
	mu sync.Mutex
	of map[counterKey]*Counter
}{of: map[counterKey]*Counter{}}

// Open returns a scheduler's counter for valid classes; the caller closes it. It is nil without classes or without
// DRA.
func Open(manager fwk.SharedDRAManager, classes []fitargs.DeviceClass) *Counter {
	if manager == nil || len(classes) == 0 {
		return nil
	}
	key := counterKey{manager, fmt.Sprint(classes)}
	counters.mu.Lock()
	defer counters.mu.Unlock()
	c := counters.of[key]
	if c == nil {
		c = &Counter{manager: manager, classes: map[string]int{}, clock: clock.RealClock{}, key: key}
		for _, class := range classes {
			if !slices.Contains(c.resources, class.Resource) {
				c.resources = append(c.resources, class.Resource)
			}
			c.classes[class.Name] = slices.Index(c.resources, class.Resource)
		}
		c.inventory = newInventory(classes, c.classes, len(c.resources))
		counters.of[key] = c
	}
	c.users++
	return c
}

// Close ends one use of the counter, which may be nil. Calls that are still running are not disturbed.
func (c *Counter) Close() {
	if c == nil {
		return
	}
	counters.mu.Lock()
	defer counters.mu.Unlock()
	if c.users--; c.users == 0 {
		delete(counters.of, c.key)
	}
}

// Resources are those that the classes count as, in the order of Counts.Of. The counter may be nil.
func (c *Counter) Resources() []v1.ResourceName {
	if c == nil {
		return nil
	}
	return c.resources
}

// Lists reports whether the class counts. The counter may be nil.
func (c *Counter) Lists(class string) bool {
	if c == nil {
		return false
	}
	_, listed := c.classes[class]
	return listed
}

// Last returns the counts that were returned last, however old they are.
func (c *Counter) Last() *Counts {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.counts
}

// Counts returns the counts for scoring a pod; as long as nothing changes, it is the same pointer. They are taken
// anew for a pod that allocates devices and for the pod after it. Otherwise they are up to 500 ms old. If they cannot be
// taken, that is logged and the last ones are returned.
func (c *Counter) Counts(ctx context.Context, allocates bool) *Counts {
	return c.countsWith(ctx, allocates, allocationChange{})
}

// CountsOf is Counts for a pod that allocates devices, with the allocations that the Judge has just followed.
func (c *Counter) CountsOf(ctx context.Context, judge *Judge) *Counts {
	return c.countsWith(ctx, true, judge.allocated)
}

func (c *Counter) countsWith(ctx context.Context, allocates bool, allocated allocationChange) *Counts {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.clock.Now()
	if !allocates && now.Before(c.expires) {
		return c.counts
	}
	c.expires = now
	counts, err := c.count(ctx, allocated)
	if err != nil {
		Uncounted(ctx, ReasonError, "", "err", err)
		return c.counts
	}
	c.counted = allocated.now
	if !counts.equal(c.counts) {
		c.counts = counts
	}
	if !allocates {
		c.expires = now.Add(maxAge)
	}
	return c.counts
}

// count gathers the allocations unless it gets them.
func (c *Counter) count(ctx context.Context, allocated allocationChange) (_ *Counts, err error) {
	if err := c.inventory.update(ctx, c.manager); err != nil || len(c.inventory.devices) == 0 {
		return nil, err
	}
	if allocated.now == nil {
		if allocated.now, err = gather(ctx, c.manager); err != nil {
			return nil, err
		}
	}
	// Looking up a device that is free takes a pass over all shares.
	const few = 16
	if c.counted != nil && c.counted == allocated.before && c.counts != nil && c.counts.layout == c.inventory.layout && len(allocated.devices) <= few {
		return c.inventory.recount(c.counts, allocated), nil
	}
	return c.inventory.count(allocated.now), nil
}

// Amount is the devices of one node that count as one resource, in thousandths.
type Amount struct {
	Total int64
	Used  int64 // allocated, or tainted so that they cannot be
}

// Counts are the amounts of all nodes at one time. They never change. Nil means that no node has devices.
type Counts struct {
	layout  *layout
	amounts []Amount
}

// layout says where the amounts of a node begin.
type layout struct {
	offsets   map[string]int
	nodes     []string // in the order of their amounts
	isUniform bool     // all nodes with devices of a resource have the same models
	resources int
	models    map[int][]model // by the index of an amount: the different ones of its shared devices
}

// Of returns the node's amount of each of Counter.Resources, or nil if it has no devices.
func (c *Counts) Of(node string) []Amount {
	if c == nil {
		return nil
	}
	offset, found := c.layout.offsets[node]
	if !found {
		return nil
	}
	return c.amounts[offset : offset+c.layout.resources]
}

// HasShares reports whether any device counts by its share. Otherwise all amounts are multiples of Whole.
func (c *Counts) HasShares() bool { return c != nil && len(c.layout.models) > 0 }

// Part is how many thousandths each wanted device counts as on a node: the smallest share that it would take of one of
// the node's devices of the resource with this index. REQUIRES: Of is not nil for the node.
func (c *Counts) Part(node string, resource int, wanted Wanted) int64 {
	smallest := int64(Whole)
	for _, each := range c.layout.models[c.layout.offsets[node]+resource] {
		smallest = min(smallest, each.requested(wanted.capacity))
	}
	return smallest
}

// Differ reports whether the node has other amounts in the other counts.
func (c *Counts) Differ(other *Counts, node string) bool {
	return !slices.Equal(c.Of(node), other.Of(node))
}

// IsUniform reports whether Part is the same on all nodes that have devices of a resource.
func (c *Counts) IsUniform() bool { return c.layout.isUniform }

// Differing returns the nodes that have other amounts in the other counts. Both counts may be nil.
func (c *Counts) Differing(other *Counts) (nodes []string) {
	if c != nil && other != nil && c.layout == other.layout {
		for i, amount := range c.amounts {
			if amount != other.amounts[i] {
				nodes = append(nodes, c.layout.nodes[i/c.layout.resources])
			}
		}
		return slices.Compact(nodes)
	}
	for _, counts := range []*Counts{c, other} {
		if counts != nil {
			nodes = append(nodes, counts.layout.nodes...)
		}
	}
	nodes = slices.DeleteFunc(nodes, func(node string) bool { return !c.Differ(other, node) })
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

func (c *Counts) equal(other *Counts) bool {
	return c == other || c != nil && other != nil && c.layout == other.layout && slices.Equal(c.amounts, other.amounts)
}
