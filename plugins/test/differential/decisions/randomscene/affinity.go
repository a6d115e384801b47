// SPDX-License-Identifier: Apache-2.0

package randomscene

import (
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

func (r *random) affinity() *v1.Affinity {
	affinity := &v1.Affinity{}
	if r.often("required node affinity", 40) {
		affinity.NodeAffinity = &v1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: r.nodeSelector()}
	}
	if r.often("preferred node affinity", 60) {
		if affinity.NodeAffinity == nil {
			affinity.NodeAffinity = &v1.NodeAffinity{}
		}
		affinity.NodeAffinity.PreferredDuringSchedulingIgnoredDuringExecution = r.preferredNodes()
	}
	if r.often("pod affinity", 50) {
		affinity.PodAffinity = &v1.PodAffinity{}
		affinity.PodAffinity.RequiredDuringSchedulingIgnoredDuringExecution, affinity.PodAffinity.PreferredDuringSchedulingIgnoredDuringExecution = r.podTerms("required pod affinity")
	}
	if r.often("pod anti-affinity", 50) {
		affinity.PodAntiAffinity = &v1.PodAntiAffinity{}
		affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution, affinity.PodAntiAffinity.PreferredDuringSchedulingIgnoredDuringExecution = r.podTerms("required pod anti-affinity")
	}
	return affinity
}

// nodeSelector names nodes in all terms or only in some.
func (r *random) nodeSelector() *v1.NodeSelector {
	if r.often("node named", 50) {
		return &v1.NodeSelector{NodeSelectorTerms: list(r, pick(r, 1, 3), func() v1.NodeSelectorTerm {
			return v1.NodeSelectorTerm{MatchFields: list(r, pick(r, 1, 1, 2), func() v1.NodeSelectorRequirement { return r.nodeNamed(v1.NodeSelectorOpIn) })}
		})}
	}
	return &v1.NodeSelector{NodeSelectorTerms: list(r, 3, r.nodeTerm)}
}

func (r *random) nodeNamed(operator v1.NodeSelectorOperator) v1.NodeSelectorRequirement {
	return v1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: operator, Values: []string{r.nodeName()}}
}

func (r *random) preferredNodes() []v1.PreferredSchedulingTerm {
	return list(r, 3, func() v1.PreferredSchedulingTerm {
		return v1.PreferredSchedulingTerm{Weight: int32(1 + r.IntN(100)), Preference: r.nodeTerm()}
	})
}

func (r *random) nodeTerm() v1.NodeSelectorTerm {
	var term v1.NodeSelectorTerm
	if r.chance(2) {
		return term // matches nothing
	}
	if r.often("node named besides", 20) {
		term.MatchFields = []v1.NodeSelectorRequirement{r.nodeNamed(pick(r, v1.NodeSelectorOpIn, v1.NodeSelectorOpNotIn))}
	}
	term.MatchExpressions = list(r, 2, r.nodeRequirement)
	return term
}

// nodeName is the name of a node, or a name that no node has.
func (r *random) nodeName() string {
	if len(r.scene.Nodes) == 0 || r.chance(5) {
		return "gone"
	}
	return pick(r, r.scene.Nodes...).Name
}

func (r *random) nodeRequirement() v1.NodeSelectorRequirement {
	values := map[string][]string{"pool": {"a", "b"}, "disktype": {"ssd", "nvme", ""}, v1.LabelArchStable: {"amd64", "arm64"},
		v1.LabelTopologyZone: {"zone-0", "zone-1", "zone-2"}, "cores": {"2", "4", "8", "16", "64"}}
	one := v1.NodeSelectorRequirement{Key: pick(r, "pool", "disktype", v1.LabelArchStable, v1.LabelTopologyZone, "cores")}
	one.Operator = pick(r, v1.NodeSelectorOpIn, v1.NodeSelectorOpIn, v1.NodeSelectorOpNotIn, v1.NodeSelectorOpExists, v1.NodeSelectorOpDoesNotExist)
	if one.Key == "cores" || r.chance(2) {
		one.Operator = pick(r, v1.NodeSelectorOpGt, v1.NodeSelectorOpLt)
		one.Values = []string{pick(r, "3", "8", "08", "16", "100")}
		if r.often("broken number", 5) {
			one.Values = []string{"-5"} // the API server takes it, the scheduler does not
		}
		return one
	}
	if one.Operator == v1.NodeSelectorOpIn || one.Operator == v1.NodeSelectorOpNotIn {
		one.Values = some(r, values[one.Key]...)
	}
	return one
}

// podTerms returns required and preferred terms, or only one of the two kinds.
func (r *random) podTerms(kind string) ([]v1.PodAffinityTerm, []v1.WeightedPodAffinityTerm) {
	var required []v1.PodAffinityTerm
	if r.often(kind, 80) {
		required = list(r, 2, r.podTerm)
	}
	if required != nil && r.chance(70) {
		return required, nil
	}
	return required, list(r, 2, func() v1.WeightedPodAffinityTerm {
		return v1.WeightedPodAffinityTerm{Weight: int32(1 + r.IntN(100)), PodAffinityTerm: r.podTerm()}
	})
}

func (r *random) podTerm() v1.PodAffinityTerm {
	term := v1.PodAffinityTerm{TopologyKey: r.topologyKey(), LabelSelector: r.labelSelector()}
	if r.chance(3) {
		term.LabelSelector = nil
	}
	if r.often("namespaces", 40) {
		term.Namespaces = some(r, "default", "team-a", "team-b", "prod", "ghost")
	}
	if r.often("namespace selector", 50) {
		term.NamespaceSelector = r.namespaceSelector()
	}
	if term.LabelSelector != nil && r.often("match label keys", 30) {
		if r.chance(70) {
			term.MatchLabelKeys = []string{pick(r, "pod-template-hash", "ghost")}
		} else {
			term.MismatchLabelKeys = []string{"pod-template-hash"}
		}
	}
	return term
}

func (r *random) topologyKey() string {
	return pick(r, v1.LabelHostname, v1.LabelHostname, v1.LabelTopologyZone, v1.LabelTopologyZone, v1.LabelTopologyRegion, rackLabel, "pool")
}

func (r *random) spreadConstraints() []v1.TopologySpreadConstraint {
	var constraints []v1.TopologySpreadConstraint
	for range 1 + r.IntN(3) {
		one := v1.TopologySpreadConstraint{MaxSkew: int32(1 + r.IntN(3)), TopologyKey: r.topologyKey(),
			WhenUnsatisfiable: pick(r, v1.DoNotSchedule, v1.ScheduleAnyway), LabelSelector: r.labelSelector()}
		if r.chance(3) {
			one.LabelSelector = nil
		}
		if one.WhenUnsatisfiable == v1.DoNotSchedule && r.often("min domains", 60) {
			one.MinDomains = ptr.To(int32(1 + r.IntN(5)))
		}
		if r.often("node affinity policy", 50) {
			one.NodeAffinityPolicy = pick(r, ptr.To(v1.NodeInclusionPolicyHonor), ptr.To(v1.NodeInclusionPolicyIgnore))
		}
		if r.often("node taints policy", 50) {
			one.NodeTaintsPolicy = pick(r, ptr.To(v1.NodeInclusionPolicyHonor), ptr.To(v1.NodeInclusionPolicyIgnore))
		}
		if one.LabelSelector != nil && r.often("match label keys", 30) {
			one.MatchLabelKeys = []string{pick(r, "pod-template-hash", "ghost")}
		}
		if !hasConstraint(constraints, one) {
			constraints = append(constraints, one)
		}
	}
	return constraints
}

// hasConstraint is needed because the API server refuses the same pair of key and action twice.
func hasConstraint(constraints []v1.TopologySpreadConstraint, one v1.TopologySpreadConstraint) bool {
	for _, other := range constraints {
		if other.TopologyKey == one.TopologyKey && other.WhenUnsatisfiable == one.WhenUnsatisfiable {
			return true
		}
	}
	return false
}
