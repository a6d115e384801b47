// SPDX-License-Identifier: Apache-2.0

package podautoscaler

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/monitor"
	"k8s.io/kubernetes/pkg/controller/util/selectors"

	"tightfit.dev/plugins/test/vectors/autoscaler"
)

// Vectors implements autoscaler.Upstream. generate.sh compiles it with upstream's sources of this package.
type Vectors struct{}

const onlyKey = autoscaler.Namespace + "/web"

func calculatorFor(cluster *autoscaler.Cluster, flags autoscaler.Readiness) *ReplicaCalculator {
	return NewReplicaCalculator(cluster.Metrics.Client(), &cluster.Pods, flags.CPUInitializationPeriodMs.Duration(), flags.InitialReadinessDelayMs.Duration())
}

func (Vectors) Calculate(in autoscaler.Calculation, cluster *autoscaler.Cluster) (p autoscaler.Proposal, err error) {
	const namespace, metric = autoscaler.Namespace, autoscaler.Metric
	c, tolerances := calculatorFor(cluster, in.Readiness), Tolerances{scaleDown: in.Tolerance.Down, scaleUp: in.Tolerance.Up}
	ctx, all, object := context.Background(), labels.Everything(), &autoscalingv2.CrossVersionObjectReference{}
	switch source := in.Kind + " " + in.TargetType; source {
	case "Resource Utilization", "ContainerResource Utilization":
		p.Replicas, p.Utilization, p.Usage, p.Timestamp, err = c.GetResourceReplicas(ctx, in.CurrentReplicas, int32(in.Target), in.Resource, tolerances, namespace, all, in.Container)
	case "Resource AverageValue", "ContainerResource AverageValue":
		p.Replicas, p.Usage, p.Timestamp, err = c.GetRawResourceReplicas(ctx, in.CurrentReplicas, in.Target, in.Resource, tolerances, namespace, all, in.Container)
	case "Pods AverageValue":
		p.Replicas, p.Usage, p.Timestamp, err = c.GetMetricReplicas(in.CurrentReplicas, in.Target, metric, tolerances, namespace, all, all)
	case "Object Value":
		p.Replicas, p.Usage, p.Timestamp, err = c.GetObjectMetricReplicas(in.CurrentReplicas, in.Target, metric, tolerances, namespace, object, all, all)
	case "Object AverageValue":
		p.Replicas, p.Usage, p.Timestamp, err = c.GetObjectPerPodMetricReplicas(in.StatusReplicas, in.Target, metric, tolerances, namespace, object, all)
	case "External Value":
		p.Replicas, p.Usage, p.Timestamp, err = c.GetExternalMetricReplicas(in.CurrentReplicas, in.Target, metric, tolerances, namespace, &metav1.LabelSelector{}, all)
	case "External AverageValue":
		p.Replicas, p.Usage, p.Timestamp, err = c.GetExternalPerPodMetricReplicas(in.StatusReplicas, in.Target, metric, tolerances, namespace, &metav1.LabelSelector{})
	default:
		panic("unknown kind and targetType: " + source)
	}
	return p, err
}

func remembering(memory autoscaler.Memory, window autoscaler.Millis) *HorizontalController {
	events := func(recorded []autoscaler.ScaleEvent) map[string][]timestampedScaleEvent {
		var all []timestampedScaleEvent
		for _, e := range recorded {
			all = append(all, timestampedScaleEvent{e.Change, e.AtMs.Time(), e.Outdated})
		}
		return map[string][]timestampedScaleEvent{onlyKey: all}
	}
	recommendations := map[string][]timestampedRecommendation{}
	for _, r := range memory.Recommendations {
		recommendations[onlyKey] = append(recommendations[onlyKey], timestampedRecommendation{r.Value, r.AtMs.Time()})
	}
	return &HorizontalController{downscaleStabilisationWindow: window.Duration(), recommendations: recommendations,
		scaleUpEvents: events(memory.ScaleUpEvents), scaleDownEvents: events(memory.ScaleDownEvents)}
}

func memoryOf(c *HorizontalController) autoscaler.Memory {
	events := func(kept []timestampedScaleEvent) (all []autoscaler.ScaleEvent) {
		for _, e := range kept {
			all = append(all, autoscaler.ScaleEvent{Change: e.replicaChange, AtMs: autoscaler.MillisOf(e.timestamp), Outdated: e.outdated})
		}
		return all
	}
	memory := autoscaler.Memory{ScaleUpEvents: events(c.scaleUpEvents[onlyKey]), ScaleDownEvents: events(c.scaleDownEvents[onlyKey])}
	for _, r := range c.recommendations[onlyKey] {
		memory.Recommendations = append(memory.Recommendations, autoscaler.Recommendation{Value: r.recommendation, AtMs: autoscaler.MillisOf(r.timestamp)})
	}
	return memory
}

func (Vectors) Normalize(in autoscaler.Normalization, hpa *autoscaler.HPA) (out autoscaler.Normalized) {
	// Stabilizing changes the memory, so the intermediate values come from a twin.
	c, twin := remembering(in.Memory, in.DownscaleStabilizationMs), remembering(in.Memory, in.DownscaleStabilizationMs)
	current, desired, behavior := in.CurrentReplicas, in.DesiredReplicas, hpa.Spec.Behavior
	if behavior == nil {
		out.Replicas = c.normalizeDesiredReplicas(hpa, onlyKey, current, desired, *hpa.Spec.MinReplicas)
		out.Stabilized, out.ScaleUpLimit = twin.stabilizeRecommendation(onlyKey, desired), calculateScaleUpLimit(current)
	} else {
		out.Replicas = c.normalizeDesiredReplicasWithBehaviors(hpa, onlyKey, current, desired, *hpa.Spec.MinReplicas)
		out.Stabilized, _, _ = twin.stabilizeRecommendationWithBehaviors(NormalizationArg{Key: onlyKey,
			ScaleUpBehavior: behavior.ScaleUp, ScaleDownBehavior: behavior.ScaleDown, CurrentReplicas: current, DesiredReplicas: desired})
		ups, downs := twin.scaleUpEvents[onlyKey], twin.scaleDownEvents[onlyKey]
		out.ScaleUpLimit = calculateScaleUpLimitWithScalingRules(current, ups, downs, behavior.ScaleUp)
		out.ScaleDownLimit = new(calculateScaleDownLimitWithBehaviors(current, ups, downs, behavior.ScaleDown))
	}
	if out.Replicas != current {
		c.storeScaleEvent(behavior, onlyKey, current, out.Replicas)
	}
	out.Memory = memoryOf(c)
	return out
}

func (Vectors) Start(config autoscaler.Config, cluster *autoscaler.Cluster) func() error {
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{appsv1.SchemeGroupVersion})
	mapper.Add(appsv1.SchemeGroupVersion.WithKind("Deployment"), meta.RESTScopeNamespace)
	c := remembering(autoscaler.Memory{}, config.DownscaleStabilizationMs)
	c.mapper, c.tolerance, c.replicaCalc = mapper, config.Tolerance, calculatorFor(cluster, config.Readiness)
	c.eventRecorder, c.scaleNamespacer, c.hpaNamespacer, c.podLister = &cluster.Events, &cluster.Target, &cluster.Autoscaler, &cluster.Pods
	c.monitor, c.consistencyStore, c.selectorTracker = monitor.New(), alwaysConsistent(), newHPASelectorStore()
	c.selectorTracker.PutIfAbsent(autoscaler.Namespace, selectors.Parse(onlyKey), labels.Nothing())
	return func() error {
		return c.reconcileAutoscaler(context.Background(), cluster.Autoscaler.Stored.DeepCopy(), onlyKey)
	}
}
