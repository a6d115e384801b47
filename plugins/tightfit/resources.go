// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"math"
	"slices"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/fitargs"
)

// field is where a NodeInfo has a resource.
type field uint8

const (
	scalarField field = iota
	cpuField
	memoryField
	storageField
	patternField
)

// scoredResource is a resource with its field, so that reading a node compares no names.
type scoredResource struct {
	fitargs.Resource
	field field
}

// resources are the scored ones in the policy's order, which is that of every []int64 here.
type resources []scoredResource

func resourcesOf(from []fitargs.Resource) resources {
	made := make(resources, len(from))
	for i, resource := range from {
		made[i].Resource = resource
		switch {
		case resource.Pattern:
			made[i].field = patternField
		case resource.Name == v1.ResourceCPU:
			made[i].field = cpuField
		case resource.Name == v1.ResourceMemory:
			made[i].field = memoryField
		case resource.Name == v1.ResourceEphemeralStorage:
			made[i].field = storageField
		}
	}
	return made
}

// standsFor reports whether the i-th resource, a pattern, stands for the scalar resource with this name. The
// longest matching name wins, separately among scarce resources and among all others.
func (r resources) standsFor(i int, name v1.ResourceName) bool {
	own := r[i].Resource
	return fitargs.Matches(string(own.Name), string(name)) && !slices.ContainsFunc(r, func(other scoredResource) bool {
		return other.Scarce == own.Scarce && fitargs.Matches(string(other.Name), string(name)) &&
			(!other.Pattern || len(other.Name) > len(own.Name))
	})
}

// includes reports whether the i-th resource is the scalar resource with this name, or stands for it.
func (r resources) includes(i int, name v1.ResourceName) bool {
	return r[i].Name == name || r[i].Pattern && r.standsFor(i, name)
}

// sum adds up the amounts of the resources that a pattern stands for.
func (r resources) sum(i int, amounts map[v1.ResourceName]int64) int64 {
	sum := int64(0)
	for name, amount := range amounts {
		if r.standsFor(i, name) {
			sum = saturatingAdd(sum, amount)
		}
	}
	return sum
}

// saturatingAdd is a + b, or the nearest number if the sum overflows.
func saturatingAdd(a, b int64) int64 {
	switch {
	case b > 0 && a > math.MaxInt64-b:
		return math.MaxInt64
	case b < 0 && a < math.MinInt64-b:
		return math.MinInt64
	}
	return a + b
}

func (r resources) names() []v1.ResourceName {
	names := make([]v1.ResourceName, len(r))
	for i := range r {
		names[i] = r[i].Name
	}
	return names
}

// read fills both slices from the scheduler's own NodeInfo: NonZeroRequested for cpu and memory,
// Requested for all else. A resource that the node does not have is 0 in both.
func (r resources) read(node *framework.NodeInfo, allocatable, allocated []int64) {
	has, requested, nonZero := node.Allocatable, node.Requested, node.NonZeroRequested
	allocatable, allocated = allocatable[:len(r)], allocated[:len(r)]
	for i := range r {
		switch r[i].field {
		case cpuField:
			allocatable[i], allocated[i] = has.MilliCPU, nonZero.MilliCPU
		case memoryField:
			allocatable[i], allocated[i] = has.Memory, nonZero.Memory
		case storageField:
			allocatable[i], allocated[i] = has.EphemeralStorage, requested.EphemeralStorage
		case patternField:
			allocatable[i], allocated[i] = r.sum(i, has.ScalarResources), r.sum(i, requested.ScalarResources)
		default:
			allocatable[i], allocated[i] = has.ScalarResources[r[i].Name], requested.ScalarResources[r[i].Name]
		}
	}
}

// readAny does the same for any other NodeInfo.
func (r resources) readAny(node fwk.NodeInfo, allocatable, allocated []int64) {
	if own, ok := node.(*framework.NodeInfo); ok {
		r.read(own, allocatable, allocated)
		return
	}
	has, requested, nonZero := node.GetAllocatable(), node.GetRequested(), node.GetNonZeroRequested()
	for i := range r {
		switch r[i].field {
		case cpuField:
			allocatable[i], allocated[i] = has.GetMilliCPU(), nonZero.GetMilliCPU()
		case memoryField:
			allocatable[i], allocated[i] = has.GetMemory(), nonZero.GetMemory()
		case storageField:
			allocatable[i], allocated[i] = has.GetEphemeralStorage(), requested.GetEphemeralStorage()
		case patternField:
			allocatable[i], allocated[i] = r.sum(i, has.GetScalarResources()), r.sum(i, requested.GetScalarResources())
		default:
			allocatable[i], allocated[i] = has.GetScalarResources()[r[i].Name], requested.GetScalarResources()[r[i].Name]
		}
	}
}
