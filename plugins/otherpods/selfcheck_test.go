// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"context"
	"slices"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/component-base/metrics/testutil"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/internal/shadow"
)

// forked is PodTopologySpread with another state for scoring.
type forked struct {
	inTree
	change func(fwk.CycleState) fwk.StateData
}

func (f forked) PreScore(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) *fwk.Status {
	status := f.inTree.PreScore(ctx, state, pod, nodes)
	state.Write(softCounts, f.change(state))
	return status
}

type withDerivedField struct {
	fwk.StateData
	Constraints              []struct{}
	TopologyValueToPodCounts []map[string]*int64
	InFirstZone              int64
}

func TestUnknownStateTurnsTheIndexOff(t *testing.T) {
	for name, change := range map[string]func(fwk.CycleState) fwk.StateData{
		"a field is gone": func(fwk.CycleState) fwk.StateData { return &struct{ fwk.StateData }{} },
		"a new field depends on the counts": func(state fwk.CycleState) fwk.StateData {
			soft := countsIn(state, softCounts).soft
			return &withDerivedField{TopologyValueToPodCounts: soft, InFirstZone: *soft[0]["a"]}
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSpreading(t, shadow.Options{})
			spread := s.plugin.(*Spread)
			if spread.pods.off != "" {
				t.Fatalf("the index is off with the real plugin: %s", spread.pods.off)
			}
			spread.checkState(t.Context(), forked{spread.PodTopologySpread, change})
			wantInTree(t, s, reasonState)
		})
	}
}

func TestUntestedMinorTurnsTheIndexOff(t *testing.T) {
	defer func(linked string) { release.Minor = linked }(release.Minor)
	release.Minor = "1.99"
	wantInTree(t, newSpreading(t, shadow.Options{}), reasonUntested)
}

// wantInTree checks that the plugin sees a pod that the index cannot know of, and counts its PreFilter and PreScore.
func wantInTree(t *testing.T, s *spreading, reason string) {
	t.Helper()
	s.cycle(t, t.Context())
	s.hidden("a")
	recounts.Reset()
	if passed, _ := s.cycle(t, t.Context()); !slices.Equal(passed, []string{"b", "c"}) {
		t.Errorf("%v pass, want b and c", passed)
	}
	if got, err := testutil.GetCounterMetricValue(recounts.WithLabelValues(SpreadName, reason)); got != 2 {
		t.Errorf("%v recounts (%v), want 2", got, err)
	}
}
