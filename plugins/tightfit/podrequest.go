// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	resourcehelper "k8s.io/component-helpers/resource"
	schedutil "k8s.io/kubernetes/pkg/scheduler/util"
)

// requestOptions are those of NodeResourcesFit's scorer in 1.35 to 1.37: pod-level resources and the pod's
// status do not count when scoring, although they do when filtering. 1.38 changes that: see release.Tested.
var requestOptions = resourcehelper.PodResourcesOptions{
	SkipPodLevelResources: true,
	NonMissingContainerRequests: v1.ResourceList{
		v1.ResourceCPU:    *resource.NewMilliQuantity(schedutil.DefaultMilliCPURequest, resource.DecimalSI),
		v1.ResourceMemory: *resource.NewQuantity(schedutil.DefaultMemoryRequest, resource.DecimalSI),
	},
}

// PodRequests is what a pod requests for scoring.
func PodRequests(pod *v1.Pod) v1.ResourceList {
	return resourcehelper.PodRequests(pod, requestOptions)
}

// amounts are the requests in the policy's order: cpu in milli-CPU, all else in its base unit.
func (r resources) amounts(requests v1.ResourceList) []int64 {
	values := make([]int64, len(r))
	for i := range r {
		switch quantity := requests[r[i].Name]; r[i].field {
		case cpuField:
			values[i] = quantity.MilliValue()
		case patternField:
			for name, quantity := range requests {
				if schedutil.IsScalarResourceName(name) && r.standsFor(i, name) {
					values[i] = saturatingAdd(values[i], quantity.Value())
				}
			}
		default:
			values[i] = quantity.Value()
		}
	}
	return values
}
