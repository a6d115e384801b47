// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"sync"

	"k8s.io/component-base/metrics"
	"k8s.io/component-base/metrics/legacyregistry"
)

// The metrics of all profiles together, on the scheduler's /metrics.
var (
	decided   = counter("decisions_total", "Pods whose node the library chose.")
	diagnosed = counter("diagnoses_total", "Attempts in which the library found no node for a pod, and told why.")
	fallbacks = metrics.NewCounterVec(&metrics.CounterOpts{
		Namespace: "tightfit", Subsystem: "cycle", Name: "fallbacks_total", StabilityLevel: metrics.ALPHA,
		Help: "Cycles that the library could not decide, or compare, by reason.",
	}, []string{"reason"})
	seconds          = counter("seconds_total", "Time that the library took, updates and the check of its answers included.")
	imageDifferences = metrics.NewCounterVec(&metrics.CounterOpts{
		Namespace: "tightfit", Subsystem: "cycle", Name: "image_locality_differences_total", StabilityLevel: metrics.ALPHA,
		Help: "Compared pods for which kube-scheduler's outdated counts of nodes with an image give other scores (effect score), or even another node (effect node).",
	}, []string{"effect"})
	heapBytes = metrics.NewGauge(&metrics.GaugeOpts{
		Namespace: "tightfit", Subsystem: "cycle", Name: "heap_bytes", StabilityLevel: metrics.ALPHA,
		Help: "Memory in use outside Go's heap, nearly all of it by the native cycles of all profiles.",
	})
	givenUp = metrics.NewGauge(&metrics.GaugeOpts{
		Namespace: "tightfit", Subsystem: "cycle", Name: "given_up", StabilityLevel: metrics.ALPHA,
		Help: "Profiles whose native cycle has failed too often. kube-scheduler's own cycle decides their pods until a restart.",
	})
	slowBindings = counter("slow_bindings_total", "Bindings that took so long that they stopped counting towards the limit of concurrent bindings.")
	refills      = counter("refills_total", "Times that a copy of the cluster was emptied and filled again, to free what it kept of deleted pods.")
)

func counter(name, help string) *metrics.Counter {
	return metrics.NewCounter(&metrics.CounterOpts{
		Namespace: "tightfit", Subsystem: "cycle", Name: name, Help: help, StabilityLevel: metrics.ALPHA,
	})
}

var registerMetrics = sync.OnceFunc(func() {
	legacyregistry.MustRegister(decided, diagnosed, fallbacks, seconds, imageDifferences, heapBytes, givenUp, slowBindings, refills)
	imageDifferences.WithLabelValues(effectScore)
	imageDifferences.WithLabelValues(effectNode)
})
