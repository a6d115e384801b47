// SPDX-License-Identifier: Apache-2.0

// Package tightfit is a scheduler plugin that scores nodes as NodeResourcesFit does, or by strategies that
// only TightFitArgs have, through the tightfit library. It implements only PreScore and Score;
// NodeResourcesFit still does filtering and queueing.
//
// The first Score call of a cycle computes its one node. At the second call, one call of the library scores
// all nodes that PreScore got, and later calls read the result.
package tightfit

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/pressure"
	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/internal/shadow"
)

// Name is the plugin's name in the registry and in configurations.
const Name = "TightFit"

// Plugin scores for one profile.
type Plugin struct {
	strategies   []*strategy   // of the rules, in their order, then that of all other pods
	shadow       *shadow.Check // nil when off
	handle       fwk.Handle
	stateKey     fwk.StateKey
	requests     requestRules
	dra          dra
	tracker      *pressure.Tracker // nil without scarceNodeLabels
	ranking      *ranking          // nil without packDomains, protectReplicas, avoidNodes and replicaLimits
	ignoreAbsent bool
	onlyUsable   bool // ignoreUnusableNodes
	closed       sync.Once
	current      atomic.Pointer[cycle] // the latest one, so that Score need not look it up in the state
	failed       atomic.Bool           // a failure of the library has been logged
	untested     bool                  // the linked minor of Kubernetes may have other rules than the library
}

var (
	_ fwk.PreScorePlugin = &Plugin{}
	_ fwk.ScorePlugin    = &Plugin{}
	_ fwk.SignPlugin     = &Plugin{}
)

// New is the plugin's factory, for app.WithPlugin(tightfit.Name, tightfit.New). args may be anything that
// fitargs.Load accepts, such as *fitargs.TightFitArgs. The result is a *Plugin.
//
// The handle may be nil. The plugin then sees no devices of DRA, and takes the nodes that it is given for the whole cluster.
// It refuses packDomains, protectReplicas, avoidNodes and replicaLimits, and logs that it leaves out scarceNodeLabels. To score outside a
// scheduler, use package tightfit.dev/plugins/scoring.
func New(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
	return NewWithFeatures(ctx, args, handle, plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate))
}

// NewWithFeatures is New for callers that set the feature gates themselves.
func NewWithFeatures(ctx context.Context, args runtime.Object, handle fwk.Handle, features plfeature.Features) (fwk.Plugin, error) {
	loaded, err := fitargs.Load(args)
	if err != nil {
		return nil, err
	}
	// With this feature, NodeResourcesFit asks the handle for devices.
	features.EnableDRAExtendedResource = features.EnableDRAExtendedResource && handle != nil
	if handle == nil && len(loaded.ScarceNodeLabels) > 0 {
		klog.FromContext(ctx).Info("The scores leave out scarceNodeLabels, because the plugin has no handle", "plugin", Name)
	}
	strategies, err := newStrategies(ctx, loaded, handle, features)
	if err != nil {
		loaded.Close()
		return nil, err
	}
	registerMetrics()
	release.Report()
	p := &Plugin{strategies: strategies, handle: handle, stateKey: newStateKey(),
		requests: newRequestRules(features), tracker: newTracker(loaded), untested: !release.Tested()}
	p.dra = newDRA(loaded, handle, features.EnableDRAExtendedResource)
	p.ignoreAbsent, p.onlyUsable = loaded.IgnoreAbsentResources, loaded.IgnoreUnusableNodes
	if p.ranking, err = newRanking(p, loaded); err != nil {
		p.Close()
		return nil, err
	}
	for _, s := range strategies {
		if err := s.countDevices(p.dra.counter); err != nil {
			p.Close()
			return nil, err
		}
	}
	if strategies[0].scorer != nil {
		p.shadow = shadow.New(Name)
		if err := recordPolicy(handle, strategies, loaded); err != nil {
			p.Close()
			return nil, err
		}
	}
	return p, nil
}

// Name is TightFit.
func (p *Plugin) Name() string { return Name }

// PreScore stores the pod and the nodes. It looks at the nodes only if the scores depend on the whole cluster,
// because the scheduler may need the score of only one node.
func (p *Plugin) PreScore(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) *fwk.Status {
	c, err := p.newCycle(ctx, state, pod, nodes)
	if err != nil {
		return fwk.AsStatus(err)
	}
	c.key, _ = state.(*framework.CycleState)
	if c.fallback != "" {
		fallbacks.WithLabelValues(c.fallback).Inc()
		if status := c.upstream.preScore(ctx, c.by.fit, pod); !status.IsSuccess() {
			return status
		}
	} else {
		c.nodes = nodes
		if p.untested || c.extra != nil || c.wanted != nil || release.InPodGroupCycle(state) {
			c.alone = true
		} else if len(nodes) < fewNodes {
			c.alone = true
			c.by.scorer.mirror.shrink(p.nodeCount())
		}
	}
	state.Write(p.stateKey, c)
	p.current.Store(c)
	return nil
}

func (p *Plugin) newCycle(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) (*cycle, error) {
	pressures, err := p.pressures(state)
	if err != nil {
		return nil, err
	}
	requests, claimed := p.dra.requests(&p.requests, pod)
	c := &cycle{by: p.strategies[p.choose(pod, requests)], claimed: claimed, pressures: pressures}
	if p.requests.byNode && state != nil {
		if c.extra = release.ExtraResourcesIn(state); c.extra != nil {
			c.upstream.state = state.Clone() // NodeResourcesFit reads them there, too
		}
	}
	c.podRequest = c.by.resources.amounts(requests)
	wantsDevices := slices.ContainsFunc(c.by.devices, func(d deviceColumn) bool { return c.podRequest[d.column] != 0 })
	c.upstreams = c.by.upstreams && !wantsDevices
	if counts := p.dra.counts(ctx, c.by, pod, requests); len(c.by.devices) > 0 {
		c.devices = deviceCounts{c.by.devices, counts}
	}
	if c.devices.counts.HasShares() {
		if c.by = c.by.withShares; wantsDevices {
			c.wanted = p.dra.counter.Wanted(requests, claimed)
		}
	}
	switch {
	case c.by.scorer == nil:
		c.fallback = fallbackNoResources
	case p.untested && c.upstreams:
		// Its scores may depend on what other plugins have stored.
		c.fallback, c.upstream.state, c.upstream.nodes = fallbackUntested, state.Clone(), nodes
	case p.dra.onlyUpstreamCounts(c.by, c.podRequest):
		c.fallback = fallbackDRA
	}
	p.dra.reportUncounted(ctx, c)
	p.ranking.share(ctx, state)
	return c, p.followSizes(c, pod, nodes)
}

// Score is NodeResourcesFit's score of the node for the pod, 0 to 100. It is correct for any node, even
// without PreScore or a state.
func (p *Plugin) Score(ctx context.Context, state fwk.CycleState, pod *v1.Pod, node fwk.NodeInfo) (int64, *fwk.Status) {
	// Nearly all calls end here. In a large cluster, these instructions for each node are a large part of the
	// plugin's total time.
	if c := p.latest(state); c != nil && p.shadow == nil && c.pressures == nil {
		if score, ok := c.result.Load().score(node); ok {
			return int64(score), nil
		}
	}
	if state == nil {
		state = framework.NewCycleState()
	}
	c := p.cycleOf(state)
	if c == nil {
		var err error
		if c, err = p.newCycle(ctx, state, pod, []fwk.NodeInfo{node}); err != nil {
			return 0, fwk.AsStatus(err)
		}
		c.alone = true
		if c.fallback != "" {
			fallbacks.WithLabelValues(c.fallback).Inc()
		}
	}
	score, status := p.resourceScore(ctx, c, pod, node)
	if c.pressures != nil && status.IsSuccess() {
		score = c.pressures.Lower(score, node.Node())
	}
	return score, status
}

// resourceScore is the score by the node's own amounts.
func (p *Plugin) resourceScore(ctx context.Context, c *cycle, pod *v1.Pod, node fwk.NodeInfo) (int64, *fwk.Status) {
	if c.fallback != "" {
		return c.upstream.score(ctx, c.by.fit, pod, node)
	}
	score, err := p.score(ctx, c, pod, node)
	if err != nil {
		p.countFailure(ctx, err)
		return c.upstream.score(ctx, c.by.fit, pod, node)
	}
	if p.shadow != nil && p.sampled(pod, node) {
		return p.compare(ctx, c, pod, node, int64(score))
	}
	return int64(score), nil
}

// latest is the last cycle of PreScore if it belongs to this state, else nil.
func (p *Plugin) latest(state fwk.CycleState) *cycle {
	if own, ok := state.(*framework.CycleState); ok {
		if c := p.current.Load(); c != nil && c.key == own {
			return c
		}
	}
	return nil
}

// cycleOf is the cycle that PreScore stored in the state, or nil if it was not called.
func (p *Plugin) cycleOf(state fwk.CycleState) *cycle {
	if c := p.latest(state); c != nil {
		return c
	}
	data, err := state.Read(p.stateKey)
	if err != nil {
		return nil
	}
	c, _ := data.(*cycle)
	return c
}

func (p *Plugin) score(ctx context.Context, c *cycle, pod *v1.Pod, node fwk.NodeInfo) (uint8, error) {
	if score, ok := p.batch(ctx, c).score(node); ok {
		return score, nil
	}
	singleScores.Inc()
	return c.by.scorer.node(node, p.requestOn(c, pod, node), c.devices)
}

// batch is the scores of all nodes of the cycle. The second call computes it, because the scheduler asks for
// only one node when it reuses the ranking of an equal pod. It is nil before, and for goroutines that call it
// meanwhile: scoring their node alone is faster than waiting. Only if there is much to copy, they help and
// wait; otherwise they would score most nodes twice.
func (p *Plugin) batch(ctx context.Context, c *cycle) *batch {
	if result := c.result.Load(); result != nil || c.alone {
		return result
	}
	if c.calls.Add(1) != 2 {
		if copying := c.by.scorer.mirror.copying.Load(); copying != nil {
			copying.help()
			c.making.RLock()
			defer c.making.RUnlock()
		}
		return c.result.Load()
	}
	c.making.Lock()
	defer c.making.Unlock()
	result, cost, err := c.by.scorer.mirror.score(c.podRequest, c.devices, c.nodes, p.nodeCount())
	c.nodes = nil
	if err != nil {
		p.countFailure(ctx, err)
		result = &batch{} // every node is scored alone
	} else {
		cost.record()
	}
	c.result.Store(result)
	return result
}

// nodeCount is the number of nodes in the scheduler's snapshot.
func (p *Plugin) nodeCount() int {
	if p.handle == nil || p.handle.SnapshotSharedLister() == nil {
		return 0
	}
	nodes, err := p.handle.SnapshotSharedLister().NodeInfos().List()
	if err != nil {
		return 0
	}
	return len(nodes)
}

// countFailure counts a node or batch that the library could not score, and logs the first one.
func (p *Plugin) countFailure(ctx context.Context, err error) {
	if err == errClosed {
		fallbacks.WithLabelValues(fallbackClosed).Inc()
		return
	}
	fallbacks.WithLabelValues(fallbackError).Inc()
	if !p.failed.Swap(true) {
		klog.FromContext(ctx).Error(err, "The tightfit library failed; NodeResourcesFit scores what it cannot", "plugin", Name)
	}
}

// ScoreExtensions applies packDomains, protectReplicas, avoidNodes and replicaLimits. It is nil without them.
func (p *Plugin) ScoreExtensions() fwk.ScoreExtensions {
	if p.ranking == nil {
		return nil
	}
	return p.ranking
}

// SignPod is NodeResourcesFit's signature plus the rule for the pod, because the scores depend on the same
// properties. Without it, the scheduler would not reuse rankings of equal pods in this profile.
func (p *Plugin) SignPod(ctx context.Context, pod *v1.Pod) ([]fwk.SignFragment, *fwk.Status) {
	if p.dra.counter != nil && len(pod.Spec.ResourceClaims) > 0 {
		return nil, fwk.NewStatus(fwk.Unschedulable, "scores depend on the pod's resource claims")
	}
	if p.tracker != nil || p.ranking != nil {
		return nil, fwk.NewStatus(fwk.Unschedulable, "with scarceNodeLabels, packDomains, protectReplicas, avoidNodes or replicaLimits, a pod changes the scores of other nodes")
	}
	fragments, status := p.strategies[0].fit.SignPod(ctx, pod)
	if len(p.strategies) == 1 || !status.IsSuccess() {
		return fragments, status
	}
	requests, _ := p.dra.requests(&p.requests, pod)
	return append(fragments, fwk.SignFragment{Key: Name + ".rule", Value: p.choose(pod, requests)}), status
}

// Close frees the library's objects. The scheduler calls it when it stops; a cycle that still runs
// is scored by NodeResourcesFit from then on.
func (p *Plugin) Close() (err error) {
	p.current.Store(nil)
	p.closed.Do(func() {
		p.dra.counter.Close()
		if p.ranking != nil {
			err = p.ranking.close()
		}
	})
	for _, s := range p.strategies {
		s.close()
	}
	return err
}
