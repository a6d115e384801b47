// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"sync"

	"k8s.io/component-base/metrics"
	"k8s.io/component-base/metrics/legacyregistry"
)

// The reasons why an in-tree plugin goes through all pods.
const (
	reasonPodGroup = "pod_group" // in its cycle, nodes change without a new generation
	reasonNoNodes  = "no_nodes"
	reasonState    = "unknown_state" // PodTopologySpread's state is not as counts.go expects it
	reasonUntested = "untested_release"
)

// The metrics of all profiles together, on the scheduler's /metrics.
var (
	groupCount = metrics.NewGauge(&metrics.GaugeOpts{
		Namespace: "tightfit", Name: "pod_groups", StabilityLevel: metrics.ALPHA,
		Help: "Label selectors whose pods are counted as nodes change.",
	})
	nodesRefreshed = metrics.NewCounter(&metrics.CounterOpts{
		Namespace: "tightfit", Name: "pod_nodes_refreshed_total", StabilityLevel: metrics.ALPHA,
		Help: "Nodes whose pods were read because they were new or had changed.",
	})
	recounts = metrics.NewCounterVec(&metrics.CounterOpts{
		Namespace: "tightfit", Name: "pod_recounts_total", StabilityLevel: metrics.ALPHA,
		Help: "How often the in-tree plugin had to go through all pods, by reason.",
	}, []string{"plugin", "reason"})
)

var registerMetrics = sync.OnceFunc(func() { legacyregistry.MustRegister(groupCount, nodesRefreshed, recounts) })
