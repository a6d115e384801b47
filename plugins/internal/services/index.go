// SPDX-License-Identifier: Apache-2.0

// Package services finds the Services that select a pod. kube-scheduler goes through all Services of the namespace
// for each pod, which with thousands of them takes most of a cycle.
package services

import (
	"maps"
	"slices"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	coreinformers "k8s.io/client-go/informers/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
)

const indexName = "tightfit.dev/selector"

// Index is an index of the scheduler's informer, so it is never behind the informer's lister. It is safe for
// concurrent use.
type Index struct {
	all     corelisters.ServiceLister
	indexer cache.Indexer // nil: the informer has stopped, and takes no index
}

// NewIndex adds the index to the informer, unless it has it already.
func NewIndex(services coreinformers.ServiceInformer) *Index {
	informer := services.Informer()
	err := informer.AddIndexers(cache.Indexers{indexName: keys})
	if err != nil && informer.GetIndexer().GetIndexers()[indexName] == nil {
		return &Index{all: services.Lister()}
	}
	return &Index{all: services.Lister(), indexer: informer.GetIndexer()}
}

// distinctive are labels whose values few Services share, the most distinctive first.
var distinctive = []string{"statefulset.kubernetes.io/pod-name", "app.kubernetes.io/instance", "app", "app.kubernetes.io/name", "name"}

// keys files a Service under one label of its selector. Any would be correct, since its pods have them all.
func keys(object any) ([]string, error) {
	service, ok := object.(*v1.Service)
	if !ok || len(service.Spec.Selector) == 0 {
		return nil, nil
	}
	selector := service.Spec.Selector
	for _, label := range distinctive {
		if value, has := selector[label]; has {
			return []string{key(service.Namespace, label, value)}, nil
		}
	}
	label := slices.Min(slices.Collect(maps.Keys(selector)))
	return []string{key(service.Namespace, label, selector[label])}, nil
}

func key(namespace, label, value string) string { return namespace + " " + label + "=" + value }

// For returns a lister for helper.DefaultSelector. In the pod's namespace, it lists only the Services that select the
// pod by at least one label.
func (x *Index) For(pod *v1.Pod) corelisters.ServiceLister {
	if x.indexer == nil || pod == nil {
		return x.all
	}
	return podLister{x.all, x.indexer, pod}
}

type podLister struct {
	corelisters.ServiceLister
	indexer cache.Indexer
	pod     *v1.Pod
}

func (l podLister) Services(namespace string) corelisters.ServiceNamespaceLister {
	all := l.ServiceLister.Services(namespace)
	if namespace != l.pod.Namespace {
		return all
	}
	return namespaceLister{all, l.indexer, l.pod}
}

type namespaceLister struct {
	corelisters.ServiceNamespaceLister
	indexer cache.Indexer
	pod     *v1.Pod
}

func (l namespaceLister) List(selector labels.Selector) (found []*v1.Service, err error) {
	for label, value := range l.pod.Labels {
		candidates, err := l.indexer.ByIndex(indexName, key(l.pod.Namespace, label, value))
		if err != nil {
			return nil, err
		}
		for _, candidate := range candidates {
			if service := candidate.(*v1.Service); selects(service, l.pod) && selector.Matches(labels.Set(service.Labels)) {
				found = append(found, service)
			}
		}
	}
	return found, nil
}

func selects(service *v1.Service, pod *v1.Pod) bool {
	for label, want := range service.Spec.Selector {
		if value, has := pod.Labels[label]; !has || value != want {
			return false
		}
	}
	return true
}
