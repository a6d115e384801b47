// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	st "k8s.io/kubernetes/pkg/scheduler/testing"
)

// Nobody asks for the group of a job again once it has ended, so the group would keep its pods from being collected.
func TestGroupsLetGoOfDeletedPods(t *testing.T) {
	const jobs, podsAJob = 200, 50
	node := framework.NewNodeInfo()
	node.SetNode(st.MakeNode().Name("node").Obj())
	var x index
	ask := func(job string) *group {
		x.follow(framework.NewCycleState(), []fwk.NodeInfo{node})
		return x.group(job, func(pod *v1.Pod) bool { return pod.Labels["job"] == job })
	}
	inUse := ask("in use")
	for job := range jobs {
		var pods []*v1.Pod
		for i := range podsAJob {
			name := fmt.Sprint(job, "-", i)
			pods = append(pods, st.MakePod().Name(name).UID(name).Label("job", fmt.Sprint(job)).Label("index", fmt.Sprint(i)).Obj())
			node.AddPod(pods[i])
		}
		if got := ask(fmt.Sprint(job)).count("")[""]; got != podsAJob {
			t.Fatalf("job %d has %d pods", job, got)
		}
		for _, pod := range pods {
			if err := node.RemovePod(klog.Background(), pod); err != nil {
				t.Fatal(err)
			}
		}
		if ask("in use") != inUse {
			t.Fatal("a group that is in use was dropped")
		}
		kept, nodes := sets.New[fwk.PodInfo](), 0
		for _, g := range x.groups.byKey {
			nodes += len(g.list)
			for _, each := range g.list {
				kept.Insert(each.GetPods()...)
			}
		}
		if len(kept) > 2*(leastSweep+podsAJob) || nodes != x.groups.nodes {
			t.Fatalf("after job %d, groups keep %d deleted pods, on %d nodes that are counted as %d", job, len(kept), nodes, x.groups.nodes)
		}
	}
}
