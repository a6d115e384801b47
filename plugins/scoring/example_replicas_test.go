// SPDX-License-Identifier: Apache-2.0

package scoring_test

import (
	"fmt"
	"log"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/scoring"
)

// This program places four replicas with the policy best-fit. They are packed, but no node or zone gets a majority.
func Example() {
	scorer, err := scoring.Load([]byte(`{"apiVersion": "tightfit.dev/v1alpha1", "kind": "TightFitArgs", "policy": "best-fit"}`))
	if err != nil {
		log.Fatal(err)
	}
	q := resource.MustParse
	var nodes []*v1.Node
	for name, zone := range map[string]string{"a1": "a", "a2": "a", "b1": "b", "b2": "b"} {
		nodes = append(nodes, &v1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{v1.LabelTopologyZone: zone}},
			Status:     v1.NodeStatus{Allocatable: v1.ResourceList{"cpu": q("8"), "memory": q("32Gi"), "pods": q("110")}},
		})
	}
	table, err := scorer.NewTable(nodes, nil)
	if err != nil {
		log.Fatal(err)
	}
	wants := v1.ResourceRequirements{Requests: v1.ResourceList{"cpu": q("1"), "memory": q("4Gi")}}
	pod := &v1.Pod{Spec: v1.PodSpec{Containers: []v1.Container{{Resources: wants}}}}
	pod.OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", Name: "web", Controller: new(true)}}
	if parts, err := table.LeftOut(pod); err != nil || parts&scoring.Replicas != 0 {
		log.Fatal("the table cannot find this pod's replicas")
	}
	for range 4 {
		best, err := table.Best(pod)
		if err == nil {
			err = table.AddPod(pod, best.Name)
		}
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(best.Name)
	}
	// Output:
	// a1
	// b1
	// a2
	// b1
}
