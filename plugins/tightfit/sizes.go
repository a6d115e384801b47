// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"fmt"
	"slices"
	"sync"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/devices"
)

// sizes is what a scorer knows of the largest nodes of the cluster.
type sizes struct {
	mu      sync.Mutex
	nodes   []*v1.Node // A node gets another object whenever its allocatable amounts change.
	devices *devices.Counts
	largest []int64 // by resource
}

// followSizes adapts the cycle's policy to all nodes of the snapshot. Without a snapshot, the given nodes are the cluster.
func (p *Plugin) followSizes(c *cycle, nodes []fwk.NodeInfo) (err error) {
	if !c.by.from.DependsOnCluster {
		return nil
	}
	if p.handle != nil && p.handle.SnapshotSharedLister() != nil {
		if nodes, err = p.handle.SnapshotSharedLister().NodeInfos().List(); err != nil {
			return fmt.Errorf("listing the nodes to find the largest: %w", err)
		}
	}
	s, known := c.by.scorer, &c.by.scorer.sizes
	known.mu.Lock()
	defer known.mu.Unlock()
	if known.devices == c.devices.counts && slices.EqualFunc(known.nodes, nodes, func(a *v1.Node, b fwk.NodeInfo) bool { return a == b.Node() }) {
		return nil
	}
	objects, largest := make([]*v1.Node, len(nodes)), make([]int64, len(s.resources))
	allocatable, allocated := slices.Clone(largest), slices.Clone(largest)
	for n, node := range nodes {
		objects[n] = node.Node()
		s.resources.readAny(node, allocatable, allocated)
		c.devices.add(node, allocatable, allocated)
		for i, amount := range allocatable {
			largest[i] = max(largest[i], amount)
		}
	}
	if !slices.Equal(largest, known.largest) {
		if err := s.setLargest(largest, p.ignoreAbsent); err != nil {
			return err
		}
	}
	known.nodes, known.devices, known.largest = objects, c.devices.counts, largest
	return nil
}
