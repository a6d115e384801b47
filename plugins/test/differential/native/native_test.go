// SPDX-License-Identifier: Apache-2.0

// Package native compares package engine with upstream's framework in the same process: whether a pod fits on each
// node, and the node's score, over random clusters that change between the pods.
package native

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/test/differential/counter"
	"tightfit.dev/plugins/test/differential/decisions/randomscene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/long"
)

var (
	budget   = flag.Int("tightfit.native", 3_000, "decisions to compare, at least")
	seedFlag = flag.Uint64("tightfit.seed", 1, "seed of the first random scene, each further one has the next; 0 takes the clock")
	nodes    = flag.Int("tightfit.nodes", 0, "nodes of each scene; 0 leaves them to chance")
)

func TestScoresEqualUpstream(t *testing.T) {
	long.Test(t)
	upstream.Set(t, false)
	seed := *seedFlag
	if seed == 0 {
		seed = uint64(time.Now().UnixNano())
	}
	seen := counter.Counter{}
	for ; seen["decisions"] < *budget; seed++ {
		if err := compare(seed, seen); err != nil {
			t.Fatalf("-args -tightfit.native=1 -tightfit.seed=%d: %v", seed, err)
		}
	}
	t.Logf("%d decisions and %d scores of nodes compared, 0 differences\n%s", seen["decisions"], seen["scores"], seen)
	for _, kind := range []string{"several best nodes", "no feasible node", "diagnosis with several reasons", "change of a node", "volumes", "nominated", "bound claims",
		"bound claims, a node refused by VolumeBinding", "bound claims, a node refused by VolumeZone", "bound claims, a node refused by NodeVolumeLimits"} {
		if seen[kind] == 0 && *budget >= 3_000 {
			t.Errorf("never: %s", kind)
		}
	}
	if open := engine.Cycles(); open != 0 {
		t.Errorf("%d engines are still there", open)
	}
}

// compare lets both decide about the pending pods of a scene, and changes the cluster after each.
func compare(seed uint64, seen counter.Counter) error {
	s := randomscene.New(seed, *nodes)
	addZones(s.Volumes, rand.New(rand.NewPCG(seed, 0)))
	for i, profiles := 0, 1; i < profiles; i++ {
		live, err := upstream.Open(s)
		if errors.Is(err, upstream.ErrRefused) {
			seen["scenes that no cluster could have"]++
			return nil
		}
		if err != nil {
			return err
		}
		profiles = len(live.Profiles)
		err = compareProfile(live, live.Profiles[i], s.Nodes, rand.New(rand.NewPCG(seed, uint64(i))), seen)
		live.Close()
		if err != nil {
			return err
		}
	}
	return nil
}

// addZones labels a third of the volumes, because few random scenes have such labels.
func addZones(volumes []*v1.PersistentVolume, random *rand.Rand) {
	keys := []string{v1.LabelTopologyZone, v1.LabelFailureDomainBetaZone, v1.LabelTopologyRegion, v1.LabelFailureDomainBetaRegion}
	values := []string{"zone-0", "zone-1__zone-2", "region-0", "zone-__zone-0", "zone-0____zone-1"}
	for _, volume := range volumes {
		if random.IntN(3) == 0 {
			metav1.SetMetaDataLabel(&volume.ObjectMeta, keys[random.IntN(len(keys))], values[random.IntN(len(values))])
		}
	}
}

func compareProfile(live *upstream.Live, profile upstream.LiveProfile, nodes []*v1.Node, random *rand.Rand, seen counter.Counter) error {
	e, err := engine.New(engine.Config{Plugins: profile.ListPlugins(), Args: profile.Args, Handle: profile})
	var unknown *engine.NotModelled
	if errors.As(err, &unknown) {
		seen[err.Error()]++
		return nil
	}
	if err != nil {
		return err
	}
	defer e.Close()
	c, err := fill(live, e, nodes)
	if err != nil {
		return err
	}
	for i, pod := range live.Pending {
		if pod.Spec.SchedulerName != profile.ProfileName() {
			continue
		}
		snapshot, err := live.Nodes()
		if err != nil {
			return err
		}
		if reason := e.Unmodelled(pod); reason != "" {
			seen[reason]++
			continue
		}
		want, wantErr := live.Scores(profile, pod)
		scores, err := e.Scores(context.Background(), nil, pod)
		if err != nil {
			return err
		}
		for _, info := range snapshot {
			name := info.Node().Name
			score, fits := want[name]
			if !fits {
				score = engine.Refused
			}
			if got := scores[c.nodes[name]]; got != score {
				return fmt.Errorf("pod %d, %s on %s: score %d, upstream %d (error %v)", i, pod.Name, name, got, score, wantErr)
			}
		}
		decision, err := e.Decide(context.Background(), nil, pod)
		if err != nil {
			return err
		}
		if err := best(decision, scores); err != nil {
			return fmt.Errorf("pod %d, %s: %w", i, pod.Name, err)
		}
		seen["decisions"]++
		seen["scores"] += len(snapshot)
		if slices.ContainsFunc(pod.Spec.Volumes, func(v v1.Volume) bool { return v.PersistentVolumeClaim != nil || v.Ephemeral != nil }) {
			seen["bound claims"]++
			refusals, err := live.Refusals(profile, pod)
			if err != nil {
				return err
			}
			for _, status := range refusals {
				seen["bound claims, a node refused by "+status.Plugin()]++
			}
		}
		if !decision.Found {
			seen["no feasible node"]++
			if err := compareDiagnosis(live, profile, e, c, pod, seen); err != nil {
				return fmt.Errorf("pod %d, %s: %w", i, pod.Name, err)
			}
		} else {
			if decision.Tied > 1 {
				seen["several best nodes"]++
			}
			if err := c.place(pod, decision.Node); err != nil {
				return err
			}
		}
		if err := c.change(random, seen); err != nil {
			return err
		}
	}
	return nil
}

// compareDiagnosis checks that upstream has the same status for all nodes that the engine takes to be refused alike.
func compareDiagnosis(live *upstream.Live, profile upstream.LiveProfile, e *engine.Engine, c *cluster, pod *v1.Pod, seen counter.Counter) error {
	ours, err := e.Diagnose(pod)
	if err != nil || ours.Different == 0 {
		return err
	}
	theirs, err := live.Refusals(profile, pod)
	if err != nil {
		return err
	}
	examples := map[uint32]string{}
	for name, number := range c.nodes {
		status := theirs[name]
		if status == nil {
			return fmt.Errorf("upstream's filters do not refuse %s", name)
		}
		words := fmt.Sprint(status.Code(), status.Plugin(), slices.Sorted(slices.Values(status.Reasons())))
		if example, known := examples[ours.OfNode[number]]; known && example != words {
			return fmt.Errorf("%s: %s, upstream %s", name, example, words)
		}
		examples[ours.OfNode[number]] = words
	}
	seen["diagnosis"]++
	if ours.Different > 1 {
		seen["diagnosis with several reasons"]++
	}
	return nil
}

// best checks a decision by the scores of all nodes.
func best(got engine.Decision, scores []int64) error {
	highest := int64(engine.Refused)
	want := engine.Decision{}
	for _, score := range scores {
		if score == engine.Refused {
			continue
		}
		want.Feasible++
		if score > highest {
			highest, want.Tied = score, 0
		}
		if score == highest {
			want.Tied++
		}
	}
	want.Found = want.Feasible > 0
	if want.Found && scores[got.Node] == highest {
		want.Node = got.Node
	}
	if !got.Found {
		got.Node = 0
	}
	if got != want {
		return fmt.Errorf("decision %+v, want %+v", got, want)
	}
	return nil
}
