// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/test/differential/testcluster"
	"tightfit.dev/plugins/tightfit"
)

// The engine, whose code the command line shares, and the plugin each keep the pressure of scarceNodeLabels while pods
// come and go. Their scores must be equal, and the engine must choose a node with the highest.
func TestScarceNodeLabelsScoreAsInThePlugin(t *testing.T) {
	const args = `{"apiVersion": "tightfit.dev/v1alpha1", "kind": "TightFitArgs", "scarceResources": [{"name": "example.com/*"}]%s}`
	with := &runtime.Unknown{Raw: fmt.Appendf(nil, args, `, "scarceNodeLabels": ["model", "topology.kubernetes.io/zone"]`)}
	c := newConfig(t)
	c.Plugins.Score.Enabled = []config.Plugin{{Name: tightfit.Name, Weight: 1}}
	c.Plugins.PreScore.Enabled = c.Plugins.Score.Enabled
	c.Plugins.PreFilter.Enabled, c.Plugins.Filter.Enabled = nil, nil // so that every node is scored
	c.Args[tightfit.Name] = with
	e := newEngine(t, c)

	random := rand.New(rand.NewPCG(1, 2))
	var nodes []*v1.Node
	for i := range 40 {
		node := newNode(i, fmt.Sprint(4+i%5))
		if i%4 > 0 {
			node.Labels["model"] = fmt.Sprint(i % 4)
			node.Status.Allocatable["example.com/gpu"] = resource.MustParse("8")
		}
		nodes = append(nodes, node)
		e.SetNode(uint32(i), node)
	}
	ctx := testcluster.Context(t)
	snapshot := cache.NewSnapshot(nil, nodes)
	handle := testcluster.Handle(t, ctx, snapshot, &testcluster.DRA{})
	scorer := func(args runtime.Object) *tightfit.Plugin {
		made, err := tightfit.NewWithFeatures(ctx, args, handle, testcluster.Features())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { made.(*tightfit.Plugin).Close() })
		return made.(*tightfit.Plugin)
	}
	plugin, plain := scorer(with), scorer(&runtime.Unknown{Raw: fmt.Appendf(nil, args, "")})
	infoAt := func(node uint32) *framework.NodeInfo {
		info, err := snapshot.NodeInfos().Get(nodes[node].Name)
		if err != nil {
			t.Fatal(err)
		}
		return info.(*framework.NodeInfo)
	}
	scores := func(p *tightfit.Plugin, pod *v1.Pod) (all []int64) {
		state := framework.NewCycleState()
		infos, _ := snapshot.NodeInfos().List()
		if status := p.PreScore(ctx, state, pod, infos); !status.IsSuccess() {
			t.Fatal(status)
		}
		for i := range nodes {
			score, status := p.Score(ctx, state, pod, infoAt(uint32(i)))
			if !status.IsSuccess() {
				t.Fatal(status)
			}
			all = append(all, score)
		}
		return all
	}

	const rounds = 400
	pods, places, lowered := make([]*v1.Pod, rounds), make([]uint32, rounds), 0
	for i := range rounds {
		pod := newPod(fmt.Sprint(i), "web")
		pod.UID = types.UID(pod.Name)
		requests := pod.Spec.Containers[0].Resources.Requests
		requests[v1.ResourceCPU] = resource.MustParse(fmt.Sprint(1+random.IntN(3)*400, "m"))
		if random.IntN(3) == 0 {
			requests["example.com/gpu"] = resource.MustParse("1")
		}
		if random.IntN(4) == 0 {
			pod.Spec.NodeSelector = map[string]string{[]string{"model", v1.LabelTopologyZone}[random.IntN(2)]: "any"}
		}
		want := scores(plugin, pod)
		if got, err := e.Scores(t.Context(), nil, pod); err != nil || !slices.Equal(got, want) {
			t.Fatalf("pod %d: the engine has %d (%v), the plugin %d", i, got, err, want)
		}
		decision, err := e.Decide(t.Context(), nil, pod)
		if err != nil || !decision.Found || want[decision.Node] != slices.Max(want) {
			t.Fatalf("pod %d: %+v (%v) with the scores %d", i, decision, err, want)
		}
		if !slices.Equal(want, scores(plain, pod)) {
			lowered++
		}
		pods[i], places[i] = pod, uint32(random.IntN(len(nodes)))
		infoAt(places[i]).AddPod(pod)
		e.AddPod(uint32(i), places[i], infoOf(t, pod))
		if gone := random.IntN(2 * (i + 1)); gone < i && pods[gone] != nil {
			if err := infoAt(places[gone]).RemovePod(klog.Background(), pods[gone]); err != nil {
				t.Fatal(err)
			}
			e.RemovePod(uint32(gone))
			pods[gone] = nil
		}
	}
	if lowered < rounds/2 {
		t.Errorf("the labels changed the scores of only %d pods", lowered)
	}
	if _, status := plugin.SignPod(ctx, newPod("a", "web")); status.IsSuccess() {
		t.Error("the ranking of one pod would be reused for the next")
	}
}
