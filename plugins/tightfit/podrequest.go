// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	resourcehelper "k8s.io/component-helpers/resource"
	fwk "k8s.io/kube-scheduler/framework"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	schedutil "k8s.io/kubernetes/pkg/scheduler/util"

	"tightfit.dev/plugins/internal/release"
)

// requestRules say how NodeResourcesFit's scorer adds up a pod's requests.
type requestRules struct {
	unbound resourcehelper.PodResourcesOptions
	placed  resourcehelper.PodResourcesOptions // for a pod with a node, or as it would be on one
	// byNode means that a pod's requests can differ from node to node: see release.ExtraResources.
	byNode bool
}

var missingRequests = v1.ResourceList{
	v1.ResourceCPU:    *resource.NewMilliQuantity(schedutil.DefaultMilliCPURequest, resource.DecimalSI),
	v1.ResourceMemory: *resource.NewQuantity(schedutil.DefaultMemoryRequest, resource.DecimalSI),
}

// newRequestRules are those of the linked minor. Before 1.38, pod-level resources and the pod's status do not count when
// scoring, although they do when filtering, and the features do not matter.
func newRequestRules(features plfeature.Features) requestRules {
	options := resourcehelper.PodResourcesOptions{SkipPodLevelResources: true, NonMissingContainerRequests: missingRequests}
	if !release.Since138 {
		return requestRules{unbound: options, placed: options}
	}
	options.SkipPodLevelResources = !features.EnablePodLevelResources
	options.UseStatusResources = true
	options.InPlacePodLevelResourcesVerticalScalingEnabled = features.EnableInPlacePodLevelResourcesVerticalScaling
	rules := requestRules{unbound: options, placed: options, byNode: release.Flag(features, "EnableDRANodeAllocatableResources")}
	if rules.byNode {
		release.SetFlag(&rules.placed, "UseExtraNodeAllocatableResources")
	}
	return rules
}

// of is what a pod requests. In the status of a pod without a node, extra resources are left over from a failed binding.
func (r *requestRules) of(pod *v1.Pod) v1.ResourceList {
	if pod.Spec.NodeName != "" {
		return resourcehelper.PodRequests(pod, r.placed)
	}
	return resourcehelper.PodRequests(pod, r.unbound)
}

// PodRequests is what a pod requests for scoring, by the feature gates of the process. From 1.38 on, its DRA devices
// can add to this on some nodes.
func PodRequests(pod *v1.Pod) v1.ResourceList {
	var features plfeature.Features
	if release.Since138 {
		features = plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate)
	}
	rules := newRequestRules(features)
	return rules.of(pod)
}

// requestOn is the pod's request on one node, in the policy's order.
func (p *Plugin) requestOn(c *cycle, pod *v1.Pod, node fwk.NodeInfo) []int64 {
	whole := p.wholeRequestOn(c, pod, node)
	if c.wanted == nil {
		return whole
	}
	return c.devices.request(node, whole, c.wanted)
}

// wholeRequestOn counts each device as 1.
func (p *Plugin) wholeRequestOn(c *cycle, pod *v1.Pod, node fwk.NodeInfo) []int64 {
	placed := c.extra.On(pod, node.Node())
	if placed == nil {
		return c.podRequest
	}
	requests := resourcehelper.PodRequests(placed, p.requests.placed)
	if p.dra.counter != nil {
		p.dra.counter.Add(requests, c.claimed)
	}
	return c.by.resources.amounts(requests)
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
