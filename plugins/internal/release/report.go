// SPDX-License-Identifier: Apache-2.0

package release

import (
	"strconv"
	"sync"

	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/component-base/metrics"
	"k8s.io/component-base/metrics/legacyregistry"
	"k8s.io/klog/v2"
)

// Report publishes the release as a metric, and logs it if it is untested. Each plugin's factory calls it, because a
// scheduler may have any one of them; only the first call counts.
var Report = sync.OnceFunc(func() {
	info := metrics.NewGaugeVec(&metrics.GaugeOpts{
		Namespace: "tightfit", Name: "kubernetes_info", StabilityLevel: metrics.ALPHA,
		Help: "Always 1. The minor of Kubernetes that is linked in, the one that it emulates, and whether tightfit is tested with the linked one.",
	}, []string{"linked", "emulated", "tested"})
	legacyregistry.MustRegister(info)
	info.WithLabelValues(Minor, utilfeature.DefaultMutableFeatureGate.EmulationVersion().String(), strconv.FormatBool(Tested())).Set(1)
	if !Tested() {
		klog.ErrorS(nil, "tightfit is not tested with this Kubernetes: the in-tree plugins do all the work, except for strategies that only TightFitArgs have",
			"linked", Minor, "tested", TestedMinors)
	}
})
