// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"

	"tightfit.dev/plugins/test/vectors/vector"
)

// drawAge is at, or a millisecond from, the end of a usual window or period.
func drawAge(r vector.Random) Millis {
	return Millis(1000*vector.Pick(r, 1, 15, 30, 60, 120, 300, 3600) + r.IntN(3) - 1)
}

// drawPods returns pods in all states that request 500m, and samples for most of them.
func drawPods(r vector.Random, count int, now Millis) (pods, usage, values []vector.Object) {
	load := 1 + r.Int64N(500)
	for i := range count {
		name, start := fmt.Sprint("web-", i), now-drawAge(r)
		ready := vector.Object{"status": "True", "sinceMs": min(now, start+drawAge(r))}
		pod := vector.Object{"name": name, "phase": "Running", "startMs": start, "ready": ready,
			"containers": []vector.Object{{"name": "app", "requests": amounts{"cpu": 500}}}}
		switch r.IntN(12) {
		case 0:
			pod["phase"] = vector.Pick(r, "Pending", "Failed", "Succeeded")
		case 1:
			pod["deleting"] = true
		case 2:
			ready["status"] = vector.Pick(r, "False", "Unknown")
		}
		pods = append(pods, pod)
		if used := load + r.Int64N(load); i == 0 || r.IntN(10) > 0 {
			values = append(values, vector.Object{"pod": name, "atMs": now, "value": used})
			usage = append(usage, vector.Object{"pod": name, "atMs": now, "windowMs": 30_000,
				"containers": []vector.Object{{"name": "app", "usage": amounts{"cpu": used}}}})
		}
	}
	return pods, usage, values
}

func drawCalculation(r vector.Random, id int) vector.Object {
	pods, usage, values := drawPods(r, 1+r.IntN(9), 0)
	row := vector.Object{
		"id": fmt.Sprint("rc-", id), "group": "random", "pods": pods,
		"kind":       vector.Pick(r, "Resource", "ContainerResource", "Pods", "Object", "External"),
		"targetType": vector.Pick(r, "Value", "AverageValue"), "target": 10 + r.IntN(300),
		"tolerance":       vector.Object{"down": vector.Pick(r, 0, 0.1, 0.5), "up": vector.Pick(r, 0, 0.05, 0.1)},
		"currentReplicas": len(pods) + r.IntN(2), "statusReplicas": len(pods),
		"cpuInitializationPeriodMs": 300_000, "initialReadinessDelayMs": 30_000,
	}
	sample := vector.Object{"atMs": -drawAge(r), "value": r.IntN(2000)}
	switch row["kind"] {
	case "ContainerResource":
		row["container"] = "app"
		fallthrough
	case "Resource":
		row["resource"], row["podSamples"], row["targetType"] = "cpu", usage, vector.Pick(r, "Utilization", "AverageValue")
	case "Pods":
		row["valueSamples"], row["targetType"] = values, "AverageValue"
	case "Object":
		row["objectSample"] = sample
	case "External":
		row["externalSamples"] = []vector.Object{sample}
	}
	return row
}

func drawRules(r vector.Random) vector.Object {
	policies := make([]vector.Object, 1+r.IntN(3))
	for i := range policies {
		policies[i] = vector.Object{"type": vector.Pick(r, "Pods", "Percent"), "value": 1 + r.IntN(vector.Pick(r, 4, 150)),
			"periodSeconds": vector.Pick(r, 15, 60, 120)}
	}
	rules := vector.Object{"policies": policies, "selectPolicy": vector.Pick(r, "Max", "Min", "Min", "Disabled"),
		"stabilizationWindowSeconds": vector.Pick(r, 0, 30, 60, 300)}
	delete(rules, vector.Pick(r, "", "policies", "selectPolicy", "stabilizationWindowSeconds"))
	return rules
}

// withBounds adds a range that includes 3 to 10 replicas, and mostly a behavior.
func withBounds(r vector.Random, spec vector.Object) vector.Object {
	spec["minReplicas"], spec["maxReplicas"] = 1+r.IntN(3), 10+r.IntN(20)
	if r.IntN(3) > 0 {
		spec["behavior"] = vector.Object{"scaleUp": drawRules(r), "scaleDown": drawRules(r)}
	}
	return spec
}

func drawNormalization(r vector.Random, id int) vector.Object {
	var memory Memory
	for range r.IntN(6) {
		memory.Recommendations = append(memory.Recommendations, Recommendation{Value: r.Int32N(20), AtMs: -drawAge(r)})
		events := vector.Pick(r, &memory.ScaleUpEvents, &memory.ScaleDownEvents)
		*events = append(*events, ScaleEvent{Change: 1 + r.Int32N(4), AtMs: -drawAge(r), Outdated: r.IntN(7) == 0})
	}
	row := withBounds(r, vector.As[vector.Object](memory))
	row["id"], row["group"], row["downscaleStabilizationMs"] = fmt.Sprint("no-", id), "random", vector.Pick(r, 60_000, 300_000)
	row["currentReplicas"], row["desiredReplicas"] = 3+r.IntN(8), r.IntN(vector.Pick(r, 10, 40))
	return row
}

// drawSyncs has a fixed number of pods, which does not follow the decisions.
func drawSyncs(r vector.Random, id int) vector.Object {
	replicas := 1 + r.IntN(6)
	steps := make([]vector.Object, 1+r.IntN(24))
	for i := range steps {
		now := Millis(15_000 * i)
		pods, usage, _ := drawPods(r, replicas, now)
		answers := vector.Object{"podSamples": usage, "external": vector.Object{"qps": []vector.Object{{"atMs": now, "value": r.IntN(50_000)}}}}
		steps[i] = vector.Object{"atMs": now, "statusReplicas": replicas, "setPods": pods, "metrics": answers}
		switch r.IntN(20) {
		case 0:
			answers["externalError"] = vector.Object{"qps": "adapter is down"}
		case 1:
			steps[i]["updateScale"] = []string{"quota exceeded"}
		case 2:
			steps[i]["restart"] = true
		case 3:
			steps[i]["specReplicas"] = r.IntN(35)
		}
	}
	sources := []vector.Object{
		{"type": "Resource", "resource": vector.Object{"name": "cpu", "target": vector.Object{"type": "Utilization", "averageUtilization": 30 + r.IntN(70)}}},
		{"type": "External", "external": vector.Object{"metric": vector.Object{"name": "qps"}, "target": vector.Object{"type": "AverageValue", "averageValue": "5"}}},
	}
	return vector.Object{
		"id": fmt.Sprint("re-", id), "group": "random", "steps": steps,
		"specReplicas": replicas, "selector": "app=web", "podLabels": vector.Object{"app": "web"},
		"config": vector.Object{"tolerance": 0.1, "downscaleStabilizationMs": 60_000, "cpuInitializationPeriodMs": 300_000, "initialReadinessDelayMs": 30_000},
		"hpa": vector.Object{
			"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": vector.Object{"name": "web", "namespace": Namespace},
			"spec": withBounds(r, vector.Object{
				"scaleTargetRef": vector.Object{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
				"metrics":        vector.Pick(r, sources, sources[:1], sources[1:]),
			}),
		},
	}
}

func drawTolerance(r vector.Random, _ int) vector.Object {
	quantity := resource.MustParse(fmt.Sprintf("%d.%03d%s", r.IntN(20), r.IntN(1000), vector.Pick(r, "", "n", "u", "m", "k", "Ki", "e-2")))
	return vector.Object{"printed": quantity.String()}
}
