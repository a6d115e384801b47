// SPDX-License-Identifier: Apache-2.0

// This program scores the two nodes of the Kubernetes page "Resource Bin Packing".
package main

import (
	"fmt"
	"log"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"tightfit.dev/plugins/scoring"
)

func main() {
	scorer := must(scoring.LoadFile("bin-packing.yaml", scoring.Strict()))
	amounts := func(foo, memory, cpu string) v1.ResourceList {
		q := resource.MustParse
		return v1.ResourceList{"intel.com/foo": q(foo), "memory": q(memory), "cpu": q(cpu)}
	}
	pod := func(foo, memory, cpu string) *v1.Pod {
		wants := v1.ResourceRequirements{Requests: amounts(foo, memory, cpu)}
		return &v1.Pod{Spec: v1.PodSpec{Containers: []v1.Container{{Resources: wants}}}}
	}
	node := func(foo, memory, cpu string) *v1.Node {
		has := amounts(foo, memory, cpu)
		has["pods"] = resource.MustParse("110")
		return &v1.Node{Status: v1.NodeStatus{Allocatable: has}}
	}
	one, two := node("4", "1Gi", "8"), node("8", "1Gi", "8")
	fmt.Println(must(scorer.Score(pod("2", "256Mi", "2"), one, pod("1", "256Mi", "1"))))
	fmt.Println(must(scorer.Score(pod("2", "256Mi", "2"), two, pod("2", "512Mi", "6"))))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
