// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestUntestedMinorLeavesTheWorkToUpstream(t *testing.T) {
	s := onUntestedMinor(t, "--tightfit-cycle=native")
	m := s.metrics(t)
	for name, want := range map[string]float64{"tightfit_fallbacks_total": 1, "tightfit_cycle_fallbacks_total": 1, "tightfit_pod_recounts_total": 4} {
		if got := m.sum(name, "reason", "untested_release"); got != want*explicitPods {
			t.Errorf("%s is %v, want %v for each of %d pods", name, got, want, explicitPods)
		}
	}
	for _, name := range []string{"tightfit_single_scores_total", "tightfit_batches_total", "tightfit_cycle_decisions_total"} {
		if got := m.sum(name); got != 0 {
			t.Errorf("%s is %v, want 0", name, got)
		}
	}
	s.stop()
	if m.sum("tightfit_kubernetes_info", "linked", "1.99", "tested", "false") != 1 || !strings.Contains(s.log.String(), "not tested with this Kubernetes") {
		t.Errorf("it does not say so: %v\n%s", m["tightfit_kubernetes_info"], s.log)
	}
}

func TestReplacedPluginsAreNamedAndOptional(t *testing.T) {
	for flag, label := range map[string]string{
		"--logging-format=json":                        "TightFitPodTopologySpread",
		"--tightfit-replace-spread-and-affinity=false": "PodTopologySpread",
	} {
		t.Run(label, func(t *testing.T) {
			emptyAfter(t)
			inOrder(t, []*v1.Node{node("zoneless", quantities("cpu", "1"))}, createNode)
			s := start(t, ours, configuration(""), flag)
			p := pod("spread", nil)
			p.Spec.TopologySpreadConstraints = []v1.TopologySpreadConstraint{{MaxSkew: 1, TopologyKey: v1.LabelTopologyZone,
				WhenUnsatisfiable: v1.DoNotSchedule, LabelSelector: &metav1.LabelSelector{}}}
			must(t, createPod(t.Context(), p))
			eventually(t, "the pod is unschedulable by "+label, func(context.Context) (bool, error) {
				return s.metrics(t).sum("scheduler_unschedulable_pods", "plugin", label) == 1, nil
			})
			s.stop()
			first, _, _ := strings.Cut(s.log.String(), "\n")
			if !strings.Contains(first, "NodeResourcesFit") || strings.Contains(first, "InterPodAffinity") != strings.HasPrefix(label, "TightFit") ||
				json.Valid([]byte(first)) != strings.HasSuffix(flag, "json") {
				t.Errorf("the first line is %s", first)
			}
		})
	}
}
