// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	configv1 "k8s.io/kube-scheduler/config/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	"k8s.io/kubernetes/pkg/scheduler/metrics"

	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/test/timing"
)

// newConfig is the default profile, as the framework runs it, with these objects around.
func newConfig(t testing.TB, objects ...runtime.Object) engine.Config {
	t.Helper()
	metrics.Register()
	versioned := &configv1.KubeSchedulerConfiguration{}
	scheme.Scheme.Default(versioned)
	var loaded config.KubeSchedulerConfiguration
	if err := scheme.Scheme.Convert(versioned, &loaded, nil); err != nil {
		t.Fatal(err)
	}
	// The engine does not look at it, and from 1.38 on it needs a whole scheduler.
	multiPoint := &loaded.Profiles[0].Plugins.MultiPoint
	multiPoint.Enabled = slices.DeleteFunc(multiPoint.Enabled, func(p config.Plugin) bool { return p.Name == "DefaultPreemption" })
	ctx, cancel := context.WithCancel(context.Background())
	t.Cleanup(cancel)
	client := fake.NewClientset(objects...)
	factory := informers.NewSharedInformerFactory(client, 0)
	profile, err := frameworkruntime.NewFramework(ctx, plugins.NewInTreeRegistry(), &loaded.Profiles[0],
		frameworkruntime.WithClientSet(client), frameworkruntime.WithInformerFactory(factory),
		frameworkruntime.WithSnapshotSharedLister(cache.NewEmptySnapshot()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = profile.Close() })
	factory.Core().V1().Services().Informer()
	factory.Start(ctx.Done())
	factory.WaitForCacheSync(ctx.Done())
	args := map[string]runtime.Object{}
	for _, plugin := range loaded.Profiles[0].PluginConfig {
		args[plugin.Name] = plugin.Args
	}
	return engine.Config{Plugins: profile.ListPlugins(), Args: args, Handle: profile}
}

func newEngine(t testing.TB, c engine.Config) *engine.Engine {
	t.Helper()
	before := engine.Cycles()
	e, err := engine.New(c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if e.Close(); engine.Cycles() != before {
			t.Errorf("%d engines are still there", engine.Cycles())
		}
	})
	return e
}

func newNode(number int, cores string) *v1.Node {
	name := fmt.Sprint("node-", number)
	return &v1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{v1.LabelHostname: name, v1.LabelTopologyZone: fmt.Sprint("zone-", number%3)}},
		Status: v1.NodeStatus{Allocatable: v1.ResourceList{
			v1.ResourceCPU: resource.MustParse(cores), v1.ResourceMemory: resource.MustParse("64Gi"), v1.ResourcePods: resource.MustParse("110"),
		}},
	}
}

func newPod(name, app string) *v1.Pod {
	return &v1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: "default", Labels: map[string]string{"app": app}},
		Spec: v1.PodSpec{Containers: []v1.Container{{Name: "main", Image: "web:v1", Resources: v1.ResourceRequirements{Requests: v1.ResourceList{
			v1.ResourceCPU: resource.MustParse("100m"), v1.ResourceMemory: resource.MustParse("200Mi"),
		}}}}},
	}
}

func infoOf(t testing.TB, pod *v1.Pod) fwk.PodInfo {
	t.Helper()
	info, err := framework.NewPodInfo(pod)
	if err != nil {
		t.Fatal(err)
	}
	return info
}

func TestDecidesByResources(t *testing.T) {
	e := newEngine(t, newConfig(t))
	e.SetNode(0, newNode(0, "2"))
	e.SetNode(1, newNode(1, "8"))
	e.SetNode(2, newNode(2, "50m"))
	got, err := e.Decide(t.Context(), nil, newPod("a", "web"))
	if want := (engine.Decision{Node: 1, Found: true, Feasible: 2, Tied: 1}); err != nil || got != want {
		t.Errorf("%+v, %v; want %+v", got, err, want)
	}
	scores, err := e.Scores(t.Context(), nil, newPod("a", "web"))
	if err != nil || scores[0] >= scores[1] || scores[2] != engine.Refused {
		t.Errorf("scores %d, %v", scores, err)
	}
}

// A pod behind a Service is spread by default.
func TestSpreadsPodsOfAService(t *testing.T) {
	service := &v1.Service{ObjectMeta: metav1.ObjectMeta{Name: "web", Namespace: "default"}, Spec: v1.ServiceSpec{Selector: map[string]string{"app": "web"}}}
	e := newEngine(t, newConfig(t, service))
	for i := range 4 {
		e.SetNode(uint32(i), newNode(i, "64"))
	}
	var used []uint32
	for i := range 4 {
		pod := newPod(fmt.Sprint(i), "web")
		got, err := e.Decide(t.Context(), nil, pod)
		if err != nil || !got.Found {
			t.Fatalf("%+v, %v", got, err)
		}
		used = append(used, got.Node)
		e.AddPod(uint32(i), got.Node, infoOf(t, pod))
	}
	if slices.Sort(used); !slices.Equal(used, []uint32{0, 1, 2, 3}) {
		t.Errorf("nodes %d, want each once", used)
	}
}

// withImage is the same node after it has pulled an image.
func withImage(node *v1.Node, name string) *v1.Node {
	changed := node.DeepCopy()
	changed.Status.Images = []v1.ContainerImage{{Names: []string{name}, SizeBytes: 1 << 30}}
	return changed
}

func TestFollowsTheImagesOfNodes(t *testing.T) {
	e := newEngine(t, newConfig(t))
	nodes := []*v1.Node{newNode(0, "8"), newNode(1, "8")}
	for there := range 6 {
		for i, node := range nodes {
			e.SetNode(uint32(i), withImage(node, []string{"web:v1", "other:v1"}[(there+i)%2]))
		}
		if got, err := e.Decide(t.Context(), nil, newPod("a", "web")); err != nil || got.Tied != 1 || got.Node != uint32(there%2) {
			t.Errorf("%+v, %v; want node %d", got, err, there%2)
		}
	}
}

// A selector of namespaces goes by their labels as they are now.
func TestFollowsTheLabelsOfNamespaces(t *testing.T) {
	namespace := &v1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "other", Labels: map[string]string{"env": "dev"}}}
	c := newConfig(t, namespace)
	e := newEngine(t, c)
	e.SetNode(0, newNode(0, "8"))
	e.SetNode(1, newNode(1, "8"))
	old := newPod("old", "web")
	old.Namespace = "other"
	e.AddPod(0, 0, infoOf(t, old))
	pod := newPod("new", "web")
	pod.Spec.Affinity = &v1.Affinity{PodAntiAffinity: &v1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []v1.PodAffinityTerm{{
		TopologyKey: v1.LabelHostname, LabelSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}},
		NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"env": "prod"}},
	}}}}
	if got, err := e.Decide(t.Context(), nil, pod); err != nil || got.Feasible != 2 {
		t.Errorf("%+v, %v; want both nodes", got, err)
	}
	changed := namespace.DeepCopy()
	changed.Labels["env"] = "prod"
	if _, err := c.Handle.ClientSet().CoreV1().Namespaces().Update(t.Context(), changed, metav1.UpdateOptions{}); err != nil {
		t.Fatal(err)
	}
	var got engine.Decision
	for range 1000 { // until the informer has told
		var err error
		if got, err = e.Decide(t.Context(), nil, pod); err != nil {
			t.Fatal(err)
		}
		if got.Feasible == 1 {
			break
		}
		time.Sleep(10 * time.Millisecond)
	}
	if got.Feasible != 1 || got.Node != 1 {
		t.Errorf("%+v, want the other node", got)
	}
}

// Quantities above an int64 become amounts below 0 in kube-scheduler, and from 1.38 on the largest one. They do no harm
// to other pods.
func TestAbsurdAmounts(t *testing.T) {
	e := newEngine(t, newConfig(t))
	e.SetNode(0, newNode(0, "8"))
	e.SetNode(1, newNode(1, "9Ei"))
	absurd := newPod("absurd", "web")
	absurd.Spec.Containers[0].Resources.Requests[v1.ResourceCPU] = resource.MustParse("9Ei")
	absurd.Spec.Containers = append(absurd.Spec.Containers, absurd.Spec.Containers[0])
	if amount := infoOf(t, absurd).CalculateResource().Resource.GetMilliCPU(); amount >= 0 && amount != math.MaxInt64 {
		t.Fatalf("kube-scheduler takes it for %d", amount)
	}
	if _, err := e.Decide(t.Context(), nil, absurd); err != nil {
		t.Error(err)
	}
	e.AddPod(0, 0, infoOf(t, absurd))
	if got, err := e.Decide(t.Context(), nil, newPod("a", "web")); err != nil || !got.Found {
		t.Errorf("%+v, %v; want a node", got, err)
	}
}

func TestIsFilledAgainAfterAnError(t *testing.T) {
	e := newEngine(t, newConfig(t))
	e.SetNode(0, newNode(0, "2"))
	e.RemovePod(7)
	if _, err := e.Decide(t.Context(), nil, newPod("a", "web")); !errors.Is(err, engine.ErrStale) {
		t.Errorf("error %v, want ErrStale", err)
	}
	if got, err := e.Decide(t.Context(), nil, newPod("a", "web")); err != nil || got.Found {
		t.Errorf("%+v, %v; want an empty cluster", got, err)
	}
	e.SetNode(0, newNode(0, "2"))
	if got, err := e.Decide(t.Context(), nil, newPod("a", "web")); err != nil || !got.Found {
		t.Errorf("%+v, %v; want the node", got, err)
	}
}

// The annotation chooses another strategy than that of all other pods.
func TestScoresByTheRulesOfTightFitArgs(t *testing.T) {
	c := newConfig(t)
	c.Plugins.Score.Enabled = []config.Plugin{{Name: "TightFit", Weight: 1}}
	c.Plugins.PreScore.Enabled = c.Plugins.Score.Enabled
	c.Args["TightFit"] = &runtime.Unknown{Raw: []byte(`{"apiVersion": "tightfit.dev/v1alpha1", "kind": "TightFitArgs",
		"rules": [{"annotation": "pack", "scoringStrategy": {"type": "MostAllocated"}}]}`)}
	e := newEngine(t, c)
	e.SetNode(0, newNode(0, "1"))
	e.SetNode(1, newNode(1, "1"))
	e.AddPod(0, 1, infoOf(t, newPod("old", "web")))
	pod := newPod("new", "web")
	for want, strategy := range []string{"", "pack"} {
		pod.Annotations = map[string]string{"tightfit.dev/strategy": strategy}
		if got, err := e.Decide(t.Context(), nil, pod); err != nil || got.Node != uint32(want) || got.Tied != 1 {
			t.Errorf("strategy %q: %+v, %v; want node %d", strategy, got, err, want)
		}
	}
}

// Pods that differ only in a label or in their owner get different nodes.
func TestRulesMatchLabelsAndOwners(t *testing.T) {
	c := newConfig(t)
	c.Plugins.Score.Enabled = []config.Plugin{{Name: "TightFit", Weight: 1}}
	c.Plugins.PreScore.Enabled = c.Plugins.Score.Enabled
	c.Args["TightFit"] = &runtime.Unknown{Raw: []byte(`{"apiVersion": "tightfit.dev/v1alpha1", "kind": "TightFitArgs", "rules": [
		{"ownerKind": "Job", "labelSelector": {"matchExpressions": [{"key": "tier", "operator": "NotIn", "values": ["web"]}]},
		 "scoringStrategy": {"type": "MostAllocated"}}]}`)}
	e := newEngine(t, c)
	e.SetNode(0, newNode(0, "1"))
	e.SetNode(1, newNode(1, "1"))
	e.AddPod(0, 1, infoOf(t, newPod("old", "web")))
	for _, test := range []struct {
		tier, owner string
		controls    bool
		want        uint32
	}{{"batch", "Job", true, 1}, {"web", "Job", true, 0}, {"batch", "Workflow", true, 0}, {"batch", "Job", false, 0}, {"other", "Job", true, 1}} {
		pod := newPod("new", "web")
		pod.Labels = map[string]string{"tier": test.tier}
		pod.OwnerReferences = []metav1.OwnerReference{{Kind: test.owner, Name: "owner", Controller: &test.controls}}
		if got, err := e.Decide(t.Context(), nil, pod); err != nil || got.Node != test.want || got.Tied != 1 {
			t.Errorf("%+v: %+v, %v", test, got, err)
		}
	}
}

func TestRefusesWhatIsNotModelled(t *testing.T) {
	c := newConfig(t)
	c.Plugins.Filter.Enabled = append(c.Plugins.Filter.Enabled, config.Plugin{Name: "Coscheduling"})
	c.Plugins.Score.Enabled = append(c.Plugins.Score.Enabled, config.Plugin{Name: "TightFit", Weight: 1})
	_, err := engine.New(c)
	var unknown *engine.NotModelled
	if !errors.As(err, &unknown) || !slices.Equal(unknown.Reasons, []string{"Coscheduling", "NodeResourcesFit beside TightFit"}) {
		t.Errorf("error %v", err)
	}
	e := newEngine(t, newConfig(t))
	for want, change := range map[string]func(*v1.Pod){
		"": func(pod *v1.Pod) {
			pod.Spec.Volumes = []v1.Volume{{VolumeSource: v1.VolumeSource{EmptyDir: &v1.EmptyDirVolumeSource{}}}}
		},
		"volumes": func(pod *v1.Pod) {
			pod.Spec.Volumes = []v1.Volume{{VolumeSource: v1.VolumeSource{PersistentVolumeClaim: &v1.PersistentVolumeClaimVolumeSource{}}}}
		},
		"resource_claims": func(pod *v1.Pod) { pod.Spec.ResourceClaims = []v1.PodResourceClaim{{Name: "gpu"}} },
		"nominated":       func(pod *v1.Pod) { pod.Status.NominatedNodeName = "node-0" },
		"pod_group": func(pod *v1.Pod) {
			reflect.ValueOf(&pod.Spec).Elem().FieldByIndex(release.PodGroupField.Index).Set(reflect.New(release.PodGroupField.Type.Elem()))
		},
		"has_node": func(pod *v1.Pod) { pod.Spec.NodeName = "node-0" },
	} {
		pod := newPod("a", "web")
		change(pod)
		if got := e.Unmodelled(pod); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

// BenchmarkDecide places pods one after another on 5,000 nodes with 10 pods each: plain ones, such behind a Service, and
// these while a node gets another image before each pod.
func BenchmarkDecide(b *testing.B) {
	const nodes, perNode = 5000, 10
	services := []runtime.Object{}
	for _, app := range []string{"web", "other"} {
		services = append(services, &v1.Service{ObjectMeta: metav1.ObjectMeta{Name: app, Namespace: "default"}, Spec: v1.ServiceSpec{Selector: map[string]string{"app": app}}})
	}
	for _, kind := range []string{"plain", "web", "pulling"} {
		b.Run(kind, func(b *testing.B) {
			app := kind
			if kind == "pulling" {
				app = "web"
			}
			e := newEngine(b, newConfig(b, services...))
			placed := uint32(0)
			for i := range nodes {
				e.SetNode(uint32(i), newNode(i, []string{"16", "32"}[i%2]))
				for range perNode {
					e.AddPod(placed, uint32(i), infoOf(b, newPod("old", []string{"web", "other", "third"}[placed%3])))
					placed++
				}
			}
			if _, err := e.Decide(b.Context(), nil, newPod("first", app)); err != nil {
				b.Fatal(err)
			}
			pod := newPod("new", app)
			info := infoOf(b, pod)
			info.CalculateResource()
			b.ReportAllocs()
			b.ResetTimer()
			begin := timing.CPU()
			defer func() { b.ReportMetric(float64(timing.CPU()-begin)/float64(b.N), "cpu-ns/op") }()
			for i := range b.N {
				if kind == "pulling" {
					e.SetNode(uint32(i%nodes), withImage(newNode(i%nodes, []string{"16", "32"}[i%nodes%2]), fmt.Sprint("image-", i%100)))
				}
				got, err := e.Decide(b.Context(), nil, pod)
				if err != nil || !got.Found {
					b.Fatalf("%+v, %v", got, err)
				}
				e.AddPod(placed, got.Node, info)
				if i%1000 == 999 { // so that the nodes do not fill up
					for pod := placed - 999; pod <= placed; pod++ {
						e.RemovePod(pod)
					}
					placed -= 1000
				}
				placed++
			}
		})
	}
}
