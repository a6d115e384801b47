// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"sync"

	"k8s.io/component-base/metrics"
	"k8s.io/component-base/metrics/legacyregistry"
	fwk "k8s.io/kube-scheduler/framework"

	library "tightfit.dev"
	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/devices"
)

// The reasons why NodeResourcesFit scored instead of the library. The first three are counted once per cycle,
// the others once per node or batch.
const (
	fallbackNoResources = "no_resources"
	fallbackDRA         = "dra"
	fallbackUntested    = "untested_release"
	fallbackClosed      = "closed"
	fallbackError       = "library_error"
)

// The metrics of all profiles together, on the scheduler's /metrics.
var (
	batches        = counter("batches_total", "Batch calls of the library: at most one per scoring cycle.")
	nodesScored    = counter("nodes_scored_total", "Nodes scored by batch calls.")
	nodesRefreshed = counter("nodes_refreshed_total", "Nodes copied to the library before a batch call, because they were new or had changed.")
	singleScores   = counter("single_scores_total", "Nodes scored one by one.")
	librarySeconds = counter("library_seconds_total", "Time that batch calls spent in the library, node updates included.")
	fallbacks      = metrics.NewCounterVec(&metrics.CounterOpts{
		Namespace: "tightfit", Name: "fallbacks_total", StabilityLevel: metrics.ALPHA,
		Help: "Scoring cycles (no_resources, dra, untested_release) and single nodes or batches (closed, library_error) that NodeResourcesFit scored instead.",
	}, []string{"reason"})
	buildInfo = metrics.NewGaugeVec(&metrics.GaugeOpts{
		Namespace: "tightfit", Name: "build_info", StabilityLevel: metrics.ALPHA,
		Help: "Always 1. The library that is linked in: release, ABI, scoring kernel, sha256 of its sources.",
	}, []string{"version", "abi", "kernel", "library_digest"})
	configInfo = metrics.NewGaugeVec(&metrics.GaugeOpts{
		Namespace: "tightfit", Name: "config_info", StabilityLevel: metrics.ALPHA,
		Help: "Always 1. The sha256 of a profile's scoring policies as JSON: equal for equal policies.",
	}, []string{"profile", "hash"})
)

func counter(name, help string) *metrics.Counter {
	return metrics.NewCounter(&metrics.CounterOpts{
		Namespace: "tightfit", Name: name, Help: help, StabilityLevel: metrics.ALPHA,
	})
}

// registerMetrics adds the metrics to /metrics, once for all profiles.
var registerMetrics = sync.OnceFunc(func() {
	legacyregistry.MustRegister(batches, nodesScored, nodesRefreshed, singleScores, librarySeconds,
		fallbacks, devices.UncountedTotal, buildInfo, configInfo)
	buildInfo.WithLabelValues(capi.Version(), capi.ABIVersion(), capi.Kernel(), library.SourceDigest()).Set(1)
})

// recordPolicy records and logs the policies of a profile, and their pods.
func recordPolicy(handle fwk.Handle, strategies []*strategy, loaded *fitargs.Loaded) error {
	var text []byte
	for _, s := range strategies {
		policy, err := s.scorer.policy.JSON()
		if err != nil {
			return err
		}
		text = append(text, policy...)
		if s.pods != (fitargs.PodChoice{}) {
			text = fmt.Appendf(text, "{%q %q %q}", s.pods.Requests, s.pods.Annotation, s.pods.Namespace)
		}
		// Apart, so that a configuration without these fields keeps its fingerprint.
		if s.pods.LabelSelector != nil || s.pods.OwnerKind != "" {
			text = fmt.Appendf(text, "%q %q", s.pods.LabelSelector.String(), s.pods.OwnerKind)
		}
	}
	if classes := loaded.DeviceClasses; len(classes) > 0 {
		text = fmt.Appendf(text, "%q", classes)
	}
	if labels := loaded.ScarceNodeLabels; len(labels) > 0 {
		text = fmt.Appendf(text, "%q", labels)
	}
	if len(loaded.ReplicaLimits) > 0 || loaded.IgnoreAbsentResources {
		text = fmt.Append(text, loaded.ReplicaLimits, loaded.IgnoreAbsentResources)
	}
	if loaded.ProtectReplicas || len(loaded.AvoidNodes) > 0 || loaded.IgnoreUnusableNodes {
		text = fmt.Append(text, loaded.ProtectReplicas, loaded.AvoidNodes, loaded.IgnoreUnusableNodes)
	}
	text = append(text, loaded.DomainKey...)
	profile := ""
	if named, ok := handle.(interface{ ProfileName() string }); ok {
		profile = named.ProfileName()
	}
	sum := sha256.Sum256(text)
	configInfo.WithLabelValues(profile, hex.EncodeToString(sum[:])).Set(1)
	return nil
}

func (c batchCost) record() {
	batches.Inc()
	nodesScored.Add(float64(c.scored))
	nodesRefreshed.Add(float64(c.refreshed))
	librarySeconds.Add(c.inLibrary.Seconds())
}
