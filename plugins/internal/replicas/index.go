// SPDX-License-Identifier: Apache-2.0

package replicas

import (
	"fmt"
	"maps"
	"slices"
	"sync"

	v1 "k8s.io/api/core/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	corev1helpers "k8s.io/component-helpers/scheduling/corev1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/features"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/followed"
)

// Index knows where the replicas of each controller are. It reads a node's pods again only when the node has changed, and
// forgets a controller with its last pod. The zero value is empty.
type Index struct {
	mu          sync.Mutex
	nodes       followed.Nodes[*nodeState]
	named       map[string]*nodeState
	replicas    map[owner]map[string]int32 // by the name of the node
	deployments map[owner]int32
}

type nodeState struct {
	node *v1.Node
	zone string
	// owners has an entry for each pod that keeps the node in use.
	owners []owner
}

func addOrForget[K comparable](counts map[K]int32, key K, amount int32) {
	if counts[key] += amount; counts[key] == 0 {
		delete(counts, key)
	}
}

func (x *Index) count(state *nodeState, sign int32) {
	for _, each := range state.owners {
		if each == (owner{}) {
			continue
		}
		if x.replicas[each] == nil {
			x.replicas[each] = map[string]int32{}
		}
		addOrForget(x.deployments, each.deployment(), sign)
		if addOrForget(x.replicas[each], state.node.Name, sign); len(x.replicas[each]) == 0 {
			delete(x.replicas, each)
		}
	}
}

func (x *Index) follow(all []fwk.NodeInfo) {
	if x.named == nil {
		x.named, x.replicas, x.deployments = map[string]*nodeState{}, map[owner]map[string]int32{}, map[owner]int32{}
	}
	forget := func(_ fwk.NodeInfo, state *nodeState) {
		if state != nil {
			x.count(state, -1)
			delete(x.named, state.node.Name)
		}
	}
	x.nodes.Follow(all, forget, func(i int) {
		forget(all[i], x.nodes.States[i])
		node := all[i].Node()
		state := &nodeState{node: node, zone: node.Labels[v1.LabelTopologyZone]}
		for _, info := range all[i].GetPods() {
			if pod := info.GetPod(); pod.DeletionTimestamp == nil && kindOf(pod) != ofNode {
				state.owners = append(state.owners, ownerOf(pod))
			}
		}
		x.nodes.States[i], x.named[node.Name] = state, state
		x.count(state, 1)
	})
}

func (x *Index) onNodes(pod *v1.Pod, byServices func() (map[string]int32, error)) (map[string]int32, error) {
	if onNode := x.replicas[ownerOf(pod)]; len(onNode) > 0 || !MayCountByServices(pod) {
		return onNode, nil
	}
	return byServices()
}

// OnNodes returns the replicas that Facts has last counted for the pod, by the name of the node. It fails with byServices.
func (x *Index) OnNodes(pod *v1.Pod, byServices func() (map[string]int32, error)) (map[string]int32, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	onNode, err := x.onNodes(pod, byServices)
	return maps.Clone(onNode), err
}

// Facts describes the pod, and writes all facts but IsAvoided for the scored nodes. all are the nodes of the snapshot.
// byServices counts the pods of the pod's Services on each node. Facts fails with it, or if a scored node is not among all.
func (x *Index) Facts(pod *v1.Pod, all []fwk.NodeInfo, byServices func() (map[string]int32, error),
	scored fwk.NodeScoreList, facts []capi.ReplicaNode) (replica capi.Replica, err error) {
	kind := kindOf(pod)
	if kind < stateless {
		return replica, nil
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.follow(all)
	own := ownerOf(pod)
	onNode, err := x.onNodes(pod, byServices)
	if err != nil {
		return replica, err
	}
	inZone := map[string]int32{}
	for name, count := range onNode {
		if state := x.named[name]; state != nil {
			inZone[state.zone] += count
		}
		replica.Placed += count
		if count == 1 {
			replica.LoneNodes++
		}
	}
	if replica.IsStateful = kind == stateful; !replica.IsStateful && (replica.Placed > 0 || x.deployments[own.deployment()] > 1) {
		replica.OnlySpreadsItself, replica.SpreadsOverZones = preferences(pod)
	}
	if replica.Placed == 0 && !replica.OnlySpreadsItself {
		return replica, nil
	}
	for i, node := range scored {
		state := x.named[node.Name]
		if state == nil {
			return replica, fmt.Errorf("the snapshot has no node %q", node.Name)
		}
		facts[i].OnNode, facts[i].InZone, facts[i].IsEmpty = onNode[node.Name], inZone[state.zone], len(state.owners) == 0
		facts[i].HasSoftTaint = replica.OnlySpreadsItself && HasUntoleratedTaint(state.node, pod, v1.TaintEffectPreferNoSchedule)
	}
	return replica, nil
}

// HasUntoleratedTaint reports whether the node has a taint with one of these effects that the pod does not tolerate.
func HasUntoleratedTaint(node *v1.Node, pod *v1.Pod, effects ...v1.TaintEffect) bool {
	for i := range node.Spec.Taints {
		taint := &node.Spec.Taints[i]
		if slices.Contains(effects, taint.Effect) && !corev1helpers.TolerationsTolerateTaint(klog.Background(), pod.Spec.Tolerations, taint,
			utilfeature.DefaultFeatureGate.Enabled(features.TaintTolerationComparisonOperators)) {
			return true
		}
	}
	return false
}
