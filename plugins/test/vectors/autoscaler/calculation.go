// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"math"
	"time"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/test/vectors/vector"
)

// Metric names the custom or external metric of a Calculation.
const Metric = "requests"

// Readiness has the controller's flags for pods that are starting.
type Readiness struct{ CPUInitializationPeriodMs, InitialReadinessDelayMs Millis }

// Calculation has the arguments of a call of the replica calculator.
type Calculation struct {
	Readiness
	Kind, TargetType, Container     string
	Resource                        v1.ResourceName
	Target                          int64
	Tolerance                       struct{ Down, Up float64 }
	CurrentReplicas, StatusReplicas int32
}

// Proposal is the calculator's answer.
type Proposal struct {
	Replicas, Utilization int32
	Usage                 int64
	Timestamp             time.Time
}

func recordCalculation(row vector.Object, upstream Upstream) {
	in := vector.As[struct {
		Calculation
		Pods                          []pod
		PodSamples                    []podSample
		ValueSamples, ExternalSamples []valueSample
		ObjectSample                  *valueSample
		APIError                      string
	}](row)
	failed := map[string]string{Metric: in.APIError}
	proposal, err := upstream.Calculate(in.Calculation, &Cluster{Pods: podLister{all: in.Pods}, Metrics: metrics{
		PodSamples: in.PodSamples, ResourceError: in.APIError,
		Custom: map[string][]valueSample{Metric: in.ValueSamples}, CustomError: failed,
		External: map[string][]valueSample{Metric: in.ExternalSamples}, ExternalError: failed,
		Object: map[string]*valueSample{Metric: in.ObjectSample}, ObjectError: failed,
	}})
	expect := vector.Object{"replicas": proposal.Replicas, "usage": proposal.Usage}
	if in.TargetType == "Utilization" {
		expect["utilization"] = proposal.Utilization
	}
	if !proposal.Timestamp.IsZero() {
		expect["timestampMs"] = MillisOf(proposal.Timestamp)
	}
	if err != nil {
		expect["error"] = classify(metricErrors, err.Error())
	}
	row["expect"] = expect
	// amd64 converts a double that does not fit to the smallest integer.
	vector.Mark(row, "platformDependent", proposal.Replicas == math.MinInt32 || proposal.Usage == math.MinInt64)
}
