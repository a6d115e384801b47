// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"context"
	"fmt"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/podtopologyspread"

	"tightfit.dev/plugins/internal/pluginargs"
	"tightfit.dev/plugins/internal/release"
)

// SpreadName is the name of Spread in the registry and in configurations.
const SpreadName = "TightFitPodTopologySpread"

// Spread does all that PodTopologySpread does, for one profile.
type Spread struct {
	*podtopologyspread.PodTopologySpread
	pods *pods
	// system means that pods without constraints get the built-in ones, which also spread pods on nodes without a
	// zone.
	system bool
	// hints is another in-tree plugin, which sees all Services: the queue asks it about other pods during a cycle.
	hints       fwk.EnqueueExtensions
	podServices podServices // guarded by pods.mu
}

// NewSpread is its factory, for app.WithPlugin(otherpods.SpreadName, otherpods.NewSpread). Its arguments are
// PodTopologySpreadArgs.
func NewSpread(ctx context.Context, object runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
	if handle == nil {
		return nil, fmt.Errorf("%s needs the handle of a scheduler", SpreadName)
	}
	return newSpread(ctx, object, handle, plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate))
}

func newSpread(ctx context.Context, object runtime.Object, handle fwk.Handle, features plfeature.Features) (fwk.Plugin, error) {
	args, err := pluginargs.Decode[*config.PodTopologySpreadArgs](object, "PodTopologySpreadArgs")
	if err != nil {
		return nil, err
	}
	hints, err := podtopologyspread.New(ctx, args, handle, features)
	if err != nil {
		return nil, err
	}
	return inPlace(SpreadName, handle, func(handle fwk.Handle) (fwk.Plugin, error) {
		return podtopologyspread.New(ctx, args, handle, features)
	}, func(inTree fwk.Plugin, pods *pods) plugin {
		made := &Spread{inTree.(*podtopologyspread.PodTopologySpread), pods, args.DefaultingType == config.SystemDefaulting, hints.(fwk.EnqueueExtensions), podServices{}}
		made.checkState(ctx, made.PodTopologySpread)
		if pods.off == "" {
			made.podServices = podServicesOf(inTree, handle)
		}
		return made
	})
}

// Name is TightFitPodTopologySpread.
func (p *Spread) Name() string { return SpreadName }

// Close frees the index when the scheduler stops.
func (p *Spread) Close() error { return p.pods.Close() }

// EventsToRegister are PodTopologySpread's. The receiver is a value because the released method set of Spread has it.
func (p Spread) EventsToRegister(ctx context.Context) ([]fwk.ClusterEventWithHint, error) {
	return p.hints.EventsToRegister(ctx)
}

// PreFilter counts the pods for the constraints that a node must keep.
func (p *Spread) PreFilter(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) (*fwk.PreFilterResult, *fwk.Status) {
	if p.pods.bypassed(SpreadName) {
		return p.PodTopologySpread.PreFilter(ctx, state, pod, nodes)
	}
	p.pods.mu.Lock()
	defer p.pods.mu.Unlock()
	p.podServices.show(pod)
	defer p.podServices.show(nil)
	// Without nodes, the in-tree plugin only finds out what the constraints are.
	result, status := p.PodTopologySpread.PreFilter(ctx, state, pod, nil)
	if !status.IsSuccess() {
		return result, status
	}
	counts := p.countsFor(state, hardCounts)
	if counts == nil {
		return p.PodTopologySpread.PreFilter(ctx, state, pod, nodes)
	}
	if !counts.anyNode(pod) || !p.complete(counts.constraints) {
		return p.PodTopologySpread.PreFilter(ctx, state, pod, p.groupOf(pod, counts.constraints...).all(nodes))
	}
	for i, constraint := range counts.constraints {
		counts.fillHard(i, p.pods.topologyOf(constraint.topologyKey).values, p.groupOf(pod, constraint).count(constraint.topologyKey))
	}
	return result, status
}

// PreScore counts the pods for the constraints that a node should keep.
func (p *Spread) PreScore(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) *fwk.Status {
	p.pods.mu.Lock()
	defer p.pods.mu.Unlock()
	p.podServices.show(pod)
	defer p.podServices.show(nil)
	preScore := func(shown []fwk.NodeInfo) *fwk.Status {
		p.pods.shown = shown
		defer func() { p.pods.shown = nil }()
		return p.PodTopologySpread.PreScore(ctx, state, pod, nodes)
	}
	if p.pods.bypassed(SpreadName) || len(nodes) == 0 {
		return preScore(nil)
	}
	// With a node without pods, the in-tree plugin only finds out what the constraints are.
	if status := preScore([]fwk.NodeInfo{emptyNode{nodes[0]}}); !status.IsSuccess() {
		return status
	}
	counts := p.countsFor(state, softCounts)
	if counts == nil {
		return preScore(nil)
	}
	var byHostname map[fwk.NodeInfo]*nodeWithGroup
	for _, constraint := range counts.constraints {
		if constraint.topologyKey == v1.LabelHostname { // Score counts the pods on its node
			byHostname = p.groupOf(pod, constraint).nodes
		}
	}
	state.Write(spreadStateKey, p.pods.newScores(counts.constraints, byHostname))
	zoneless := p.system && len(pod.Spec.TopologySpreadConstraints) == 0
	if !counts.anyNode(pod) || !zoneless && !p.complete(counts.constraints) {
		if with := p.groupOf(pod, counts.constraints...).list; len(with) > 0 {
			return preScore(with)
		}
		return nil
	}
	for i, constraint := range counts.constraints {
		if constraint.topologyKey != v1.LabelHostname {
			counts.fillSoft(i, p.groupOf(pod, constraint).count(constraint.topologyKey))
		}
	}
	return nil
}

// Score is PodTopologySpread's score of the node before it is normalized.
func (p *Spread) Score(ctx context.Context, state fwk.CycleState, pod *v1.Pod, node fwk.NodeInfo) (int64, *fwk.Status) {
	data, err := state.Read(spreadStateKey)
	if err != nil {
		return p.PodTopologySpread.Score(ctx, state, pod, node)
	}
	all := data.(*scores)
	known := all.of(node)
	if known != nil {
		if score := known.Load(); score != 0 {
			return score - 1, nil
		}
	}
	score, status := p.PodTopologySpread.Score(ctx, state, pod, all.shown(node))
	if known != nil && status.IsSuccess() {
		known.Store(score + 1)
	}
	return score, status
}

// spreadStateKey is the key under which PreScore stores the scores.
const spreadStateKey fwk.StateKey = "PreScore" + SpreadName

// countsFor returns the counts that the index is to fill, or nil if the in-tree plugin has to go through all pods.
func (p *Spread) countsFor(state fwk.CycleState, key fwk.StateKey) *counts {
	counts := countsIn(state, key)
	if counts == nil {
		recounts.WithLabelValues(SpreadName, reasonState).Inc()
	} else if !p.pods.follow(state, SpreadName) {
		return nil
	}
	return counts
}

// complete reports whether all nodes have the labels. The pods on one that lacks any do not count.
func (p *Spread) complete(constraints []constraint) bool {
	for _, constraint := range constraints {
		if !p.pods.topologyOf(constraint.topologyKey).complete {
			return false
		}
	}
	return true
}

// countsPods reports whether PodTopologySpread counts the pods that a selector matches. An empty one matches all,
// but counts none before 1.38.
func countsPods(selector labels.Selector) bool { return release.Since138 || !selector.Empty() }

// groupOf is the pods that count for any of the constraints.
func (p *Spread) groupOf(pod *v1.Pod, constraints ...constraint) *group {
	var selectors []labels.Selector
	for _, constraint := range constraints {
		if countsPods(constraint.selector) {
			selectors = append(selectors, constraint.selector)
		}
	}
	return p.pods.spreadGroup(pod.Namespace, selectors)
}

// spreadGroup is the pods of the namespace that match any of the selectors, and are not terminating.
func (x *index) spreadGroup(namespace string, selectors []labels.Selector) *group {
	return x.group("spread "+namespace+keyOf(selectors), func(other *v1.Pod) bool {
		return other.Namespace == namespace && other.DeletionTimestamp == nil && matchesAny(selectors, other)
	})
}
