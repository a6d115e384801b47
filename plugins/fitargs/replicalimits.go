// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// ReplicaLimit makes TightFit prefer the nodes whose topology domain would have at most a share of a workload's replicas.
type ReplicaLimit struct {
	TopologyKey string `json:"topologyKey"`
	MaxPercent  int32  `json:"maxPercent"` // 1 to 100; the number of replicas is rounded up
}

// mostReplicaLimits is the bound of tightfit_limit_replicas.
const mostReplicaLimits = 4

func replicaLimitProblems(limits []ReplicaLimit, path *field.Path) (problems field.ErrorList) {
	if len(limits) > mostReplicaLimits {
		return field.ErrorList{field.TooMany(path, len(limits), mostReplicaLimits)}
	}
	for i, limit := range limits {
		key := path.Index(i).Child("topologyKey")
		if len(validation.IsQualifiedName(limit.TopologyKey)) > 0 {
			problems = append(problems, field.Invalid(key, limit.TopologyKey, "must be the key of a label, such as kubernetes.io/hostname"))
		} else if slices.ContainsFunc(limits[:i], func(earlier ReplicaLimit) bool { return earlier.TopologyKey == limit.TopologyKey }) {
			problems = append(problems, field.Duplicate(key, limit.TopologyKey))
		}
		if limit.MaxPercent < 1 || limit.MaxPercent > 100 {
			problems = append(problems, field.Invalid(path.Index(i).Child("maxPercent"), limit.MaxPercent, "must be between 1 and 100"))
		}
	}
	return problems
}
