// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/component-base/metrics/testutil"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	internalcache "k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	st "k8s.io/kubernetes/pkg/scheduler/testing"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/release"
)

func node(name string) *v1.Node {
	return st.MakeNode().Name(name).Label(v1.LabelHostname, name).Capacity(map[v1.ResourceName]string{"cpu": "4", "memory": "8Gi", "pods": "110"}).Obj()
}

func pod(name, cpu string) *v1.Pod {
	return st.MakePod().Namespace("default").Name(name).UID(name).SchedulerName(v1.DefaultSchedulerName).
		Req(map[v1.ResourceName]string{"cpu": cpu}).Obj()
}

// The node that the engine chooses gets the pod, and kube-scheduler scores nothing.
func TestTheEngineChooses(t *testing.T) {
	s := newScheduler(t, cycleargs.Native, choosing(t, func(pod *v1.Pod) string { return pod.Labels["to"] }))
	for i := range 20 {
		s.create(t, node(fmt.Sprint("node-", i)))
	}
	got := counted(t, decided, func() {
		s.run(t)
		for i := range 60 {
			p := pod(fmt.Sprint("pod-", i), "1")
			p.Labels = map[string]string{"to": fmt.Sprint("node-", i%20)}
			s.create(t, p)
		}
		for name, on := range s.bound(t) {
			var i int
			fmt.Sscanf(name, "pod-%d", &i)
			if want := fmt.Sprint("node-", i%20); on != want {
				t.Errorf("%s is on %s, want %s", name, on, want)
			}
		}
	})
	if got != 60 || s.requests.Load() != 60 {
		t.Errorf("%v decisions and %d bindings for 60 pods", got, s.requests.Load())
	}
}

// Each profile has an engine of its own, which knows of the pods that the other one has placed.
func TestTwoProfiles(t *testing.T) {
	s := newSchedulerWith(t, "profiles: [{schedulerName: a}, {schedulerName: b}]", cycleargs.Native)
	const nodes = 20
	for i := range nodes {
		s.create(t, node(fmt.Sprint("node-", i)))
	}
	s.run(t)
	if got := counted(t, decided, func() {
		for i := range nodes {
			p := pod(fmt.Sprint("pod-", i), "3")
			p.Spec.SchedulerName = []string{"a", "b"}[i%2]
			s.create(t, p)
		}
		if on := sets.New(slices.Collect(maps.Values(s.bound(t)))...); len(on) != nodes {
			t.Errorf("the pods are on %d nodes, want one on each of %d", len(on), nodes)
		}
	}); got != nodes {
		t.Errorf("%v decisions for %d pods", got, nodes)
	}
}

// If a filter refuses the engine's node, the same cycle finds another one, and nobody is preempted.
func TestRefusedWinner(t *testing.T) {
	s := newScheduler(t, cycleargs.Native, choosing(t, func(*v1.Pod) string { return "full" }))
	low := pod("low", "4")
	low.Spec.NodeName = "full"
	s.create(t, node("full"), node("free"), low)
	s.run(t)
	high := pod("high", "2")
	high.Spec.Priority = new(int32(1000))
	refused := counted(t, fallbacks.WithLabelValues(reasonRefused), func() {
		s.create(t, high)
		if on := s.bound(t); on["high"] != "free" || on["low"] != "full" {
			t.Errorf("pods are on %v", on)
		}
	})
	if refused != 1 {
		t.Errorf("%v refusals, want 1", refused)
	}
	if attempts := updates(s, "high"); attempts != 0 {
		t.Errorf("the pod's status was written %d times, as if no node had room", attempts)
	}
}

// reserve creates a pod that waits, and for which the room on a node is kept.
func reserve(t *testing.T, s *scene, name, cpu, node string, priority int32) {
	t.Helper()
	p := pod(name, cpu)
	p.Spec.SchedulingGates = []v1.PodSchedulingGate{{Name: "later"}}
	p.Spec.Priority = &priority
	p.Status.NominatedNodeName, p.ResourceVersion = node, "1"
	s.create(t, p)
}

// The engine leaves out nodes whose room is kept for other pods, unless those are less important.
func TestReservedRoom(t *testing.T) {
	s := newScheduler(t, cycleargs.Native)
	resident := pod("resident", "2")
	resident.Spec.NodeName = "half-full"
	s.create(t, node("empty"), node("half-full"), resident)
	reserve(t, s, "later", "3500m", "empty", 10)
	s.run(t)
	if len(release.NominatedPods(s.Profiles[v1.DefaultSchedulerName], "empty")) == 0 {
		t.Skip("this release of Kubernetes keeps no room for pods with gates")
	}
	want := map[string]string{"resident": "half-full", "equal": "half-full", "greater": "empty", "later": ""}
	if got := counted(t, decided, func() {
		for i, name := range []string{"equal", "greater"} {
			p := pod(name, "1")
			p.Spec.Priority = new(int32(10 + i))
			s.create(t, p)
			s.bound(t)
		}
	}); got != 2 {
		t.Errorf("%v decisions for 2 pods", got)
	}
	if on := s.bound(t); !maps.Equal(on, want) {
		t.Errorf("pods are on %v, want %v", on, want)
	}
}

// The engine remembers a nominated pod's requests only for one version of the pod.
func TestReservedRoomShrinks(t *testing.T) {
	s := newScheduler(t, cycleargs.Native)
	resident := pod("resident", "2")
	resident.Spec.NodeName = "half-full"
	s.create(t, node("empty"), node("half-full"), resident)
	reserve(t, s, "later", "3500m", "empty", 10)
	s.run(t)
	kept := func() []fwk.PodInfo { return release.NominatedPods(s.Profiles[v1.DefaultSchedulerName], "empty") }
	if len(kept()) == 0 {
		t.Skip("this release of Kubernetes keeps no room for pods with gates")
	}
	s.create(t, pod("first", "1"))
	s.bound(t)
	smaller := kept()[0].GetPod()
	smaller.ResourceVersion, smaller.Spec.Containers = "2", pod("later", "100m").Spec.Containers
	if err := s.client.Tracker().Update(podResource, smaller, smaller.Namespace); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the queue has the new version", func() bool {
		return slices.ContainsFunc(kept(), func(info fwk.PodInfo) bool { return info.GetPod().ResourceVersion == "2" })
	})
	s.create(t, pod("second", "1"))
	if on := s.bound(t); on["first"] != "half-full" || on["second"] != "empty" {
		t.Errorf("pods are on %v, want the first on half-full and the second on empty", on)
	}
}

// updates counts the changes of a pod's status.
func updates(s *scene, name string) (count int) {
	for _, action := range s.client.Actions() {
		if patch, ok := action.(interface{ GetName() string }); ok && action.GetVerb() == "patch" && action.GetSubresource() == "status" && patch.GetName() == name {
			count++
		}
	}
	return count
}

// second refuses a pod the second time that it sees it, as when another pod is nominated for the node after the
// engine's node was confirmed.
type second struct {
	mu   sync.Mutex
	seen map[types.UID]int
}

func (*second) Name() string { return "Second" }

func (s *second) Filter(_ context.Context, _ fwk.CycleState, pod *v1.Pod, _ fwk.NodeInfo) *fwk.Status {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seen[pod.UID]++; s.seen[pod.UID] == 2 {
		return fwk.NewStatus(fwk.Unschedulable, "another pod came first")
	}
	return nil
}

// If a filter refuses the node only after it was confirmed, nobody is preempted, and kube-scheduler's own cycle
// decides the pod next.
func TestLateRefusal(t *testing.T) {
	filter := frameworkruntime.Registry{"Second": func(context.Context, runtime.Object, fwk.Handle) (fwk.Plugin, error) {
		return &second{seen: map[types.UID]int{}}, nil
	}}
	s := newSchedulerWith(t, "profiles: [{plugins: {multiPoint: {enabled: [{name: Second}]}}}]", cycleargs.Native,
		choosing(t, func(*v1.Pod) string { return "a" }), filter)
	low := pod("low", "2")
	low.Spec.NodeName = "a"
	s.create(t, node("a"), low)
	s.run(t)
	high := pod("high", "2")
	high.Spec.Priority = new(int32(1000))
	if refused := counted(t, fallbacks.WithLabelValues(reasonRefused), func() {
		s.create(t, high)
		if on := s.bound(t); len(on) != 2 {
			t.Errorf("pods are on %v, want both", on)
		}
	}); refused != 1 {
		t.Errorf("%v cycles after a refusal, want 1", refused)
	}
}

// An engine that fails again and again is left alone, and no pod waits for it.
func TestFailingEngine(t *testing.T) {
	s := newScheduler(t, cycleargs.Native, frameworkruntime.Registry{Name: func(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
		plugin, err := New(ctx, args, handle)
		if err == nil {
			plugin.(*native).open = func(engine.Config) (decisions, error) { return failing{scripted{recorded: record(t)}}, nil }
		}
		return plugin, err
	}})
	s.create(t, node("a"), node("b"))
	s.run(t)
	givenUp.Set(0)
	var later float64
	failures := counted(t, fallbacks.WithLabelValues(reasonError), func() {
		later = counted(t, fallbacks.WithLabelValues(reasonGivenUp), func() {
			for i := range 30 {
				s.create(t, pod(fmt.Sprint("pod-", i), "100m"))
			}
			s.bound(t)
		})
	})
	if failures != mostFailures || later != 30-mostFailures {
		t.Errorf("%v failures and %v pods after them, want %d failures and all other pods", failures, later, mostFailures)
	}
	if profiles, err := testutil.GetGaugeMetricValue(givenUp); profiles != 1 {
		t.Errorf("%v profiles have given up, want 1: %v", profiles, err)
	}
}

// One that has to be filled again for nearly each pod takes too much time, though it always answers in the end.
func TestForgetfulEngine(t *testing.T) {
	s := newScheduler(t, cycleargs.Native, frameworkruntime.Registry{Name: func(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
		plugin, err := New(ctx, args, handle)
		if err == nil {
			plugin.(*native).open = func(engine.Config) (decisions, error) {
				return &full{scripted: scripted{record(t), func(*v1.Pod) string { return "a" }}}, nil
			}
		}
		return plugin, err
	}})
	s.create(t, node("a"))
	s.run(t)
	if got := counted(t, decided, func() {
		for i := range 30 {
			s.create(t, pod(fmt.Sprint("pod-", i), "100m"))
		}
		s.bound(t)
	}); got != mostFailures {
		t.Errorf("the engine was asked about %v pods, want %d", got, mostFailures)
	}
}

// full loses its copy of the cluster with every other question.
type full struct {
	scripted
	questions int
}

func (f *full) Decide(ctx context.Context, state fwk.CycleState, pod *v1.Pod) (engine.Decision, error) {
	if f.questions++; f.questions%2 == 1 {
		clear(f.nodes)
		clear(f.pods)
		return engine.Decision{}, engine.ErrStale
	}
	return f.scripted.Decide(ctx, state, pod)
}

type failing struct{ scripted }

func (f failing) Decide(context.Context, fwk.CycleState, *v1.Pod) (engine.Decision, error) {
	clear(f.nodes)
	clear(f.pods)
	return engine.Decision{}, engine.ErrStale
}

// Of the filters that kube-scheduler runs for a pod without volumes, confirm leaves none out.
func TestFiltersToConfirm(t *testing.T) {
	s := newScheduler(t, "")
	profile := s.Profiles[v1.DefaultSchedulerName]
	ctx, logger, snapshot := t.Context(), klog.Background(), profile.SnapshotSharedLister().(*internalcache.Snapshot)
	p := &native{decider: &decider{handle: profile.(fwk.Handle)}}
	exists := st.MakeLabelSelector().Exists("app").Obj()
	other := st.MakePod().Namespace("default").Name("other").UID("other").Label("app", "a").Node("node").
		PodAntiAffinityExists("app", v1.LabelHostname, st.PodAntiAffinityWithRequiredReq).Obj()
	s.Cache.AddNode(logger, node("node"))
	ran := sets.New[string]()
	for _, add := range []func() error{func() error { return nil }, func() error { return s.Cache.AddPod(logger, other) }} {
		if err := errors.Join(add(), s.Cache.UpdateSnapshot(logger, snapshot)); err != nil {
			t.Fatal(err)
		}
		info, err := snapshot.Get("node")
		if err != nil {
			t.Fatal(err)
		}
		for name, pod := range map[string]*v1.Pod{
			"plain":    pod("plain", "1"),
			"port":     st.MakePod().HostPort(80).Obj(),
			"selector": st.MakePod().NodeSelector(map[string]string{"a": "b"}).Obj(),
			"spread":   st.MakePod().Label("app", "a").SpreadConstraint(1, v1.LabelHostname, v1.DoNotSchedule, exists, nil, nil, nil, nil).Obj(),
			"affinity": st.MakePod().Label("app", "a").PodAffinityExists("app", v1.LabelHostname, st.PodAffinityWithRequiredReq).Obj(),
			"other's":  st.MakePod().Namespace("default").Label("app", "a").Obj(),
		} {
			state := framework.NewCycleState()
			profile.RunPreFilterPlugins(ctx, state, pod)
			theirs, idle := state.GetSkipFilterPlugins(), withoutFilter(state, pod)
			for _, filter := range profile.ListPlugins().Filter.Enabled {
				if idle.Has(filter.Name) && !theirs.Has(filter.Name) {
					t.Errorf("%s: %s would not run", name, filter.Name)
				}
				if !idle.Has(filter.Name) {
					ran.Insert(filter.Name)
				}
			}
			if status := p.confirm(ctx, state, pod, info); !status.IsSuccess() && !status.IsRejected() {
				t.Errorf("%s: %v", name, status)
			}
		}
	}
	for _, name := range []string{names.InterPodAffinity, names.NodePorts, names.PodTopologySpread, names.NodeResourcesFit} {
		if !ran.Has(name) {
			t.Errorf("%s never ran", name)
		}
	}
}
