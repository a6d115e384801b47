// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"errors"
	"fmt"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/internal/services"
)

// ReplicaCounter counts the pods that default spreading would count, in the index that Spread uses too. TightFit needs
// these counts for replicaLimits. It is safe for concurrent use.
type ReplicaCounter struct {
	pods      *pods
	workloads *services.Workloads
}

// NewReplicaCounter must be called from a plugin's factory. It fails if the handle lacks a snapshot or informers.
func NewReplicaCounter(handle fwk.Handle) (*ReplicaCounter, error) {
	if handle == nil || handle.SharedInformerFactory() == nil {
		return nil, errors.New("the scheduler's handle has no informers to find a pod's workload with")
	}
	pods, _, err := podsOf(handle)
	if err != nil {
		return nil, err
	}
	return &ReplicaCounter{pods, services.NewWorkloads(handle.SharedInformerFactory())}, nil
}

// Close frees the index if no plugin uses it any more. Call it once.
func (r *ReplicaCounter) Close() error { return r.pods.Close() }

// Count returns how many replicas of the pod's workload are on nodes, or 0 if default spreading does not apply to the pod.
// Unless that is 0, counts[key*len(nodes)+node] is the number of replicas in a node's domain of a topology key. It fails
// if the snapshot lacks one of the nodes.
func (r *ReplicaCounter) Count(state fwk.CycleState, pod *v1.Pod, keys []string, nodes fwk.NodeScoreList) (placed int32, counts []int32, err error) {
	err = r.withGroup(state, pod.Namespace, r.workloads.SelectorOf(pod), func(replicas *group) error {
		placed, counts, err = r.inDomains(replicas, keys, nodes)
		return err
	})
	return placed, counts, err
}

// OnNodes returns how many pods of the pod's Services and controller each node has, by the node's name. Unlike Count, it
// ignores the pod's own spread constraints. It fails if the nodes cannot be listed.
func (r *ReplicaCounter) OnNodes(state fwk.CycleState, pod *v1.Pod) (onNode map[string]int32, err error) {
	err = r.withGroup(state, pod.Namespace, r.workloads.DefaultSelector(pod), func(replicas *group) error {
		onNode, _ = replicas.byNodeName()
		return nil
	})
	return onNode, err
}

// withGroup calls read with the selected pods, unless the selector is nil or empty.
func (r *ReplicaCounter) withGroup(state fwk.CycleState, namespace string, selector labels.Selector, read func(*group) error) error {
	if selector == nil || selector.Empty() {
		return nil
	}
	all, err := r.pods.NodeInfoLister.List()
	if err != nil {
		return fmt.Errorf("listing the nodes: %w", err)
	}
	x := &r.pods.index
	if r.pods.off != "" || release.InPodGroupCycle(state) { // Nodes may then change without a new generation.
		x = &index{}
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.follow(state, all)
	return read(x.spreadGroup(namespace, []labels.Selector{selector}))
}

func (g *group) byNodeName() (onNode map[string]int32, placed int32) {
	onNode = make(map[string]int32, len(g.list))
	for _, node := range g.list {
		onNode[node.Node().Name] = int32(len(node.GetPods()))
		placed += int32(len(node.GetPods()))
	}
	return onNode, placed
}

func (r *ReplicaCounter) inDomains(replicas *group, keys []string, nodes fwk.NodeScoreList) (placed int32, counts []int32, err error) {
	onNode, placed := replicas.byNodeName()
	if placed == 0 {
		return 0, nil, nil
	}
	counts = make([]int32, 0, len(keys)*len(nodes))
	for _, key := range keys {
		if key == v1.LabelHostname { // A node fails alone, whatever its label says.
			for _, node := range nodes {
				counts = append(counts, onNode[node.Name])
			}
			continue
		}
		inDomain := replicas.count(key)
		for _, node := range nodes {
			info, err := r.pods.Get(node.Name)
			if err != nil {
				return 0, nil, err
			}
			counts = append(counts, int32(inDomain[info.Node().Labels[key]]))
		}
	}
	return placed, counts, nil
}
