// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"
	"fmt"
	"slices"
	"sync"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/domains"
	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/internal/replicas"
	"tightfit.dev/plugins/otherpods"
)

// ranking lets the library apply replicaLimits, protectReplicas, avoidNodes and packDomains, once all nodes have their scores.
type ranking struct {
	plugin   *Plugin
	counter  *otherpods.ReplicaCounter
	keys     []string // of replicaLimits
	percents []int32
	index    *replicas.Index // nil without protectReplicas
	avoided  []string
	domains  *domains.Index // nil without packDomains
	checked  sync.Once      // whether the profile has TightFitReplicas
}

// newRanking is nil without those fields.
func newRanking(p *Plugin, loaded *fitargs.Loaded) (*ranking, error) {
	if len(loaded.ReplicaLimits) == 0 && len(loaded.AvoidNodes) == 0 && !loaded.ProtectReplicas && loaded.DomainKey == "" {
		return nil, nil
	}
	counter, err := otherpods.NewReplicaCounter(p.handle)
	if err != nil {
		return nil, fmt.Errorf("packDomains, protectReplicas, avoidNodes or replicaLimits: %w", err)
	}
	r := &ranking{plugin: p, counter: counter, avoided: loaded.AvoidNodes}
	for _, limit := range loaded.ReplicaLimits {
		r.keys, r.percents = append(r.keys, limit.TopologyKey), append(r.percents, limit.MaxPercent)
	}
	if loaded.ProtectReplicas {
		r.index = &replicas.Index{}
	}
	if loaded.DomainKey != "" {
		r.domains = &domains.Index{Key: loaded.DomainKey, Jobs: domains.OpenJobs(p.handle.ClientSet())}
	}
	return r, nil
}

func (r *ranking) close() error {
	if r.domains != nil {
		r.domains.Jobs.Close()
	}
	return r.counter.Close()
}

// rankingKey is where TightFitReplicas finds the ranking, because that plugin has no arguments of its own.
const rankingKey fwk.StateKey = Name + "/ranking"

// Clone returns the ranking itself, which has nothing of a single cycle.
func (r *ranking) Clone() fwk.StateData { return r }

// share offers the ranking to TightFitReplicas. The profile's plugins are not known before the first cycle.
func (r *ranking) share(ctx context.Context, state fwk.CycleState) {
	if r == nil || r.index == nil {
		return
	}
	state.Write(rankingKey, r)
	r.checked.Do(func() {
		profile, ok := r.plugin.handle.(interface{ ListPlugins() *config.Plugins })
		if ok && !slices.ContainsFunc(profile.ListPlugins().Score.Enabled, func(p config.Plugin) bool { return p.Name == ReplicasName }) {
			klog.FromContext(ctx).Info("TightFitReplicas does not score, so the preferences of pods count before protectReplicas and packing. "+
				"To add it, pass dropin.WithTightFit() to app.NewSchedulerCommand in place of app.WithPlugin(tightfit.Name, tightfit.New), "+
				"and do not disable it in the profile", "plugin", Name)
		}
	})
}

// NormalizeScore puts the nodes that those fields prefer ahead of the others.
func (r *ranking) NormalizeScore(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes fwk.NodeScoreList) *fwk.Status {
	return changeScores(nodes, func(scores []uint8) error {
		if err := r.limit(state, pod, nodes, scores); err != nil || r.index == nil && len(r.avoided) == 0 && r.domains == nil {
			return err
		}
		return r.apply(ctx, state, pod, nodes, scores, nil)
	})
}

// apply changes the scores of TightFit, or writes those of TightFitReplicas into second. The other slice is nil.
func (r *ranking) apply(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes fwk.NodeScoreList, scores, second []uint8) error {
	index := r.replicaIndex(state)
	replica, facts, err := r.facts(index, state, pod, nodes)
	if err != nil {
		return err
	}
	var question capi.DomainQuestion
	if scores != nil || replica.OnlySpreadsItself {
		if err := r.markAvoided(ctx, state, pod, nodes, facts); err != nil {
			return err
		}
		asker := domains.Asker{Pod: pod}
		if replica.Placed > 0 {
			asker.Replicas = func() (map[string]int32, error) { return index.OnNodes(pod, r.byServices(state, pod)) }
		}
		if question, err = r.askDomains(ctx, state, asker, nodes); err != nil {
			return err
		}
	}
	return capi.PackDomains(question, replica, facts, scores, second)
}

func changeScores(nodes fwk.NodeScoreList, change func([]uint8) error) *fwk.Status {
	scores := make([]uint8, len(nodes))
	for i, node := range nodes {
		scores[i] = uint8(node.Score)
	}
	if err := change(scores); err != nil {
		return fwk.AsStatus(err)
	}
	for i, score := range scores {
		nodes[i].Score = int64(score)
	}
	return nil
}

func (r *ranking) limit(state fwk.CycleState, pod *v1.Pod, nodes fwk.NodeScoreList, scores []uint8) error {
	if len(r.keys) == 0 {
		return nil
	}
	placed, counts, err := r.counter.Count(state, pod, r.keys, nodes)
	if err != nil || placed == 0 {
		return err
	}
	return capi.LimitReplicas(r.percents, placed, counts, scores)
}

// hidesChanges reports whether nodes may change without a new generation, so that no index can be kept.
func (r *ranking) hidesChanges(state fwk.CycleState) bool {
	return r.plugin.untested || release.InPodGroupCycle(state)
}

func (r *ranking) replicaIndex(state fwk.CycleState) *replicas.Index {
	if r.index != nil && r.hidesChanges(state) {
		return &replicas.Index{}
	}
	return r.index
}

func (r *ranking) byServices(state fwk.CycleState, pod *v1.Pod) func() (map[string]int32, error) {
	return func() (map[string]int32, error) { return r.counter.OnNodes(state, pod) }
}

func (r *ranking) cycle(ctx context.Context, state fwk.CycleState, pod *v1.Pod) (*cycle, error) {
	if c := r.plugin.cycleOf(state); c != nil {
		return c, nil
	}
	return r.plugin.newCycle(ctx, state, pod, nil)
}

// facts leaves IsAvoided to markAvoided.
func (r *ranking) facts(index *replicas.Index, state fwk.CycleState, pod *v1.Pod, nodes fwk.NodeScoreList) (replica capi.Replica, facts []capi.ReplicaNode, err error) {
	facts = make([]capi.ReplicaNode, len(nodes))
	if index == nil {
		return replica, facts, nil
	}
	all, err := r.plugin.handle.SnapshotSharedLister().NodeInfos().List()
	if err != nil {
		return replica, nil, fmt.Errorf("listing the nodes: %w", err)
	}
	replica, err = index.Facts(pod, all, r.byServices(state, pod), nodes, facts)
	return replica, facts, err
}

func (r *ranking) markAvoided(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes fwk.NodeScoreList, facts []capi.ReplicaNode) error {
	c, err := r.cycle(ctx, state, pod)
	if err != nil {
		return err
	}
	var columns []int
	for i, resource := range c.by.resources {
		if resource.Scarce && c.podRequest[i] == 0 && slices.Contains(r.avoided, string(resource.Name)) && (!r.plugin.ignoreAbsent || c.largest[i] > 0) {
			columns = append(columns, i)
		}
	}
	if len(columns) == 0 {
		return nil
	}
	snapshot := r.plugin.handle.SnapshotSharedLister().NodeInfos()
	allocatable, allocated := make([]int64, len(c.by.resources)), make([]int64, len(c.by.resources))
	for n, node := range nodes {
		info, err := snapshot.Get(node.Name)
		if err != nil {
			return err
		}
		c.by.resources.readAny(info, allocatable, allocated)
		c.devices.add(info, allocatable, allocated)
		facts[n].IsAvoided = slices.ContainsFunc(columns, func(i int) bool { return allocatable[i] > 0 })
	}
	return nil
}
