// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/events"
	"k8s.io/component-base/metrics"
	"k8s.io/component-base/metrics/testutil"
	"k8s.io/klog/v2"
	configv1 "k8s.io/kube-scheduler/config/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	"k8s.io/kubernetes/pkg/scheduler/profile"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/dropin"
	"tightfit.dev/plugins/internal/capi/handletest"
	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/shadow"
)

func TestMain(m *testing.M) {
	klog.LogToStderr(false)
	klog.SetOutput(io.Discard)
	// A metric that is not registered counts nothing, and a test that runs alone asks for it before any plugin exists.
	registerMetrics()
	shadow.New(Name)
	code := m.Run()
	if open := engine.Cycles(); open != 0 {
		fmt.Fprintf(os.Stderr, "%d engines are still there\n", open)
		code = 1
	}
	handletest.Exit(code, 0)
}

// scene is a scheduler and its API server.
type scene struct {
	*scheduler.Scheduler
	client    *fake.Clientset
	informers informers.SharedInformerFactory
	requests  atomic.Int64 // to bind a pod
}

// newScheduler makes a scheduler with these profiles and the mode, which may be empty for "off". Plugins in the
// registry take the place of ours.
func newScheduler(t *testing.T, mode cycleargs.Mode, registries ...frameworkruntime.Registry) *scene {
	t.Helper()
	return newSchedulerWith(t, "", mode, registries...)
}

func newSchedulerWith(t testing.TB, profiles string, mode cycleargs.Mode, registries ...frameworkruntime.Registry) *scene {
	t.Helper()
	types := runtime.NewScheme()
	scheme.AddToScheme(types)
	object, _, err := serializer.NewCodecFactory(types).UniversalDeserializer().Decode([]byte(
		"apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"+profiles), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := object.(runtime.NestedObjectDecoder).DecodeNestedObjects(serializer.NewCodecFactory(types).UniversalDeserializer()); err != nil {
		t.Fatal(err)
	}
	types.Default(object)
	written, internal := object.(*configv1.KubeSchedulerConfiguration), &config.KubeSchedulerConfiguration{}
	for i := range written.Profiles {
		if mode != "" {
			written.Profiles[i] = *dropin.RewriteCycle(&written.Profiles[i], mode)
		}
	}
	if err := types.Convert(written, internal, nil); err != nil {
		t.Fatal(err)
	}
	registry := frameworkruntime.Registry{Name: New}
	for _, more := range registries {
		for name, factory := range more {
			registry[name] = factory
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	t.Cleanup(cancel)
	s := &scene{client: fake.NewClientset()}
	s.informers = informers.NewSharedInformerFactory(s.client, 0)
	recorders := profile.NewRecorderFactory(events.NewBroadcaster(&events.EventSinkImpl{Interface: s.client.EventsV1()}))
	s.Scheduler, err = scheduler.New(ctx, s.client, s.informers, nil, recorders, scheduler.WithProfiles(internal.Profiles...),
		scheduler.WithFrameworkOutOfTreeRegistry(registry))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Profiles.Close() })
	return s
}

// run starts the scheduler. A pod that it binds gets its node, and is recorded.
func (s *scene) run(t *testing.T) {
	t.Helper()
	s.client.PrependReactor("create", "pods", func(action clienttesting.Action) (bool, runtime.Object, error) {
		if action.GetSubresource() != "binding" {
			return false, nil, nil
		}
		binding := action.(clienttesting.CreateAction).GetObject().(*v1.Binding)
		s.requests.Add(1)
		pods := s.client.Tracker()
		object, err := pods.Get(podResource, binding.Namespace, binding.Name)
		if err != nil {
			return true, nil, err
		}
		bound := object.(*v1.Pod).DeepCopy()
		bound.Spec.NodeName = binding.Target.Name
		return true, binding, pods.Update(podResource, bound, binding.Namespace)
	})
	s.informers.Start(t.Context().Done())
	s.informers.WaitForCacheSync(t.Context().Done())
	if err := s.WaitForHandlersSync(t.Context()); err != nil {
		t.Fatal(err)
	}
	go s.Run(t.Context())
}

var podResource = v1.SchemeGroupVersion.WithResource("pods")

func (s *scene) create(t *testing.T, objects ...runtime.Object) {
	t.Helper()
	for _, object := range objects {
		if err := s.client.Tracker().Add(object); err != nil {
			t.Fatal(err)
		}
	}
}

// bound waits until all pods without gates have a node, and returns which.
func (s *scene) bound(t *testing.T) map[string]string {
	t.Helper()
	nodes := map[string]string{}
	if err := wait.PollUntilContextTimeout(t.Context(), 5*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		pods, err := s.client.CoreV1().Pods("").List(ctx, metav1.ListOptions{})
		if err != nil {
			return false, err
		}
		for _, pod := range pods.Items {
			if nodes[pod.Name] = pod.Spec.NodeName; pod.Spec.NodeName == "" && len(pod.Spec.SchedulingGates) == 0 {
				return false, nil
			}
		}
		return true, nil
	}); err != nil {
		t.Fatalf("pods wait: %v", err)
	}
	return nodes
}

// scripted is an engine that chooses what a test says.
type scripted struct {
	*recorded
	choose func(pod *v1.Pod) string // the node's name, or "" for none
}

func (scripted) Unmodelled(*v1.Pod) string                 { return "" }
func (scripted) HasReadNominations(string) bool            { return false }
func (scripted) MissedNominations(*v1.Pod, string) bool    { return false }
func (scripted) Diagnose(*v1.Pod) (engine.Refusals, error) { return engine.Refusals{}, nil }
func (scripted) Close()                                    {}

func (s scripted) Clear() {
	clear(s.nodes)
	clear(s.pods)
}

func (scripted) Scores(context.Context, fwk.CycleState, *v1.Pod) ([]int64, error) { return nil, nil }

func (scripted) Points(context.Context, fwk.CycleState, *v1.Pod) ([]fwk.NodePluginScores, error) {
	return nil, nil
}

func (s scripted) Decide(_ context.Context, _ fwk.CycleState, pod *v1.Pod) (engine.Decision, error) {
	name := s.choose(pod)
	for number, node := range s.nodes {
		if node.Name == name {
			return engine.Decision{Node: number, Found: true}, nil
		}
	}
	return engine.Decision{}, nil
}

// choosing is a registry with the native cycle on a scripted engine.
func choosing(t *testing.T, choose func(pod *v1.Pod) string) frameworkruntime.Registry {
	return frameworkruntime.Registry{Name: func(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
		plugin, err := New(ctx, args, handle)
		if err == nil {
			plugin.(*native).open = func(engine.Config) (decisions, error) { return scripted{record(t), choose}, nil }
		}
		return plugin, err
	}}
}

// counted returns how much a metric grows while f runs.
func counted(t *testing.T, metric metrics.CounterMetric, f func()) float64 {
	t.Helper()
	value := func() float64 {
		v, err := testutil.GetCounterMetricValue(metric)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	before := value()
	f()
	return value() - before
}
