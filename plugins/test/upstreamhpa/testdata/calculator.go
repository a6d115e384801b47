// SPDX-License-Identifier: Apache-2.0

// The controller's calculator, by the library: one sync of an autoscaler with a single metric.
package podautoscaler

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"strconv"
	"time"

	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/component-base/version"
	podutil "k8s.io/kubernetes/pkg/api/v1/pod"
	metricsclient "k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"

	"tightfit.dev/plugins/internal/desk"
)

// minor is that of the linked controller, whose tests these are.
var minor, _ = strconv.Atoi(version.DefaultKubeBinaryVersion[len("1."):])

// shift is not 0 in the run that proves that the tests would notice.
var shift, _ = strconv.Atoi(os.Getenv("TIGHTFIT_REPLICA_SHIFT"))

// The tests look for parts of the controller's words, for which the library has kinds.
var words = map[string]string{
	"NoPodsSelected":  "no pods returned by selector while calculating replica count",
	"NoUsableSamples": "did not receive metrics for targeted pods (pods might be unready)",
	"NoKnownPods":     "no metrics returned matched known pods",
}

// question is one metric with what the API has returned for it.
type question struct {
	calculator     *ReplicaCalculator
	spec           autoscaling.MetricSpec
	replicas       int32
	tolerances     Tolerances
	namespace      string
	selector       labels.Selector // of the pods; nil if they do not matter
	samples        metricsclient.PodMetricsInfo
	values         []int64
	at             time.Time
	container      string
	resource       v1.ResourceName
	statusReplicas int32
}

func tolerance(value float64) *resource.Quantity {
	q := resource.MustParse(strconv.FormatFloat(value, 'f', -1, 64))
	return &q
}

func (q question) ask() (*desk.Metric, error) {
	c := q.calculator
	asked, err := desk.New(desk.Options{Minor: uint32(minor), Tolerance: 0.1, DownscaleStabilization: time.Minute,
		CPUInitializationPeriod: c.cpuInitializationPeriod, InitialReadinessDelay: c.delayOfInitialReadinessStatus})
	if err != nil {
		return nil, err
	}
	defer asked.Close()
	var none int32
	object := autoscaling.HorizontalPodAutoscaler{
		TypeMeta:   metav1.TypeMeta{APIVersion: "autoscaling/v2", Kind: "HorizontalPodAutoscaler"},
		ObjectMeta: metav1.ObjectMeta{Name: "asked"},
		Spec: autoscaling.HorizontalPodAutoscalerSpec{
			ScaleTargetRef: autoscaling.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: "asked"},
			MinReplicas:    &none, MaxReplicas: math.MaxInt32, Metrics: []autoscaling.MetricSpec{q.spec},
			Behavior: &autoscaling.HorizontalPodAutoscalerBehavior{
				ScaleUp:   &autoscaling.HPAScalingRules{Tolerance: tolerance(q.tolerances.scaleUp)},
				ScaleDown: &autoscaling.HPAScalingRules{Tolerance: tolerance(q.tolerances.scaleDown)},
			},
		},
	}
	metric := map[string]any{}
	line := map[string]any{"object": object, "replicas": q.replicas, "statusReplicas": q.statusReplicas, "scaledToZero": true, "metrics": []any{metric}}
	if q.selector != nil {
		if err := q.addPods(line, metric); err != nil {
			return nil, err
		}
	}
	if q.values != nil {
		metric["values"], metric["atMs"] = q.values, q.at.UnixMilli()
	}
	text, err := json.Marshal(line)
	if err != nil {
		return nil, err
	}
	if _, err := asked.Decide(text, time.Now()); err != nil {
		return nil, err
	}
	record, _, err := asked.Record()
	if err != nil {
		return nil, err
	}
	if len(record.Metrics) != 1 {
		return nil, fmt.Errorf("%d metrics were evaluated", len(record.Metrics))
	}
	answer := &record.Metrics[0]
	if answer.Error != "" {
		if text, known := words[answer.Error]; known {
			return nil, errors.New(text)
		}
		return nil, errors.New(answer.Message)
	}
	answer.Proposal += int32(shift)
	return answer, nil
}

func (q question) addPods(line, metric map[string]any) error {
	pods, err := q.calculator.podLister.Pods(q.namespace).List(q.selector)
	if err != nil {
		return err
	}
	bases := map[string]int64{}
	if q.resource != "" {
		var problem error
		if bases, problem = calculateRequests(pods, q.container, q.resource); problem != nil {
			metric["baseError"] = problem.Error()
		}
	}
	phases := map[v1.PodPhase]int{v1.PodPending: 0, v1.PodRunning: 1, v1.PodSucceeded: 2, v1.PodFailed: 3}
	statuses := map[v1.ConditionStatus]int{v1.ConditionTrue: 1, v1.ConditionFalse: 2, v1.ConditionUnknown: 3}
	listed, sampled := []any{}, []any{}
	foreign, sum := len(q.samples), int64(0)
	for _, sample := range q.samples {
		sum += sample.Value
	}
	for _, pod := range pods {
		ready, since, flags, start := 0, int64(0), 0, int64(0)
		if _, condition := podutil.GetPodCondition(&pod.Status, v1.PodReady); condition != nil {
			ready, since = statuses[condition.Status], condition.LastTransitionTime.UnixMilli()
		}
		if pod.DeletionTimestamp != nil {
			flags++
		}
		if pod.Status.StartTime != nil {
			flags, start = flags+2, pod.Status.StartTime.UnixMilli()
		}
		listed = append(listed, []any{pod.Name, phases[pod.Status.Phase], ready, flags, start, since})
		if sample, found := q.samples[pod.Name]; found {
			foreign, sum = foreign-1, sum-sample.Value
			sampled = append(sampled, []any{sample.Timestamp.UnixMilli(), sample.Window.Milliseconds(), sample.Value, bases[pod.Name]})
		} else {
			sampled = append(sampled, []any{nil, 0, 0, bases[pod.Name]})
		}
	}
	line["pods"], metric["samples"], metric["foreign"] = listed, sampled, []int64{int64(foreign), sum}
	return nil
}

func (c *ReplicaCalculator) GetResourceReplicas(ctx context.Context, currentReplicas, targetUtilization int32, resource v1.ResourceName, tolerances Tolerances, namespace string, selector labels.Selector, container string) (int32, int32, int64, time.Time, error) {
	samples, at, err := c.metricsClient.GetResourceMetric(ctx, resource, namespace, selector, container)
	if err != nil {
		return 0, 0, 0, time.Time{}, fmt.Errorf("unable to get metrics for resource %s: %w", resource, err)
	}
	target := autoscaling.MetricTarget{Type: autoscaling.UtilizationMetricType, AverageUtilization: &targetUtilization}
	answer, err := question{calculator: c, spec: resourceSpec(resource, container, target), replicas: currentReplicas, tolerances: tolerances,
		namespace: namespace, selector: selector, samples: samples, resource: resource, container: container}.ask()
	if err != nil {
		return 0, 0, 0, time.Time{}, err
	}
	return answer.Proposal, *answer.UtilizationPercent, *answer.AverageMilli, at, nil
}

func resourceSpec(name v1.ResourceName, container string, target autoscaling.MetricTarget) autoscaling.MetricSpec {
	if container != "" {
		return autoscaling.MetricSpec{Type: autoscaling.ContainerResourceMetricSourceType,
			ContainerResource: &autoscaling.ContainerResourceMetricSource{Name: name, Container: container, Target: target}}
	}
	return autoscaling.MetricSpec{Type: autoscaling.ResourceMetricSourceType, Resource: &autoscaling.ResourceMetricSource{Name: name, Target: target}}
}

func milli(value int64) *resource.Quantity {
	return resource.NewMilliQuantity(value, resource.DecimalSI)
}

func averageOf(value int64) autoscaling.MetricTarget {
	return autoscaling.MetricTarget{Type: autoscaling.AverageValueMetricType, AverageValue: milli(value)}
}

func valueOf(value int64) autoscaling.MetricTarget {
	return autoscaling.MetricTarget{Type: autoscaling.ValueMetricType, Value: milli(value)}
}

func (c *ReplicaCalculator) GetRawResourceReplicas(ctx context.Context, currentReplicas int32, targetUsage int64, resource v1.ResourceName, tolerances Tolerances, namespace string, selector labels.Selector, container string) (int32, int64, time.Time, error) {
	samples, at, err := c.metricsClient.GetResourceMetric(ctx, resource, namespace, selector, container)
	if err != nil {
		return 0, 0, time.Time{}, fmt.Errorf("unable to get metrics for resource %s: %w", resource, err)
	}
	return average(question{calculator: c, spec: resourceSpec(resource, container, averageOf(targetUsage)), replicas: currentReplicas,
		tolerances: tolerances, namespace: namespace, selector: selector, samples: samples}, at)
}

func average(q question, at time.Time) (int32, int64, time.Time, error) {
	answer, err := q.ask()
	if err != nil {
		return 0, 0, time.Time{}, err
	}
	if answer.ValueMilli != nil {
		return answer.Proposal, *answer.ValueMilli, at, nil
	}
	return answer.Proposal, *answer.AverageMilli, at, nil
}

func (c *ReplicaCalculator) GetMetricReplicas(currentReplicas int32, targetUsage int64, metricName string, tolerances Tolerances, namespace string, selector, metricSelector labels.Selector) (int32, int64, time.Time, error) {
	samples, at, err := c.metricsClient.GetRawMetric(metricName, namespace, selector, metricSelector)
	if err != nil {
		return 0, 0, time.Time{}, fmt.Errorf("unable to get metric %s: %w", metricName, err)
	}
	spec := autoscaling.MetricSpec{Type: autoscaling.PodsMetricSourceType,
		Pods: &autoscaling.PodsMetricSource{Metric: autoscaling.MetricIdentifier{Name: metricName}, Target: averageOf(targetUsage)}}
	return average(question{calculator: c, spec: spec, replicas: currentReplicas, tolerances: tolerances, namespace: namespace, selector: selector, samples: samples}, at)
}

func objectSpec(name string, object *autoscaling.CrossVersionObjectReference, target autoscaling.MetricTarget) autoscaling.MetricSpec {
	return autoscaling.MetricSpec{Type: autoscaling.ObjectMetricSourceType,
		Object: &autoscaling.ObjectMetricSource{DescribedObject: *object, Metric: autoscaling.MetricIdentifier{Name: name}, Target: target}}
}

func (c *ReplicaCalculator) GetObjectMetricReplicas(currentReplicas int32, targetUsage int64, metricName string, tolerances Tolerances, namespace string, object *autoscaling.CrossVersionObjectReference, selector, metricSelector labels.Selector) (int32, int64, time.Time, error) {
	value, at, err := c.metricsClient.GetObjectMetric(metricName, namespace, object, metricSelector)
	if err != nil {
		return 0, 0, time.Time{}, fmt.Errorf("unable to get metric %s on %s %s/%s: %w", metricName, object.Kind, namespace, object.Name, err)
	}
	// The controller has no time for Value targets.
	return average(question{calculator: c, spec: objectSpec(metricName, object, valueOf(targetUsage)), replicas: currentReplicas,
		tolerances: tolerances, namespace: namespace, selector: selector, values: []int64{value}, at: at}, time.Time{})
}

func (c *ReplicaCalculator) GetObjectPerPodMetricReplicas(statusReplicas int32, targetUsage int64, metricName string, tolerances Tolerances, namespace string, object *autoscaling.CrossVersionObjectReference, metricSelector labels.Selector) (int32, int64, time.Time, error) {
	value, at, err := c.metricsClient.GetObjectMetric(metricName, namespace, object, metricSelector)
	if err != nil {
		return 0, 0, time.Time{}, fmt.Errorf("unable to get metric %s on %s %s/%s: %w", metricName, object.Kind, namespace, object.Name, err)
	}
	return average(question{calculator: c, spec: objectSpec(metricName, object, averageOf(targetUsage)), replicas: statusReplicas, statusReplicas: statusReplicas,
		tolerances: tolerances, namespace: namespace, values: []int64{value}, at: at}, at)
}

func (c *ReplicaCalculator) external(name, namespace string, selector *metav1.LabelSelector, target autoscaling.MetricTarget) (question, time.Time, error) {
	own, err := metav1.LabelSelectorAsSelector(selector)
	if err != nil {
		return question{}, time.Time{}, err
	}
	values, at, err := c.metricsClient.GetExternalMetric(name, namespace, own)
	if err != nil {
		return question{}, time.Time{}, fmt.Errorf("unable to get external metric %s/%s/%+v: %s", namespace, name, selector, err)
	}
	spec := autoscaling.MetricSpec{Type: autoscaling.ExternalMetricSourceType,
		External: &autoscaling.ExternalMetricSource{Metric: autoscaling.MetricIdentifier{Name: name, Selector: selector}, Target: target}}
	return question{calculator: c, spec: spec, namespace: namespace, values: values, at: at}, at, nil
}

func (c *ReplicaCalculator) GetExternalMetricReplicas(currentReplicas int32, targetUsage int64, metricName string, tolerances Tolerances, namespace string, metricSelector *metav1.LabelSelector, podSelector labels.Selector) (int32, int64, time.Time, error) {
	q, _, err := c.external(metricName, namespace, metricSelector, valueOf(targetUsage))
	if err != nil {
		return 0, 0, time.Time{}, err
	}
	q.replicas, q.tolerances, q.selector = currentReplicas, tolerances, podSelector
	return average(q, time.Time{})
}

func (c *ReplicaCalculator) GetExternalPerPodMetricReplicas(statusReplicas int32, targetUsage int64, metricName string, tolerances Tolerances, namespace string, metricSelector *metav1.LabelSelector) (int32, int64, time.Time, error) {
	q, at, err := c.external(metricName, namespace, metricSelector, averageOf(targetUsage))
	if err != nil {
		return 0, 0, time.Time{}, err
	}
	q.replicas, q.statusReplicas, q.tolerances = statusReplicas, statusReplicas, tolerances
	return average(q, at)
}
