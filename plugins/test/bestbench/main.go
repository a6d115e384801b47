// SPDX-License-Identifier: Apache-2.0

// Command bestbench times the choice of the best node, in C++ and in Go, beside upstream's Filter and Score. It first checks
// that all choose the same node. bench/best.sh runs it.
package main

/*
#cgo CXXFLAGS: -std=c++17 -O2 -g0 -I${SRCDIR}/../../../include
#include <stddef.h>
#include <stdint.h>
const char* bench_load(const char* config, const char* manifests, size_t bytes);
int64_t bench_run(const char* what, int calls);
*/
import "C"

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"unsafe"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	apiruntime "k8s.io/apimachinery/pkg/runtime"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/noderesources"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/scoring"
	"tightfit.dev/plugins/test/timing"
)

const (
	nodeCount = 5000
	rounds    = 15
	config    = `{"scoringStrategy": {"type": "MostAllocated"}}`
	// A row has two doubles for each of two resources, three rounded amounts and its precedence.
	rowBytes = 4*8 + 4*2
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func cText(text string) *C.char { return (*C.char)(unsafe.Pointer(unsafe.StringData(text + "\x00"))) }

func amounts(milliCPU, memory int64) v1.ResourceList {
	return v1.ResourceList{"cpu": *resource.NewMilliQuantity(milliCPU, resource.DecimalSI), "memory": *resource.NewQuantity(memory, resource.BinarySI)}
}

func newPod(node string, requests v1.ResourceList) *v1.Pod {
	pod := &v1.Pod{Spec: v1.PodSpec{NodeName: node, Containers: []v1.Container{{Resources: v1.ResourceRequirements{Requests: requests}}}}}
	pod.Kind = "Pod"
	return pod
}

// cluster has equal nodes, so that all tie while they are empty. The full ones are scattered, and the others are partly used.
func cluster(fullPercent int) (nodes []*v1.Node, pods []*v1.Pod, infos []fwk.NodeInfo, objects []any) {
	random := rand.New(rand.NewPCG(1, 2))
	for i := range nodeCount {
		node := &v1.Node{Status: v1.NodeStatus{Allocatable: amounts(15890, 62<<30)}}
		node.Kind, node.Name, node.Status.Allocatable["pods"] = "Node", fmt.Sprintf("pool-general-%05d", i), resource.MustParse("110")
		info := framework.NewNodeInfo()
		info.SetNode(node)
		nodes, infos, objects = append(nodes, node), append(infos, info), append(objects, node)
		if fullPercent == 0 {
			continue
		}
		used := 1 + random.Int64N(12000)
		if random.IntN(100) < fullPercent {
			used = 12400 + random.Int64N(3400)
		}
		pod := newPod(node.Name, amounts(used, 1+random.Int64N(48<<30)))
		info.AddPod(pod)
		pods, objects = append(pods, pod), append(objects, pod)
	}
	return nodes, pods, infos, objects
}

// upstreamBest calls the plugin directly, on one thread and without the framework's costs.
func upstreamBest(fit *noderesources.Fit, pod *v1.Pod, infos []fwk.NodeInfo) scoring.NodeScore {
	ctx, state, best := context.Background(), framework.NewCycleState(), scoring.NodeScore{Score: -1}
	fit.PreFilter(ctx, state, pod, infos)
	fit.PreScore(ctx, state, pod, infos)
	for _, info := range infos {
		if !fit.Filter(ctx, state, pod, info).IsSuccess() {
			continue
		}
		if score, _ := fit.Score(ctx, state, pod, info); score > best.Score {
			best = scoring.NodeScore{Name: info.Node().Name, Score: score}
		}
	}
	return best
}

func measure(fullPercent int) stopwatch {
	nodes, pods, infos, objects := cluster(fullPercent)
	pod := newPod("", amounts(3501, 13_000_000_000))
	args := must(fitargs.Decode(&apiruntime.Unknown{Raw: []byte(config)}))
	fit := must(noderesources.NewFit(context.Background(), args, nil, feature.Features{})).(*noderesources.Fit)
	table := must(must(scoring.Load([]byte(config))).NewTable(nodes, pods))
	manifests := must(json.Marshal(map[string]any{"kind": "List", "items": append(objects, pod)}))
	name := C.GoString(C.bench_load(cText(config), cText(string(manifests)), nodeCount*rowBytes))
	want := upstreamBest(fit, pod, infos)
	for _, what := range []string{"best", "first 10", "rank"} {
		if name != want.Name || int64(C.bench_run(cText(what), 1)) != want.Score || must(table.Best(pod)) != want {
			log.Fatalf("%s: upstream chooses %v, and the library does not", what, want)
		}
	}
	times := stopwatch{}
	for range rounds {
		for what, calls := range map[string]int{"memory": 4000, "scores": 4000, "best": 4000, "first 10": 2000, "rank": 40} {
			times.add(what, calls, func() { C.bench_run(cText(what), C.int(calls)) })
		}
		times.repeat("Go", 2000, func() { must(table.Best(pod)) })
		times.repeat("upstream", 60, func() { upstreamBest(fit, pod, infos) })
	}
	return times
}

func main() {
	var gates struct {
		OfScores float64 `json:"of_scores"`
		Faster   float64 `json:"faster"`
		Replica  float64 `json:"replica"`
		Limits   float64 `json:"limits"`
		NewSize  float64 `json:"new_size"`
		NewTable float64 `json:"new_table"`
	}
	must(0, timing.ReadGates(os.Args[1], "best", &gates))
	fmt.Printf("Kernel %s, %d nodes. Times are multiples of the time to score the table.\n\n", capi.Kernel(), nodeCount)
	fmt.Println("| full nodes | scores, µs | reading the memory | best | first 10 | rank | Best in Go | upstream / best | upstream / Best in Go |")
	fmt.Println("|---|---|---|---|---|---|---|---|---|")
	missed := false
	for _, full := range []int{0, 50, 90} {
		times := measure(full)
		ratio := times.ratio
		fmt.Printf("| %d %% | %.1f |", full, timing.Median(times["scores"]))
		for _, what := range []string{"memory", "best", "first 10", "rank", "Go"} {
			fmt.Printf(" %.2f |", ratio(what, "scores"))
		}
		fmt.Printf(" %.0f | %.0f |\n", ratio("upstream", "best"), ratio("upstream", "Go"))
		if full == 90 && (ratio("best", "scores") > gates.OfScores || ratio("upstream", "best") < gates.Faster) {
			missed = true
		}
	}
	fmt.Printf("\n| Go, %d nodes with %d pods | µs | over | ratio |\n|---|---|---|---|\n", busyNodes, busyPods)
	times := measureCliffs()
	row := func(title, over, under string, bound float64) {
		fmt.Printf("| %s | %.0f | %s | %.2f |\n", title, timing.Median(times[over]), under, times.ratio(over, under))
		missed = missed || times.ratio(over, under) > bound
	}
	row("Best for a replica", "replica", "Best", gates.Replica)
	row("RankReplica, one result", "RankReplica", "Best", gates.Replica)
	row("the same with replicaLimits", "limits", "Best", gates.Limits)
	row("a node of a new size, then Best", "size", "Best", gates.NewSize)
	row(fmt.Sprintf("NewTable with %d workloads, then Best", busyWorkloads), "NewTable", "upstream", gates.NewTable)
	if missed {
		log.Fatal("a gate is missed")
	}
}
