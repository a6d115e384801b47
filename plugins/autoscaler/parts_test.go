// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/pflag"
	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	defaults "k8s.io/kube-controller-manager/config/v1alpha1"
	builtindefaults "k8s.io/kubernetes/pkg/controller/podautoscaler/config/v1alpha1"
)

// TestFlagsAreThoseOfKubeControllerManager compares names with its source, and defaults with its configuration.
func TestFlagsAreThoseOfKubeControllerManager(t *testing.T) {
	options := NewOptions()
	flags := pflag.NewFlagSet(Name, pflag.ContinueOnError)
	options.AddFlags(flags)
	folder, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/kubernetes").Output()
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(folder)), "cmd/kube-controller-manager/app/options/hpacontroller.go"))
	if err != nil {
		t.Fatal(err)
	}
	names := regexp.MustCompile(`fs\.\w+Var\(&[\w.]+, "([a-z-]+)"`).FindAllSubmatch(source, -1)
	if len(names) < 6 {
		t.Fatalf("found only %d flags in its source", len(names))
	}
	for _, name := range names {
		if flags.Lookup(string(name[1])) == nil {
			t.Errorf("there is no --%s", name[1])
		}
	}
	var theirs defaults.HPAControllerConfiguration
	builtindefaults.RecommendedDefaultHPAControllerConfiguration(&theirs)
	want := fmt.Sprint(theirs.ConcurrentHorizontalPodAutoscalerSyncs, theirs.HorizontalPodAutoscalerSyncPeriod.Duration, theirs.HorizontalPodAutoscalerTolerance,
		theirs.HorizontalPodAutoscalerDownscaleStabilizationWindow.Duration, theirs.HorizontalPodAutoscalerCPUInitializationPeriod.Duration, theirs.HorizontalPodAutoscalerInitialReadinessDelay.Duration)
	got := fmt.Sprint(options.Syncs, options.SyncPeriod, options.Settings.Tolerance,
		options.Settings.DownscaleStabilization, options.Settings.CPUInitializationPeriod, options.Settings.InitialReadinessDelay)
	if got != want {
		t.Errorf("defaults %s, kube-controller-manager has %s", got, want)
	}
	if err := options.Validate(); err != nil {
		t.Error(err)
	}
}

// TestSelectorIndex compares the index with going through all selectors.
func TestSelectorIndex(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	texts := []string{"app=a", "app=b", "app in (a,b)", "app=a,tier=web", "tier!=db", "app", "!app", "tier=web", "tier in (db)", "app notin (a)", ""}
	var index selectorIndex
	known := map[string]labels.Selector{}
	for range 3000 {
		name := fmt.Sprint("x", random.IntN(12))
		switch selector := selectorOf(texts[random.IntN(len(texts))]); random.IntN(4) {
		case 0:
			index.remove(shop, name)
			delete(known, name)
		case 1:
			if _, before := known[name]; index.add(shop, name) == before {
				t.Fatalf("%s was known: %v", name, before)
			} else if !before {
				known[name] = nil
			}
		default:
			if _, before := known[name]; index.set(shop, name, selector) != before {
				t.Fatalf("%s was known: %v", name, before)
			} else if before {
				known[name] = selector
			}
		}
		var pods []*v1.Pod
		for range random.IntN(3) {
			set := map[string]string{}
			for _, key := range []string{"app", "tier"} {
				if value := []string{"", "a", "b", "web", "db"}[random.IntN(5)]; value != "" {
					set[key] = value
				}
			}
			pods = append(pods, &v1.Pod{ObjectMeta: metav1.ObjectMeta{Labels: set}})
		}
		var want []string
		for name, selector := range known {
			if selector != nil && slices.ContainsFunc(pods, func(pod *v1.Pod) bool { return selector.Matches(labels.Set(pod.Labels)) }) {
				want = append(want, name)
			}
		}
		slices.Sort(want)
		if got := index.selecting(shop, pods); !slices.Equal(got, want) {
			t.Fatalf("%v are selected by %v, the index has %v", pods, want, got)
		}
	}
}

func amounts(request, limit string) v1.ResourceRequirements {
	r := v1.ResourceRequirements{Requests: v1.ResourceList{}, Limits: v1.ResourceList{}}
	if request != "" {
		r.Requests[v1.ResourceCPU] = resource.MustParse(request)
	}
	if limit != "" {
		r.Limits[v1.ResourceCPU] = resource.MustParse(limit)
	}
	return r
}

func TestBases(t *testing.T) {
	always := v1.ContainerRestartPolicyAlways
	pod := &v1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "web"}, Spec: v1.PodSpec{
		Containers: []v1.Container{{Name: "app", Resources: amounts("200m", "1")}, {Name: "log", Resources: amounts("100m", "")}},
		InitContainers: []v1.Container{{Name: "once", Resources: amounts("", "")},
			{Name: "proxy", RestartPolicy: &always, Resources: amounts("50m", "100m")}},
	}}
	for _, c := range []struct {
		basis, container, want string
	}{
		{basisRequest, "", "350"},
		{basisRequest, "proxy", "50"},
		{basisRequest, "once", "pod web has no container once"},
		{basisLimit, "", "container log of pod web has no cpu limit"},
		{basisLimit, "app", "1000"},
		{basisLimitElseRequest, "", "1200"},
	} {
		got, err := baseQuery{v1.ResourceCPU, c.container, c.basis}.ofPod(pod)
		if text := fmt.Sprint(got); err == nil && text != c.want || err != nil && err.Error() != c.want {
			t.Errorf("%s of %q: %s, %v, expected %s", c.basis, c.container, text, err, c.want)
		}
	}
	whole := amounts("2", "4")
	pod.Spec.Resources = &whole
	for basis, want := range map[string]int64{basisRequest: 2000, basisLimit: 4000} {
		if got, err := (baseQuery{v1.ResourceCPU, "", basis}).ofPod(pod); err != nil || got != want {
			t.Errorf("%s of a pod with its own amounts: %d, %v, expected %d", basis, got, err, want)
		}
	}
	if _, err := basisOf(map[string]string{BasisAnnotation: "LimitElseNodeAllocatable"}); err == nil {
		t.Error("a basis that needs nodes is accepted")
	}
}

func TestWhatIf(t *testing.T) {
	file := filepath.Join(t.TempDir(), "what-if.yaml")
	write := func(text string) (map[string]WhatIf, error) {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return ReadWhatIf(file)
	}
	shipped, err := ReadWhatIf("../../configs/examples/autoscaler/what-if.yaml")
	if err != nil {
		t.Fatal(err)
	}
	scaler := func(name, annotation string) *autoscaling.HorizontalPodAutoscaler {
		lowest := int32(1)
		made := &autoscaling.HorizontalPodAutoscaler{ObjectMeta: metav1.ObjectMeta{Namespace: shop, Name: name},
			Spec: autoscaling.HorizontalPodAutoscalerSpec{MinReplicas: &lowest, MaxReplicas: 9, Metrics: []autoscaling.MetricSpec{cpuMetric(utilization(60)), externalMetric("q", average("30"))}}}
		if annotation != "" {
			made.Annotations = map[string]string{whatIfAnnotation: annotation}
		}
		return made
	}
	for _, c := range []struct {
		name, annotation, want string
	}{
		{"web", "", "3 9 50 30"},
		{"api", "", "1 9 70 30"},
		{"web", "{targets: {cpu: 90%, queue: 5k}, spec: {maxReplicas: 40}}", "3 40 90 5k"},
		{"web", "{targets: {cpu: fast}}", `annotation tightfit.dev/what-if: targets: cpu: must be a percentage, got "fast"`},
		{"web", "{target: 4}", `annotation tightfit.dev/what-if: error unmarshaling JSON: while decoding JSON: json: unknown field "target"`},
	} {
		of := scaler(c.name, c.annotation)
		got := ""
		if err := Assume(shipped)(of); err != nil {
			got = err.Error()
		} else {
			got = fmt.Sprint(*of.Spec.MinReplicas, of.Spec.MaxReplicas, *of.Spec.Metrics[0].Resource.Target.AverageUtilization, " ", of.Spec.Metrics[1].External.Target.AverageValue)
		}
		if got != c.want {
			t.Errorf("%s with %q: %s, expected %s", c.name, c.annotation, got, c.want)
		}
	}
	if _, err := write("web: {}"); err == nil {
		t.Error("a name without a namespace is accepted")
	}
}

// TestSlowAPIDelaysOnlyItsOwn lets a query take ten minutes. Other autoscalers, also of the same API, go on.
func TestSlowAPIDelaysOnlyItsOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		answers := newShared[int]("test", 5*time.Second, 2)
		var slow, quick atomic.Int32
		ask := func(name string, takes time.Duration, asked *atomic.Int32) {
			value, err := answers.get(t.Context(), name, func() (int, error) {
				asked.Add(1)
				time.Sleep(takes)
				return len(name), nil
			})
			if value != len(name) || err != nil {
				t.Errorf("%s: %d, %v", name, value, err)
			}
		}
		started := time.Now()
		for range 10 {
			go ask("slow one", 10*time.Minute, &slow)
		}
		for range 20 {
			ask("quick", time.Second, &quick)
			ask("quick", time.Second, &quick)
			time.Sleep(14 * time.Second)
		}
		if took := time.Since(started); took != 20*15*time.Second || slow.Load() != 1 || quick.Load() != 20 {
			t.Errorf("%s with %d slow and %d quick queries", took, slow.Load(), quick.Load())
		}
		time.Sleep(time.Hour)
	})
}
