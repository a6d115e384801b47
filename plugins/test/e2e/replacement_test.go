// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/controlplane/controllers"
	"tightfit.dev/plugins/internal/controlplane/kubectl"
)

// chartNamespace is where the chart is installed: not beside the cluster's Lease.
const chartNamespace = "tightfit"

func TestReplacementFromAnotherNamespace(t *testing.T) {
	liveCluster(t, controllers.Options{})
	nodes := times(2, "control", func(name string) *v1.Node {
		n := node(name, quantities("cpu", "4", "memory", "8Gi"))
		n.Labels["node-role.kubernetes.io/control-plane"] = ""
		return n
	})
	inOrder(t, nodes, createNode)
	theirs := startStaticPod(t, inTree, kubeadmHost(t))
	config := installChart(t, "replacement.yaml")
	if strings.Contains(config, "percentageOfNodesToScore: 100") {
		t.Error("the replacement scores all nodes")
	}
	if replicas := awaitReplicas(t, v1.PodRunning, 2); replicas[0].Spec.NodeName == replicas[1].Spec.NodeName {
		t.Error("both replicas are on one node")
	}

	own := start(t, ours, config)
	small := func(name string) *v1.Pod { return pod(name, quantities("cpu", "10m")) }
	inAnyOrder(t, times(50, "before", small), createPod)
	bindings(t, 50)
	if m := own.metrics(t); m.sum("leader_election_master_status") != 0 || m.sum("scheduler_schedule_attempts_total") != 0 {
		t.Error("it is active beside the cluster's scheduler")
	}
	theirs.stop()
	inAnyOrder(t, times(5, "after", small), createPod)
	bindings(t, 55)
	own.stop()

	// No scheduler places the first replica's successor, so the budget must keep the second.
	drainer := kubectl.Drainer(t.Context(), client, patience)
	drainer.Force = true
	must(t, kubectl.Drain(drainer, nodes[1].Name))
	last := awaitReplicas(t, v1.PodRunning, 1)[0]
	if err := drainer.EvictPod(last, policyv1.SchemeGroupVersion); !apierrors.IsTooManyRequests(err) {
		t.Errorf("eviction of the last replica: %v, want a refusal", err)
	}

	must(t, drainer.DeletePod(last))
	awaitReplicas(t, v1.PodRunning, 0)
	followPage(t, "docs/deploy.md", "nodeName: NODE", "NODE", nodes[0].Name)
	awaitReplicas(t, v1.PodRunning, 2)
	followPage(t, "docs/deploy.md", "nodeName: null")
	awaitReplicas(t, v1.PodPending, 1) // left to the scheduler again, while the pinned ones run
	awaitReplicas(t, v1.PodRunning, 2)
}

func awaitReplicas(t *testing.T, phase v1.PodPhase, count int) (pods []v1.Pod) {
	t.Helper()
	eventually(t, fmt.Sprintf("%d replicas are %s", count, phase), func(ctx context.Context) (bool, error) {
		list, err := client.CoreV1().Pods(chartNamespace).List(ctx, metav1.ListOptions{FieldSelector: "status.phase=" + string(phase)})
		if err != nil {
			return false, err
		}
		pods = list.Items
		return len(pods) == count, nil
	})
	return pods
}
