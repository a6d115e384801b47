// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"
	"fmt"
	"math"

	v1 "k8s.io/api/core/v1"
	resourcehelper "k8s.io/component-helpers/resource"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/domains"
)

// askDomains returns a question without domains if packDomains does not apply. It sets asker.Slots itself.
func (r *ranking) askDomains(ctx context.Context, state fwk.CycleState, asker domains.Asker, nodes fwk.NodeScoreList) (question capi.DomainQuestion, err error) {
	index := r.domains
	if index == nil {
		return question, nil
	}
	if r.hidesChanges(state) {
		index = &domains.Index{Key: index.Key, Jobs: index.Jobs}
	}
	all, err := r.plugin.handle.SnapshotSharedLister().NodeInfos().List()
	if err != nil {
		return question, fmt.Errorf("listing the nodes: %w", err)
	}
	c, err := r.cycle(ctx, state, asker.Pod)
	if err != nil {
		return question, err
	}
	asker.Slots = slotCounter(c, asker.Pod)
	return index.Ask(asker, all, nodes)
}

// slotCounter returns a function that tells how many such pods fit on a node where one does.
func slotCounter(c *cycle, pod *v1.Pod) func(fwk.NodeInfo) int32 {
	wants := framework.NewResource(resourcehelper.PodRequests(pod, resourcehelper.PodResourcesOptions{}))
	allocatable, allocated := make([]int64, len(c.by.resources)), make([]int64, len(c.by.resources))
	return func(node fwk.NodeInfo) int32 {
		has, used := node.GetAllocatable(), node.GetRequested()
		slots := min(int64(has.GetAllowedPodNumber()-len(node.GetPods())), math.MaxInt32)
		limit := func(has, used, request int64) {
			if has > 0 && request > 0 {
				slots = min(slots, (has-used)/request)
			}
		}
		limit(has.GetMilliCPU(), used.GetMilliCPU(), wants.MilliCPU)
		limit(has.GetMemory(), used.GetMemory(), wants.Memory)
		limit(has.GetEphemeralStorage(), used.GetEphemeralStorage(), wants.EphemeralStorage)
		for name, request := range wants.ScalarResources {
			limit(has.GetScalarResources()[name], used.GetScalarResources()[name], request)
		}
		if slots > 1 && c.devices.counts != nil { // Only the scored resources know the devices of DRA.
			c.by.resources.readAny(node, allocatable, allocated)
			c.devices.add(node, allocatable, allocated)
			request := c.podRequest
			if c.wanted != nil {
				request = c.devices.request(node, request, c.wanted)
			}
			for _, device := range c.by.devices {
				limit(allocatable[device.column], allocated[device.column], request[device.column])
			}
		}
		return int32(max(1, slots))
	}
}
