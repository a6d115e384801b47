// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/monitor"

	"tightfit.dev/plugins/internal/desk"
)

// inputs reads what one sync needs.
type inputs struct {
	syncer *Syncer
	hpa    *autoscaling.HorizontalPodAutoscaler
	state  *state
	scale  *autoscalingv1.Scale

	now   time.Time // of the decision
	ahead int64     // of steadyClock
	basis string
	tells bool            // the line has the object
	file  int             // of the record
	took  []time.Duration // for each metric that was asked for
}

// read returns the line for the library. An error means that the autoscaler was deleted meanwhile, or that the
// pods cannot be read.
func (in *inputs) read(ctx context.Context) (line, error) {
	var err error
	if in.basis, err = basisOf(in.hpa.Annotations); err != nil {
		return nil, fmt.Errorf("%s/%s: %w%w", in.hpa.Namespace, in.hpa.Name, err, errSpec)
	}
	_, in.ahead = in.syncer.clock.now()
	var read line
	if in.wantsMetrics() {
		if read, err = in.readMetrics(ctx); err != nil {
			return nil, err
		}
	}
	in.now, _ = in.syncer.clock.now()
	l := newLine(in.hpa.Namespace+"/"+in.hpa.Name, in.now)
	if l, err = in.object(l); err != nil {
		return nil, err
	}
	l = l.number("replicas", int64(in.scale.Spec.Replicas)).number("statusReplicas", int64(in.scale.Status.Replicas))
	if mark := findCondition(in.hpa, scaledToZero); mark != nil {
		l = l.flag("scaledToZero", mark.Status == v1.ConditionTrue)
	}
	if before := in.state.replicas; before >= 0 && before != in.scale.Spec.Replicas {
		l = append(append(l.key("scaled"), '['), fmt.Sprintf("%d,%d,%d]", before, in.scale.Spec.Replicas, in.now.UnixMilli())...)
	}
	if len(read) > 0 {
		l = append(append(l, ','), read...)
	}
	return l, nil
}

// wantsMetrics reports whether the decision can depend on metrics. If in doubt they are read.
func (in *inputs) wantsMetrics() bool {
	replicas, lowest := in.scale.Spec.Replicas, int32(1)
	if in.hpa.Spec.MinReplicas != nil {
		lowest = *in.hpa.Spec.MinReplicas
	}
	if replicas == 0 {
		mark := findCondition(in.hpa, scaledToZero)
		return mark != nil && mark.Status == v1.ConditionTrue
	}
	return lowest <= replicas && replicas <= in.hpa.Spec.MaxReplicas
}

// object adds the autoscaler itself, if the library or the record's file does not have it yet.
func (in *inputs) object(l line) (line, error) {
	opens := false
	if record := in.syncer.Record; record != nil {
		in.file = record.file()
		opens = in.state.file != in.file
		in.state.file = in.file
	}
	if !opens && !in.state.takesOver && sameSpec(in.state, in.hpa, in.basis) {
		return l, nil
	}
	in.tells = true
	object := &autoscaling.HorizontalPodAutoscaler{
		TypeMeta:   metav1.TypeMeta{APIVersion: autoscaling.SchemeGroupVersion.String(), Kind: "HorizontalPodAutoscaler"},
		ObjectMeta: metav1.ObjectMeta{Namespace: in.hpa.Namespace, Name: in.hpa.Name, Generation: in.hpa.Generation},
		Spec:       in.hpa.Spec,
	}
	if in.basis != basisRequest {
		object.Annotations = map[string]string{BasisAnnotation: in.basis}
	}
	text, err := json.Marshal(object)
	if err != nil {
		return nil, err
	}
	l = l.raw("object", text)
	memory := in.state.memory
	if (opens || in.state.takesOver) && in.state.spec != nil {
		if memory, err = in.state.desk.Memory(); err != nil {
			return nil, err
		}
	}
	if memory != nil && in.state.takesOver {
		if memory, err = withRecommendation(memory, in.scale.Spec.Replicas, in.now); err != nil {
			return nil, err
		}
	}
	if memory != nil {
		l = l.raw("memory", memory)
	}
	return l, nil
}

// readMetrics returns the members of the line about the selector, the pods and the metrics.
func (in *inputs) readMetrics(ctx context.Context) (line, error) {
	problem := func(state, detail string) (line, error) {
		return line(nil).text("selector", state).text("selectorDetail", detail), nil
	}
	if in.scale.Status.Selector == "" {
		return problem("Missing", "")
	}
	selector, err := labels.Parse(in.scale.Status.Selector)
	if err != nil {
		return problem("Invalid", err.Error())
	}
	if !in.syncer.selectors.set(in.hpa.Namespace, in.hpa.Name, selector) {
		return nil, fmt.Errorf("%s/%s was deleted during its sync", in.hpa.Namespace, in.hpa.Name)
	}
	pods, err := in.syncer.Pods(in.hpa.Namespace, selector)
	if err != nil {
		return nil, err
	}
	if others := in.syncer.selectors.selecting(in.hpa.Namespace, pods); len(others) > 1 {
		const shown = 2
		return problem("Ambiguous", strings.Join(others[:shown], ", "))
	}
	in.syncer.leave()
	defer in.syncer.enter()
	var read line
	for i := range in.hpa.Spec.Metrics {
		started := time.Now()
		if i > 0 {
			read = append(read, ',')
		}
		read = in.readMetric(ctx, append(read, '{'), &in.hpa.Spec.Metrics[i], pods, selector)
		read = append(read, '}')
		in.took = append(in.took, time.Since(started))
	}
	// The pods may have changed while the metrics were read.
	return append(append(append(line(nil).pods(pods, in.ahead).key("metrics"), '['), read...), ']'), nil
}

// readMetric appends the members of one metric. What is wrong with the spec is found by the library.
func (in *inputs) readMetric(ctx context.Context, l line, spec *autoscaling.MetricSpec, pods []*v1.Pod, selector labels.Selector) line {
	namespace, client := in.hpa.Namespace, in.syncer.Metrics
	switch spec.Type {
	case autoscaling.ResourceMetricSourceType:
		return in.readResource(ctx, l, baseQuery{spec.Resource.Name, "", in.basis}, &spec.Resource.Target, pods, selector)
	case autoscaling.ContainerResourceMetricSourceType:
		source := spec.ContainerResource
		return in.readResource(ctx, l, baseQuery{source.Name, source.Container, in.basis}, &source.Target, pods, selector)
	case autoscaling.PodsMetricSourceType:
		own, err := metav1.LabelSelectorAsSelector(spec.Pods.Metric.Selector)
		if err != nil {
			return l
		}
		samples, _, err := client.GetRawMetric(spec.Pods.Metric.Name, namespace, selector, own)
		if err != nil {
			return l.failure("error", err)
		}
		return l.samples(pods, samples, nil, in.ahead)
	case autoscaling.ObjectMetricSourceType:
		own, err := metav1.LabelSelectorAsSelector(spec.Object.Metric.Selector)
		if err != nil {
			return l
		}
		value, at, err := client.GetObjectMetric(spec.Object.Metric.Name, namespace, &spec.Object.DescribedObject, own)
		if err != nil {
			return l.failure("error", err)
		}
		return l.samples(pods, nil, nil, in.ahead).values(in.ahead, at, value)
	case autoscaling.ExternalMetricSourceType:
		own, err := metav1.LabelSelectorAsSelector(spec.External.Metric.Selector)
		if err != nil {
			return l
		}
		values, at, err := client.GetExternalMetric(spec.External.Metric.Name, namespace, own)
		if err != nil {
			return l.failure("error", err)
		}
		return l.samples(pods, nil, nil, in.ahead).values(in.ahead, at, values...)
	}
	return l
}

func (in *inputs) readResource(ctx context.Context, l line, query baseQuery, target *autoscaling.MetricTarget, pods []*v1.Pod, selector labels.Selector) line {
	if target.AverageValue == nil && target.AverageUtilization == nil {
		return l
	}
	samples, _, err := in.syncer.Metrics.GetResourceMetric(ctx, query.resource, in.hpa.Namespace, selector, query.container)
	if err != nil {
		return l.failure("error", err)
	}
	if target.AverageValue != nil {
		return l.samples(pods, samples, nil, in.ahead)
	}
	bases, err := query.of(pods)
	l = l.samples(pods, samples, bases, in.ahead)
	if err != nil {
		return l.failure("baseError", err)
	}
	return l
}

// observe counts the metrics' results as the built-in controller does.
func (in *inputs) observe(decided *desk.Record) {
	for i, metric := range decided.Metrics {
		action, problem := monitor.ActionLabelNone, monitor.ErrorLabelNone
		switch {
		case metric.Error == unknownSourceType:
			problem = monitor.ErrorLabelSpec
		case metric.Error != "":
			problem = monitor.ErrorLabelInternal
		case metric.Proposal > in.hpa.Status.CurrentReplicas:
			action = monitor.ActionLabelScaleUp
		case metric.Proposal < in.hpa.Status.CurrentReplicas:
			action = monitor.ActionLabelScaleDown
		}
		if i < len(in.took) {
			in.syncer.Monitor.ObserveMetricComputationResult(action, problem, in.took[i], in.hpa.Spec.Metrics[i].Type)
		}
	}
}
