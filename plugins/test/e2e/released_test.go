// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// Command lines, alerts and dashboards use these. Add to the lists; never remove or rename.
var (
	releasedFlags = []string{"--tightfit-cycle=shadow", "--tightfit-kernel=portable", "--tightfit-shadow-fraction=1",
		"--tightfit-shadow-log-limit=3", "--tightfit-shadow-use-upstream", "--tightfit-replace-spread-and-affinity=true"}
	releasedMetrics = map[string][]string{
		"tightfit_batches_total":                          nil,
		"tightfit_build_info":                             {"version", "abi", "kernel", "library_digest"},
		"tightfit_config_info":                            {"profile", "hash"},
		"tightfit_cycle_decisions_total":                  nil,
		"tightfit_cycle_diagnoses_total":                  nil,
		"tightfit_cycle_fallbacks_total":                  {"reason"},
		"tightfit_cycle_image_locality_differences_total": {"effect"},
		"tightfit_cycle_given_up":                         nil,
		"tightfit_cycle_heap_bytes":                       nil,
		"tightfit_cycle_refills_total":                    nil,
		"tightfit_cycle_slow_bindings_total":              nil,
		"tightfit_cycle_seconds_total":                    nil,
		"tightfit_fallbacks_total":                        {"reason"},
		"tightfit_kubernetes_info":                        {"linked", "emulated", "tested"},
		"tightfit_library_seconds_total":                  nil,
		"tightfit_nodes_refreshed_total":                  nil,
		"tightfit_nodes_scored_total":                     nil,
		"tightfit_pod_groups":                             nil,
		"tightfit_pod_nodes_refreshed_total":              nil,
		"tightfit_pod_recounts_total":                     {"plugin", "reason"},
		"tightfit_shadow_comparisons_total":               {"plugin"},
		"tightfit_shadow_mismatches_total":                {"plugin"},
		"tightfit_single_scores_total":                    nil,
	}
)

// onUntestedMinor is our scheduler as if it were linked with an unknown Kubernetes, after it has bound some pods.
func onUntestedMinor(t *testing.T, flags ...string) *scheduler {
	t.Helper()
	emptyAfter(t)
	s := start(t, variant(t, "-ldflags=-w -X tightfit.dev/plugins/internal/release.Minor=1.99"), configuration(""), flags...)
	explicitCluster(t, s)
	inAnyOrder(t, times(explicitPods, "pod", equalPod), createPod)
	bindings(t, explicitPods)
	return s
}

// variants has the executables that variant has built, by flag.
var variants = map[string]string{}

// variant is our scheduler, built with one more flag.
func variant(t *testing.T, flag string) string {
	t.Helper()
	if variants[flag] == "" {
		path := fmt.Sprint(ours, "-", len(variants))
		output(t, "go", "build", flag, "-o", path, "../../cmd/tightfit-scheduler")
		variants[flag] = path
	}
	return variants[flag]
}

func TestReleasedFlagsAndMetricsStay(t *testing.T) {
	// Counters of fallbacks have no series before their first event, and there every plugin falls back.
	served := onUntestedMinor(t, releasedFlags...).metrics(t)
	for name, labels := range releasedMetrics {
		if served[name] == nil {
			t.Errorf("%s is gone", name)
			continue
		}
		for _, label := range labels {
			if has(served[name].GetMetric()[0], []string{label, ""}) {
				t.Errorf("%s has lost the label %s", name, label)
			}
		}
	}
	for name := range served {
		if _, listed := releasedMetrics[name]; !listed && strings.HasPrefix(name, "tightfit_") {
			t.Errorf("add %s to releasedMetrics", name)
		}
	}
	for _, flag := range regexp.MustCompile(`--tightfit-[a-z-]+`).FindAllString(output(t, ours, "--help"), -1) {
		if !strings.Contains(strings.Join(releasedFlags, " "), flag) {
			t.Errorf("add %s to releasedFlags", flag)
		}
	}
}
