// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"math"
	"slices"

	"k8s.io/kubernetes/pkg/scheduler/apis/config"

	"tightfit.dev/plugins/test/differential/quantities"
	"tightfit.dev/plugins/test/vectors/vector"
)

func drawArgs(r vector.Random) *config.NodeResourcesFitArgs {
	return r.Args(vector.Pick(r, config.LeastAllocated, config.MostAllocated, config.RequestedToCapacityRatio))
}

// drawAmounts aims at the limits of the arithmetic, and at requests next to a whole percentage.
func drawAmounts(r vector.Random, count int) (requested, allocated, capacities []int64) {
	for range count {
		edge := vector.Pick[int64](r, 1<<31, 1<<53, math.MaxInt64/100, math.MaxInt64-2) + r.Int64N(3) - 1
		capacity := vector.Pick(r, r.Int64N(250), 1000*r.Int64N(128), r.Int64N(1<<40), edge)
		percent := r.Int64N(101)
		whole := capacity/100*percent + capacity%100*percent/100
		request := vector.Pick(r, max(0, whole-1), whole, whole+1, r.Int64N(capacity+1), capacity+1)
		requested, capacities = append(requested, request), append(capacities, capacity)
		allocated = append(allocated, r.Int64N(max(1, request)))
	}
	return requested, allocated, capacities
}

func drawScorer(r vector.Random, id int) vector.Object {
	strategy := drawArgs(r).ScoringStrategy
	var weights []int64
	for _, resource := range strategy.Resources {
		weights = append(weights, resource.Weight)
	}
	requested, _, capacities := drawAmounts(r, len(weights))
	row := vector.Object{"id": id, "t": strategy.Type[:1], "req": requested, "cap": capacities, "w": weights}
	if ratio := strategy.RequestedToCapacityRatio; ratio != nil {
		var shape [][2]int32
		for _, point := range ratio.Shape {
			shape = append(shape, [2]int32{point.Utilization, point.Score})
		}
		row["shape"] = shape
	}
	return row
}

// drawPod keeps only what bears on resources.
func drawPod(r vector.Random) vector.Object {
	pod := r.Pod("")
	for len(pod.Spec.Containers) == 0 {
		pod = r.Pod("")
	}
	for i := range pod.Spec.Containers {
		if resources := &pod.Spec.Containers[i].Resources; r.IntN(4) == 0 {
			resources.Limits = resources.Requests
		}
	}
	var statuses []vector.Object
	for _, status := range pod.Status.ContainerStatuses {
		statuses = append(statuses, vector.Object{"name": status.Name, "allocatedResources": status.AllocatedResources, "resources": status.Resources})
	}
	if statuses == nil {
		return vector.Object{"spec": pod.Spec}
	}
	return vector.Object{"spec": pod.Spec, "status": vector.Object{"containerStatuses": statuses}}
}

func drawPlacement(r vector.Random, id int, args vector.Object) vector.Object {
	pods := make([]vector.Object, r.IntN(4))
	for i := range pods {
		pods[i] = drawPod(r)
	}
	return vector.Object{"id": id, "args": args, "pod": drawPod(r), "pods": pods, "node": r.Node("").Status.Allocatable}
}

func drawScore(r vector.Random, id int) vector.Object {
	return drawPlacement(r, id, asWritten(drawArgs(r)))
}

func drawFilter(r vector.Random, id int) vector.Object {
	return drawPlacement(r, id, vector.Pick(r, vector.Object{},
		vector.Object{"ignoredResources": []string{vector.Pick(r, "cpu", "hugepages-2Mi", "nvidia.com/gpu")}},
		vector.Object{"ignoredResourceGroups": []string{vector.Pick(r, "com", "example.com", "nvidia.com")}}))
}

func drawBalanced(r vector.Random, id int) vector.Object {
	if r.IntN(5) == 0 {
		resources := []vector.Object{{"name": "cpu"}, {"name": "memory"}, {"name": "nvidia.com/gpu"}, {"name": "ephemeral-storage"}}
		return drawPlacement(r, id, vector.Object{"resources": resources[:1+r.IntN(len(resources))]})
	}
	requested, allocated, capacities := drawAmounts(r, 1+r.IntN(6))
	return vector.Object{"id": id, "req": requested, "alloc": allocated, "cap": capacities}
}

func drawRequests(r vector.Random, id int) vector.Object {
	return vector.Object{"id": id, "pod": drawPod(r)}
}

func drawResized(r vector.Random, id int) vector.Object {
	for {
		if pod := drawPod(r); pod["status"] != nil {
			return vector.Object{"id": id, "pod": pod}
		}
	}
}

func drawQuantity(r vector.Random, _ int) vector.Object {
	for {
		text := (&quantities.Random{Rand: r.Rand}).Text()
		if _, rules, _ := quantities.Upstream(text); !slices.Contains(rules, quantities.Hangs) {
			return vector.Object{"s": text}
		}
	}
}
