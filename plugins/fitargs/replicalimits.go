// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	configv1 "k8s.io/kube-scheduler/config/v1"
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

func (a *TightFitArgs) replicaRuleProblems(path *field.Path) (problems field.ErrorList) {
	if a.ProtectReplicas && len(a.ReplicaLimits) > 0 {
		problems = append(problems, field.Forbidden(path.Child("replicaLimits"),
			"not allowed with protectReplicas; remove the limits, or set protectReplicas: false"))
	}
	for _, name := range a.AvoidNodes {
		if !slices.ContainsFunc(a.ScarceResources, func(r configv1.ResourceSpec) bool { return r.Name == name }) {
			problems = append(problems, field.Required(path.Child("scarceResources"), "must list "+name+", which AvoidNodes names"))
		}
	}
	return problems
}
