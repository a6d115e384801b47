// SPDX-License-Identifier: Apache-2.0

package decisions

import (
	"encoding/json"
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/utils/ptr"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/differential/decisions/engine"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/testcluster"
	"tightfit.dev/plugins/tightfit"
)

const rulesInScene = 9

var (
	labelKeys   = []string{"tier", "example.com/team", "app"}
	labelValues = []string{"batch", "web", ""}
	ownerKinds  = []string{"Job", "ReplicaSet", "Workflow", "job"}
)

// Each rule gives every node one score of its own, so a score tells which rule was chosen.
func TestPluginChoosesTheRuleOfTheCommandLine(t *testing.T) {
	opened, err := engine.Open(built.Decisions(t))
	if err != nil {
		t.Fatal(err)
	}
	byScore := map[int64]int{}
	for seed := range uint64(100) {
		compareRules(t, testcluster.NewRandom(*seedFlag+seed), opened, byScore)
	}
	if len(byScore) != rulesInScene+1 {
		t.Errorf("not every rule was chosen: %v", byScore)
	}
	t.Logf("pods by the score of their rule: %v", byScore)
}

func compareRules(t *testing.T, random *testcluster.Random, opened *engine.Engine, byScore map[int64]int) {
	own := &fitargs.TightFitArgs{ScoringStrategy: constantScore(rulesInScene + 1)}
	own.APIVersion, own.Kind = fitargs.OwnAPIVersion, fitargs.OwnKind
	for i := range int32(rulesInScene) {
		own.Rules = append(own.Rules, fitargs.RuleArgs{PodChoice: randomChoice(random), ScoringStrategy: constantScore(i + 1)})
	}
	args, err := json.Marshal(own)
	if err != nil {
		t.Fatal(err)
	}
	s := &scene.Scene{Config: ownConfig(args)}
	for _, name := range []string{"one", "two"} {
		s.Nodes = append(s.Nodes, &v1.Node{ObjectMeta: metav1.ObjectMeta{Name: name},
			Status: v1.NodeStatus{Allocatable: v1.ResourceList{v1.ResourceCPU: resource.MustParse("100")}}})
	}
	waiting := map[string]*v1.Pod{}
	for i := range 100 {
		pod := randomlyOwnedPod(random, fmt.Sprint("pod-", i))
		s.Pending, waiting[pod.Namespace+"/"+pod.Name] = append(s.Pending, pod), pod
	}
	decisions, err := opened.Decide(s)
	if err != nil || len(decisions) != len(waiting) {
		t.Fatalf("%d decisions: %v\n%s", len(decisions), err, s)
	}

	ctx := testcluster.Context(t)
	snapshot := cache.NewSnapshot(nil, s.Nodes)
	handle := testcluster.Handle(t, ctx, snapshot, &testcluster.DRA{})
	made, err := tightfit.NewWithFeatures(ctx, &runtime.Unknown{Raw: args}, handle, testcluster.Features())
	if err != nil {
		t.Fatal(err)
	}
	plugin := made.(*tightfit.Plugin)
	defer plugin.Close()
	nodes, err := snapshot.NodeInfos().List()
	if err != nil {
		t.Fatal(err)
	}
	for _, decision := range decisions {
		pod, state := waiting[decision.Pod], framework.NewCycleState()
		if status := plugin.PreScore(ctx, state, pod, nodes); !status.IsSuccess() {
			t.Fatal(status)
		}
		score, status := plugin.Score(ctx, state, pod, nodes[0])
		if want := decision.Scores[0].Raw[0]; !status.IsSuccess() || score != want {
			t.Fatalf("%s: got %d (%v), the command line gives %d\n%s", decision.Pod, score, status, want, s)
		}
		byScore[score]++
	}
}

func constantScore(score int32) *fitargs.ScoringStrategy {
	return &fitargs.ScoringStrategy{Type: "RequestedToCapacityRatio", Resources: []fitargs.ResourceArgs{{Name: "cpu"}},
		RequestedToCapacityRatio: &configv1.RequestedToCapacityRatioParam{Shape: []configv1.UtilizationShapePoint{{Score: score}}}}
}

func oneOf[T any](random *testcluster.Random, all ...T) T { return all[random.IntN(len(all))] }

func randomLabels(random *testcluster.Random, most int) map[string]string {
	labels := map[string]string{}
	for range random.IntN(most + 1) {
		labels[oneOf(random, labelKeys...)] = oneOf(random, labelValues...)
	}
	return labels
}

func randomChoice(random *testcluster.Random) fitargs.PodChoice {
	choice := fitargs.PodChoice{Namespace: oneOf(random, "", "", "ci*")}
	if random.IntN(2) == 0 {
		choice.OwnerKind = oneOf(random, ownerKinds...)
	}
	if choice.OwnerKind != "" && random.IntN(2) == 0 {
		return choice
	}
	choice.LabelSelector = &metav1.LabelSelector{MatchLabels: randomLabels(random, 1)}
	for range random.IntN(3) {
		requirement := metav1.LabelSelectorRequirement{Key: oneOf(random, labelKeys...), Operator: oneOf(random,
			metav1.LabelSelectorOpIn, metav1.LabelSelectorOpNotIn, metav1.LabelSelectorOpExists, metav1.LabelSelectorOpDoesNotExist)}
		if requirement.Operator == metav1.LabelSelectorOpIn || requirement.Operator == metav1.LabelSelectorOpNotIn {
			requirement.Values = []string{oneOf(random, labelValues...), oneOf(random, labelValues...)}
		}
		choice.LabelSelector.MatchExpressions = append(choice.LabelSelector.MatchExpressions, requirement)
	}
	return choice
}

// The pod may have an owner that is not its controller, a controller, both or neither.
func randomlyOwnedPod(random *testcluster.Random, name string) *v1.Pod {
	pod := &v1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: oneOf(random, "default", "ci-one"), Labels: randomLabels(random, 3)},
		Spec: v1.PodSpec{Containers: []v1.Container{{Name: "main"}}}}
	for _, controller := range []*bool{oneOf(random, nil, ptr.To(false)), ptr.To(true)} {
		if random.IntN(4) != 0 {
			pod.OwnerReferences = append(pod.OwnerReferences,
				metav1.OwnerReference{APIVersion: "example.com/v1", Kind: oneOf(random, ownerKinds...), Name: "owner", Controller: controller})
		}
	}
	return pod
}
