// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"log"
	"math/rand/v2"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/scoring"
)

const (
	busyNodes     = 2000
	busyPods      = 60000
	busyWorkloads = 5000
)

func busyNode(i int, milliCPU int64) *v1.Node {
	node := &v1.Node{Status: v1.NodeStatus{Allocatable: amounts(milliCPU, 256<<30)}}
	node.Name, node.CreationTimestamp = fmt.Sprintf("pool-general-%05d", i), metav1.Unix(1, 0)
	node.Labels = map[string]string{v1.LabelHostname: node.Name, v1.LabelTopologyZone: fmt.Sprint("zone-", i%3),
		v1.LabelOSStable: "linux", v1.LabelArchStable: "amd64", v1.LabelTopologyRegion: "region", v1.LabelInstanceTypeStable: "large"}
	if node.Status.Allocatable["pods"] = resource.MustParse("110"); i%10 == 9 {
		node.Status.Allocatable["nvidia.com/gpu"] = resource.MustParse("8")
	}
	return node
}

// replica is a pod as an API server returns it. Each workload has other requests.
func replica(workload int, name, node string) *v1.Pod {
	requests := v1.ResourceList{"cpu": resource.MustParse(fmt.Sprint(100+workload%900, "m")), "memory": resource.MustParse(fmt.Sprint(100+workload, "Mi"))}
	pod := newPod(node, requests)
	pod.Namespace, pod.Name, pod.CreationTimestamp = "shop", name, metav1.Unix(1, 0)
	pod.OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", Name: fmt.Sprint("web-", workload), Controller: new(true)}}
	if node != "" {
		pod.Status.ContainerStatuses = []v1.ContainerStatus{{AllocatedResources: requests.DeepCopy(),
			Resources: pod.Spec.Containers[0].Resources.DeepCopy(), State: v1.ContainerState{Running: &v1.ContainerStateRunning{}}}}
	}
	return pod
}

func upstreamTable(nodes []*v1.Node, pods []*v1.Pod) map[string]*framework.NodeInfo {
	infos := map[string]*framework.NodeInfo{}
	for _, node := range nodes {
		infos[node.Name] = framework.NewNodeInfo()
		infos[node.Name].SetNode(node)
	}
	for _, pod := range pods {
		infos[pod.Spec.NodeName].AddPod(pod)
	}
	return infos
}

// measureCliffs times the calls of package scoring that do more than Best, with pack-gpus.
func measureCliffs() stopwatch {
	random := rand.New(rand.NewPCG(3, 4))
	var nodes []*v1.Node
	var pods []*v1.Pod
	for i := range busyNodes {
		nodes = append(nodes, busyNode(i, 32000+16000*int64(i%4)))
	}
	placed := map[string]int{}
	for i := range busyPods {
		pods = append(pods, replica(i%busyWorkloads, fmt.Sprint("pod-", i), nodes[random.IntN(busyNodes)].Name))
		if i%busyWorkloads == 0 {
			placed[pods[i].Spec.NodeName]++
		}
	}
	// The first pod requests a GPU and has no owner, so that no preference slows its Best.
	plain, next := newPod("", amounts(500, 1<<30)), replica(0, "next", "")
	plain.Spec.Containers[0].Resources.Requests["nvidia.com/gpu"] = resource.MustParse("1")
	// A new scorer has converted no pod yet, and the first Best makes the columns.
	newTable := func(policy string) *scoring.Table {
		table := must(must(scoring.LoadFile("configs/policies/"+policy+".yaml")).NewTable(nodes, pods))
		must(table.Best(plain))
		return table
	}
	table, limited := newTable("pack-gpus"), newTable("former/pack-gpus-0.3")
	for name, info := range upstreamTable(nodes, pods) {
		if _, cpu, err := table.Amounts(name, "cpu"); err != nil || cpu != info.Requested.MilliCPU {
			log.Fatalf("upstream has other requests on %s", name)
		}
	}
	size := int64(4000)
	resize := func() {
		size++
		nodes[0].Status.Allocatable["cpu"] = *resource.NewMilliQuantity(size, resource.DecimalSI)
		must(0, table.SetNode(nodes[0]))
	}
	resize()
	want := must(newTable("pack-gpus").RankReplica(next, -1, placed))[0]
	if must(table.Best(next)) != want || must(table.RankReplica(next, 1, placed))[0] != want {
		log.Fatal("the best node is not the first of a new table's whole ranking")
	}
	times := stopwatch{}
	for range 7 {
		times.repeat("Best", 3000, func() { must(table.Best(plain)) })
		times.repeat("replica", 2000, func() { must(table.Best(next)) })
		times.repeat("RankReplica", 2000, func() { must(table.RankReplica(next, 1, placed)) })
		times.repeat("limits", 1000, func() { must(limited.RankReplica(next, 1, placed)) })
		times.repeat("size", 1000, func() { resize(); must(table.Best(plain)) })
		times.repeat("NewTable", 1, func() { newTable("pack-gpus") })
		times.repeat("upstream", 1, func() { upstreamTable(nodes, pods) })
	}
	return times
}
