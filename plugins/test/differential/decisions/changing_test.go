// SPDX-License-Identifier: Apache-2.0

package decisions

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	v1 "k8s.io/api/core/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/interpodaffinity"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/podtopologyspread"

	"tightfit.dev/plugins/otherpods"
	"tightfit.dev/plugins/test/benchcluster"
	"tightfit.dev/plugins/test/differential/decisions/randomscene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/long"
	"tightfit.dev/plugins/test/podgroup"
)

// scoresPerDecision is how many node scores this test compares for each decision of TestOtherPodsCountAsUpstream.
const scoresPerDecision = 50

// counting is what the scheduler calls of PodTopologySpread and InterPodAffinity.
type counting interface {
	fwk.PreFilterPlugin
	fwk.FilterPlugin
	fwk.PreScorePlugin
	fwk.ScorePlugin
}

// side is the plugins of one scheduler, with their state of a cycle.
type side struct {
	plugins []counting
	state   fwk.CycleState
}

// seenCounts is how often something was compared.
type seenCounts struct{ scores, prefers, refused, changed, groups atomic.Int64 }

// Our plugins answer as the in-tree ones while nodes come, go and change their labels, and pods, too: each call of
// each cycle, with pods that preemption removes and nominated pods that are added, and in the cycles of pod groups.
func TestOtherPodsFollowAChangingCluster(t *testing.T) {
	long.Test(t)
	upstream.Set(t, false)
	var seen seenCounts
	var scenes atomic.Uint64
	var workers sync.WaitGroup
	for range 2 {
		workers.Go(func() {
			for seen.scores.Load() < int64(*otherPodsBudget)*scoresPerDecision && !t.Failed() {
				seed := *seedFlag + scenes.Add(1) - 1
				if err := follow(seed, &seen); err != nil && !errors.Is(err, upstream.ErrRefused) {
					t.Errorf("-tightfit.seed=%d -tightfit.otherpods=1: %v", seed, err)
				}
			}
		})
	}
	workers.Wait()
	t.Logf("%d node scores compared, 0 differences, in %d clusters; %d lists of different scores, %d nodes refused, %d after pods were added or removed, %d cycles of pod groups",
		seen.scores.Load(), scenes.Load(), seen.prefers.Load(), seen.refused.Load(), seen.changed.Load(), seen.groups.Load())
	for kind, count := range map[string]*atomic.Int64{"nodes that score differently": &seen.prefers, "refused nodes": &seen.refused, "changed nodes": &seen.changed, "pod groups": &seen.groups} {
		if count.Load() == 0 && (count != &seen.groups || podgroup.Supported()) {
			t.Errorf("no case of %s", kind)
		}
	}
}

// follow lets both sides schedule pods in one changing cluster.
func follow(seed uint64, seen *seenCounts) error {
	random := rand.New(rand.NewPCG(seed, 1))
	s := randomscene.New(seed, 20+random.IntN(200))
	s.Config = benchcluster.Configuration(100)
	cluster, err := upstream.NewChanging(s, random)
	if err != nil {
		return err
	}
	defer cluster.Close()
	ours, theirs, err := sides(cluster.Handle(), random)
	if err != nil {
		return err
	}
	defer func() {
		for _, plugin := range ours.plugins {
			plugin.(interface{ Close() error }).Close()
		}
	}()
	for range 150 {
		for range random.IntN(6) {
			cluster.Change()
		}
		nodes, err := cluster.Nodes()
		if err != nil {
			return err
		}
		pod := cluster.Pod()
		if pod == nil || len(nodes) == 0 {
			continue
		}
		c := cycle{ours, theirs, pod, nodes, random, seen}
		if random.IntN(8) == 0 && podgroup.Supported() {
			seen.groups.Add(1)
			err = cluster.InGroup(func(state fwk.CycleState) error { return c.run(state, state.Clone()) })
		} else {
			err = c.run(framework.NewCycleState(), framework.NewCycleState())
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// sides creates the plugins with the same random arguments.
func sides(handle fwk.Handle, random *rand.Rand) (ours, theirs *side, err error) {
	spreadArgs := &config.PodTopologySpreadArgs{DefaultingType: config.SystemDefaulting}
	if random.IntN(3) == 0 {
		spreadArgs = &config.PodTopologySpreadArgs{DefaultingType: config.ListDefaulting, DefaultConstraints: []v1.TopologySpreadConstraint{
			{MaxSkew: 1, TopologyKey: v1.LabelTopologyZone, WhenUnsatisfiable: v1.DoNotSchedule},
			{MaxSkew: 2, TopologyKey: v1.LabelHostname, WhenUnsatisfiable: v1.ScheduleAnyway},
		}}
	}
	affinityArgs := &config.InterPodAffinityArgs{HardPodAffinityWeight: int32(random.IntN(3)), IgnorePreferredTermsOfExistingPods: random.IntN(4) == 0}
	features := plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate)
	ctx := context.Background()
	var made [4]fwk.Plugin
	var failed [4]error
	made[0], failed[0] = otherpods.NewSpread(ctx, spreadArgs, handle)
	made[1], failed[1] = otherpods.NewAffinity(ctx, affinityArgs, handle)
	made[2], failed[2] = podtopologyspread.New(ctx, spreadArgs, handle, features)
	made[3], failed[3] = interpodaffinity.New(ctx, affinityArgs, handle, features)
	if err := errors.Join(failed[:]...); err != nil {
		return nil, nil, err
	}
	return &side{plugins: []counting{made[0].(counting), made[1].(counting)}}, &side{plugins: []counting{made[2].(counting), made[3].(counting)}}, nil
}

type cycle struct {
	ours, theirs *side
	pod          *v1.Pod
	nodes        []fwk.NodeInfo
	random       *rand.Rand
	seen         *seenCounts
}

func (c *cycle) run(ours, theirs fwk.CycleState) error {
	c.ours.state, c.theirs.state = ours, theirs
	for i := range c.ours.plugins {
		if err := errors.Join(c.filter(i), c.score(i)); err != nil {
			return fmt.Errorf("%s for %s/%s: %w", c.theirs.plugins[i].Name(), c.pod.Namespace, c.pod.Name, err)
		}
	}
	return nil
}

// same compares what both sides answer, and returns whether they accept.
func same(call string, ours, theirs *fwk.Status) (bool, error) {
	if ours.Code() != theirs.Code() || ours.Message() != theirs.Message() {
		return false, fmt.Errorf("%s: got %v, want %v", call, ours, theirs)
	}
	return theirs.IsSuccess(), nil
}

func (c *cycle) filter(i int) error {
	ctx, ours, theirs := context.Background(), c.ours.plugins[i], c.theirs.plugins[i]
	_, got := ours.PreFilter(ctx, c.ours.state, c.pod, c.nodes)
	_, want := theirs.PreFilter(ctx, c.theirs.state, c.pod, c.nodes)
	if passed, err := same("PreFilter", got, want); !passed {
		return err
	}
	for _, node := range c.nodes {
		passed, err := same("Filter of "+node.Node().Name, ours.Filter(ctx, c.ours.state, c.pod, node), theirs.Filter(ctx, c.theirs.state, c.pod, node))
		if err != nil {
			return err
		}
		if !passed {
			c.seen.refused.Add(1)
		}
		if c.random.IntN(8) == 0 {
			if err := c.change(i, node.Snapshot()); err != nil {
				return err
			}
		}
	}
	return nil
}

// change adds pods to a copy of a node and removes others, as for nominated pods and preemption.
func (c *cycle) change(i int, node fwk.NodeInfo) error {
	ctx, ours, theirs := context.Background(), c.ours.plugins[i], c.theirs.plugins[i]
	ourState, theirState := c.ours.state.Clone(), c.theirs.state.Clone()
	filter := func() error {
		c.seen.changed.Add(1)
		_, err := same("Filter of a changed node", ours.Filter(ctx, ourState, c.pod, node), theirs.Filter(ctx, theirState, c.pod, node))
		return err
	}
	add := func(info fwk.PodInfo) error {
		node.AddPodInfo(info)
		_, err := same("AddPod", ours.PreFilterExtensions().AddPod(ctx, ourState, c.pod, info, node), theirs.PreFilterExtensions().AddPod(ctx, theirState, c.pod, info, node))
		return err
	}
	pods := slices.Clone(node.GetPods())
	for _, info := range c.nodes[c.random.IntN(len(c.nodes))].GetPods() {
		if slices.Contains(pods, info) {
			break // its own
		}
		if err := errors.Join(add(info), filter()); err != nil {
			return err
		}
	}
	for _, info := range pods {
		if err := node.RemovePod(klog.Background(), info.GetPod()); err != nil {
			return err
		}
		_, err := same("RemovePod", ours.PreFilterExtensions().RemovePod(ctx, ourState, c.pod, info, node), theirs.PreFilterExtensions().RemovePod(ctx, theirState, c.pod, info, node))
		if err != nil {
			return err
		}
		if c.random.IntN(2) == 0 {
			if err := add(info); err != nil {
				return err
			}
		}
		if err := filter(); err != nil {
			return err
		}
	}
	return nil
}

// score scores all nodes, or those that might have passed the filters.
func (c *cycle) score(i int) error {
	ctx, ours, theirs := context.Background(), c.ours.plugins[i], c.theirs.plugins[i]
	nodes := c.nodes
	if c.random.IntN(3) == 0 {
		nodes = slices.DeleteFunc(slices.Clone(nodes), func(fwk.NodeInfo) bool { return c.random.IntN(3) == 0 })
	}
	passed, err := same("PreScore", ours.PreScore(ctx, c.ours.state, c.pod, nodes), theirs.PreScore(ctx, c.theirs.state, c.pod, nodes))
	if !passed {
		return err
	}
	got, want := make(fwk.NodeScoreList, len(nodes)), make(fwk.NodeScoreList, len(nodes))
	for n, node := range nodes {
		ourScore, ourStatus := ours.Score(ctx, c.ours.state, c.pod, node)
		theirScore, theirStatus := theirs.Score(ctx, c.theirs.state, c.pod, node)
		if _, err := same("Score", ourStatus, theirStatus); err != nil {
			return err
		}
		got[n], want[n] = fwk.NodeScore{Name: node.Node().Name, Score: ourScore}, fwk.NodeScore{Name: node.Node().Name, Score: theirScore}
	}
	if !slices.Equal(got, want) {
		return fmt.Errorf("scores: got %v, want %v", got, want)
	}
	_, err = same("NormalizeScore", ours.ScoreExtensions().NormalizeScore(ctx, c.ours.state, c.pod, got), theirs.ScoreExtensions().NormalizeScore(ctx, c.theirs.state, c.pod, want))
	if err != nil {
		return err
	}
	if !slices.Equal(got, want) {
		return fmt.Errorf("normalized scores: got %v, want %v", got, want)
	}
	c.seen.scores.Add(int64(len(got)))
	if slices.ContainsFunc(want, func(s fwk.NodeScore) bool { return s.Score != want[0].Score }) {
		c.seen.prefers.Add(1)
	}
	return nil
}
