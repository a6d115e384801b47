// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/noderesources"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"

	"tightfit.dev/plugins/test/differential/testcluster"
	"tightfit.dev/plugins/test/timing"
	"tightfit.dev/plugins/test/twins"
	"tightfit.dev/plugins/tightfit"
)

// deviceCase compares the score phase of a pod in two clusters or with two plugins, which must give equal scores.
type deviceCase struct {
	name           string
	ours, baseline deviceSetup
	gpus           int     // of the pod
	most           float64 // of the baseline's time
}

type deviceSetup struct {
	source twins.Source
	plugin string
	args   runtime.Object
}

func deviceCases() []deviceCase {
	own := func(source twins.Source, members string) deviceSetup {
		return deviceSetup{source, tightfit.Name, &runtime.Unknown{Raw: []byte(`{"apiVersion":"tightfit.dev/v1alpha1","kind":"TightFitArgs",` + members + "}")}}
	}
	const (
		class  = `"deviceClasses":[{"name":"gpu.nvidia.com","resource":"nvidia.com/gpu"}],`
		pack   = `"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu"},{"name":"memory"},{"name":"nvidia.com/gpu"}]}`
		scarce = `"scarceResources":[{"name":"nvidia.com/gpu"}]`
	)
	plain := fitArgs(config.MostAllocated, 3)
	upstream := deviceSetup{twins.ExtendedResource, noderesources.Name, plain}
	return []deviceCase{
		{"1 GPU by a claim | upstream, extended resource", own(twins.Claims, class+pack), upstream, 1, 1},
		{"1 GPU by an extended resource | upstream", own(twins.ExtendedResource, class+pack), upstream, 1, 1},
		{"no GPU, scarce GPUs | ours without DRA", own(twins.Claims, class+scarce), own(twins.DevicePlugin, scarce), 0, 1.1},
		{"no GPU, NodeResourcesFitArgs | ours without DRA", deviceSetup{twins.ExtendedResource, tightfit.Name, plain}, deviceSetup{twins.DevicePlugin, tightfit.Name, plain}, 0, 1.1},
	}
}

// prepared is a profile with its cluster and the pod to score.
type prepared struct {
	variant
	pod    *v1.Pod
	nodes  []fwk.NodeInfo
	scores []int64
}

func (s deviceSetup) prepare(p program, nodes, gpus int) prepared {
	cluster := twins.New(s.source, 1, nodes, 8)
	pod, claim := cluster.Pod("incoming", 1, gpus)
	if claim != nil {
		cluster.Claims = append(cluster.Claims, claim)
	}
	ctx, cancel := context.WithCancel(p.ctx)
	p.Cleanup(cancel)
	manager, err := twins.Manager(ctx, cluster.DRAObjects()...)
	if err != nil {
		p.Fatal(err)
	}
	factory := tightfit.New
	if s.plugin == noderesources.Name {
		factory = newFit
	}
	snapshot := cache.NewSnapshot(cluster.Pods, cluster.Nodes)
	made := prepared{pod: pod, scores: make([]int64, nodes)}
	made.profile = testcluster.Framework(p, ctx, s.plugin, factory, s.args, snapshot, frameworkruntime.WithSharedDRAManager(manager))
	if made.nodes, err = snapshot.NodeInfos().List(); err != nil {
		p.Fatal(err)
	}
	slices.SortFunc(made.nodes, func(a, b fwk.NodeInfo) int { return strings.Compare(a.Node().Name, b.Node().Name) })
	if err := made.phase(ctx, pod, made.nodes, made.scores); err != nil {
		p.Fatal(err)
	}
	return made
}

// deviceTable prints the CPU time of the score phase on nodes with 8 GPUs, and returns how many cases miss their limit.
func deviceTable(nodes, rounds int) (missed int) {
	fmt.Printf("%d nodes with 8 GPUs each; CPU time of the score phase for a pod\n", nodes)
	fmt.Println("| pod | baseline | baseline, µs | tightfit, µs | of the baseline | gate |\n|---|---|---|---|---|---|")
	for _, c := range deviceCases() {
		p := newProgram()
		pair := []prepared{c.ours.prepare(p, nodes, c.gpus), c.baseline.prepare(p, nodes, c.gpus)}
		if !slices.Equal(pair[0].scores, pair[1].scores) {
			p.Fatal("the scores differ:", c.name)
		}
		perByte, err := collectorCost(func() error { return pair[1].phase(p.ctx, pair[1].pod, pair[1].nodes, pair[1].scores) })
		if err != nil {
			p.Fatal(err)
		}
		times := make([][]float64, 2)
		for range rounds {
			for _, i := range rand.Perm(2) {
				spent, garbage := timed(p, variant.phase, pair[i].variant, pair[i].pod, pair[i].nodes, pair[i].scores, &changer{}, timing.CPU)
				times[i] = append(times[i], (spent+garbage*perByte)/1e3)
			}
		}
		p.close()
		ratio, verdict := timing.Median(timing.Ratios(times[0], times[1])), ""
		if ratio > c.most {
			verdict = fmt.Sprintf("MISSED: at most %g", c.most)
			missed++
		}
		fmt.Printf("| %s | %.0f | %.0f | %.3f | %s |\n", c.name, timing.Median(times[1]), timing.Median(times[0]), ratio, verdict)
	}
	return missed
}
