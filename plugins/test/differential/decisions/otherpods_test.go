// SPDX-License-Identifier: Apache-2.0

package decisions

import (
	"errors"
	"flag"
	"sync"
	"sync/atomic"
	"testing"

	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/interpodaffinity"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/podtopologyspread"

	"tightfit.dev/plugins/otherpods"
	"tightfit.dev/plugins/test/differential/decisions/decision"
	"tightfit.dev/plugins/test/differential/decisions/randomscene"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/long"
)

var otherPodsBudget = flag.Int("tightfit.otherpods", 6_000, "decisions to compare with our plugins in place, at least")

// A scheduler with our PodTopologySpread and InterPodAffinity decides as one with the in-tree plugins, also where it
// reuses the ranking of an equal pod.
func TestOtherPodsCountAsUpstream(t *testing.T) {
	long.Test(t)
	for name, batching := range map[string]bool{"each pod alone": false, "opportunistic batching": true} {
		t.Run(name, func(t *testing.T) {
			upstream.Set(t, batching)
			otherPodsDecide(t, *otherPodsBudget/2)
		})
	}
}

func otherPodsDecide(t *testing.T, budget int) {
	ours := []upstream.Replacement{
		{InTree: podtopologyspread.Name, Name: otherpods.SpreadName, New: otherpods.NewSpread},
		{InTree: interpodaffinity.Name, Name: otherpods.AffinityName, New: otherpods.NewAffinity},
	}
	decide := func(s *scene.Scene) ([]decision.Decision, error) {
		answer, err := upstream.Decide(s, ours...)
		if err != nil {
			return nil, err
		}
		for _, replacement := range ours {
			replacement.Restore(answer.Decisions)
		}
		return answer.Decisions, nil
	}
	var seen coverage
	var scenes atomic.Uint64
	var workers sync.WaitGroup
	for range 2 {
		workers.Go(func() {
			for seen.total() < budget && !t.Failed() {
				seed := *seedFlag + scenes.Add(1) - 1
				s := randomscene.New(seed, *nodes)
				answer, difference, err := compareWithAll(t, seed, s, decide)
				switch {
				case errors.Is(err, upstream.ErrRefused):
				case err != nil:
					t.Errorf("-tightfit.seed=%d: %v", seed, err)
				case difference != "":
					t.Errorf("-tightfit.seed=%d -tightfit.otherpods=1: %s", seed, difference)
					t.Log(reduced(s, decide, difference))
				default:
					seen.count(s, answer)
				}
			}
		})
	}
	workers.Wait()
	t.Logf("%d decisions compared, 0 differences, in %d scenes\n%s", seen.total(), scenes.Load(), &seen)
	for _, kind := range []string{"PodTopologySpread refuses", "PodTopologySpread prefers", "InterPodAffinity refuses", "InterPodAffinity prefers"} {
		if seen.counter[kind] == 0 {
			t.Errorf("no decision with: %q", kind)
		}
	}
}
