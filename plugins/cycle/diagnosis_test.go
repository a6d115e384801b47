// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	clienttesting "k8s.io/client-go/testing"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	st "k8s.io/kubernetes/pkg/scheduler/testing"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/shadow"
)

// failure is all that follows from an attempt that found no node.
type failure struct {
	Message    string
	Statuses   map[string]string // by node
	WaitsFor   []string          // the plugins whose queueing hints bring the pod back
	Nomination *fwk.NominatingInfo
	Victims    []string
}

const crowdedNodes = 24

// crowded makes nodes that differ in all that a filter looks at, each with less than two CPUs left. The priorities of their
// pods differ, so that preemption has no ties.
func crowded(t *testing.T, s *scene) {
	t.Helper()
	random := rand.New(rand.NewPCG(5, 8))
	for i := range crowdedNodes {
		n := node(fmt.Sprint("node-", i))
		n.Labels[v1.LabelTopologyZone], n.Spec.Unschedulable = fmt.Sprint("zone-", i%3), i%11 == 10
		if i%4 == 0 {
			n.Labels["disk"], n.Status.Allocatable[v1.ResourceMemory] = "ssd", resource.MustParse("32Gi")
		}
		if i%7 == 6 {
			n.Spec.Taints = []v1.Taint{{Key: n.Name, Effect: v1.TaintEffectNoSchedule}}
		}
		s.create(t, n)
		for j := range 2 {
			p := pod(fmt.Sprintf("running-%d-%d", i, j), fmt.Sprint(1100+100*random.IntN(8), "m"))
			p.Labels, p.Spec.NodeName = map[string]string{"app": fmt.Sprint("app-", random.IntN(3))}, n.Name
			p.Spec.Priority, p.Status.StartTime = new(int32(10+2*i+j)), &metav1.Time{Time: time.Unix(1, 0)}
			if j == 0 && i%2 == 0 {
				p.Spec.Containers[0].Ports = []v1.ContainerPort{{HostPort: 80}}
			}
			s.create(t, p)
		}
	}
	reserve(t, s, "later", "100m", "node-1", 1000)
}

// unschedulable are pods that fit none of the crowded nodes.
func unschedulable() map[string]*v1.Pod {
	large := func() *st.PodWrapper { return &st.PodWrapper{Pod: *pod("waiting", "2")} }
	small := func() *st.PodWrapper { return &st.PodWrapper{Pod: *pod("waiting", "10m")} }
	port, memory := large().Obj(), large().Obj()
	port.Spec.Containers[0].Ports = []v1.ContainerPort{{HostPort: 80}}
	memory.Spec.Containers[0].Resources.Requests[v1.ResourceMemory] = resource.MustParse("16Gi")
	return map[string]*v1.Pod{
		"cpu": large().Obj(), "port": port, "memory": memory, "too large": pod("waiting", "5"),
		"never preempts": large().PreemptionPolicy(v1.PreemptNever).Obj(),
		"selector":       large().NodeSelector(map[string]string{"disk": "ssd"}).Obj(),
		"anti-affinity":  small().PodAntiAffinityExists("app", v1.LabelHostname, st.PodAntiAffinityWithRequiredReq).Obj(),
		"affinity":       small().PodAffinityExists("absent", v1.LabelHostname, st.PodAffinityWithRequiredReq).Obj(),
		"spread":         small().SpreadConstraint(1, "rack", v1.DoNotSchedule, st.MakeLabelSelector().Exists("app").Obj(), nil, nil, nil, nil).Obj(),
	}
}

// fail lets a scheduler try the pod once on the crowded nodes.
func fail(t *testing.T, s *scene, waiting *v1.Pod) failure {
	t.Helper()
	failures := make(chan failure, 1)
	s.FailureHandler = func(_ context.Context, _ framework.Framework, _ *framework.QueuedPodInfo, status *fwk.Status, nomination *fwk.NominatingInfo, _ time.Time) {
		made := failure{Message: status.Message(), Statuses: map[string]string{}, Nomination: nomination}
		if fit := new(framework.FitError); errors.As(status.AsError(), &fit) {
			// The native cycle's own name has no hints, and so no effect.
			made.WaitsFor = sets.List(fit.Diagnosis.UnschedulablePlugins.Clone().Delete(Name))
			fit.Diagnosis.NodeToStatus.ForEachExplicitNode(func(name string, status *fwk.Status) {
				made.Statuses[name] = fmt.Sprint(status.Code(), status.Plugin(), status.Reasons())
			})
		}
		failures <- made
	}
	crowded(t, s)
	s.create(t, waiting)
	s.run(t)
	var made failure
	select {
	case made = <-failures:
	case <-time.After(time.Minute):
		t.Fatal("the pod has not failed")
	}
	if made.Nomination == nil || made.Nomination.NominatedNodeName == "" {
		return made
	}
	// Victims are deleted in the background. The pod may not come back before that has ended.
	profile := s.Profiles[v1.DefaultSchedulerName]
	eventually(t, "preemption ends", func() bool {
		return !slices.ContainsFunc(profile.PreEnqueuePlugins(), func(p fwk.PreEnqueuePlugin) bool { return !p.PreEnqueue(t.Context(), waiting).IsSuccess() })
	})
	eventually(t, "a victim is deleted", func() bool {
		for _, action := range s.client.Actions() {
			if deletion, ok := action.(clienttesting.DeleteActionImpl); ok {
				made.Victims = append(made.Victims, deletion.GetName())
			}
		}
		return len(made.Victims) > 0
	})
	slices.Sort(made.Victims)
	return made
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	if err := wait.PollUntilContextTimeout(t.Context(), time.Millisecond, time.Minute, true, func(context.Context) (bool, error) { return holds(), nil }); err != nil {
		t.Fatalf("%s: %v", what, err)
	}
}

// A pod that fits nowhere fares as in kube-scheduler's own cycle, with no victims, with some nodes that have one, and with
// victims everywhere.
func TestDiagnosisEqualsUpstream(t *testing.T) {
	var messages, victims []string
	for name, waiting := range unschedulable() {
		for _, priority := range []int32{0, 15, 100} {
			t.Run(fmt.Sprint(name, "/", priority), func(t *testing.T) {
				waiting.Spec.Priority = &priority
				var got failure
				if count := counted(t, diagnosed, func() { got = fail(t, newScheduler(t, cycleargs.Native), waiting) }); count != 1 {
					t.Errorf("%v diagnoses of the engine, want 1", count)
				}
				if want := fail(t, newScheduler(t, ""), waiting); !reflect.DeepEqual(got, want) || len(got.Statuses) != crowdedNodes {
					t.Errorf("%+v\nwant\n%+v", got, want)
				}
				messages, victims = append(messages, got.Message), append(victims, got.Victims...)
			})
		}
	}
	for _, words := range []string{"No preemption victims", "Preemption is not helpful", "preemptionPolicy=Never", "free ports", "Insufficient memory"} {
		if !strings.Contains(strings.Join(messages, "\n"), words) {
			t.Errorf("no message has %q", words)
		}
	}
	if len(victims) == 0 {
		t.Error("no pod was preempted")
	}
}

// Nodes whose room is kept for other pods share an example, too. One of them is refused for another reason than the rest.
func TestDiagnosisWithManyNominations(t *testing.T) {
	attempt := func(mode cycleargs.Mode) failure {
		s := newScheduler(t, mode)
		for i := range crowdedNodes - 2 {
			reserve(t, s, fmt.Sprint("kept-", i), fmt.Sprint(100*i, "m"), fmt.Sprint("node-", i+2), int32(i%3))
		}
		waiting := pod("waiting", "2")
		waiting.Spec.Containers[0].Ports, waiting.Spec.Priority = []v1.ContainerPort{{HostPort: 80}}, new(int32(1))
		kept := waiting.DeepCopy()
		kept.Name, kept.UID, kept.Status.NominatedNodeName = "with-port", "with-port", "node-5"
		kept.Spec.SchedulingGates = []v1.PodSchedulingGate{{Name: "later"}}
		s.create(t, kept)
		return fail(t, s, waiting)
	}
	var got failure
	if count := counted(t, diagnosed, func() { got = attempt(cycleargs.Native) }); count != 1 {
		t.Errorf("%v diagnoses of the engine, want 1", count)
	}
	if want := attempt(""); !reflect.DeepEqual(got, want) || len(got.Statuses) != crowdedNodes {
		t.Errorf("%+v\nwant\n%+v", got, want)
	}
}

// counting is a PostFilter plugin of somebody else, whose words tell what it has seen.
type counting struct{ handle fwk.Handle }

func (counting) Name() string { return "Counting" }

func (c counting) PostFilter(_ context.Context, _ fwk.CycleState, _ *v1.Pod, statuses fwk.NodeToStatusReader) (*fwk.PostFilterResult, *fwk.Status) {
	nodes, err := statuses.NodesForStatusCode(c.handle.SnapshotSharedLister().NodeInfos(), fwk.Unschedulable)
	return nil, fwk.NewStatus(fwk.Unschedulable, fmt.Sprint(len(nodes), " nodes, ", err))
}

func TestDiagnosisWithOtherPostFilters(t *testing.T) {
	registry := frameworkruntime.Registry{"Counting": func(_ context.Context, _ runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
		return counting{handle}, nil
	}}
	for _, plugins := range []string{"{enabled: [{name: Counting}]}", "{disabled: [{name: DefaultPreemption}]}", "{disabled: [{name: '*'}]}"} {
		for _, mode := range []cycleargs.Mode{cycleargs.Native, cycleargs.Shadow} {
			profiles := "profiles: [{plugins: {postFilter: " + plugins + "}}]"
			want := fail(t, newSchedulerWith(t, profiles, "", registry), pod("waiting", "2"))
			if got := fail(t, newSchedulerWith(t, profiles, mode, registry), pod("waiting", "2")); !reflect.DeepEqual(got, want) {
				t.Errorf("%s, %s: %+v\nwant\n%+v", mode, plugins, got, want)
			}
		}
	}
}

// The hints of the plugins that refused a pod bring it back.
func TestDiagnosedPodComesBack(t *testing.T) {
	s := newSchedulerWith(t, "podInitialBackoffSeconds: 1\npodMaxBackoffSeconds: 1", cycleargs.Native)
	crowded(t, s)
	s.create(t, pod("waiting", "2"))
	if count := counted(t, diagnosed, func() {
		s.run(t)
		eventually(t, "the pod fails", func() bool { return updates(s, "waiting") > 0 })
		if err := s.client.Tracker().Delete(podResource, "default", "running-3-0"); err != nil {
			t.Fatal(err)
		}
		if on := s.bound(t)["waiting"]; on != "node-3" {
			t.Errorf("the pod is on %q", on)
		}
	}); count != 1 {
		t.Errorf("%v diagnoses, want 1", count)
	}
}

// undiscerning finds no node for any pod, and takes all refusals to be alike.
type undiscerning struct{ decisions }

func (undiscerning) Decide(context.Context, fwk.CycleState, *v1.Pod) (engine.Decision, error) {
	return engine.Decision{}, nil
}

func (undiscerning) Diagnose(*v1.Pod) (engine.Refusals, error) {
	return engine.Refusals{Different: 1, OfNode: make([]uint32, crowdedNodes)}, nil
}

func withUndiscerningEngine() frameworkruntime.Registry {
	open := func(c engine.Config) (decisions, error) {
		made, err := openEngine(c)
		return undiscerning{made}, err
	}
	return frameworkruntime.Registry{Name: func(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
		plugin, err := New(ctx, args, handle)
		switch p := plugin.(type) {
		case *native:
			p.open = open
		case *observer:
			p.open = open
		}
		return plugin, err
	}}
}

// If a filter accepts an example, kube-scheduler's own cycle places the pod in the same attempt.
func TestAcceptedExample(t *testing.T) {
	s := newScheduler(t, cycleargs.Native, withUndiscerningEngine())
	s.create(t, node("a"), node("b"), pod("waiting", "1"))
	if count := counted(t, fallbacks.WithLabelValues(reasonRefused), func() {
		s.run(t)
		s.bound(t)
	}); count != 1 || updates(s, "waiting") != 0 {
		t.Errorf("%v fallbacks and %d failures, want 1 and 0", count, updates(s, "waiting"))
	}
}

func TestShadowComparesDiagnoses(t *testing.T) {
	for name, waiting := range unschedulable() {
		var compared float64
		if different := counted(t, shadow.Mismatches.WithLabelValues(Name), func() {
			compared = counted(t, shadow.Comparisons.WithLabelValues(Name), func() { fail(t, newScheduler(t, cycleargs.Shadow), waiting) })
		}); different != 0 || compared != 1 {
			t.Errorf("%s: %v of %v differ, want 0 of 1", name, different, compared)
		}
	}
	if different := counted(t, shadow.Mismatches.WithLabelValues(Name), func() {
		fail(t, newScheduler(t, cycleargs.Shadow, withUndiscerningEngine()), pod("waiting", "2"))
	}); different != 1 {
		t.Errorf("%v mismatches of an engine that tells no reasons apart, want 1", different)
	}
}
