// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"math"

	autoscalingv2 "k8s.io/api/autoscaling/v2"

	"tightfit.dev/plugins/test/vectors/vector"
)

// Recommendation is an earlier result of the metrics.
type Recommendation struct {
	Value int32  `json:"value"`
	AtMs  Millis `json:"atMs"`
}

// ScaleEvent is an earlier scaling.
type ScaleEvent struct {
	Change   int32  `json:"change"`
	AtMs     Millis `json:"atMs"`
	Outdated bool   `json:"outdated,omitempty"`
}

// Memory is what the controller remembers of an autoscaler.
type Memory struct {
	Recommendations []Recommendation `json:"recommendations,omitempty"`
	ScaleUpEvents   []ScaleEvent     `json:"scaleUpEvents,omitempty"`
	ScaleDownEvents []ScaleEvent     `json:"scaleDownEvents,omitempty"`
}

// Normalization has the inputs that are not in the autoscaler's spec.
type Normalization struct {
	Memory
	CurrentReplicas, DesiredReplicas int32
	DownscaleStabilizationMs         Millis
}

// Normalized is the result, with the steps towards it and the memory after scaling.
type Normalized struct {
	Memory
	Replicas       int32  `json:"replicas"`
	Stabilized     int32  `json:"stabilized"`
	ScaleUpLimit   int32  `json:"scaleUpLimit"`
	ScaleDownLimit *int32 `json:"scaleDownLimit,omitempty"`
}

func recordNormalization(row vector.Object, upstream Upstream) {
	in := vector.As[Normalization](row)
	hpa := defaulted(vector.Object{"spec": row}) // minReplicas, maxReplicas and behavior
	result := upstream.Normalize(in, hpa)
	expect := vector.As[vector.Object](result)
	for _, condition := range hpa.Status.Conditions {
		switch condition.Type {
		case autoscalingv2.AbleToScale:
			expect["ableToScale"] = condition.Reason
		case autoscalingv2.ScalingLimited:
			expect["scalingLimited"] = []any{condition.Status, condition.Reason}
		}
	}
	row["expect"] = expect
	if behavior := hpa.Spec.Behavior; behavior != nil {
		vector.Mark(row, "platformDependent", in.overflows(behavior.ScaleUp, 1) || in.overflows(behavior.ScaleDown, -1))
	} else {
		vector.Mark(row, "platformDependent", in.CurrentReplicas > math.MaxInt32/2)
	}
}

// overflows reports whether a Percent policy gives a double that does not fit in int32.
func (n Normalization) overflows(rules *autoscalingv2.HPAScalingRules, direction float64) bool {
	for _, policy := range rules.Policies {
		inPeriod := func(events []ScaleEvent) (sum int32) {
			for _, event := range events {
				if event.AtMs > -1000*Millis(policy.PeriodSeconds) {
					sum += event.Change
				}
			}
			return sum
		}
		start := n.CurrentReplicas - inPeriod(n.ScaleUpEvents) + inPeriod(n.ScaleDownEvents)
		limit := math.Ceil(float64(start) * (1 + direction*float64(policy.Value)/100))
		if policy.Type == autoscalingv2.PercentScalingPolicy && (limit > math.MaxInt32 || limit < math.MinInt32) {
			return true
		}
	}
	return false
}
