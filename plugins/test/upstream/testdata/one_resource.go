// SPDX-License-Identifier: Apache-2.0

// Recipe A, from 1.38 on: the scores of one resource, which its tests call directly.
package noderesources

import (
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/helper"
)

var oneResource = []config.ResourceSpec{{Weight: 1}}

func leastRequestedScore(requested, capacity int64) int64 {
	return leastResourceScorer(oneResource)([]int64{requested}, nil, []int64{capacity})
}

func mostRequestedScore(requested, capacity int64) int64 {
	return mostResourceScorer(oneResource)([]int64{requested}, nil, []int64{capacity})
}

func scaledFraction(part, whole, scale int64) int64 {
	if scale != 100 {
		panic("the library has only percentages")
	}
	return mostRequestedScore(part, whole)
}

// buildRequestedToCapacityRatioScorerFunction takes scores that are already multiplied by 10.
func buildRequestedToCapacityRatioScorerFunction(scaled helper.FunctionShape, resources []config.ResourceSpec) scoreFunction {
	var shape []config.UtilizationShapePoint
	for _, point := range scaled {
		shape = append(shape, config.UtilizationShapePoint{Utilization: int32(point.Utilization), Score: int32(point.Score / 10)})
	}
	return requestedToCapacityRatioScorer(resources, shape)
}
