// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"maps"
	"slices"
	"sync"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"
	corev1helpers "k8s.io/component-helpers/scheduling/corev1"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/release"
)

// nominated knows for which nodes pods may be nominated. The scheduler's nominator tells only for a given node whether
// there are any, and asking for all nodes would take longer than choosing one.
type nominated struct {
	nominator fwk.PodNominator

	mu    sync.Mutex
	nodes map[types.UID]string // of waiting pods
}

// note is called for each change of a pod.
func (n *nominated) note(object any) {
	pod, ok := object.(*v1.Pod)
	if !ok {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if pod.Status.NominatedNodeName != "" && pod.Spec.NodeName == "" {
		n.nodes[pod.UID] = pod.Status.NominatedNodeName
	} else {
		delete(n.nodes, pod.UID)
	}
}

func (n *nominated) forget(object any) {
	if gone, ok := object.(cache.DeletedFinalStateUnknown); ok {
		object = gone.Obj
	}
	if pod, ok := object.(*v1.Pod); ok {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.nodes, pod.UID)
	}
}

// reserved is room on a node that is kept for a waiting pod.
type reserved struct {
	pod  *v1.Pod
	node string
}

// against returns the room that `pod` must not use, on the nodes with known nominations and on these.
func (n *nominated) against(pod *v1.Pod, nodes ...string) (room []reserved, infos []fwk.PodInfo) {
	n.mu.Lock()
	nodes = slices.AppendSeq(nodes, maps.Values(n.nodes))
	n.mu.Unlock()
	slices.Sort(nodes)
	for _, node := range slices.Compact(nodes) {
		for _, info := range release.NominatedPods(n.nominator, node) {
			other := info.GetPod()
			if other.UID != pod.UID && corev1helpers.PodPriority(other) >= corev1helpers.PodPriority(pod) {
				room, infos = append(room, reserved{other, node}), append(infos, info)
			}
		}
	}
	return room, infos
}

// MissedNominations reports whether the scheduler has other nominations than the last answer, for this pod, assumed.
// They are no part of the snapshot, and the engine hears of a new one only through the API server. It asks about
// every node, so it is slow.
func (e *Engine) MissedNominations(pod *v1.Pod) bool {
	var names []string
	for _, node := range e.nodes {
		if node != nil {
			names = append(names, node.Name)
		}
	}
	room, _ := e.objects.nominated.against(pod, names...)
	// The nominator returns copies of the pods.
	return !slices.EqualFunc(room, e.reserved, func(a, b reserved) bool { return a.pod.UID == b.pod.UID && a.node == b.node })
}

// keepRoom tells of the room that `pod` must not use, if it is not the same as for the last pod.
func (e *Engine) keepRoom(pod *v1.Pod) {
	room, infos := e.objects.nominated.against(pod)
	if slices.Equal(room, e.reserved) {
		return
	}
	e.reserved = room
	for _, kept := range room {
		e.meet(kept.pod.Namespace)
	}
	e.change(setNominated)
	e.changes.length(len(room))
	for i, kept := range room {
		e.changes.text(kept.pod.Name)
		e.changes.text(kept.node)
		e.changes.placedPod(kept.pod, infos[i].CalculateResource())
	}
}
