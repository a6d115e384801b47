// SPDX-License-Identifier: Apache-2.0

package decisions

import (
	"encoding/json"
	"flag"
	"fmt"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	configv1 "k8s.io/kube-scheduler/config/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/differential/decisions/engine"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/scorecase"
	"tightfit.dev/plugins/test/differential/testcluster"
	"tightfit.dev/plugins/tightfit"
)

var ownScores = flag.Int("tightfit.own-scores", 100_000, "scores by TightFitArgs to compare, at least")

// TestPluginEqualsTheCommandLine tests the fields that only TightFitArgs has, for which upstream has no
// scores. The scheduler's plugin, with every kernel of the machine, must give the same scores as the command
// line, which uses integers.
func TestPluginEqualsTheCommandLine(t *testing.T) {
	opened, err := engine.Open(built.Decisions(t))
	if err != nil {
		t.Fatal(err)
	}
	kernels, err := capi.Kernels()
	if err != nil {
		t.Fatal(err)
	}
	defer capi.ForceKernel(capi.Kernel())
	compared, scenes := 0, 0
	for ; compared < *ownScores && !t.Failed(); scenes++ {
		random := testcluster.NewRandom(*seedFlag + uint64(scenes))
		compared += compareOwn(t, random, opened, kernels)
	}
	t.Logf("%d scores compared, in %d scenes, by the kernels %v", compared, scenes, kernels)
}

func compareOwn(t *testing.T, random *testcluster.Random, opened *engine.Engine, kernels []string) (compared int) {
	own := randomArgs(random)
	own.ScarceNodeLabels = [][]string{nil, nil, {"disk"}, {"disk", "rack"}}[random.IntN(4)]
	own.IgnoreAbsentResources = random.IntN(2) == 0
	args, err := json.Marshal(own)
	if err != nil {
		t.Fatal(err)
	}
	running, nodes := random.Cluster(2 + random.IntN(200))
	for _, pod := range running {
		pod.Status = v1.PodStatus{} // a kubelet would not write the random one
		requireLabels(random, pod)
	}
	for _, node := range nodes {
		node.Labels = map[string]string{"disk": []string{"ssd", "hdd", ""}[random.IntN(3)]}
		if random.IntN(2) == 0 {
			node.Labels["rack"] = fmt.Sprint(random.IntN(4))
		}
	}
	s := &scene.Scene{Nodes: nodes, Pods: running, Config: ownConfig(args)}
	waiting := map[string]*v1.Pod{}
	for range 10 {
		pod := random.Pod("")
		requireLabels(random, pod)
		pod.Namespace = []string{"default", "ml-one"}[random.IntN(2)]
		if random.IntN(4) == 0 { // no node has it, and no pod before
			device := v1.ResourceList{v1.ResourceName("nvidia.com/" + pod.Name): resource.MustParse("3")}
			pod.Spec.Containers = append(pod.Spec.Containers, v1.Container{Name: "device", Resources: v1.ResourceRequirements{Requests: device, Limits: device}})
		}
		if random.IntN(3) == 0 {
			pod.Annotations = map[string]string{fitargs.StrategyAnnotation: "pack"}
		}
		s.Pending = append(s.Pending, pod)
		waiting[pod.Namespace+"/"+pod.Name] = pod
	}
	decisions, err := opened.Decide(s)
	if err != nil {
		t.Fatalf("%v\n%s", err, s)
	}

	ctx := testcluster.Context(t)
	snapshot := cache.NewSnapshot(running, nodes)
	handle := testcluster.Handle(t, ctx, snapshot, &testcluster.DRA{})
	plugin, err := tightfit.NewWithFeatures(ctx, &runtime.Unknown{Raw: args}, handle, testcluster.Features())
	if err != nil {
		t.Fatal(err)
	}
	defer plugin.(*tightfit.Plugin).Close()
	for _, decision := range decisions {
		if len(decision.Scores) != 1 || len(decision.Feasible) != len(nodes) || strings.Contains(decision.Result, "remembers") {
			t.Fatalf("%s: %s\n%+v\n%s", decision.Pod, decision.Result, decision, s)
		}
		pod := waiting[decision.Pod]
		var infos []fwk.NodeInfo
		var winner fwk.NodeInfo
		for _, name := range decision.Feasible {
			info, err := snapshot.NodeInfos().Get(name)
			if err != nil {
				t.Fatal(err)
			}
			infos = append(infos, info)
			if name == decision.Winner {
				winner = info
			}
		}
		for _, kernel := range kernels {
			if err := capi.ForceKernel(kernel); err != nil {
				t.Fatal(err)
			}
			state := framework.NewCycleState()
			if status := plugin.(*tightfit.Plugin).PreScore(ctx, state, pod, infos); !status.IsSuccess() {
				t.Fatal(status)
			}
			for i, info := range infos {
				score, status := plugin.(*tightfit.Plugin).Score(ctx, state, pod, info)
				if want := decision.Scores[0].Raw[i]; !status.IsSuccess() || score != want {
					t.Fatalf("%s on %s by %s: got %d (%v), the command line gives %d\n%s", decision.Pod, decision.Feasible[i], kernel, score, status, want, s)
				}
				compared++
			}
		}
		if err := scorecase.Place(pod.DeepCopy(), winner); err != nil {
			t.Fatal(err)
		}
	}
	return compared
}

// requireLabels lets some pods require labels, in each way that counts for scarceNodeLabels and in some that do not.
func requireLabels(random *testcluster.Random, pod *v1.Pod) {
	if random.IntN(8) == 0 {
		pod.Spec.NodeSelector = map[string]string{"disk": "ssd"}
	}
	if random.IntN(4) != 0 {
		return
	}
	terms := make([]v1.NodeSelectorTerm, 1+random.IntN(2))
	for i := range terms {
		terms[i].MatchExpressions = []v1.NodeSelectorRequirement{{Key: []string{"disk", "rack"}[random.IntN(2)], Operator: v1.NodeSelectorOpExists}}
		if random.IntN(5) == 0 {
			terms[i].MatchFields = []v1.NodeSelectorRequirement{{Key: "metadata.name", Operator: v1.NodeSelectorOpNotIn, Values: []string{"other"}}}
		}
	}
	pod.Spec.Affinity = &v1.Affinity{NodeAffinity: &v1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &v1.NodeSelector{NodeSelectorTerms: terms}}}
}

// ownConfig has no filter, so that every node is scored.
func ownConfig(args []byte) json.RawMessage {
	return fmt.Appendf(nil, `{"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "percentageOfNodesToScore": 100,
		"profiles": [{"schedulerName": "default-scheduler", "pluginConfig": [{"name": "TightFit", "args": %s}], "plugins": {
			"multiPoint": {"disabled": [{"name": "*"}], "enabled": [{"name": "PrioritySort"}, {"name": "DefaultBinder"}]},
			"preScore": {"enabled": [{"name": "TightFit"}]}, "score": {"enabled": [{"name": "TightFit"}]}}}]}`, args)
}

var (
	names = []string{"cpu", "memory", "ephemeral-storage", "nvidia.com/gpu", "nvidia.com/*", "hugepages-*", "hugepages-2Mi", "example.com/*", "attachable-volumes-csi-disk",
		"*", "c*", "example.com/fpga*", "no.such/device", "pods", "attachable-volumes-*"}
	choices = []fitargs.PodChoice{{Requests: "nvidia.com/*"}, {Annotation: "pack"}, {Namespace: "ml-*", Requests: "example.com/fpga"}, {Namespace: "default"},
		{Requests: "cpu", Namespace: "d*"}, {Requests: "memory", Annotation: "pack"}, {Requests: "ephemeral-storage"}, {Requests: "no.such/device"}, {Requests: "*", Namespace: "ml-one"}, {Requests: "hugepages-*"}}
)

func randomArgs(random *testcluster.Random) *fitargs.TightFitArgs {
	args := &fitargs.TightFitArgs{ScoringStrategy: randomStrategy(random)}
	args.APIVersion, args.Kind = fitargs.OwnAPIVersion, fitargs.OwnKind
	for range random.IntN(3) {
		args.ScarceResources = append(args.ScarceResources, configv1.ResourceSpec{Name: names[2+random.IntN(len(names)-2)], Weight: random.Int64N(101)})
	}
	for _, choice := range choices {
		if random.IntN(6) == 0 {
			args.Rules = append(args.Rules, fitargs.RuleArgs{PodChoice: choice, ScoringStrategy: randomStrategy(random)})
		}
	}
	return args
}

func randomStrategy(random *testcluster.Random) *fitargs.ScoringStrategy {
	types := []string{"LeastAllocated", "MostAllocated", "RequestedToCapacityRatio", "BestFit", "Pairing"}
	strategy := &fitargs.ScoringStrategy{Type: types[random.IntN(2)]}
	for range 1 + random.IntN(6) {
		r := fitargs.ResourceArgs{Name: names[random.IntN(len(names))], Weight: random.Int64N(101), Type: types[random.IntN(len(types))]}
		switch r.Type {
		case "RequestedToCapacityRatio":
			r.Shape = []configv1.UtilizationShapePoint{{Utilization: random.Int32N(50), Score: random.Int32N(11)}, {Utilization: 50 + random.Int32N(51), Score: random.Int32N(11)}}
		case "BestFit":
			if random.IntN(2) == 0 {
				r.LargestNode = resource.NewQuantity(1+random.Int64N(1<<random.IntN(40)), resource.BinarySI)
			}
		case "Pairing":
			if r.Name == "cpu" || r.Name == "memory" {
				r.Type = ""
			}
		}
		strategy.Resources = append(strategy.Resources, r)
	}
	return strategy
}
