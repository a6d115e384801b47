// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"encoding/json"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	helpers "k8s.io/component-helpers/resource"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/util"

	"tightfit.dev/plugins/test/vectors/vector"
)

var defaultRequests = v1.ResourceList{
	v1.ResourceCPU:    *resource.NewMilliQuantity(util.DefaultMilliCPURequest, resource.DecimalSI),
	v1.ResourceMemory: *resource.NewQuantity(util.DefaultMemoryRequest, resource.DecimalSI),
}

var optionSets = map[string]helpers.PodResourcesOptions{
	"noPodLevel":           {SkipPodLevelResources: true},
	"noPodLevelNonMissing": {SkipPodLevelResources: true, NonMissingContainerRequests: defaultRequests},
	"nonMissing":           {NonMissingContainerRequests: defaultRequests},
	"noOverhead":           {ExcludeOverhead: true},
	"noContainers":         {SkipContainerLevelResources: true},
	"status":               {UseStatusResources: true, InPlacePodLevelResourcesVerticalScalingEnabled: true},
	"statusOld":            {UseStatusResources: true},
}

// withExtra turns on the option for status.extraNodeAllocatableResources, in the minors that have it.
func withExtra(options helpers.PodResourcesOptions) helpers.PodResourcesOptions {
	vector.Check(json.Unmarshal([]byte(`{"UseExtraNodeAllocatableResources": true}`), &options))
	return options
}

// freshPod is needed for each call, because upstream sometimes changes the pod that it reads.
func freshPod(row vector.Object) *v1.Pod { return vector.As[*v1.Pod](row["pod"]) }

func textsAndAmounts(list v1.ResourceList) vector.Object {
	result := vector.Object{}
	for name, quantity := range list {
		amount := quantity.Value()
		if name == v1.ResourceCPU {
			amount = quantity.MilliValue()
		}
		result[string(name)] = []any{canonical(quantity), amount}
	}
	return result
}

// byOptionSet leaves out the sets whose total equals that of "plain".
func byOptionSet(row vector.Object, total func(*v1.Pod, helpers.PodResourcesOptions) v1.ResourceList, sets ...string) vector.Object {
	result := vector.Object{"plain": textsAndAmounts(total(freshPod(row), withExtra(helpers.PodResourcesOptions{})))}
	for _, name := range sets {
		if list := textsAndAmounts(total(freshPod(row), withExtra(optionSets[name]))); !vector.Same(list, result["plain"]) {
			result[name] = list
		}
	}
	return result
}

func recordRequests(row vector.Object) {
	both := []string{"noPodLevel", "noOverhead", "status", "statusOld"}
	want := vector.Object{
		"limits":   byOptionSet(row, helpers.PodLimits, both...),
		"requests": byOptionSet(row, helpers.PodRequests, append(both, "nonMissing", "noPodLevelNonMissing", "noContainers")...),
	}
	row["want"] = want
	pod := freshPod(row)
	added := vector.Must(framework.NewPodInfo(pod)).CalculateResource()
	if !vector.Same(pod, freshPod(row)) {
		row["mutated"] = true
		return
	}
	nodeInfo := vector.Object{
		"cpu": added.Resource.GetMilliCPU(), "memory": added.Resource.GetMemory(),
		"ephemeral-storage": added.Resource.GetEphemeralStorage(), "non0cpu": added.Non0CPU, "non0mem": added.Non0Mem,
	}
	if scalars := added.Resource.GetScalarResources(); len(scalars) > 0 {
		nodeInfo["scalar"] = scalars
	}
	want["nodeInfo"] = nodeInfo
}

func recordOldRequests(row vector.Object, requests, limits Total) {
	totals := func(podLevelResize bool) vector.Object {
		return vector.Object{
			"requests": textsAndAmounts(requests(freshPod(row), podLevelResize)),
			"limits":   textsAndAmounts(limits(freshPod(row), podLevelResize)),
		}
	}
	row["want"] = vector.Object{"status": totals(true), "statusOld": totals(false)}
}
