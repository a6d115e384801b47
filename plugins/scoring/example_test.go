// SPDX-License-Identifier: Apache-2.0

package scoring_test

import (
	"errors"
	"fmt"
	"log"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/scoring"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func newPod(cpu, memory string) *v1.Pod {
	requests := v1.ResourceList{"cpu": resource.MustParse(cpu), "memory": resource.MustParse(memory)}
	return &v1.Pod{Spec: v1.PodSpec{Containers: []v1.Container{{Resources: v1.ResourceRequirements{Requests: requests}}}}}
}

func newNode(name, cpu, memory string) *v1.Node {
	has := v1.ResourceList{"cpu": resource.MustParse(cpu), "memory": resource.MustParse(memory), "pods": resource.MustParse("110")}
	return &v1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: v1.NodeStatus{Allocatable: has}}
}

func ExampleLoad() {
	scorer, err := scoring.Load([]byte("scoringStrategy: {type: MostAllocated}"))
	if err != nil {
		log.Fatal(err)
	}
	q := resource.MustParse
	has := v1.ResourceList{"cpu": q("8"), "memory": q("32Gi"), "pods": q("110")}
	wants := v1.ResourceRequirements{Requests: v1.ResourceList{"cpu": q("2"), "memory": q("8Gi")}}
	node := &v1.Node{Status: v1.NodeStatus{Allocatable: has}}
	pod := &v1.Pod{Spec: v1.PodSpec{Containers: []v1.Container{{Resources: wants}}}}
	fmt.Println(scorer.Fits(pod, node))  // true <nil>
	fmt.Println(scorer.Score(pod, node)) // 25 <nil>

	// Output:
	// true <nil>
	// 25 <nil>
}

func ExampleScorer_Score() {
	scorer := must(scoring.Load([]byte("scoringStrategy: {type: MostAllocated}")))
	pod, node := newPod("2", "8Gi"), newNode("a", "8", "32Gi")
	fmt.Println(must(scorer.Score(pod, node)))
	fmt.Println(must(scorer.Score(pod, node, newPod("4", "16Gi"))))
	// Output:
	// 25
	// 75
}

func ExampleScorer_Explain() {
	scorer := must(scoring.Default())
	explanation := must(scorer.Explain(newPod("6", "8Gi"), newNode("a", "8", "32Gi"), newPod("4", "8Gi")))
	for _, r := range explanation.Insufficient {
		fmt.Println("The pod needs", r.PodRequest, "of", r.Name, "and finds", r.Allocatable-r.NodeRequested)
	}
	// Output: The pod needs 6000 of cpu and finds 4000
}

func ExampleTable_Best() {
	scorer := must(scoring.Load([]byte("scoringStrategy: {type: MostAllocated}")))
	table := must(scorer.NewTable([]*v1.Node{newNode("large", "8", "32Gi"), newNode("small", "4", "16Gi")}, nil))
	pod := newPod("3", "4Gi")
	for {
		best, err := table.Best(pod)
		if err == nil {
			err = table.AddPod(pod, best.Name)
		}
		if err != nil {
			fmt.Println(err)
			break
		}
		fmt.Println(best.Name, best.Score)
	}
	// Output:
	// small 50
	// large 24
	// large 50
	// the pod fits on no node
}

func ExampleStrict() {
	_, err := scoring.Load([]byte(`
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
- pluginConfig:
  - name: NodeResourceFit
    args: {scoringStrategy: {type: MostAllocated}}
`), scoring.Strict())
	if refused, ok := errors.AsType[*scoring.Error](err); ok {
		first := refused.Findings[0]
		fmt.Println(first.Line, first.Field)
		fmt.Println(first.Message)
	}
	// Output:
	// 6 profiles[0].pluginConfig[0].name
	// there is no plugin "NodeResourceFit", the entry has no effect; did you mean "NodeResourcesFit"?
}
