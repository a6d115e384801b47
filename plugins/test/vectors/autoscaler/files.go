// SPDX-License-Identifier: Apache-2.0

// Package autoscaler generates the vectors of the horizontal pod autoscaler. Amounts are in milli-units.
package autoscaler

import (
	"fmt"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/api/resource"

	"tightfit.dev/plugins/test/vectors/vector"
)

// HPA is the object that the controller works on.
type HPA = autoscalingv2.HorizontalPodAutoscaler

// Upstream is what the package podautoscaler does not export; see ../testdata/podautoscaler.
type Upstream interface {
	Calculate(in Calculation, cluster *Cluster) (Proposal, error)
	// Normalize also sets the conditions of hpa.
	Normalize(in Normalization, hpa *HPA) Normalized
	// Start returns the sync of a controller that remembers nothing yet.
	Start(config Config, cluster *Cluster) (sync func() error)
}

// Files returns the generators.
func Files(upstream Upstream) []vector.File {
	with := func(record func(vector.Object, Upstream)) func(vector.Object) {
		return func(row vector.Object) { record(row, upstream) }
	}
	return []vector.File{
		{Name: "hpa/replica_calc.jsonl", Draw: drawCalculation, Record: with(recordCalculation), VirtualTime: true},
		{Name: "hpa/normalize.jsonl", Draw: drawNormalization, Record: with(recordNormalization), VirtualTime: true},
		{Name: "hpa/reconcile.jsonl", Draw: drawSyncs, Record: with(recordSyncs), VirtualTime: true},
		{Name: "hpa/validation.jsonl", Record: recordValidation},
		{Name: "hpa/tolerance.jsonl", Draw: drawTolerance, Record: recordTolerance},
	}
}

func recordTolerance(row vector.Object) {
	quantity := resource.MustParse(row["printed"].(string))
	row["double"] = fmt.Sprintf("%x", quantity.AsApproximateFloat64())
}
