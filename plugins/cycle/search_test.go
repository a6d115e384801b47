// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	"k8s.io/dynamic-resource-allocation/structured"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/test/twins"
)

// watchedDevices counts what our plugin asks of DRA. The allocator looks up a claim's class once in each search.
type watchedDevices struct {
	fwk.SharedDRAManager
	searches, gatherings atomic.Int64
}

type watchedClasses struct {
	fwk.DeviceClassLister
	searches *atomic.Int64
}

type watchedClaims struct {
	fwk.ResourceClaimTracker
	gatherings *atomic.Int64
}

type watchedHandle struct {
	framework.Framework
	devices *watchedDevices
}

func (h watchedHandle) SharedDRAManager() fwk.SharedDRAManager { return h.devices }

func (w *watchedDevices) DeviceClasses() fwk.DeviceClassLister {
	return watchedClasses{w.SharedDRAManager.DeviceClasses(), &w.searches}
}

func (w *watchedDevices) ResourceClaims() fwk.ResourceClaimTracker {
	return watchedClaims{w.SharedDRAManager.ResourceClaims(), &w.gatherings}
}

func (w watchedClasses) Get(name string) (*resourceapi.DeviceClass, error) {
	w.searches.Add(1)
	return w.DeviceClassLister.Get(name)
}

func (w watchedClaims) GatherAllocatedState() (*structured.AllocatedState, error) {
	w.gatherings.Add(1)
	return w.ResourceClaimTracker.GatherAllocatedState()
}

// searchScene has 200 nodes and a pod that claims 2 GPUs. The first 30 nodes score best, but have only one GPU. Of the
// others, node-77 scores best. node-100 and node-101 form a pool.
func searchScene(t *testing.T, profiles string, changes ...func(*twins.Cluster)) (*scene, *v1.Pod, *watchedDevices) {
	t.Helper()
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, "DRAConsumableCapacity", true) // off in 1.35
	watched := &watchedDevices{}
	s := newSchedulerWith(t, profiles, cycleargs.Native, frameworkruntime.Registry{
		Name: func(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
			watched.SharedDRAManager = handle.SharedDRAManager()
			return New(ctx, args, watchedHandle{handle.(framework.Framework), watched})
		}})
	cluster := twins.Empty(twins.Claims)
	for i := range 200 {
		cores, gpus := max(8, map[int]int{77: 32, 101: 16}[i]), 2
		if i < 30 {
			cores, gpus = 128, 1
		}
		cluster.AddNode(fmt.Sprint("node-", i), cores, gpus)
		cluster.Nodes[i].Labels["pool"] = fmt.Sprint(i / 2)
		s.create(t, cluster.Nodes[i])
	}
	for _, change := range changes {
		change(cluster)
	}
	p, claim := cluster.Pod("asks", 4, 2)
	s.create(t, append(cluster.DRAObjects(), claim)...)
	s.run(t)
	s.settle(t)
	return s, p, watched
}

// left returns the nodes that PreFilter leaves to the filters, or "" for all.
func (s *scene) left(ctx context.Context, p *v1.Pod) string {
	result, status, _ := s.Profiles[v1.DefaultSchedulerName].RunPreFilterPlugins(ctx, framework.NewCycleState(), p)
	if result.AllNodes() {
		return status.Message()
	}
	return strings.Join(slices.Sorted(maps.Keys(result.NodeNames)), " ")
}

// settle makes the scheduler take a snapshot, by a pod that fits nowhere.
func (s *scene) settle(t *testing.T) {
	t.Helper()
	huge := pod("huge", "1000")
	awaitRefusal(t, s, huge)
}

func preferringPools(weights map[string]int32) *v1.Affinity {
	nodes := &v1.NodeAffinity{}
	for pool, weight := range weights {
		nodes.PreferredDuringSchedulingIgnoredDuringExecution = append(nodes.PreferredDuringSchedulingIgnoredDuringExecution,
			v1.PreferredSchedulingTerm{Weight: weight, Preference: v1.NodeSelectorTerm{
				MatchExpressions: []v1.NodeSelectorRequirement{{Key: "pool", Operator: v1.NodeSelectorOpIn, Values: []string{pool}}}}})
	}
	return &v1.Affinity{NodeAffinity: nodes}
}

func TestSearchesFewNodes(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*v1.PodSpec)
		node   string
		most   int64
	}{
		"a pool":         {func(spec *v1.PodSpec) { spec.NodeSelector = map[string]string{"pool": "50"} }, "node-101", 2},
		"the best first": {func(*v1.PodSpec) {}, "node-77", 64},
		// The claim does not fit in pool 0. Only without those nodes does the weight 1 earn full points.
		"relative scores": {func(spec *v1.PodSpec) { spec.Affinity = preferringPools(map[string]int32{"0": 100, "50": 1}) }, "node-101", 200},
	} {
		t.Run(name, func(t *testing.T) {
			s, p, watched := searchScene(t, "")
			test.change(&p.Spec)
			got := s.left(t.Context(), p)
			if searches := watched.searches.Load(); got != test.node || searches == 0 || searches > test.most || test.most == 200 && searches < 200 {
				t.Errorf("%q was chosen after %d searches, want %s after at most %d", got, searches, test.node, test.most)
			}
			if watched.gatherings.Load() != 0 {
				t.Error("the allocations that DynamicResources has gathered were not found in the cycle's state")
			}
		})
	}
}

func TestInvalidPoolRulesOutOnlyItsNode(t *testing.T) {
	s, p, _ := searchScene(t, "", func(cluster *twins.Cluster) {
		cluster.Slices[77].Spec.Pool.ResourceSliceCount = 2
		twin := cluster.Slices[77].DeepCopy()
		twin.Name += "-with-the-same-devices"
		cluster.Slices = append(cluster.Slices, twin)
	})
	if got := s.left(t.Context(), p); got != "node-101" {
		t.Errorf("%q was chosen", got)
	}
}

func TestSearchRespectsFilterTimeout(t *testing.T) {
	s, p, watched := searchScene(t, "profiles: [{pluginConfig: [{name: DynamicResources, args: {filterTimeout: 1ns}}]}]")
	if got := s.left(t.Context(), p); got != "" || watched.searches.Swap(0) == 0 {
		t.Errorf("%q was chosen, or no node was searched", got)
	}
	if got := s.left(t.Context(), p); got != "" || watched.searches.Load() != 0 {
		t.Errorf("the next attempt chose %q after %d searches, want it to fall back at once", got, watched.searches.Load())
	}
}

func TestCancelledSearchLeavesNoAnswer(t *testing.T) {
	s, p, watched := searchScene(t, "")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if got := s.left(ctx, p); got != "" || watched.searches.Load() > 1 {
		t.Errorf("%q was chosen after %d searches", got, watched.searches.Load())
	}
	if got := s.left(t.Context(), p); got != "node-77" {
		t.Errorf("the next attempt chose %q", got)
	}
}
