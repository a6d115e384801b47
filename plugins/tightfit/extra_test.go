// SPDX-License-Identifier: Apache-2.0

//go:build kubernetes_1_38

package tightfit

import (
	"fmt"
	"slices"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/features"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/release"
)

func enableExtraResources(t *testing.T) {
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, features.DRANodeAllocatableResources, true)
}

func extraCPU(cores int) []v1.ExtraNodeAllocatableResource {
	return []v1.ExtraNodeAllocatableResource{{Requests: v1.ResourceList{v1.ResourceCPU: resource.MustParse(fmt.Sprint(cores))}}}
}

// filtered is a state in which DynamicResources has found that the pod takes more cpu on each of the first nodes.
func filtered(nodes int) fwk.CycleState {
	state := framework.NewCycleState()
	extra := framework.GetOrCreateExtraNodeAllocatableResourcesState(state)
	for i := range nodes {
		extra.Set(node(i).Name, "DynamicResources", extraCPU(1+i%3))
	}
	return state
}

func TestRequestThatDiffersByNode(t *testing.T) {
	enableExtraResources(t)
	if release.ExtraResourcesKey != framework.ExtraNodeAllocatableResourcesStateKey {
		t.Fatalf("the key is now %s", framework.ExtraNodeAllocatableResourcesStateKey)
	}
	p := pod("a", "500m", "1Gi", "0")
	for name, prepare := range map[string]func(*testing.T) *bench{
		"the library": func(t *testing.T) *bench {
			return newBench(t, args(config.MostAllocated, "cpu", "memory"), nil, nodes(40))
		},
		"the shadow check's answer": func(t *testing.T) *bench {
			setShadow(t, ShadowOptions{Fraction: 1, UseUpstream: true})
			return newBench(t, args(config.MostAllocated, "cpu", "memory"), nil, nodes(40))
		},
		"closed": func(t *testing.T) *bench {
			b := newBench(t, args(config.MostAllocated, "cpu", "memory"), nil, nodes(40))
			b.ours.Close()
			return b
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := prepare(t)
			plain := b.cycle(p, b.nodes())
			if with := b.compare(b.preScoredIn(filtered(20), p, b.nodes()), p, b.nodes()); slices.Equal(with, plain) {
				t.Error("the extra resources change no score")
			}
			b.compare(filtered(20), p, b.nodes()) // without PreScore
		})
	}
}

func TestCycleWithoutExtraResourcesIsOneBatch(t *testing.T) {
	enableExtraResources(t)
	b := newBench(t, args(config.MostAllocated, "cpu", "memory"), nil, nodes(40))
	p := pod("a", "500m", "1Gi", "0")
	if got := b.counted(func() { b.compare(b.preScoredIn(filtered(0), p, b.nodes()), p, b.nodes()) }); got.batches != 1 {
		t.Errorf("got %+v, want one batch", got)
	}
}

func TestExtraResourcesInTheStatusCountOnlyWithANode(t *testing.T) {
	enableExtraResources(t)
	b := newBench(t, args(config.MostAllocated, "cpu"), nil, nodes(40))
	p := pod("a", "500m", "1Gi", "0")
	p.Status.ExtraNodeAllocatableResources = extraCPU(2)
	unbound := b.cycle(p, b.nodes())
	p.Spec.NodeName = "node-0"
	if slices.Equal(b.cycle(p, b.nodes()), unbound) {
		t.Error("the node changes no score")
	}
}

func TestExtraResourcesNeedTheirGate(t *testing.T) {
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, features.DRANodeAllocatableResources, false)
	b := newBench(t, args(config.MostAllocated, "cpu"), nil, nodes(40))
	p := pod("a", "500m", "1Gi", "0")
	if !slices.Equal(b.compare(b.preScoredIn(filtered(20), p, b.nodes()), p, b.nodes()), b.cycle(p, b.nodes())) {
		t.Error("the extra resources change a score")
	}
}
