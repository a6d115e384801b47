// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"fmt"
	"slices"
	"sync"

	v1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/devices"
	"tightfit.dev/plugins/internal/replicas"
)

// sizes is what a scorer knows of the largest nodes of the cluster.
type sizes struct {
	mu      sync.Mutex
	nodes   []*v1.Node // A node gets another object whenever its allocatable amounts change.
	devices *devices.Counts
	amounts []int64 // allocatable, by node and then by resource
	ofAll   []int64 // the largest of them, by resource
	largest []int64 // that the scorer's policy is for
}

// followSizes adapts the cycle's policy to the nodes of the snapshot. Without a snapshot, the given nodes are the cluster.
func (p *Plugin) followSizes(c *cycle, pod *v1.Pod, nodes []fwk.NodeInfo) (err error) {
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
	known.follow(c, nodes)
	if c.largest = known.ofAll; p.onlyUsable {
		c.largest = known.largestFor(pod)
	}
	if !slices.Equal(c.largest, known.largest) {
		if err := s.setLargest(c.largest, p.ignoreAbsent); err != nil {
			return err
		}
		known.largest = c.largest
	}
	return nil
}

func (s *sizes) follow(c *cycle, nodes []fwk.NodeInfo) {
	if s.ofAll != nil && s.devices == c.devices.counts &&
		slices.EqualFunc(s.nodes, nodes, func(a *v1.Node, b fwk.NodeInfo) bool { return a == b.Node() }) {
		return
	}
	s.nodes, s.devices = make([]*v1.Node, len(nodes)), c.devices.counts
	s.amounts, s.ofAll = s.amounts[:0], make([]int64, len(c.by.resources))
	allocatable, allocated := slices.Clone(s.ofAll), slices.Clone(s.ofAll)
	for n, node := range nodes {
		s.nodes[n] = node.Node()
		c.by.resources.readAny(node, allocatable, allocated)
		c.devices.add(node, allocatable, allocated)
		s.amounts = append(s.amounts, allocatable...)
		for i, amount := range allocatable {
			s.ofAll[i] = max(s.ofAll[i], amount)
		}
	}
}

// largestFor leaves out the nodes that the pod's tolerations or its required node affinity rule out.
func (s *sizes) largestFor(pod *v1.Pod) []int64 {
	affinity := nodeaffinity.GetRequiredNodeAffinity(pod)
	largest := make([]int64, len(s.ofAll))
	for n := 0; n < len(s.nodes) && !slices.Equal(largest, s.ofAll); n++ {
		amounts := s.amounts[n*len(largest):][:len(largest)]
		if slices.EqualFunc(amounts, largest, func(own, most int64) bool { return own <= most }) ||
			replicas.HasUntoleratedTaint(s.nodes[n], pod, v1.TaintEffectNoSchedule, v1.TaintEffectNoExecute) {
			continue
		}
		if matches, _ := affinity.Match(s.nodes[n]); matches {
			for i, amount := range amounts {
				largest[i] = max(largest[i], amount)
			}
		}
	}
	return largest
}
