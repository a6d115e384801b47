// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tightfit.dev/plugins/internal/golden"
	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/scoring"
)

// Package scoring is compared with `tightfit validate` in its own tests.
func TestVerdictIsThatOfTheLibrary(t *testing.T) {
	options := Options{Plugins: []string{"TightFitCycle", "TightFitDeletionCost", "TightFitPodTopologySpread", "TightFitInterPodAffinity"}}
	file := filepath.Join(t.TempDir(), "scheduler.yaml")
	verdicts := map[bool]int{}
	for _, text := range append(golden.Configurations(t),
		header+"profiles: [{plugins: {multiPoint: {enabled: [{name: TightFitInterPodAffinity}], disabled: [{name: InterPodAffinity}]}}}]\n") {
		// A scheduler reads neither arguments alone nor an object around a configuration.
		if !strings.Contains("\n"+text, "\nkind: KubeSchedulerConfiguration") {
			continue
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		want := scoring.Check([]byte(text), scoring.KubernetesVersion(release.Minor))
		want = slices.DeleteFunc(want, func(f scoring.Finding) bool { return f.Warning })
		got := slices.DeleteFunc(Findings(file, options), func(f Finding) bool { return f.Warning })
		verdicts[len(got) == 0]++
		if (len(got) == 0) != (len(want) == 0) {
			t.Errorf("got %v, want %v:\n%s", got, want, text)
		}
		for _, w := range want {
			isLate := slices.Contains([]string{"start-up", "unknown-plugin"}, w.Rule)
			if isLate && !slices.ContainsFunc(got, func(f Finding) bool { return f.Line == w.Line && f.Field == w.Field }) {
				t.Errorf("got %v, which lacks %v:\n%s", got, want, text)
			}
		}
	}
	if t.Log(verdicts); verdicts[true] < 100 || verdicts[false] < 100 {
		t.Errorf("too few verdicts of one kind: %v", verdicts)
	}
}

func TestFlagsCanMendTheTimesOfTheLease(t *testing.T) {
	text := header + "leaderElection: {leaseDuration: 30s, renewDeadline: 20s, retryPeriod: 18s}\n"
	if ok, lines := check(t, text); ok || !strings.HasPrefix(lines[0], ":3:71: leaderElection.retryPeriod: ") {
		t.Errorf("got %v", lines)
	}
	if ok, lines := check(t, text, "leaderElection"); !ok {
		t.Errorf("got %v", lines)
	}
}
