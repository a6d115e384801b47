// SPDX-License-Identifier: Apache-2.0

package e2e

import "testing"

// choice is who chooses the nodes: the scheduler's flags, and what its metrics must say in the end.
type choice struct {
	flags []string
	want  func(*testing.T, metrics)
}

// withEachChoice runs a test with kube-scheduler's own cycle, and with the native one.
func withEachChoice(t *testing.T, test func(*testing.T, choice)) {
	t.Run("kube-scheduler", func(t *testing.T) { test(t, choice{[]string{"--tightfit-shadow-fraction=1"}, wantAgreement}) })
	t.Run("native", func(t *testing.T) { test(t, choice{[]string{"--tightfit-cycle=native"}, wantNative}) })
}

// wantNative checks that the engine chose the nodes, and that nothing failed. A pod for which no node has room may
// be kube-scheduler's.
func wantNative(t *testing.T, m metrics) {
	t.Helper()
	if m.sum("tightfit_cycle_decisions_total") == 0 {
		t.Error("the engine has chosen no node")
	}
	if all, full := m.sum("tightfit_cycle_fallbacks_total"), m.sum("tightfit_cycle_fallbacks_total", "reason", "no_node"); all != full {
		t.Errorf("%v pods were left to kube-scheduler: %v", all-full, m["tightfit_cycle_fallbacks_total"])
	}
}

// TestEngineAgreesWithKubeScheduler compares the engine's answer for every node with kube-scheduler's, in the cycles of
// pods of many sizes, in a scheduler with all our plugins.
//
//tightfit:e2e-short
func TestEngineAgreesWithKubeScheduler(t *testing.T) {
	const pods = 400
	s := start(t, ours, configuration(""), "--tightfit-cycle=shadow")
	mixedBindings(t, s, pods)
	m := s.metrics(t)
	compared, different := m.sum("tightfit_shadow_comparisons_total", "plugin", "TightFitCycle"), m.sum("tightfit_shadow_mismatches_total", "plugin", "TightFitCycle")
	if compared < pods || different != 0 {
		t.Errorf("%v of %v cycles differ, want 0 of %d", different, compared, pods)
	}
}
