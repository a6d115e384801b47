// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"context"
	"math"
	"slices"
	"sync"

	v1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/client-go/tools/cache"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/nodevolumelimits"
)

// attachLimits finds the nodes that NodeVolumeLimits refuses. It keeps an upper bound of the volumes on each node, and
// asks the plugin itself about those that may be at their limit.
type attachLimits struct {
	handle      fwk.Handle
	filter      fwk.FilterPlugin
	attachments cache.Indexer
	stops       []func()

	nodes []limitedNode         // by number
	pods  map[uint32]podVolumes // by number, if they have any

	mu      sync.Mutex
	numbers map[string]uint32 // of the nodes
	changed sets.Set[uint32]  // nodes whose CSINode and attachments have to be read again
}

type limitedNode struct {
	name        string // "": there is none
	volumes     int    // of its pods
	attachments int
	drivers     []driverLimit
}

type driverLimit struct {
	name    string
	volumes int
}

type podVolumes struct {
	node  uint32
	count int
}

const byNode = "tightfit.dev/node"

// start follows CSINodes and VolumeAttachments.
func (l *attachLimits) start(handle fwk.Handle) error {
	plugin, err := nodevolumelimits.NewCSI(context.Background(), nil, handle, plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate))
	if err != nil {
		return err
	}
	storage := handle.SharedInformerFactory().Storage().V1()
	attachments := storage.VolumeAttachments().Informer()
	l.handle, l.filter, l.attachments = handle, plugin.(fwk.FilterPlugin), attachments.GetIndexer()
	err = attachments.AddIndexers(cache.Indexers{byNode: func(object any) ([]string, error) { return []string{nodeOf(object)}, nil }})
	if err != nil && l.attachments.GetIndexers()[byNode] == nil { // or another profile has added it
		return err
	}
	for _, informer := range []cache.SharedIndexInformer{attachments, storage.CSINodes().Informer()} {
		registration, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc: l.note, UpdateFunc: func(_, changed any) { l.note(changed) }, DeleteFunc: l.note,
		})
		if err != nil {
			return err
		}
		l.stops = append(l.stops, func() { _ = informer.RemoveEventHandler(registration) }) // it fails only for an informer that has stopped
	}
	return nil
}

func (l *attachLimits) close() {
	for _, stop := range l.stops {
		stop()
	}
	l.stops = nil
}

// nodeOf returns the node of a CSINode or a VolumeAttachment.
func nodeOf(object any) string {
	switch typed := object.(type) {
	case cache.DeletedFinalStateUnknown:
		return nodeOf(typed.Obj)
	case *storagev1.CSINode:
		return typed.Name
	case *storagev1.VolumeAttachment:
		return typed.Spec.NodeName
	}
	return ""
}

// note is the only method that other goroutines call.
func (l *attachLimits) note(object any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if number, known := l.numbers[nodeOf(object)]; known {
		l.changed.Insert(number)
	}
}

func (l *attachLimits) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.nodes, l.pods, l.numbers, l.changed = nil, nil, nil, nil
}

func (l *attachLimits) addNode(number uint32, name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.numbers == nil {
		l.numbers, l.changed, l.pods = map[string]uint32{}, sets.New[uint32](), map[uint32]podVolumes{}
	}
	for int(number) >= len(l.nodes) {
		l.nodes = append(l.nodes, limitedNode{})
	}
	l.nodes[number], l.numbers[name] = limitedNode{name: name}, number
	l.changed.Insert(number)
}

func (l *attachLimits) removeNode(number uint32) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.numbers, l.nodes[number].name)
	l.changed.Delete(number)
	l.nodes[number] = limitedNode{}
}

func (l *attachLimits) addPod(number, node uint32, pod *v1.Pod) {
	count := 0
	for _, volume := range pod.Spec.Volumes {
		if restrictsNodes(volume) {
			count++
		}
	}
	if count > 0 && int(node) < len(l.nodes) { // the library reports a node that does not exist
		l.pods[number] = podVolumes{node, count}
		l.nodes[node].volumes += count
	}
}

func (l *attachLimits) removePod(number uint32) {
	if pod, has := l.pods[number]; has {
		l.nodes[pod.node].volumes -= pod.count
		delete(l.pods, number)
	}
}

func (l *attachLimits) readChanged() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for number := range l.changed {
		node := &l.nodes[number]
		attached, _ := l.attachments.IndexKeys(byNode, node.name) // it fails only for an index that does not exist
		node.attachments, node.drivers = len(attached), node.drivers[:0]
		csiNode, err := l.handle.SharedCSIManager().CSINodes().Get(node.name)
		if err != nil {
			continue
		}
		for _, driver := range csiNode.Spec.Drivers {
			limit := driverLimit{driver.Name, math.MaxInt}
			if driver.Allocatable != nil && driver.Allocatable.Count != nil {
				limit.volumes = int(*driver.Allocatable.Count)
			}
			node.drivers = append(node.drivers, limit)
		}
	}
	clear(l.changed)
}

// refusing returns the nodes that cannot attach the pod's volumes. drivers has the driver of each.
func (l *attachLimits) refusing(pod *v1.Pod, drivers []string) (names []string) {
	l.readChanged()
	state := framework.NewCycleState()
	for i := range l.nodes {
		node := &l.nodes[i]
		if node.name == "" || node.surelyAttaches(drivers) {
			continue
		}
		info, err := l.handle.SnapshotSharedLister().NodeInfos().Get(node.name)
		if err != nil || !l.filter.Filter(context.Background(), state, pod, info).IsSuccess() {
			names = append(names, node.name)
		}
	}
	return names
}

// surelyAttaches takes all volumes and attachments of the node for different volumes of each driver.
func (n *limitedNode) surelyAttaches(drivers []string) bool {
	most := n.volumes + n.attachments + len(drivers)
	for _, driver := range drivers {
		if !slices.ContainsFunc(n.drivers, func(limit driverLimit) bool { return limit.name == driver && most <= limit.volumes }) {
			return false
		}
	}
	return true
}
