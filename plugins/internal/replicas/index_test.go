// SPDX-License-Identifier: Apache-2.0

package replicas

import (
	"fmt"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	st "k8s.io/kubernetes/pkg/scheduler/testing"

	"tightfit.dev/plugins/internal/capi"
)

func TestIndexForgetsDeletedWorkloadsAndNodes(t *testing.T) {
	var index Index
	wantPlaced := func(pod *v1.Pod, node fwk.NodeInfo, want int32) {
		var both sync.WaitGroup // The scheduler normalizes the scores of the two plugins at the same time.
		for range 2 {
			both.Go(func() {
				facts := make([]capi.ReplicaNode, 1)
				replica, err := index.Facts(pod, []fwk.NodeInfo{node}, nil, fwk.NodeScoreList{{Name: node.Node().Name}}, facts)
				if err != nil || replica.Placed != want || facts[0].OnNode != want {
					t.Errorf("%s: got %+v, %+v, %v; want %d replicas", pod.Name, replica, facts, err, want)
				}
			})
		}
		both.Wait()
	}
	for i := range 100 {
		name := fmt.Sprint("app", i)
		pod := st.MakePod().Name(name).UID(name).Label(appsv1.DefaultDeploymentUniqueLabelKey, "h").
			OwnerReference(name+"-h", appsv1.SchemeGroupVersion.WithKind("ReplicaSet")).Obj()
		node := framework.NewNodeInfo(pod)
		node.SetNode(st.MakeNode().Name(fmt.Sprint("node", i/3)).Obj())
		if wantPlaced(pod, node, 1); i%2 == 0 {
			continue // This pod goes with its node.
		}
		if err := node.RemovePod(klog.Background(), pod); err != nil {
			t.Fatal(err)
		}
		wantPlaced(pod, node, 0)
	}
	if len(index.replicas) != 0 || len(index.deployments) != 0 || len(index.named) != 1 {
		t.Errorf("the index keeps %v, %v and %v", index.replicas, index.deployments, index.named)
	}
}
