// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/dynamic-resource-allocation/resourceclaim"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/utils/ptr"
)

// Request is a number of devices that a pod is still to get.
type Request struct {
	Class string
	Count int64
	// Capacity is what it asks of each; it may be nil.
	Capacity *resourceapi.CapacityRequirements
}

// Claimed returns the requests in the pod's unallocated claims. Their selectors are ignored, because the filter has
// applied them. Of alternatives, the first one whose class the counter lists is taken, or else the first one. The
// counter may be nil.
func Claimed(manager fwk.SharedDRAManager, counter *Counter, pod *v1.Pod) (requests []Request) {
	var seen []string
	for i := range pod.Spec.ResourceClaims {
		// A pod whose claim is missing does not pass the filter.
		name, _, err := resourceclaim.Name(pod, &pod.Spec.ResourceClaims[i])
		if err != nil || name == nil || slices.Contains(seen, *name) {
			continue
		}
		seen = append(seen, *name)
		claim, err := manager.ResourceClaims().Get(pod.Namespace, *name)
		if err != nil || claim.Status.Allocation != nil {
			continue
		}
		for _, request := range claim.Spec.Devices.Requests {
			if exactly := request.Exactly; exactly != nil && !ptr.Deref(exactly.AdminAccess, false) {
				requests = append(requests, Request{exactly.DeviceClassName, countOf(exactly.AllocationMode, exactly.Count), exactly.Capacity})
			} else if choices := request.FirstAvailable; len(choices) > 0 {
				listed := slices.IndexFunc(choices, func(choice resourceapi.DeviceSubRequest) bool { return counter.Lists(choice.DeviceClassName) })
				choice := choices[max(listed, 0)]
				requests = append(requests, Request{choice.DeviceClassName, countOf(choice.AllocationMode, choice.Count), choice.Capacity})
			}
		}
	}
	return requests
}

// countOf takes All for the one device that it needs at least.
func countOf(mode resourceapi.DeviceAllocationMode, count int64) int64 {
	if mode == resourceapi.DeviceAllocationModeAll {
		return 1
	}
	return max(count, 1)
}

// Add adds to a pod's requests the devices of listed classes that it claims, or requests by the implicit resource of
// the class.
func (c *Counter) Add(requests v1.ResourceList, claimed []Request) {
	for name, amount := range requests {
		if class, implicit := strings.CutPrefix(string(name), resourceapi.ResourceDeviceClassPrefix); implicit {
			claimed = append(slices.Clip(claimed), Request{Class: class, Count: amount.Value()})
		}
	}
	for _, request := range claimed {
		if i, listed := c.classes[request.Class]; listed {
			sum := requests[c.resources[i]].DeepCopy()
			sum.Add(*resource.NewQuantity(request.Count, resource.DecimalSI))
			requests[c.resources[i]] = sum
		}
	}
}

// Wanted are devices of one of Counter.Resources that ask for the same capacity.
type Wanted struct {
	Count    int64
	capacity map[resourceapi.QualifiedName]resource.Quantity
}

// Wanted splits what a pod requests of each of Resources. The requests are those after Add.
func (c *Counter) Wanted(requests v1.ResourceList, claimed []Request) [][]Wanted {
	all := make([][]Wanted, len(c.resources))
	for i, name := range c.resources {
		rest := requests.Name(name, resource.DecimalSI).Value()
		for _, request := range claimed {
			if index, listed := c.classes[request.Class]; listed && index == i && request.Capacity != nil {
				all[i], rest = append(all[i], Wanted{request.Count, request.Capacity.Requests}), rest-request.Count
			}
		}
		if rest > 0 {
			all[i] = append(all[i], Wanted{Count: rest})
		}
	}
	return all
}

// Requested reports whether the requests have any of the counter's resources.
func (c *Counter) Requested(requests v1.ResourceList) bool {
	return slices.ContainsFunc(c.resources, func(name v1.ResourceName) bool {
		amount := requests[name]
		return amount.Sign() > 0
	})
}
