// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	fwk "k8s.io/kube-scheduler/framework"
)

// These bound the memory: beyond them, the group that was not used for the longest time goes first.
const (
	mostGroups     = 1024
	mostGroupNodes = 1 << 18 // of all groups together
)

// leastSweep is how many pods must have gone between two calls of dropUnused, besides an eighth of those that are there.
const leastSweep = 500

// groups are the groups that were asked for.
type groups struct {
	byKey map[string]*group
	nodes int // of all of them together
}

// group is the pods that one selector, or one of several, matches.
type group struct {
	key   string
	time  int64 // up to which it is complete
	nodes map[fwk.NodeInfo]*nodeWithGroup
	list  []fwk.NodeInfo // the same, in any order; never nil
	// counts has, for the labels that were asked for, the number of pods by the label's value.
	counts map[string]map[string]int
}

// nodeWithGroup is a node that shows only the pods of a group. It has at least one.
type nodeWithGroup struct {
	fwk.NodeInfo
	pods []fwk.PodInfo
	at   int // in the list
}

func (n *nodeWithGroup) GetPods() []fwk.PodInfo { return n.pods }

// emptyNode is a node without pods of a group.
type emptyNode struct{ fwk.NodeInfo }

func (emptyNode) GetPods() []fwk.PodInfo { return nil }

func (all *groups) get(key string) *group {
	if known := all.byKey[key]; known != nil {
		return known
	}
	if all.byKey == nil {
		all.byKey = map[string]*group{}
	}
	made := &group{key: key, time: -1, nodes: map[fwk.NodeInfo]*nodeWithGroup{}, list: []fwk.NodeInfo{}}
	all.byKey[key] = made
	return made
}

// shrink removes the oldest groups while there is too much, but not the one that was just used.
func (all *groups) shrink(used *group) {
	for len(all.byKey) > 1 && (len(all.byKey) > mostGroups || all.nodes > mostGroupNodes) {
		oldest := (*group)(nil)
		for _, g := range all.byKey {
			if g != used && (oldest == nil || g.time < oldest.time) {
				oldest = g
			}
		}
		all.nodes -= len(oldest.list)
		delete(all.byKey, oldest.key)
	}
	groupCount.Set(float64(len(all.byKey)))
}

// dropUnused removes the groups that were not asked for since that time. They may refer to pods that have gone.
func (all *groups) dropUnused(since int64) {
	for key, g := range all.byKey {
		if g.time < since {
			all.nodes -= len(g.list)
			delete(all.byKey, key)
		}
	}
	groupCount.Set(float64(len(all.byKey)))
}

// remove removes a node that has gone.
func (all *groups) remove(node fwk.NodeInfo) {
	for _, g := range all.byKey {
		g.counts = nil
		all.nodes += g.set(node, nil)
	}
}

// set replaces the pods that a node has of the group, and returns by how much the number of its nodes has grown.
func (g *group) set(node fwk.NodeInfo, pods []fwk.PodInfo) int {
	known := g.nodes[node]
	before := 0
	if known != nil {
		before = len(known.pods)
	}
	for key, count := range g.counts {
		count[node.Node().Labels[key]] += len(pods) - before
	}
	switch {
	case known == nil && len(pods) > 0:
		added := &nodeWithGroup{NodeInfo: node, pods: pods, at: len(g.list)}
		g.nodes[node], g.list = added, append(g.list, added)
		return 1
	case known != nil && len(pods) > 0:
		known.pods = pods
	case known != nil:
		last := len(g.list) - 1
		g.list[known.at] = g.list[last]
		g.list[known.at].(*nodeWithGroup).at = known.at
		g.list[last] = nil
		g.list = g.list[:last]
		delete(g.nodes, node)
		return -1
	}
	return 0
}

// count returns the number of pods by the value of a label of their nodes. Those on nodes without the label have "".
func (g *group) count(key string) map[string]int {
	known := g.counts[key]
	if known == nil {
		known = map[string]int{}
		for _, node := range g.list {
			known[node.Node().Labels[key]] += len(node.GetPods())
		}
		if g.counts == nil {
			g.counts = map[string]map[string]int{}
		}
		g.counts[key] = known
	}
	return known
}

// all is all these nodes as the group sees them.
func (g *group) all(nodes []fwk.NodeInfo) []fwk.NodeInfo {
	seen := make([]fwk.NodeInfo, len(nodes))
	for i, node := range nodes {
		if known := g.nodes[node]; known != nil {
			seen[i] = known
		} else {
			seen[i] = emptyNode{node}
		}
	}
	return seen
}
