// SPDX-License-Identifier: Apache-2.0

package services

import (
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/informers"
	appslisters "k8s.io/client-go/listers/apps/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/helper"
)

// Workloads finds the pods among which default spreading spreads a pod. It is safe for concurrent use.
type Workloads struct {
	services     *Index
	controllers  corelisters.ReplicationControllerLister
	replicaSets  appslisters.ReplicaSetLister
	statefulSets appslisters.StatefulSetLister
}

// NewWorkloads must be called before the factory starts.
func NewWorkloads(factory informers.SharedInformerFactory) *Workloads {
	core, apps := factory.Core().V1(), factory.Apps().V1()
	return &Workloads{NewIndex(core.Services()), core.ReplicationControllers().Lister(), apps.ReplicaSets().Lister(), apps.StatefulSets().Lister()}
}

// SelectorOf selects the pods of the pod's Services and controller. It is empty for a pod that has neither. It is nil for
// a pod with spread constraints of its own, and if the receiver is nil.
func (w *Workloads) SelectorOf(pod *v1.Pod) labels.Selector {
	if w == nil || len(pod.Spec.TopologySpreadConstraints) > 0 {
		return nil
	}
	return w.DefaultSelector(pod)
}

// DefaultSelector is SelectorOf, also for a pod with spread constraints of its own.
func (w *Workloads) DefaultSelector(pod *v1.Pod) labels.Selector {
	return helper.DefaultSelector(pod, w.services.For(pod), w.controllers, w.replicaSets, w.statefulSets)
}
