// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"reflect"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/component-base/version"
)

// since138 reports whether the built-in controller of the linked Kubernetes has the rules that came with 1.38.
const since138 = version.DefaultKubeBinaryVersion >= "1.38"

// extraField is status.extraNodeAllocatableResources: what a pod takes of its node beyond its spec, such as the cpu of its
// DRA devices. It has an entry for each container that has some, and one without a name for the whole pod.
// Only a cluster with the gate DRANodeAllocatableResources stores it, so no gate is asked here.
// REQUIRES: since138. Older minors lack the field, which is why it is reached by its name.
func extraField(status *v1.PodStatus) reflect.Value {
	return reflect.ValueOf(status).Elem().FieldByIndex(extraIndex.Index)
}

var extraIndex, _ = reflect.TypeFor[v1.PodStatus]().FieldByName("ExtraNodeAllocatableResources")

// extraOf returns the entry of a container, or for "" that of the pod. It is empty if there is none.
func extraOf(pod *v1.Pod, container string) v1.ResourceRequirements {
	if !since138 {
		return v1.ResourceRequirements{}
	}
	entries := extraField(&pod.Status)
	for i := range entries.Len() {
		if entry := entries.Index(i); entry.FieldByName("ContainerName").String() == container {
			return v1.ResourceRequirements{
				Requests: entry.FieldByName("Requests").Interface().(v1.ResourceList),
				Limits:   entry.FieldByName("Limits").Interface().(v1.ResourceList),
			}
		}
	}
	return v1.ResourceRequirements{}
}

// extraRequest is the part of a pod's extra resources that these containers can use, in thousandths. A container's
// request is its own. The rest of its limit, and the rest of the pod's request, are shared and count once.
func extraRequest(pod *v1.Pod, containers []*v1.Container, name v1.ResourceName) int64 {
	var own, reachable int64
	shared := extraOf(pod, "").Requests[name].DeepCopy()
	for _, container := range containers {
		extra := extraOf(pod, container.Name)
		request, rest := extra.Requests[name], extra.Limits[name].DeepCopy()
		rest.Sub(request)
		shared.Sub(request)
		own += request.MilliValue()
		reachable += notNegative(rest)
	}
	return own + min(notNegative(shared), reachable)
}

func notNegative(amount resource.Quantity) int64 { return max(amount.MilliValue(), 0) }
