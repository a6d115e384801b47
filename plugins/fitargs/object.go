// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
)

// DeepCopyObject makes the arguments a runtime.Object, which tightfit.New takes. Their apiVersion and kind may be empty there.
func (a *TightFitArgs) DeepCopyObject() runtime.Object {
	if a == nil {
		return nil
	}
	return a.DeepCopy()
}

// DeepCopy returns a copy that shares no memory with the arguments. It is safe for concurrent use.
func (a *TightFitArgs) DeepCopy() *TightFitArgs {
	if a == nil {
		return nil
	}
	c := *a
	if a.PackDomains != nil {
		c.PackDomains = new(*a.PackDomains)
	}
	c.AvoidNodes = slices.Clone(a.AvoidNodes)
	c.IgnoredResources, c.IgnoredResourceGroups = slices.Clone(a.IgnoredResources), slices.Clone(a.IgnoredResourceGroups)
	c.ScarceResources, c.ScarceNodeLabels = slices.Clone(a.ScarceResources), slices.Clone(a.ScarceNodeLabels)
	c.DeviceClasses, c.ReplicaLimits = slices.Clone(a.DeviceClasses), slices.Clone(a.ReplicaLimits)
	c.ScoringStrategy, c.Rules = a.ScoringStrategy.deepCopy(), slices.Clone(a.Rules)
	for i, rule := range a.Rules {
		c.Rules[i].LabelSelector, c.Rules[i].ScoringStrategy = rule.LabelSelector.DeepCopy(), rule.ScoringStrategy.deepCopy()
		if rule.ScarceResources != nil {
			c.Rules[i].ScarceResources = new(slices.Clone(*rule.ScarceResources))
		}
	}
	return &c
}

func (s *ScoringStrategy) deepCopy() *ScoringStrategy {
	if s == nil {
		return nil
	}
	c := &ScoringStrategy{s.Type, slices.Clone(s.Resources), s.RequestedToCapacityRatio.DeepCopy()}
	for i, r := range s.Resources {
		c.Resources[i].Shape = slices.Clone(r.Shape)
		if r.LargestNode != nil {
			c.Resources[i].LargestNode = new(r.LargestNode.DeepCopy())
		}
	}
	return c
}
