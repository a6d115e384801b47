// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strings"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/cycle"
	"tightfit.dev/plugins/otherpods"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/timing"
	"tightfit.dev/plugins/tightfit"
)

// nativeProfile has the plugins that tightfit-scheduler --tightfit-cycle=native uses.
const nativeProfile = `{"schedulerName": %q, "percentageOfNodesToScore": %d, "plugins": {
	"multiPoint": {"disabled": [{"name": "PodTopologySpread"}, {"name": "InterPodAffinity"}], "enabled": [{"name": "TightFit"},
		{"name": "TightFitPodTopologySpread", "weight": 2}, {"name": "TightFitInterPodAffinity", "weight": 2}]},
	"score": {"disabled": [{"name": "NodeResourcesFit"}]}, "preFilter": {"enabled": [{"name": "TightFitCycle"}]}}}`

var ours = []upstream.Replacement{{Name: cycle.Name, New: cycle.New}, {Name: tightfit.Name, New: tightfit.New},
	{Name: otherpods.SpreadName, New: otherpods.NewSpread}, {Name: otherpods.AffinityName, New: otherpods.NewAffinity}}

// The kinds of pods to place.
const (
	restarted = "restarted workloads"
	pending   = "pending pods"
	both      = "both"
)

// queue leaves count pods pending: of each ten, nine are from workloads that are taken off their nodes, with their bound
// claims, and one is from those that were pending. It returns the kind of each by name.
func queue(s *scene.Scene, count int) map[string]string {
	random, kinds := rand.New(rand.NewPCG(1, 2)), map[string]string{}
	s.Pending = s.Pending[:min(len(s.Pending), count/10)]
	for _, pod := range s.Pending {
		kinds[pod.Name] = pending
	}
	restarts := map[string]bool{}
	var running []*v1.Pod
	for _, pod := range s.Pods {
		owner := pod.OwnerReferences[0]
		if _, drawn := restarts[owner.Name]; !drawn {
			restarts[owner.Name] = owner.Kind != "DaemonSet" && random.IntN(len(s.Pods)) < 2*count
		}
		if !restarts[owner.Name] || len(s.Pending) == count {
			running = append(running, pod)
			continue
		}
		pod.Spec.NodeName, pod.Status = "", v1.PodStatus{}
		s.Pending, kinds[pod.Name] = append(s.Pending, pod), restarted
	}
	s.Pods = running
	return kinds
}

// tally is about the pods of one kind, in one round.
type tally struct {
	pods, engine, unschedulable int
	microseconds                float64
}

// measure places the pods with a profile. The first cycle is left out, because plugins copy the cluster in it. So is
// garbage collection: with a heap of this size it would fall into some measurements only.
func measure(r *upstream.Rehearsal, profile string, kinds map[string]string) (map[string]*tally, error) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	tallies := map[string]*tally{restarted: {}, pending: {}, both: {}}
	allocated, collected := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}, uint64(0)
	return tallies, r.Place(profile, func(turn upstream.Turn) error {
		first := collected == 0
		if metrics.Read(allocated); first || allocated[0].Value.Uint64() > collected+512<<20 {
			runtime.GC()
			collected = allocated[0].Value.Uint64()
		}
		if first {
			return nil
		}
		for _, t := range []*tally{tallies[kinds[turn.Pod.Name]], tallies[both]} {
			t.pods++
			t.microseconds += float64(turn.Used.Nanoseconds()) / 1e3
			if turn.Node == "" {
				t.unschedulable++
			} else if turn.Evaluated == 1 {
				t.engine++
			}
		}
		return nil
	})
}

// realistic checks the native cycle's decisions on a cluster of bench/make_cluster.py, and then compares its time with
// upstream's.
func (o options) realistic(path string) error {
	s, err := scene.ReadList(path)
	if err != nil {
		return err
	}
	kinds := queue(s, o.queue)
	// The engine remembers kinds of pods, so each round gets a new one. In the check, pods that it leaves to
	// kube-scheduler must see all nodes, too.
	profiles := []string{`{"schedulerName": "default-scheduler"}`, fmt.Sprintf(nativeProfile, "checked", 100)}
	for round := range o.rounds {
		profiles = append(profiles, fmt.Sprintf(nativeProfile, fmt.Sprint("native-", round), 0))
	}
	s.Config = []byte(`{"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "profiles": [` + strings.Join(profiles, ",") + "]}")
	fmt.Printf("%d nodes, %d running pods, %d pods to place\n", len(s.Nodes), len(s.Pods), len(s.Pending))
	r, err := upstream.NewRehearsal(s, ours...)
	if err != nil {
		return err
	}
	defer r.Close()
	if err := r.Place("checked", func(turn upstream.Turn) error { return r.Check(v1.DefaultSchedulerName, turn) }); err != nil {
		return err
	}
	fmt.Println("Each pod goes to one of upstream's best nodes of all, or fits on none.")
	native, sample := map[string][]float64{}, map[string][]float64{}
	var last map[string]*tally
	for round := range o.rounds {
		theirs, err := measure(r, v1.DefaultSchedulerName, kinds)
		if err != nil {
			return err
		}
		if last, err = measure(r, fmt.Sprint("native-", round), kinds); err != nil {
			return err
		}
		for kind, t := range last {
			native[kind] = append(native[kind], t.microseconds/float64(t.pods))
			sample[kind] = append(sample[kind], theirs[kind].microseconds/float64(t.pods))
		}
	}
	fmt.Println("| pods | count | by the engine | unschedulable | upstream with its sample | native cycle | times less |\n|---|---|---|---|---|---|---|")
	for _, kind := range []string{restarted, pending, both} {
		if t := last[kind]; t.pods > 0 {
			fmt.Printf("| %s | %d | %d | %d | %.0f µs | %.0f µs | %.1f |\n", kind, t.pods, t.engine, t.unschedulable,
				timing.Median(sample[kind]), timing.Median(native[kind]), timing.Median(timing.Ratios(sample[kind], native[kind])))
		}
	}
	return nil
}
