// SPDX-License-Identifier: Apache-2.0

package deletioncost

import (
	"maps"
	"sync"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

const (
	replicaSetIndex = "tightfit.dev/replica-set"
	karpenterIndex  = "tightfit.dev/karpenter"
	nodePoolLabel   = "karpenter.sh/nodepool"
)

// ledger knows the costs of a ReplicaSet's pods: from the scheduler's informers, and of pods that it does not yet see
// bound. It is safe for concurrent use.
type ledger struct {
	pods, nodes cache.Indexer

	mu      sync.Mutex
	binding map[types.UID]promise
}

type promise struct {
	placed
	pod cache.ObjectName
}

func newLedger(factory informers.SharedInformerFactory) (*ledger, error) {
	pods, err := indexed(factory.Core().V1().Pods().Informer(), replicaSetIndex, func(object any) ([]string, error) {
		if pod, ok := object.(*v1.Pod); ok && replicaSetOf(pod) != "" {
			return []string{replicaSetOf(pod)}, nil
		}
		return nil, nil
	})
	if err != nil {
		return nil, err
	}
	nodes, err := indexed(factory.Core().V1().Nodes().Informer(), karpenterIndex, func(object any) ([]string, error) {
		if node, ok := object.(*v1.Node); ok && node.Labels[nodePoolLabel] != "" {
			return []string{nodePoolLabel}, nil
		}
		return nil, nil
	})
	if err != nil {
		return nil, err
	}
	return &ledger{pods: pods, nodes: nodes, binding: map[types.UID]promise{}}, nil
}

// indexed adds the index, unless another profile has done so.
func indexed(informer cache.SharedIndexInformer, name string, keys cache.IndexFunc) (cache.Indexer, error) {
	if informer.GetIndexer().GetIndexers()[name] != nil {
		return informer.GetIndexer(), nil
	}
	return informer.GetIndexer(), informer.AddIndexers(cache.Indexers{name: keys})
}

// replicaSetOf is the UID of the pod's ReplicaSet or ReplicationController, or "". No other controller reads costs.
func replicaSetOf(pod *v1.Pod) string {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil {
		return ""
	}
	if owner.APIVersion == "apps/v1" && owner.Kind == "ReplicaSet" || owner.APIVersion == "v1" && owner.Kind == "ReplicationController" {
		return string(owner.UID)
	}
	return ""
}

func (l *ledger) hasKarpenter() bool { return len(l.nodes.ListIndexFuncValues(karpenterIndex)) > 0 }

func (l *ledger) pod(name cache.ObjectName) (*v1.Pod, error) {
	return corelisters.NewPodLister(l.pods).Pods(name.Namespace).Get(name.Name)
}

// promise returns the cost for a pod that is about to be bound, and counts on it from now on.
func (l *ledger) promise(pod *v1.Pod, nodeName string) (int32, error) {
	nodes := corelisters.NewNodeLister(l.nodes)
	node, err := nodes.Get(nodeName)
	if err != nil {
		return 0, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	// This comes before the listing, which then has each pod that is dropped here with its node.
	maps.DeleteFunc(l.binding, func(uid types.UID, p promise) bool {
		known, err := l.pod(p.pod)
		return err != nil || known.UID != uid || known.Spec.NodeName != ""
	})
	all, err := l.pods.ByIndex(replicaSetIndex, replicaSetOf(pod))
	if err != nil {
		return 0, err
	}
	siblings := make([]placed, 0, len(all))
	for _, object := range all {
		other, ok := object.(*v1.Pod)
		if !ok || other.UID == pod.UID || other.DeletionTimestamp != nil {
			continue
		}
		if promised, is := l.binding[other.UID]; is {
			siblings = append(siblings, promised.placed)
		} else if other.Spec.NodeName == "" {
			continue
		} else if its, err := nodes.Get(other.Spec.NodeName); err == nil { // otherwise the pod will be deleted
			siblings = append(siblings, placed{its.Name, zoneOf(its), costOf(other)})
		}
	}
	own := on(node)
	own.cost = guarded(own, siblings)
	l.binding[pod.UID] = promise{own, cache.MetaObjectToName(pod)}
	return own.cost, nil
}

// withdraw undoes promise.
func (l *ledger) withdraw(pod *v1.Pod) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.binding, pod.UID)
}
