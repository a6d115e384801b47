// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"

	"tightfit.dev/plugins/internal/devices"
	"tightfit.dev/plugins/internal/shadow"
	"tightfit.dev/plugins/test/differential/testcluster"
	"tightfit.dev/plugins/test/twins"
)

const (
	ownArgs       = `{"apiVersion":"tightfit.dev/v1alpha1","kind":"TightFitArgs",`
	listedClass   = `"deviceClasses":[{"name":"gpu.nvidia.com","resource":"nvidia.com/gpu"}],`
	mostAllocated = `"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu"},{"name":"nvidia.com/gpu","weight":3}]}}`
	scarceGPUs    = `"scarceResources":[{"name":"nvidia.com/gpu"}]}`
)

// twin is a cluster with a waiting pod for 0, 1, 2 and 3 GPUs.
type twin struct {
	manager fwk.SharedDRAManager
	handle  fwk.Handle
	nodes   []fwk.NodeInfo // by name
	waiting []*v1.Pod
}

func newTwin(t *testing.T, source twins.Source, changes ...func(*twins.Cluster, []*v1.Pod)) *twin {
	t.Helper()
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, "DRAExtendedResource", true)   // off in 1.35
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, "DRAConsumableCapacity", true) // off in 1.35
	c, w := twins.New(source, 1, 60, 0, 4, 8), &twin{}
	for gpus := range 4 {
		pod, claim := c.Pod(fmt.Sprint("waiting-", gpus), 2, gpus)
		if w.waiting = append(w.waiting, pod); claim != nil {
			c.Claims = append(c.Claims, claim)
		}
	}
	for _, change := range changes {
		change(c, w.waiting)
	}
	snapshot := cache.NewSnapshot(c.Pods, c.Nodes)
	var err error
	if w.manager, err = twins.Manager(t.Context(), c.DRAObjects()...); err != nil {
		t.Fatal(err)
	}
	w.handle, err = frameworkruntime.NewFramework(t.Context(), nil, nil, frameworkruntime.WithSnapshotSharedLister(snapshot), frameworkruntime.WithSharedDRAManager(w.manager))
	if err != nil {
		t.Fatal(err)
	}
	w.nodes, _ = snapshot.NodeInfos().List()
	slices.SortFunc(w.nodes, func(a, b fwk.NodeInfo) int { return strings.Compare(a.Node().Name, b.Node().Name) })
	return w
}

func (w *twin) plugin(t *testing.T, args string) *Plugin {
	t.Helper()
	plugin, err := NewWithFeatures(t.Context(), &runtime.Unknown{Raw: []byte(args)}, w.handle, testcluster.Features())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { plugin.(*Plugin).Close() })
	return plugin.(*Plugin)
}

// shareAll lets claims share each GPU of 40Gi.
func shareAll(c *twins.Cluster, _ []*v1.Pod) {
	for _, slice := range c.Slices {
		twins.Share(slice, "40Gi")
	}
}

// Claims for a quarter of each GPU score like a device plugin that offers each GPU four times.
func TestSharesScoreLikeSmallerDevices(t *testing.T) {
	setShadow(t, ShadowOptions{Fraction: 1})
	registerMetrics()
	mismatches := value(t, shadow.Mismatches.WithLabelValues(Name))
	plain := newTwin(t, twins.DevicePlugin, func(c *twins.Cluster, _ []*v1.Pod) {
		for _, node := range c.Nodes {
			if gpus, has := node.Status.Allocatable[twins.GPU]; has {
				node.Status.Allocatable[twins.GPU] = *resource.NewQuantity(4*gpus.Value(), resource.DecimalSI)
			}
		}
	})
	shared := newTwin(t, twins.Claims, shareAll, func(c *twins.Cluster, _ []*v1.Pod) {
		for _, claim := range c.Claims {
			twins.AskForShare(claim, "10Gi")
		}
	})
	const bestFit = `"scoringStrategy":{"type":"BestFit","resources":[{"name":"nvidia.com/*","largestNode":8},{"name":"nvidia.com/gpu","type":"Pairing"}]},`
	for _, strategy := range []string{mostAllocated, scarceGPUs, bestFit + scarceGPUs} {
		reference := plain.plugin(t, ownArgs+strings.Replace(strategy, ":8}", ":32}", 1))
		p := shared.plugin(t, ownArgs+listedClass+strategy)
		for gpus, pod := range shared.waiting {
			want := scores(t, reference, plain.waiting[gpus], plain.nodes)
			for _, count := range []int{9, len(want)} {
				if got := scores(t, p, pod, shared.nodes[:count]); !slices.Equal(got, want[:count]) {
					t.Errorf("%s, %d shares:\n got %v\nwant %v", strategy, gpus, got, want[:count])
				}
			}
		}
	}
	if value(t, shadow.Mismatches.WithLabelValues(Name)) != mismatches {
		t.Error("the shadow check found a mismatch")
	}
}

func TestTwinClustersGetEqualScores(t *testing.T) {
	setShadow(t, ShadowOptions{Fraction: 1})
	plain, others := newTwin(t, twins.DevicePlugin), []*twin{newTwin(t, twins.Claims), newTwin(t, twins.ExtendedResource),
		newTwin(t, twins.Claims, shareAll), newTwin(t, twins.ExtendedResource, shareAll)}
	registerMetrics()
	mismatches, left := value(t, shadow.Mismatches.WithLabelValues(Name)), value(t, fallbacks.WithLabelValues(fallbackDRA))
	for _, strategy := range []string{mostAllocated, scarceGPUs,
		`"scoringStrategy":{"type":"LeastAllocated","resources":[{"name":"memory"},{"name":"nvidia.com/*"}]}}`,
		`"scoringStrategy":{"type":"RequestedToCapacityRatio","resources":[{"name":"nvidia.com/gpu"}],"requestedToCapacityRatio":{"shape":[{"score":1},{"utilization":90,"score":10}]}}}`,
		`"scoringStrategy":{"type":"BestFit","resources":[{"name":"nvidia.com/gpu","largestNode":8},{"name":"nvidia.com/gpu","type":"Pairing"}]}}`,
		`"rules":[{"requests":"nvidia.com/*","scoringStrategy":{"type":"MostAllocated"}}],"scarceResources":[{"name":"nvidia.com/*"}]}`,
	} {
		reference := plain.plugin(t, ownArgs+strategy)
		for i, other := range append(others, plain) {
			p := other.plugin(t, ownArgs+listedClass+strategy)
			for gpus, pod := range other.waiting {
				want := scores(t, reference, plain.waiting[gpus], plain.nodes)
				// Few nodes are scored one by one, all in a batch.
				for _, count := range []int{9, len(want)} {
					if got := scores(t, p, pod, other.nodes[:count]); !slices.Equal(got, want[:count]) {
						t.Errorf("%s, twin %d, %d GPUs:\n got %v\nwant %v", strategy, i, gpus, got, want[:count])
					}
				}
			}
		}
	}
	if value(t, shadow.Mismatches.WithLabelValues(Name)) != mismatches || value(t, fallbacks.WithLabelValues(fallbackDRA)) != left {
		t.Error("the shadow check found a mismatch, or NodeResourcesFit scored")
	}
}

// An allocation changes no node's generation, and is in no informer while its pod is being bound.
func TestScoresFollowAllocations(t *testing.T) {
	w := newTwin(t, twins.Claims)
	p := w.plugin(t, ownArgs+listedClass+`"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"nvidia.com/gpu"}]}}`)
	want := scores(t, p, w.waiting[1], w.nodes)
	node := slices.IndexFunc(want[2:], func(score int64) bool { return score > 0 && score < 100 }) + 2
	claim := twins.Claim("waiting-3", 3)
	claim.Status.Allocation = twins.Allocation(w.nodes[node].Node().Name, 0, 8)
	if err := w.manager.ResourceClaims().SignalClaimPendingAllocation(claim.UID, claim); err != nil {
		t.Fatal(err)
	}
	want[node] = 100
	before := value(t, nodesRefreshed)
	if got := scores(t, p, w.waiting[1], w.nodes); !slices.Equal(got, want) || value(t, nodesRefreshed) != before+1 {
		t.Errorf("got %v after copying %v nodes, want %v after copying one", got, value(t, nodesRefreshed)-before, want)
	}
	if _, status := p.SignPod(t.Context(), w.waiting[1]); status.IsSuccess() {
		t.Error("a pod with claims may get the ranking of another pod")
	}
}

func TestUncountedDevicesAreReported(t *testing.T) {
	claims, extended := newTwin(t, twins.Claims), newTwin(t, twins.ExtendedResource)
	for i, test := range []struct {
		in     *twin
		args   string
		pod    *v1.Pod
		reason string
	}{
		{claims, ownArgs + mostAllocated, claims.waiting[1], devices.ReasonClaim},
		{claims, "{" + mostAllocated, claims.waiting[1], devices.ReasonClaim},
		{claims, "{}", claims.waiting[1], ""}, // it scores no devices at all
		{claims, ownArgs + listedClass + mostAllocated, claims.waiting[1], ""},
		{extended, ownArgs + scarceGPUs, extended.waiting[0], devices.ReasonExtendedResource},
		{extended, ownArgs + listedClass + scarceGPUs, extended.waiting[0], ""},
		{extended, ownArgs + mostAllocated, extended.waiting[1], ""}, // NodeResourcesFit counts them
		{extended, ownArgs + strings.Replace(listedClass, "gpu.nvidia", "other", 1) + mostAllocated, extended.waiting[0], ""},
		{extended, ownArgs + strings.Replace(listedClass, "gpu.nvidia", "other", 1) + mostAllocated, extended.waiting[1], devices.ReasonExtendedResource},
	} {
		p := test.in.plugin(t, test.args)
		for _, reason := range []string{devices.ReasonClaim, devices.ReasonExtendedResource} {
			before := value(t, devices.UncountedTotal.WithLabelValues(reason))
			scores(t, p, test.pod, test.in.nodes)
			if added := value(t, devices.UncountedTotal.WithLabelValues(reason)) - before; (added == 1) != (reason == test.reason) || added > 1 {
				t.Errorf("case %d: %v pods counted for %s, want one for %q", i, added, reason, test.reason)
			}
		}
	}
}
