// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"errors"
	"sync"

	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/release"
)

// indexes has one index for each scheduler: the plugins of all its profiles see the same snapshot.
var indexes = struct {
	mu sync.Mutex
	of map[fwk.SharedLister]*sharedIndex
}{of: map[fwk.SharedLister]*sharedIndex{}}

type sharedIndex struct {
	index
	users int
}

// pods is what a plugin of ours has for the in-tree one that it runs: the index, and a list of nodes to show it.
type pods struct {
	*sharedIndex
	snapshot fwk.SharedLister
	fwk.NodeInfoLister
	shown             []fwk.NodeInfo // nil: all
	shownAntiAffinity []fwk.NodeInfo // likewise, of the nodes whose pods have required anti-affinity
	off               string         // if not empty, the reason why the index is never used
}

// podsOf returns them, and a handle for the in-tree plugin.
func podsOf(handle fwk.Handle) (*pods, fwk.Handle, error) {
	snapshot := handle.SnapshotSharedLister()
	if snapshot == nil {
		return nil, nil, errors.New("there is no snapshot of the scheduler's cache")
	}
	indexes.mu.Lock()
	defer indexes.mu.Unlock()
	shared := indexes.of[snapshot]
	if shared == nil {
		shared = &sharedIndex{}
		indexes.of[snapshot] = shared
	}
	shared.users++
	p := &pods{sharedIndex: shared, snapshot: snapshot, NodeInfoLister: snapshot.NodeInfos()}
	if !release.Tested() {
		p.off = reasonUntested
		return p, handle, nil
	}
	return p, shownHandle{handle, p}, nil
}

// Close forgets the index when no plugin uses it any more. The scheduler calls it when it stops.
func (p *pods) Close() error {
	indexes.mu.Lock()
	defer indexes.mu.Unlock()
	if p.users--; p.users == 0 {
		delete(indexes.of, p.snapshot)
	}
	return nil
}

// follow makes the index follow the snapshot, and reports whether it can be used for a plugin. If not, the in-tree
// plugin has to go through all pods.
func (p *pods) follow(state fwk.CycleState, plugin string) bool {
	nodes, err := p.NodeInfoLister.List()
	switch {
	case err != nil || len(nodes) == 0:
		recounts.WithLabelValues(plugin, reasonNoNodes).Inc()
	case release.InPodGroupCycle(state):
		recounts.WithLabelValues(plugin, reasonPodGroup).Inc()
	default:
		p.index.follow(state, nodes)
		return true
	}
	return false
}

// bypassed reports, and counts, that a call goes straight to the in-tree plugin.
func (p *pods) bypassed(plugin string) bool {
	if p.off != "" {
		recounts.WithLabelValues(plugin, p.off).Inc()
	}
	return p.off != ""
}

// List lists the nodes that are shown.
func (p *pods) List() ([]fwk.NodeInfo, error) {
	if p.shown != nil {
		return p.shown, nil
	}
	return p.NodeInfoLister.List()
}

// HavePodsWithRequiredAntiAffinityList lists those that are shown.
func (p *pods) HavePodsWithRequiredAntiAffinityList() ([]fwk.NodeInfo, error) {
	if p.shownAntiAffinity != nil {
		return p.shownAntiAffinity, nil
	}
	return p.NodeInfoLister.HavePodsWithRequiredAntiAffinityList()
}

// shownHandle gives the in-tree plugin these nodes.
type shownHandle struct {
	fwk.Handle
	pods *pods
}

func (h shownHandle) SnapshotSharedLister() fwk.SharedLister {
	return shownSnapshot{h.Handle.SnapshotSharedLister(), h.pods}
}

type shownSnapshot struct {
	fwk.SharedLister
	pods *pods
}

func (s shownSnapshot) NodeInfos() fwk.NodeInfoLister { return s.pods }
