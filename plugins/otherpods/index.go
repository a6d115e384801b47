// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"maps"
	"strconv"
	"sync"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/followed"
)

// index has the pods of the scheduler's snapshot by kind, and groups of them. It looks at a node's pods again only
// when the node has changed.
type index struct {
	mu       sync.Mutex
	nodes    followed.Nodes[nodeState]
	cycle    fwk.CycleState // that has followed the snapshot last
	time     int64          // goes on with each snapshot that was followed
	labelled int64          // the time of the last change of the nodes or of their labels
	topology map[string]topology
	// nodeKinds are by the keys of the labels. They are valid as long as topology.
	nodeKinds    map[string]nodeKinds
	kinds        map[string]*kind
	question     int64
	groups       groups
	antiAffinity antiAffinityNodes
	pods         int
	gone         int   // pods that have left their place in a node's list since swept
	swept        int64 // the time at which unused groups were dropped
}

type nodeState struct {
	changed int64 // the time of the last change
	node    *v1.Node
	pods    []member
	filed   []podLabel // in antiAffinity
}

type member struct {
	info fwk.PodInfo
	kind *kind
}

// kind is pods that no selector can tell apart.
type kind struct {
	key  string
	pods int
	// example stands for all of them if they have no affinity of their own: counting reads nothing else of them,
	// and one pod stays in the processor's cache.
	example  fwk.PodInfo
	affinity bool
	// asked is the question that chosen has answered.
	asked  int64
	chosen bool
}

// topology is what a label of the nodes divides them into.
type topology struct {
	values   map[string]bool
	complete bool // every node has the label
}

// follow notes what has changed since the last cycle. All calls of one cycle see the same snapshot.
func (x *index) follow(cycle fwk.CycleState, nodes []fwk.NodeInfo) {
	if x.cycle == cycle {
		return
	}
	x.cycle = cycle
	x.time++
	refreshed := 0
	x.nodes.Follow(nodes, x.remove, func(i int) {
		x.refresh(&x.nodes.States[i], nodes[i])
		refreshed++
	})
	nodesRefreshed.Add(float64(refreshed))
	if x.gone > leastSweep+x.pods/8 {
		x.groups.dropUnused(x.swept)
		x.gone, x.swept = 0, x.time
	}
}

func (x *index) remove(node fwk.NodeInfo, state nodeState) {
	x.release(state.pods)
	x.gone += len(state.pods)
	x.groups.remove(node)
	x.antiAffinity.remove(node, state.filed)
	x.relabel()
}

func (x *index) refresh(state *nodeState, node fwk.NodeInfo) {
	if now := node.Node(); now != state.node {
		if state.node == nil || now == nil || !maps.Equal(now.Labels, state.node.Labels) {
			x.relabel()
		}
		state.node = now
	}
	infos := node.GetPods()
	pods := make([]member, len(infos))
	x.pods += len(pods)
	x.gone += len(state.pods)
	for i, info := range infos {
		if i < len(state.pods) && state.pods[i].info == info { // all but a few, as new ones are put at the end
			pods[i] = state.pods[i]
			x.gone--
		} else {
			pods[i] = member{info, x.kindOf(info)}
		}
		pods[i].kind.pods++
	}
	x.release(state.pods)
	state.changed, state.pods = x.time, pods
	if x.antiAffinity == nil {
		x.antiAffinity = antiAffinityNodes{}
	}
	x.antiAffinity.remove(node, state.filed)
	state.filed = x.antiAffinity.add(node)
}

func (x *index) release(pods []member) {
	x.pods -= len(pods)
	for _, pod := range pods {
		if pod.kind.pods--; pod.kind.pods == 0 {
			delete(x.kinds, pod.kind.key)
		}
	}
}

func (x *index) kindOf(info fwk.PodInfo) *kind {
	pod := info.GetPod()
	affinity := hasAffinity(pod)
	key := pod.Namespace + "\n" + labels.Set(pod.Labels).String() + "\n" + strconv.FormatBool(affinity) + strconv.FormatBool(pod.DeletionTimestamp != nil)
	known := x.kinds[key]
	if known == nil {
		if x.kinds == nil {
			x.kinds = map[string]*kind{}
		}
		known = &kind{key: key, example: info, affinity: affinity}
		x.kinds[key] = known
	}
	return known
}

// hasAffinity reports whether a pod has affinity or anti-affinity to other pods.
func hasAffinity(pod *v1.Pod) bool {
	return pod.Spec.Affinity != nil && (pod.Spec.Affinity.PodAffinity != nil || pod.Spec.Affinity.PodAntiAffinity != nil)
}

func (x *index) relabel() {
	x.labelled, x.topology, x.nodeKinds = x.time, map[string]topology{}, map[string]nodeKinds{}
}

// topologyOf returns the domains of the nodes that a label makes.
func (x *index) topologyOf(key string) topology {
	known, ok := x.topology[key]
	if !ok {
		known = topology{values: map[string]bool{}, complete: true}
		for _, state := range x.nodes.States {
			if value, has := state.node.Labels[key]; has {
				known.values[value] = true
			} else {
				known.complete = false
			}
		}
		x.topology[key] = known
	}
	return known
}

// group returns the group with this key, as the nodes of the snapshot have it now. The key must stand for what
// matches accepts, which may depend on a pod's namespace, labels and deletion, and on whether it has affinity.
func (x *index) group(key string, matches func(*v1.Pod) bool) *group {
	g := x.groups.get(key)
	if g.time < x.labelled {
		g.counts = nil
	}
	x.question++
	for i := range x.nodes.States {
		if state := &x.nodes.States[i]; state.changed > g.time {
			x.groups.nodes += g.set(x.nodes.Infos[i], choose(state.pods, x.question, matches))
		}
	}
	g.time = x.time
	x.groups.shrink(g)
	return g
}

// choose returns the pods that match, or an example for each of them.
func choose(pods []member, question int64, matches func(*v1.Pod) bool) []fwk.PodInfo {
	var chosen []fwk.PodInfo
	for _, pod := range pods {
		kind := pod.kind
		if kind.asked != question {
			kind.asked, kind.chosen = question, matches(kind.example.GetPod())
		}
		switch {
		case !kind.chosen:
		case kind.affinity:
			chosen = append(chosen, pod.info)
		default:
			chosen = append(chosen, kind.example)
		}
	}
	return chosen
}
