// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"slices"
	"sync"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"
	corev1helpers "k8s.io/component-helpers/scheduling/corev1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/release"
)

// nominated knows for which nodes pods may be nominated. The scheduler's nominator tells only for a given node whether
// there are any, and asking for all nodes would take longer than choosing one.
type nominated struct {
	nominator fwk.PodNominator
	store     cache.Store // of pods; it has a change before the scheduler's queue hears of it
	profile   string
	lists     map[string]*nominees // by node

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
	pod      *v1.Pod // the nominator makes a new copy for each question
	priority int32
}

// isSameNomination ignores changes of the pod.
func isSameNomination(a, b reserved) bool { return a.pod.UID == b.pod.UID }

// isUnchanged reports whether the pod, too, is known to be the same.
func isUnchanged(a, b reserved) bool { return a.pod == b.pod || isSameVersion(a.pod, b.pod) }

func isSameVersion(a, b *v1.Pod) bool {
	return a.UID == b.UID && a.ResourceVersion == b.ResourceVersion && a.ResourceVersion != ""
}

// nominees is the nominator's answer for a node. Its copies of hundreds of pods would take most of a cycle's time, so
// an answer that agrees with the API server is kept until one of its pods changes or is tried.
type nominees struct {
	room    []reserved
	stored  []storedPod // the same pods
	waiting int         // pods whose status names the node
	expires time.Time
}

type storedPod struct {
	key    string
	object any
}

// longestKept bounds the error if an attempt ends before our plugin is asked, and the pod's status cannot be written.
const longestKept = time.Second

// doubt makes the next read ask for the pod's nominated node again.
func (n *nominated) doubt(pod *v1.Pod) { delete(n.lists, pod.Status.NominatedNodeName) }

// read returns the lists of all nodes with known nominations.
func (n *nominated) read() map[string]*nominees {
	for _, list := range n.lists {
		list.waiting = 0
	}
	n.mu.Lock()
	for _, node := range n.nodes {
		if list := n.lists[node]; list != nil {
			list.waiting++
		} else {
			n.lists[node] = &nominees{waiting: 1}
		}
	}
	n.mu.Unlock()
	now := time.Now()
	for node, list := range n.lists {
		if list.waiting == 0 {
			delete(n.lists, node)
		} else if now.After(list.expires) || list.waiting != len(list.stored) || slices.ContainsFunc(list.stored, n.hasChanged) {
			list.room, list.expires = n.on(node), now.Add(longestKept)
			list.stored = n.inStore(list.room, node)
		}
	}
	return n.lists
}

func (n *nominated) hasChanged(pod storedPod) bool {
	object, _, _ := n.store.GetByKey(pod.key)
	return object != pod.object
}

// inStore returns nil unless the API server has these pods as they are, and we hear of their attempts.
func (n *nominated) inStore(room []reserved, node string) (found []storedPod) {
	for _, kept := range room {
		key := cache.MetaObjectToName(kept.pod).String()
		object, _, _ := n.store.GetByKey(key)
		pod, exists := object.(*v1.Pod)
		if !exists || !isSameVersion(pod, kept.pod) || pod.Status.NominatedNodeName != node || pod.Spec.SchedulerName != n.profile {
			return nil
		}
		found = append(found, storedPod{key, object})
	}
	return found
}

// on asks the nominator.
func (n *nominated) on(node string) (room []reserved) {
	for _, info := range release.NominatedPods(n.nominator, node) {
		room = append(room, reserved{info.GetPod(), corev1helpers.PodPriority(info.GetPod())})
	}
	return room
}

// against returns the part of the room that `pod` must not use.
func against(pod *v1.Pod, room []reserved) []reserved {
	mayUse := func(kept reserved) bool {
		return kept.priority < corev1helpers.PodPriority(pod) || kept.pod.UID == pod.UID
	}
	if !slices.ContainsFunc(room, mayUse) {
		return room
	}
	return slices.DeleteFunc(slices.Clone(room), mayUse)
}

// HasReadNominations reports whether the last answer rests on the scheduler's own list of nominations for the node. For
// all other nodes it assumed that there are none.
func (e *Engine) HasReadNominations(node string) bool { return e.objects.nominated.lists[node] != nil }

// MissedNominations reports whether the scheduler has other nominations for the node than the last answer, for this pod,
// assumed. They are no part of the snapshot, and the engine hears of a new one only through the API server.
func (e *Engine) MissedNominations(pod *v1.Pod, node string) bool {
	return !slices.EqualFunc(against(pod, e.objects.nominated.on(node)), e.reserved[node], isSameNomination)
}

// keepRoom tells of the room that `pod` must not use, on the nodes where it is not the same as for the last pod.
func (e *Engine) keepRoom(pod *v1.Pod) {
	lists := e.objects.nominated.read()
	for node := range e.reserved {
		if lists[node] == nil {
			e.sendRoom(node, nil)
		}
	}
	for node, list := range lists {
		if room := against(pod, list.room); !slices.EqualFunc(room, e.reserved[node], isUnchanged) {
			e.sendRoom(node, room)
		}
	}
}

func (e *Engine) sendRoom(node string, room []reserved) {
	if e.reserved[node] = room; len(room) == 0 {
		delete(e.reserved, node)
	}
	for _, kept := range room {
		e.meet(kept.pod.Namespace)
	}
	e.change(setNominated)
	e.changes.text(node)
	e.changes.length(len(room))
	for _, kept := range room {
		e.changes.text(kept.pod.Name)
		e.changes.placedPod(kept.pod, (&framework.PodInfo{Pod: kept.pod}).CalculateResource())
	}
}
