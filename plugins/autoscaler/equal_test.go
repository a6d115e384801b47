// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/client-go/kubernetes/scheme"
	typedcore "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/record"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	"k8s.io/component-base/version"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/monitor"

	"tightfit.dev/plugins/internal/desk"
	"tightfit.dev/plugins/test/long"
)

const (
	period    = 15 * time.Second
	window    = 5 * time.Minute
	tolerance = 0.1
	cpuPeriod = 5 * time.Minute
	delay     = 30 * time.Second
)

func linkedMinor() uint32 {
	var major, minor uint32
	if _, err := fmt.Sscanf(version.DefaultKubeBinaryVersion, "%d.%d", &major, &minor); err != nil {
		panic(err)
	}
	return minor
}

func (w *world) metricsClient() metrics.MetricsClient {
	return metrics.NewRESTMetricsClient(resourceAPI{world: w}, customAPI{w}, externalAPI{w})
}

// runBuiltin runs kube-controller-manager's controller.
func runBuiltin(ctx context.Context, w *world) {
	controller := podautoscaler.NewHorizontalController(ctx, w.eventClient().CoreV1(), w, w, w.mapper(), w.metricsClient(),
		w, podCache{w}, period, window, tolerance, cpuPeriod, delay)
	go w.autoscalers.Run(ctx.Done())
	controller.Run(ctx, len(w.stored)) // none waits for another, which would shift its time
}

func (w *world) syncer(ctx context.Context) *Syncer {
	if w.pods.GetIndexer().GetIndexers()[labelIndex] == nil {
		if err := indexByLabel(w.pods); err != nil {
			panic(err)
		}
	}
	broadcaster := record.NewBroadcaster(record.WithContext(ctx))
	broadcaster.StartRecordingToSink(&typedcore.EventSinkImpl{Interface: w.eventClient().CoreV1().Events("")})
	return &Syncer{
		Settings: desk.Options{Minor: linkedMinor(), Tolerance: tolerance, DownscaleStabilization: window,
			CPUInitializationPeriod: cpuPeriod, InitialReadinessDelay: delay},
		Scales: w, Autoscalers: w, Mapper: w.mapper(), Metrics: MetricsAPIs{resourceAPI{world: w}, customAPI{w}, externalAPI{w}}.Share(period/3, 100),
		Pods: func(namespace string, selector labels.Selector) ([]*v1.Pod, error) {
			return selectedPods(w.pods.GetIndexer(), namespace, selector)
		},
		Events:  broadcaster.NewRecorder(scheme.Scheme, v1.EventSource{Component: "horizontal-pod-autoscaler"}),
		Monitor: monitor.New(),
	}
}

// runOurs runs this package's controller.
func runOurs(ctx context.Context, w *world) { runSyncer(ctx, w, w.syncer(ctx)) }

// runSyncer runs a controller to its end, then `after`, and frees everything.
func runSyncer(ctx context.Context, w *world, syncer *Syncer, after ...func()) {
	controller, err := NewController(syncer, w, period)
	if err != nil {
		panic(err)
	}
	go w.autoscalers.Run(ctx.Done())
	controller.Run(ctx)
	for _, f := range after {
		f()
	}
	for name := range w.stored {
		syncer.Drop(shop, name)
	}
}

func quantity(text string) *resource.Quantity {
	q := resource.MustParse(text)
	return &q
}

func utilization(percent int32) autoscaling.MetricTarget {
	return autoscaling.MetricTarget{Type: autoscaling.UtilizationMetricType, AverageUtilization: &percent}
}

func average(text string) autoscaling.MetricTarget {
	return autoscaling.MetricTarget{Type: autoscaling.AverageValueMetricType, AverageValue: quantity(text)}
}

func value(text string) autoscaling.MetricTarget {
	return autoscaling.MetricTarget{Type: autoscaling.ValueMetricType, Value: quantity(text)}
}

func cpuMetric(target autoscaling.MetricTarget) autoscaling.MetricSpec {
	return autoscaling.MetricSpec{Type: autoscaling.ResourceMetricSourceType,
		Resource: &autoscaling.ResourceMetricSource{Name: v1.ResourceCPU, Target: target}}
}

func externalMetric(queue string, target autoscaling.MetricTarget) autoscaling.MetricSpec {
	return autoscaling.MetricSpec{Type: autoscaling.ExternalMetricSourceType, External: &autoscaling.ExternalMetricSource{
		Metric: autoscaling.MetricIdentifier{Name: "queue", Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"queue": queue}}}, Target: target}}
}

// metricsOf has one of each kind of metric and target.
func metricsOf(i int, name string) []autoscaling.MetricSpec {
	object := func(target autoscaling.MetricTarget) autoscaling.MetricSpec {
		return autoscaling.MetricSpec{Type: autoscaling.ObjectMetricSourceType, Object: &autoscaling.ObjectMetricSource{
			DescribedObject: autoscaling.CrossVersionObjectReference{APIVersion: "v1", Kind: "Service", Name: name},
			Metric:          autoscaling.MetricIdentifier{Name: "hits"}, Target: target}}
	}
	memory := cpuMetric(utilization(80))
	memory.Resource.Name = v1.ResourceMemory
	container := autoscaling.MetricSpec{Type: autoscaling.ContainerResourceMetricSourceType, ContainerResource: &autoscaling.ContainerResourceMetricSource{
		Name: v1.ResourceCPU, Container: "app", Target: utilization(70)}}
	pods := autoscaling.MetricSpec{Type: autoscaling.PodsMetricSourceType, Pods: &autoscaling.PodsMetricSource{
		Metric: autoscaling.MetricIdentifier{Name: "requests"}, Target: average("55")}}
	kinds := [][]autoscaling.MetricSpec{
		{cpuMetric(utilization(60))},
		{cpuMetric(average("250m")), memory},
		{container},
		{pods},
		{object(value("20"))},
		{object(average("10")), cpuMetric(utilization(120))},
		{externalMetric(name, average("12"))},
		{externalMetric(name, value("30")), pods},
	}
	return kinds[i%len(kinds)]
}

func rules(window int32, selects autoscaling.ScalingPolicySelect, tolerance string, policies ...autoscaling.HPAScalingPolicy) *autoscaling.HPAScalingRules {
	made := &autoscaling.HPAScalingRules{StabilizationWindowSeconds: &window, SelectPolicy: &selects, Policies: policies}
	if tolerance != "" {
		made.Tolerance = quantity(tolerance)
	}
	return made
}

func behaviorOf(i int) *autoscaling.HorizontalPodAutoscalerBehavior {
	pods := func(n, seconds int32) autoscaling.HPAScalingPolicy {
		return autoscaling.HPAScalingPolicy{Type: autoscaling.PodsScalingPolicy, Value: n, PeriodSeconds: seconds}
	}
	percent := func(n, seconds int32) autoscaling.HPAScalingPolicy {
		return autoscaling.HPAScalingPolicy{Type: autoscaling.PercentScalingPolicy, Value: n, PeriodSeconds: seconds}
	}
	highest, lowest, disabled := autoscaling.MaxChangePolicySelect, autoscaling.MinChangePolicySelect, autoscaling.DisabledPolicySelect
	usual := rules(0, highest, "", pods(4, 15), percent(100, 15))
	kinds := []*autoscaling.HorizontalPodAutoscalerBehavior{
		nil,
		nil,
		{ScaleUp: usual, ScaleDown: rules(60, highest, "", percent(100, 15))},
		{ScaleUp: rules(30, lowest, "0.02", pods(2, 60), percent(50, 30)), ScaleDown: rules(0, highest, "0.3", pods(1, 45))},
		{ScaleUp: usual, ScaleDown: rules(0, disabled, "", percent(100, 15))},
	}
	if kind := kinds[i%len(kinds)]; kind != nil {
		return kind.DeepCopy()
	}
	return nil
}

// populate adds workloads that differ in everything that an autoscaler can say.
func populate(w *world, count int) {
	for i := range count {
		name := fmt.Sprintf("web-%03d", i)
		lowest := int32(i % 3)
		specs := metricsOf(i, name)
		if lowest == 0 && !slices.ContainsFunc(specs, func(m autoscaling.MetricSpec) bool { return m.Object != nil || m.External != nil }) {
			lowest = 1
		}
		autoscaler := &autoscaling.HorizontalPodAutoscaler{
			ObjectMeta: metav1.ObjectMeta{Namespace: shop, Name: name, Generation: 1, UID: "uid-" + "x"},
			Spec: autoscaling.HorizontalPodAutoscalerSpec{
				ScaleTargetRef: autoscaling.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: name},
				MinReplicas:    &lowest, MaxReplicas: int32(8 + i%9), Metrics: specs, Behavior: behaviorOf(i / 8),
			},
		}
		if i%50 == 49 {
			autoscaler.Spec.ScaleTargetRef.Kind = "Deploymint"
		}
		w.add(&workload{name: name, replicas: int32(1 + i%7)}, autoscaler)
	}
}

// changeSpecs changes limits in some rounds, and scales by hand.
func changeSpecs(w *world) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, name := range sortedKeys(w.stored) {
		if chance(70, "limits", name, w.round) {
			w.change(name, func(spec *autoscaling.HorizontalPodAutoscalerSpec) {
				spec.MaxReplicas = int32(3 + hash(name, w.round)%12)
				lowest := int32(1 + hash(w.round, name)%3)
				spec.MinReplicas = &lowest
			})
		}
		if chance(150, "by hand", name, w.round) {
			w.workloads[name].replicas = int32(hash(name, w.round) % 5)
			w.workloads[name].changes++
		}
	}
}

// snapshot is everything that a round has led to, as text for each autoscaler.
func (w *world) snapshot() map[string]string {
	w.mu.Lock()
	defer w.mu.Unlock()
	lines := map[string]string{}
	for name, stored := range w.stored {
		status := stored.Status.DeepCopy()
		for i := range status.Conditions {
			status.Conditions[i].Message = "" // the library has its own words
		}
		text, err := json.Marshal(status)
		if err != nil {
			panic(err)
		}
		// An average over no pods depends on the processor up to 1.37; here it is 0, as from 1.38 on.
		text = bytes.ReplaceAll(text, []byte(`"-9223372036854775808m"`), []byte(`"0"`))
		lines[name] = fmt.Sprintf("replicas %d, events %q, status %s", w.workloads[name].replicas, w.events[name], text)
	}
	clear(w.events)
	return lines
}

// play returns a snapshot of each round under one controller.
func play(t *testing.T, run func(context.Context, *world), autoscalers, rounds int) (snapshots []map[string]string) {
	// After the first error apimachinery would sleep from the test's clock to the real one.
	handlers := utilruntime.ErrorHandlers
	utilruntime.ErrorHandlers = handlers[:1]
	defer func() { utilruntime.ErrorHandlers = handlers }()
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		w := newWorld()
		w.flaky = true
		populate(w, autoscalers)
		done := make(chan struct{})
		go func() {
			run(ctx, w)
			close(done)
		}()
		for range rounds {
			time.Sleep(period / 2) // syncs are at multiples of the period, and a little later after conflicts
			synctest.Wait()
			snapshots = append(snapshots, w.snapshot())
			w.next()
			changeSpecs(w)
			time.Sleep(period / 2)
		}
		cancel()
		<-done
		t.Logf("requests: %v", w.requests)
	})
	return snapshots
}

// TestEqualToBuiltin lets the built-in controller and ours run the same workloads for 60 periods, with APIs that
// fail now and then, conflicts, and specs that change.
func TestEqualToBuiltin(t *testing.T) {
	long.Test(t)
	wantEqual(t, runOurs, 200, 60)
}

// TestEqualAfterClockWasSet does the same for a shorter time, when the machine's clock was set back by an hour after
// our controller had begun.
func TestEqualAfterClockWasSet(t *testing.T) {
	wantEqual(t, func(ctx context.Context, w *world) {
		syncer := w.syncer(ctx)
		syncer.clock.now()
		syncer.clock.wall = syncer.clock.wall.Add(time.Hour)
		runSyncer(ctx, w, syncer)
	}, 40, 30)
}

func wantEqual(t *testing.T, run func(context.Context, *world), autoscalers, rounds int) {
	t.Helper()
	if since138 { // the pods have extra resources, which only an API server with this gate stores
		featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, "DRANodeAllocatableResources", true)
	}
	builtin := play(t, runBuiltin, autoscalers, rounds)
	ours := play(t, run, autoscalers, rounds)
	changes, different := 0, 0
	for round := range builtin {
		for _, name := range sortedKeys(builtin[round]) {
			if want, got := builtin[round][name], ours[round][name]; got != want {
				if different++; different <= 5 {
					t.Errorf("round %d, %s:\nbuilt-in %s\nours     %s", round, name, want, got)
				}
			}
			if round > 0 && builtin[round][name] != builtin[round-1][name] {
				changes++
			}
		}
	}
	if different > 0 {
		t.Fatalf("%d of %d rounds of autoscalers differ", different, autoscalers*rounds)
	}
	t.Logf("%d autoscalers for %d periods: equal, with %d changes", autoscalers, rounds, changes)
}
