// SPDX-License-Identifier: Apache-2.0

package decisions

import (
	"slices"
	"sync"

	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/kubernetes/pkg/features"

	"tightfit.dev/plugins/test/differential/counter"
	"tightfit.dev/plugins/test/differential/decisions/decision"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
)

const refused = "scenes that no cluster could have"

// kinds are properties that at least some decisions must have.
var kinds = []string{
	decision.Scheduled, decision.Unschedulable, decision.NoNodes, decision.Error,
	"a sample of the nodes", "a start inside the list", "one feasible node", "equal totals",
	"nominated node taken", "nominated node refused", "nodes named by the pod", "refused before any node",
	"NodeUnschedulable refuses", "TaintToleration refuses", "NodeAffinity refuses", "NodePorts refuses", "NodeResourcesFit refuses",
	"PodTopologySpread refuses", "InterPodAffinity refuses", "NodeDeclaredFeatures refuses",
	"VolumeRestrictions refuses", "NodeVolumeLimits refuses", "VolumeBinding refuses", "VolumeZone refuses",
	"VolumeRestrictions refuses the pod", "VolumeBinding refuses the pod",
	"TaintToleration prefers", "NodeAffinity prefers", "NodeResourcesFit prefers", "NodeResourcesBalancedAllocation prefers",
	"PodTopologySpread prefers", "InterPodAffinity prefers", "ImageLocality prefers", "VolumeBinding prefers",
	"can preempt", "can preempt on several nodes", "violates a disruption budget",
	"1 to 99 nodes", "100 to 999 nodes", "1000 nodes and more",
}

// coverage counts decisions by property. It is safe for several goroutines.
type coverage struct {
	mu        sync.Mutex
	decisions int
	counter   counter.Counter
}

func (c *coverage) total() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.decisions
}

func (c *coverage) add(kinds ...string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.counter == nil {
		c.counter = counter.Counter{}
	}
	for _, kind := range kinds {
		c.counter[kind]++
	}
}

func (c *coverage) count(s *scene.Scene, answer *upstream.Answer) {
	for _, d := range answer.Decisions {
		c.add(kindsOf(d, len(s.Nodes))...)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.decisions += len(answer.Decisions)
}

func kindsOf(d decision.Decision, nodes int) []string {
	kinds := []string{d.Result}
	note := func(holds bool, kind string) {
		if holds {
			kinds = append(kinds, kind)
		}
	}
	note(d.Result == decision.Scheduled && d.Nominated == nil && !d.Narrowed && d.EvaluatedNodes < nodes, "a sample of the nodes")
	note(d.Start != 0, "a start inside the list")
	note(d.FeasibleNodes == 1, "one feasible node")
	note(d.Nominated != nil && d.Nominated.Plugin == "", "nominated node taken")
	note(d.Nominated != nil && d.Nominated.Plugin != "", "nominated node refused")
	note(d.Narrowed, "nodes named by the pod")
	note(d.Refused != nil, "refused before any node")
	note(len(d.Victims) > 0, "can preempt")
	note(len(d.Victims) > 1, "can preempt on several nodes")
	note(slices.ContainsFunc(d.Victims, func(v decision.Victims) bool { return v.Violations > 0 }), "violates a disruption budget")
	note(nodes > 0 && nodes < 100, "1 to 99 nodes")
	note(nodes >= 100 && nodes < 1000, "100 to 999 nodes")
	note(nodes >= 1000, "1000 nodes and more")
	if d.Refused != nil {
		note(true, d.Refused.Plugin+" refuses the pod")
	}
	for _, r := range d.Rejected {
		note(true, r.Plugin+" refuses")
	}
	for _, s := range d.Scores {
		note(slices.Min(s.Norm) < slices.Max(s.Norm), s.Plugin+" prefers")
	}
	if len(d.Totals) > 0 {
		best := slices.Max(d.Totals)
		note(slices.Contains(d.Totals[slices.Index(d.Totals, best)+1:], best), "equal totals")
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// missing returns the kinds without a decision, but for those that this release does not have.
func (c *coverage) missing() []string {
	return slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool {
		return c.counter[kind] > 0 || kind == "VolumeBinding prefers" && !utilfeature.DefaultFeatureGate.Enabled(features.StorageCapacityScoring) ||
			kind == "NodeDeclaredFeatures refuses" && !utilfeature.DefaultFeatureGate.Enabled(features.NodeDeclaredFeatures)
	})
}

func (c *coverage) String() string { return c.counter.String() }
