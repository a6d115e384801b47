// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"encoding/json"
	"fmt"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	autoscaling "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/component-base/metrics/testutil"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/monitor"
	metricsapi "k8s.io/metrics/pkg/apis/metrics/v1beta1"
	resourceclient "k8s.io/metrics/pkg/client/clientset/versioned/typed/metrics/v1beta1"

	"tightfit.dev/plugins/test/timing"
)

// slowUsage is a resource metrics API that takes 10 ms for each answer.
type slowUsage struct{ resourceAPI }

func (a slowUsage) PodMetricses(namespace string) resourceclient.PodMetricsInterface {
	a.namespace = namespace
	return a
}

func (a slowUsage) List(ctx context.Context, options metav1.ListOptions) (*metricsapi.PodMetricsList, error) {
	time.Sleep(10 * time.Millisecond)
	return a.resourceAPI.List(ctx, options)
}

// syncCounter counts the syncs that have ended.
type syncCounter struct {
	monitor.Monitor
	ended atomic.Int64
}

func (c *syncCounter) ObserveReconciliationResult(monitor.ActionLabel, monitor.ErrorLabel, time.Duration) {
	c.ended.Add(1)
}

// syncedByBuiltin returns how many autoscalers the built-in controller has synced: its counter is one for the process.
func syncedByBuiltin() int64 {
	total := 0.0
	for _, action := range []string{"scale_up", "scale_down", "none"} {
		for _, problem := range []string{"spec", "internal", "none"} {
			value, err := testutil.GetCounterMetricValue(monitor.ReconciliationsTotal.WithLabelValues(action, problem))
			if err != nil {
				panic(err)
			}
			total += value
		}
	}
	return int64(total)
}

// steady is a world in which nothing changes, with 50 workloads of 10 pods each in every namespace.
func steady(count int) *world {
	w := newWorld()
	for i := range count {
		name, space := fmt.Sprintf("web-%04d", i), fmt.Sprintf("shop-%d", i/50)
		lowest := int32(1)
		w.add(&workload{name: name, space: space, replicas: 10}, &autoscaling.HorizontalPodAutoscaler{
			ObjectMeta: metav1.ObjectMeta{Namespace: space, Name: name, Generation: 1},
			Spec: autoscaling.HorizontalPodAutoscalerSpec{MinReplicas: &lowest, MaxReplicas: 20,
				ScaleTargetRef: autoscaling.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: name},
				Metrics:        []autoscaling.MetricSpec{cpuMetric(average("1"))}},
		})
	}
	return w
}

// again returns the changes that make every autoscaler due at once: a new generation that its status has already.
func (w *world) again() (changes []watch.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, name := range sortedKeys(w.stored) {
		next := w.stored[name].DeepCopy()
		next.Generation++
		next.Status.ObservedGeneration = &next.Generation
		changes = append(changes, watch.Event{Type: watch.Modified, Object: w.store(next)})
	}
	return changes
}

// round is what one sync of all autoscalers takes.
type round struct {
	wall, cpu time.Duration
	reads     int
	outcomes  map[string]string
}

// measure runs a controller, and measures rounds after the first one, which writes the statuses.
func measure(b *testing.B, w *world, run func(context.Context), synced func() int64, rounds int) (results []round) {
	ctx, cancel := context.WithCancel(b.Context())
	done := make(chan struct{})
	before := synced()
	go func() {
		run(ctx)
		close(done)
	}()
	await := func(target int64) {
		for synced() < target {
			time.Sleep(time.Millisecond)
		}
	}
	count := int64(len(w.stored))
	await(before + count)
	for range rounds {
		before = synced()
		w.mu.Lock()
		reads := w.requests["scales"] + w.requests["resource metrics"]
		w.mu.Unlock()
		changes := w.again()
		runtime.GC()
		cpu, started := timing.CPU(), time.Now()
		for _, change := range changes {
			w.changes <- change
		}
		await(before + count)
		took := round{wall: time.Since(started), cpu: timing.CPU() - cpu}
		w.mu.Lock()
		took.reads = w.requests["scales"] + w.requests["resource metrics"] - reads
		w.mu.Unlock()
		took.outcomes = w.outcomes()
		results = append(results, took)
	}
	// One more round is not timed. Its lower target makes the decisions differ from workload to workload.
	before = synced()
	w.mu.Lock()
	for _, name := range sortedKeys(w.stored) {
		w.change(name, func(spec *autoscaling.HorizontalPodAutoscalerSpec) { spec.Metrics[0] = cpuMetric(average("150m")) })
	}
	w.mu.Unlock()
	await(before + count)
	cancel()
	<-done
	return append(results, round{outcomes: w.outcomes()})
}

// outcomes returns the replicas and the status of each autoscaler, without times and messages.
func (w *world) outcomes() map[string]string {
	w.mu.Lock()
	defer w.mu.Unlock()
	lines := map[string]string{}
	for name, stored := range w.stored {
		status := stored.Status.DeepCopy()
		status.LastScaleTime = nil
		for i := range status.Conditions {
			status.Conditions[i].Message, status.Conditions[i].LastTransitionTime = "", metav1.Time{}
		}
		text, err := json.Marshal(status)
		if err != nil {
			panic(err)
		}
		lines[name] = fmt.Sprintf("replicas %d, status %s", w.workloads[name].replicas, text)
	}
	return lines
}

// BenchmarkRound syncs 5,000 autoscalers of 10 pods each, by the built-in controller with its default of 5 workers and by
// ours, and reports how many times less time, requests and CPU ours takes. The API server answers at once.
func BenchmarkRound(b *testing.B) {
	const autoscalers, rounds = 5000, 2
	const never = time.Hour
	w := steady(autoscalers)
	usage := slowUsage{resourceAPI{world: w}}
	builtin := measure(b, w, func(ctx context.Context) {
		controller := podautoscaler.NewHorizontalController(ctx, w.eventClient().CoreV1(), w, w, w.mapper(),
			metrics.NewRESTMetricsClient(usage, customAPI{w}, externalAPI{w}), w, podCache{w}, never, window, tolerance, cpuPeriod, delay)
		go w.autoscalers.Run(ctx.Done())
		controller.Run(ctx, 5)
	}, syncedByBuiltin, rounds)

	w = steady(autoscalers)
	usage = slowUsage{resourceAPI{world: w}}
	informers := newAppsCache()
	for name := range w.workloads {
		informers.put(b, w, name)
	}
	counter := &syncCounter{Monitor: monitor.New()}
	ours := measure(b, w, func(ctx context.Context) {
		syncer := w.syncer(ctx)
		syncer.Scales = informers.inFront(w)
		syncer.Monitor = counter
		syncer.Slots = make(chan struct{}, 5)
		syncer.Metrics = MetricsAPIs{Resource: usage, Custom: customAPI{w}, External: externalAPI{w}}.Share(time.Second, 20)
		controller, err := NewController(syncer, w, never)
		if err != nil {
			panic(err)
		}
		go w.autoscalers.Run(ctx.Done())
		controller.Run(ctx)
	}, counter.ended.Load, rounds)

	for i := range builtin {
		for name, want := range builtin[i].outcomes {
			if got := ours[i].outcomes[name]; got != want {
				b.Fatalf("round %d, %s: built-in %s, ours %s", i, name, want, got)
			}
		}
	}
	scalings := w.requests["scale writes"]
	if scalings == 0 {
		b.Fatal("no scaling was compared with the built-in controller")
	}
	b.Logf("replicas and statuses equal the built-in controller's in every round, with %d scalings", scalings)

	b.ReportMetric(0, "ns/op")
	compare := func(unit string, of func(round) float64) {
		var theirs, own []float64
		for i := range rounds {
			theirs, own = append(theirs, of(builtin[i])), append(own, of(ours[i]))
		}
		b.ReportMetric(timing.Median(timing.Ratios(theirs, own)), unit)
		b.Logf("%s: built-in %.0f, ours %.0f", unit, timing.Median(theirs), timing.Median(own))
	}
	compare("times-sooner", func(r round) float64 { return float64(r.wall.Milliseconds()) })
	compare("times-less-CPU", func(r round) float64 { return float64(r.cpu.Milliseconds()) })
	compare("times-fewer-reads", func(r round) float64 { return float64(r.reads) })
}
