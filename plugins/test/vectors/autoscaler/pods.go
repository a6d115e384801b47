// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	listers "k8s.io/client-go/listers/core/v1"

	"tightfit.dev/plugins/test/vectors/vector"
)

type container struct {
	Name          string
	Requests      amounts
	RestartPolicy *v1.ContainerRestartPolicy
}

type pod struct {
	Name     string
	Phase    v1.PodPhase
	Deleting bool
	StartMs  *Millis
	Ready    *struct {
		Status  v1.ConditionStatus
		SinceMs *Millis
	}
	Containers, InitContainers []container
	PodRequests, Overhead      amounts
	Extra                      []struct {
		Name             string
		Requests, Limits amounts
	}
}

// status goes through JSON, because minors before 1.38 lack extraNodeAllocatableResources.
func (p pod) status() v1.PodStatus {
	var extra []vector.Object
	for _, entry := range p.Extra {
		extra = append(extra, vector.Object{"containerName": entry.Name, "requests": entry.Requests.list(), "limits": entry.Limits.list()})
	}
	return vector.As[v1.PodStatus](vector.Object{"phase": p.Phase, "extraNodeAllocatableResources": extra})
}

func containers(short []container) (all []v1.Container) {
	for _, c := range short {
		all = append(all, v1.Container{Name: c.Name, RestartPolicy: c.RestartPolicy, Resources: v1.ResourceRequirements{Requests: c.Requests.list()}})
	}
	return all
}

func (p pod) object(podLabels labels.Set) *v1.Pod {
	object := &v1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: p.Name, Namespace: Namespace, Labels: podLabels},
		Spec:       v1.PodSpec{Containers: containers(p.Containers), InitContainers: containers(p.InitContainers), Overhead: p.Overhead.list()},
		Status:     p.status(),
	}
	if p.PodRequests != nil {
		object.Spec.Resources = &v1.ResourceRequirements{Requests: p.PodRequests.list()}
	}
	if p.Deleting {
		object.DeletionTimestamp = &metav1.Time{Time: epoch}
	}
	if p.StartMs != nil {
		object.Status.StartTime = new(p.StartMs.stamp())
	}
	if p.Ready != nil {
		object.Status.Conditions = []v1.PodCondition{{Type: v1.PodReady, Status: p.Ready.Status}}
		if p.Ready.SinceMs != nil {
			object.Status.Conditions[0].LastTransitionTime = p.Ready.SinceMs.stamp()
		}
	}
	return object
}

// podLister keeps the order of the pods, unlike an informer's: it decides which pod an error names.
type podLister struct {
	listers.PodNamespaceLister
	all    []pod
	labels labels.Set
}

func (l *podLister) Pods(string) listers.PodNamespaceLister { return l }

func (l *podLister) List(selector labels.Selector) (selected []*v1.Pod, _ error) {
	if selector.Matches(l.labels) {
		for _, p := range l.all {
			selected = append(selected, p.object(l.labels))
		}
	}
	return selected, nil
}
