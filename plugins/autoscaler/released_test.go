// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"k8s.io/component-base/metrics/legacyregistry"
)

// TestReleasedNamesStay compares flags, metrics and labels with testdata/released.txt. Deployments and alerts depend
// on them, so lines are added to that file and never removed.
func TestReleasedNamesStay(t *testing.T) {
	var present []string
	NewCommand().Flags().VisitAll(func(flag *pflag.Flag) { present = append(present, "flag --"+flag.Name+" "+flag.Value.Type()) })
	play(t, func(ctx context.Context, w *world) { // a metric appears with its first value
		syncer := w.syncer(ctx)
		syncer.Withhold = DryRun
		runSyncer(ctx, w, syncer)
	}, 8, 3)
	families, err := legacyregistry.DefaultGatherer.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		name := family.GetName()
		if !strings.Contains(name, "_autoscaler_") && name != "workqueue_queue_duration_seconds" {
			continue
		}
		present = append(present, "metric "+name+" "+family.GetType().String())
		for _, label := range family.GetMetric()[0].GetLabel() {
			present = append(present, "label "+name+" "+label.GetName())
		}
	}
	text, err := os.ReadFile("testdata/released.txt")
	if err != nil {
		t.Fatal(err)
	}
	released := strings.Split(strings.TrimSpace(string(text)), "\n")
	for _, line := range released {
		if !slices.Contains(present, line) {
			t.Errorf("released, but gone: %s", line)
		}
	}
	for _, line := range present {
		if !slices.Contains(released, line) {
			t.Errorf("add to testdata/released.txt: %s", line)
		}
	}
}

// TestReleasedRecordsResume opens records that an earlier release wrote, and refuses one of a later format.
func TestReleasedRecordsResume(t *testing.T) {
	settings := NewOptions().Settings
	settings.Minor = 37 // of the release that wrote them
	for _, name := range []string{"cluster", "all-metrics"} {
		path := "testdata/record-1-" + name + ".jsonl"
		if replayFile(t, settings, path) == 0 {
			t.Errorf("%s is empty", path)
		}
		syncer := &Syncer{Settings: settings}
		if err := resume(syncer, path); err != nil {
			t.Error(err)
		}
		for _, of := range syncer.states {
			of.desk.Close()
		}
	}
	later := filepath.Join(t.TempDir(), "later.jsonl")
	if err := os.WriteFile(later, []byte(`{"autoscaler":"shop/web","version":2}`+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := resume(&Syncer{Settings: settings}, later); err == nil || !strings.Contains(err.Error(), "version 2") {
		t.Errorf("a record of version 2: %v", err)
	}
}
