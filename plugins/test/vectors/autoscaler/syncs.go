// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"k8s.io/kubernetes/pkg/api/legacyscheme"

	"tightfit.dev/plugins/test/vectors/vector"
)

// Config has the controller's flags.
type Config struct {
	Readiness
	Tolerance                float64
	DownscaleStabilizationMs Millis
}

// step is what changes before a sync.
type step struct {
	AtMs                             Millis
	Restart                          bool
	HPA                              vector.Object
	SpecReplicas                     *int32
	StatusReplicas                   int32
	SetPods                          []pod
	DeletePods, UpdateScale          []string
	Metrics                          metrics
	GetScaleError, UpdateStatusError string
}

// outcome leaves out the replicas, the generation and the conditions if the sync did not change them.
type outcome struct {
	Error              any                          `json:"error,omitempty"`
	ScaleWrites        []int32                      `json:"scaleWrites,omitempty"`
	SpecReplicasAfter  *int32                       `json:"specReplicasAfter,omitempty"`
	StatusNotWritten   bool                         `json:"statusNotWritten,omitempty"`
	CurrentReplicas    int32                        `json:"currentReplicas"`
	DesiredReplicas    int32                        `json:"desiredReplicas"`
	LastScaleMs        *Millis                      `json:"lastScaleMs,omitempty"`
	ObservedGeneration *int64                       `json:"observedGeneration,omitempty"`
	Conditions         [][]any                      `json:"conditions,omitempty"`
	Events             [][]any                      `json:"events,omitempty"`
	CurrentMetrics     []autoscalingv2.MetricStatus `json:"currentMetrics,omitempty"`
}

// defaulted returns a manifest as a client would read it back.
func defaulted(manifest any) *HPA {
	hpa := vector.As[*HPA](manifest)
	legacyscheme.Scheme.Default(hpa)
	hpa.Generation = 1
	return vector.As[*HPA](hpa)
}

func recordSyncs(row vector.Object, upstream Upstream) {
	config := vector.As[Config](row["config"])
	cluster := &Cluster{Autoscaler: storage{Stored: defaulted(row["hpa"])}}
	cluster.Pods.labels = vector.As[map[string]string](row["podLabels"])
	cluster.Target.current.Spec.Replicas = vector.As[int32](row["specReplicas"])
	cluster.Target.current.Status.Selector = row["selector"].(string)
	var sync func() error
	for _, written := range row["steps"].([]any) {
		next := vector.As[step](written)
		time.Sleep(time.Until(next.AtMs.Time()))
		if sync == nil || next.Restart {
			sync = upstream.Start(config, cluster)
		}
		cluster.apply(next)
		result := cluster.observe(sync)
		written.(vector.Object)["expect"] = result
		// An average over no pods is no number, and amd64 converts that to the smallest integer.
		vector.Mark(row, "platformDependent", bytes.Contains(vector.JSON(result.CurrentMetrics), []byte("-9223372036854775808m")))
	}
}

func (c *Cluster) apply(s step) {
	hpa := c.Autoscaler.Stored
	if s.HPA != nil {
		hpa.Spec = defaulted(s.HPA).Spec
		hpa.Generation++
	}
	c.Autoscaler = storage{Stored: hpa, writeError: s.UpdateStatusError}
	c.Target = target{current: c.Target.current, readError: s.GetScaleError, faults: s.UpdateScale}
	c.Target.current.Status.Replicas = s.StatusReplicas
	if s.SpecReplicas != nil {
		c.Target.current.Spec.Replicas = *s.SpecReplicas
	}
	for _, set := range s.SetPods {
		c.Pods.all = append(slices.DeleteFunc(c.Pods.all, func(p pod) bool { return p.Name == set.Name }), set)
	}
	c.Pods.all = slices.DeleteFunc(c.Pods.all, func(p pod) bool { return slices.Contains(s.DeletePods, p.Name) })
	slices.SortFunc(c.Pods.all, func(a, b pod) int { return cmp.Compare(a.Name, b.Name) })
	c.Metrics, c.Events = s.Metrics, events{}
}

func (c *Cluster) observe(sync func() error) outcome {
	replicas, before := c.Target.current.Spec.Replicas, c.Autoscaler.Stored.Status
	err := sync()
	status := c.Autoscaler.Stored.Status
	result := outcome{
		ScaleWrites: c.Target.writes, StatusNotWritten: !c.Autoscaler.written, Events: c.Events.all,
		CurrentReplicas: status.CurrentReplicas, DesiredReplicas: status.DesiredReplicas, CurrentMetrics: status.CurrentMetrics,
	}
	if err != nil {
		result.Error = classify(syncErrors, err.Error())["kind"]
	}
	if after := c.Target.current.Spec.Replicas; after != replicas {
		result.SpecReplicasAfter = &after
	}
	if status.LastScaleTime != nil {
		result.LastScaleMs = new(MillisOf(status.LastScaleTime.Time))
	}
	if !vector.Same(status.ObservedGeneration, before.ObservedGeneration) {
		result.ObservedGeneration = status.ObservedGeneration
	}
	if !slices.EqualFunc(status.Conditions, before.Conditions, sameCondition) {
		for _, condition := range status.Conditions {
			result.Conditions = append(result.Conditions, []any{condition.Type, condition.Status, condition.Reason,
				variableParts(condition.Reason, condition.Message), MillisOf(condition.LastTransitionTime.Time)})
		}
	}
	return result
}

func sameCondition(a, b autoscalingv2.HorizontalPodAutoscalerCondition) bool {
	a.ObservedGeneration = b.ObservedGeneration // not recorded
	return vector.Same(a, b)
}
