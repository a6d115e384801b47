// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"encoding/binary"
	"slices"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	fwk "k8s.io/kube-scheduler/framework"
)

// flat is values one after another, as src/schedule/capi/flat_values.hpp reads them. The order of their fields is
// that of src/schedule/capi/flat_values.cpp.
type flat []byte

func (f *flat) byte(value byte) { *f = append(*f, value) }

func (f *flat) flag(value bool) {
	if value {
		f.byte(1)
	} else {
		f.byte(0)
	}
}

func (f *flat) number(value uint32) { *f = binary.NativeEndian.AppendUint32(*f, value) }
func (f *flat) int32(value int32)   { f.number(uint32(value)) }
func (f *flat) int64(value int64)   { *f = binary.NativeEndian.AppendUint64(*f, uint64(value)) }
func (f *flat) length(length int)   { f.number(uint32(length)) }

// amount writes 0 for an amount below 0. A quantity that is more than an int64, such as 9Ei cpus, can become one, and
// kube-scheduler takes such a request for none.
func (f *flat) amount(value int64) { f.int64(max(value, 0)) }

func (f *flat) text(text string) {
	f.length(len(text))
	*f = append(*f, text...)
}

func list[T any](f *flat, items []T, add func(*T)) {
	f.length(len(items))
	for i := range items {
		add(&items[i])
	}
}

func (f *flat) texts(texts []string) { list(f, texts, func(text *string) { f.text(*text) }) }

// sorted is the keys of a map in order, so that equal maps have equal bytes. The engine remembers pods by them.
func sorted[K ~string, V any](values map[K]V, space []K) []K {
	keys := space[:0]
	for key := range values {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}

func (f *flat) labels(values map[string]string) {
	var space [16]string
	f.length(len(values))
	for _, key := range sorted(values, space[:]) {
		f.text(key)
		f.text(values[key])
	}
}

// The numbers of schedule::SelectorOperator.
const (
	opIn byte = iota
	opNotIn
	opExists
	opDoesNotExist
	opGreaterThan
	opLessThan
	opUnknown
)

func (f *flat) requirement(key string, operator string, values []string) {
	number := opUnknown
	switch operator {
	case "In":
		number = opIn
	case "NotIn":
		number = opNotIn
	case "Exists":
		number = opExists
	case "DoesNotExist":
		number = opDoesNotExist
	case "Gt":
		number = opGreaterThan
	case "Lt":
		number = opLessThan
	}
	f.text(key)
	f.byte(number)
	f.texts(values)
	if number == opUnknown {
		f.text(operator)
	}
}

func (f *flat) nodeRequirements(all []v1.NodeSelectorRequirement) {
	list(f, all, func(one *v1.NodeSelectorRequirement) { f.requirement(one.Key, string(one.Operator), one.Values) })
}

func (f *flat) nodeTerm(term *v1.NodeSelectorTerm) {
	f.nodeRequirements(term.MatchExpressions)
	f.nodeRequirements(term.MatchFields)
}

func (f *flat) nodeAffinity(affinity *v1.NodeAffinity) {
	if affinity == nil {
		affinity = &v1.NodeAffinity{}
	}
	required := affinity.RequiredDuringSchedulingIgnoredDuringExecution
	f.flag(required != nil)
	if required != nil {
		list(f, required.NodeSelectorTerms, f.nodeTerm)
	}
	list(f, affinity.PreferredDuringSchedulingIgnoredDuringExecution, func(term *v1.PreferredSchedulingTerm) {
		f.int32(term.Weight)
		f.nodeTerm(&term.Preference)
	})
}

// labelSelector adds a requirement for each of the keys that the labels have.
func (f *flat) labelSelector(selector *metav1.LabelSelector, keys []string, values map[string]string) {
	f.flag(selector != nil)
	if selector == nil {
		return
	}
	f.labels(selector.MatchLabels)
	count := len(selector.MatchExpressions)
	for _, key := range keys {
		if _, has := values[key]; has {
			count++
		}
	}
	f.length(count)
	for i := range selector.MatchExpressions {
		one := &selector.MatchExpressions[i]
		f.requirement(one.Key, string(one.Operator), one.Values)
	}
	for _, key := range keys {
		if value, has := values[key]; has {
			f.requirement(key, "In", []string{value})
		}
	}
}

// selector is a label selector that upstream has made.
func (f *flat) selector(selector labels.Selector) {
	requirements, selectable := selector.Requirements()
	f.flag(selectable) // an absent one selects nothing
	if !selectable {
		return
	}
	f.labels(nil)
	list(f, requirements, func(one *labels.Requirement) {
		operator := string(one.Operator())
		switch one.Operator() {
		case selection.In, selection.Equals, selection.DoubleEquals:
			operator = "In"
		case selection.NotIn, selection.NotEquals:
			operator = "NotIn"
		case selection.Exists:
			operator = "Exists"
		case selection.DoesNotExist:
			operator = "DoesNotExist"
		}
		f.requirement(one.Key(), operator, one.ValuesUnsorted())
	})
}

func (f *flat) podTerm(term *v1.PodAffinityTerm) {
	f.labelSelector(term.LabelSelector, nil, nil)
	f.texts(term.Namespaces)
	f.labelSelector(term.NamespaceSelector, nil, nil)
	f.text(term.TopologyKey)
}

func (f *flat) podAffinity(required []v1.PodAffinityTerm, preferred []v1.WeightedPodAffinityTerm) {
	list(f, required, f.podTerm)
	list(f, preferred, func(term *v1.WeightedPodAffinityTerm) {
		f.int32(term.Weight)
		f.podTerm(&term.PodAffinityTerm)
	})
}

// constraints are those of a pod with these labels.
func (f *flat) constraints(all []v1.TopologySpreadConstraint, values map[string]string) {
	list(f, all, func(one *v1.TopologySpreadConstraint) {
		f.int32(one.MaxSkew)
		f.text(one.TopologyKey)
		f.flag(one.WhenUnsatisfiable == v1.DoNotSchedule)
		f.labelSelector(one.LabelSelector, one.MatchLabelKeys, values)
		minDomains := int32(1)
		if one.MinDomains != nil {
			minDomains = *one.MinDomains
		}
		f.int32(minDomains)
		f.flag(one.NodeAffinityPolicy == nil || *one.NodeAffinityPolicy == v1.NodeInclusionPolicyHonor)
		f.flag(one.NodeTaintsPolicy != nil && *one.NodeTaintsPolicy == v1.NodeInclusionPolicyHonor)
	})
}

func (f *flat) resources(amounts fwk.Resource) {
	f.amount(amounts.GetMilliCPU())
	f.amount(amounts.GetMemory())
	f.amount(amounts.GetEphemeralStorage())
	scalars := amounts.GetScalarResources()
	var space [8]v1.ResourceName
	f.length(len(scalars))
	for _, name := range sorted(scalars, space[:]) {
		f.text(string(name))
		f.amount(scalars[name])
	}
}

// The numbers of schedule::TaintEffect.
func (f *flat) effect(effect v1.TaintEffect) {
	switch effect {
	case "":
		f.byte(0)
	case v1.TaintEffectNoSchedule:
		f.byte(1)
	case v1.TaintEffectPreferNoSchedule:
		f.byte(2)
	case v1.TaintEffectNoExecute:
		f.byte(3)
	default:
		f.byte(4)
	}
}
