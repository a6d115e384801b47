// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/library"
)

// An Explanation says whether a pod fits on a node, and how the node's score comes about.
type Explanation struct {
	// Fits is the answer of [Scorer.Fits].
	Fits bool
	// Insufficient is empty if the pod fits. Its order is pods, cpu, memory and ephemeral-storage, then all others by name.
	Insufficient []InsufficientResource
	// Score is WeightedSum / WeightSum, or 0 if no resource counts. RequestedToCapacityRatio rounds the quotient to the
	// nearest integer, and the other strategies round it down.
	Score int64
	// WeightedSum adds up score times weight, and WeightSum the weights, of the resources that count.
	WeightedSum, WeightSum int64
	// PodRule is the index of the entry of TightFitArgs' rules that applies to the pod, or -1 if none does.
	PodRule int
	// Resources are those that the configuration scores. TightFitArgs may score a resource twice.
	Resources []ResourceScore
}

// An InsufficientResource is a resource of which a node has too little for a pod.
type InsufficientResource struct {
	Name          v1.ResourceName // "pods" if the node has no room for one more pod
	Allocatable   int64
	NodeRequested int64 // by the pods on the node
	PodRequest    int64
}

// A ResourceScore is one resource's part in a score. Its amounts include the defaults for containers without requests.
type ResourceScore struct {
	Name v1.ResourceName
	// Strategy is the type in the configuration, such as "MostAllocated". With TightFitArgs it is "Scarce" for
	// scarceResources, and "Companion" for the cpu and memory that Pairing compares devices with.
	Strategy      string
	Allocatable   int64
	NodeRequested int64 // by the pods on the node
	PodRequest    int64
	Utilization   int64 // with the pod, in whole percent; 0 if it was not computed
	Score         int64
	Weight        int64
	Counted       bool   // false if the resource is left out of the node's score
	LeftOutReason string // such as "the pod does not request it"
}

func explain(scorer *library.Scorer, pod *library.Pod, node *library.Node, table *library.Nodes) (Explanation, error) {
	insufficient, err := scorer.Filter(pod, node)
	if err != nil {
		return Explanation{}, err
	}
	from, err := scorer.Explain(pod, node, table)
	if err != nil {
		return Explanation{}, err
	}
	e := Explanation{Fits: len(insufficient) == 0, Score: from.Score, WeightedSum: from.WeightedSum, WeightSum: from.WeightSum, PodRule: from.Rule}
	for _, r := range insufficient {
		e.Insufficient = append(e.Insufficient, InsufficientResource{v1.ResourceName(r.Name), r.Allocatable, r.NodeRequested, r.PodRequest})
	}
	for _, r := range from.Resources {
		e.Resources = append(e.Resources, ResourceScore{v1.ResourceName(r.Name), r.Strategy, r.Allocatable, r.NodeRequested,
			r.PodRequest, r.Utilization, r.Score, r.Weight, r.Counted, r.LeftOut})
	}
	return e, nil
}
