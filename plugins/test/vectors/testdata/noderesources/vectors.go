// SPDX-License-Identifier: Apache-2.0

package noderesources

import (
	"cmp"
	"context"
	"slices"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/util"

	"tightfit.dev/plugins/test/differential/testcluster"
	"tightfit.dev/plugins/test/vectors/vector"
)

// Vectors implements scheduler.Upstream. generate.sh compiles it with upstream's sources of this package.
type Vectors struct{}

type withoutDevices struct{ fwk.Handle }

func (withoutDevices) SharedDRAManager() fwk.SharedDRAManager { return &testcluster.DRA{} }

func (Vectors) Scorer(strategy string, resources []config.ResourceSpec, shape []config.UtilizationShapePoint) func(_, _, _ []int64) int64 {
	switch strategy {
	case "L":
		return leastResourceScorer(resources)
	case "M":
		return mostResourceScorer(resources)
	case "R":
		return requestedToCapacityRatioScorer(resources, shape)
	}
	panic("t: unknown strategy " + strategy)
}

func (Vectors) Balance(requested, allocated, allocatable []int64) (score, with, without int64) {
	return balancedResourceScorer(requested, allocated, allocatable),
		balancedResourceScore(requested, allocatable), balancedResourceScore(allocated, allocatable)
}

func (Vectors) Score(args runtime.Object, pod *v1.Pod, node fwk.NodeInfo) vector.Object {
	ctx, state := context.Background(), framework.NewCycleState()
	var plugin fwk.Plugin
	var amounts *resourceAllocationScorer
	if _, ok := args.(*config.NodeResourcesFitArgs); ok {
		plugin = vector.Must(NewFit(ctx, args, withoutDevices{}, testcluster.Features()))
		amounts = plugin.(*Fit).resourceAllocationScorer
	} else {
		plugin = vector.Must(NewBalancedAllocation(ctx, args, withoutDevices{}, testcluster.Features()))
		amounts = &plugin.(*BalancedAllocation).resourceAllocationScorer
	}
	status := plugin.(fwk.PreScorePlugin).PreScore(ctx, state, pod, []fwk.NodeInfo{node})
	vector.Check(status.AsError())
	request := amounts.calculatePodResourceRequestList(pod, amounts.resources)
	if status.IsSkip() {
		return vector.Object{"podRequest": request, "skip": true}
	}
	score, status := plugin.(fwk.ScorePlugin).Score(ctx, state, pod, node)
	vector.Check(status.AsError())
	requested, allocated, allocatable := amounts.calculateNodeAllocatableRequest(ctx, node, request, nil)
	return vector.Object{"score": score, "podRequest": request, "requested": requested, "allocated": allocated, "allocatable": allocatable}
}

func (Vectors) Filter(args runtime.Object, pod *v1.Pod, node fwk.NodeInfo) vector.Object {
	ctx, state, features := context.Background(), framework.NewCycleState(), testcluster.Features()
	fit := vector.Must(NewFit(ctx, args, withoutDevices{}, features)).(*Fit)
	_, status := fit.PreFilter(ctx, state, pod, nil)
	vector.Check(status.AsError())
	code := fit.Filter(ctx, state, pod, node).Code()
	options := ResourceRequestsOptions{EnablePodLevelResources: features.EnablePodLevelResources, EnableDRAExtendedResource: features.EnableDRAExtendedResource}
	lacking := fit.insufficient(vector.Must(getPreFilterState(state)), node, options, pod)
	// Scalar resources come last, in the order of a map.
	if first := slices.IndexFunc(lacking, func(r InsufficientResource) bool { return util.IsScalarResourceName(r.ResourceName) }); first >= 0 {
		slices.SortFunc(lacking[first:], func(a, b InsufficientResource) int { return cmp.Compare(a.ResourceName, b.ResourceName) })
	}
	insufficient := make([]vector.Object, len(lacking))
	for i, r := range lacking {
		insufficient[i] = vector.Object{"name": r.ResourceName, "reason": r.Reason, "requested": r.Requested, "used": r.Used, "capacity": r.Capacity}
		vector.Mark(insufficient[i], "unresolvable", r.Unresolvable)
	}
	return vector.Object{"code": code.String(), "insufficient": insufficient}
}
