// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// Eight replicas fill two nodes, and two more get a third one. Then Kubernetes' own ReplicaSet controller takes two away.
func TestScaleInEmptiesANode(t *testing.T) {
	liveCluster(t, quickKubelet)
	// These names give the order of creation, too, so it does not matter whether a minute ends meanwhile.
	addNode := func(t *testing.T, name string) {
		t.Helper()
		must(t, createNode(t.Context(), node(name, quantities("cpu", "4", "memory", "16Gi"))))
	}
	addNode(t, "node-1")
	addNode(t, "node-2")
	for _, test := range []struct {
		name, policy, cycle, result string
		annotations                 map[string]string
	}{
		{name: "stock", policy: "pack-nodes", cycle: "off"},
		{name: "costs", policy: "pack-nodes-scale-in", cycle: "off", result: "set"},
		{name: "native", policy: "pack-nodes-scale-in", cycle: "native", result: "set"},
		{name: "own-cost", policy: "pack-nodes-scale-in", cycle: "native", result: "has_cost", annotations: map[string]string{v1.PodDeletionCost: "0"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			text, err := os.ReadFile("../../../configs/policies/" + test.policy + ".yaml")
			must(t, err)
			_, settings, _ := strings.Cut(string(text), "kind: KubeSchedulerConfiguration\n")
			s := start(t, ours, configuration(settings), "--tightfit-cycle="+test.cycle)
			awaitNodes(t, s, 2)
			createSpreadDeployment(t, test.name, test.annotations)
			scaleDeployment(t, test.name, 2)
			scaleDeployment(t, test.name, 8)
			addNode(t, "node-3")
			awaitNodes(t, s, 3)
			forecast := nodesUsedAfter(t, test.policy, fmt.Sprintf("0,default/%[1]s,10\n60,default/%[1]s,8\n", test.name))

			for _, p := range scaleDeployment(t, test.name, 10) {
				cost, has := p.Annotations[v1.PodDeletionCost]
				if has != (test.result != "") || (cost == "0") != (test.result == "has_cost") {
					t.Errorf("%s has the cost %q", p.Name, cost)
				}
			}
			m := s.metrics(t)
			if test.result != "" && m.sum("tightfit_deletion_costs_total", "result", test.result) != 10 {
				t.Errorf("the metric does not count 10 pods as %s", test.result)
			}
			if decided := m.sum("tightfit_cycle_decisions_total"); (decided >= 10) != (test.cycle == "native") {
				t.Errorf("the native cycle has decided %v pods", decided)
			}

			eight := podsByNode(scaleDeployment(t, test.name, 8))
			t.Logf("8 replicas are on %v", eight)
			if (eight["node-3"] == 0) != (test.result == "set") || len(eight) != forecast {
				t.Errorf("that is wrong, or not the %d nodes of the forecast", forecast)
			}
			if test.result == "set" {
				if two := podsByNode(scaleDeployment(t, test.name, 2)); !maps.Equal(two, map[string]int{"node-1": 1, "node-2": 1}) {
					t.Errorf("the last two replicas are on %v", two)
				}
			}
			scaleDeployment(t, test.name, 0)
			must(t, client.CoreV1().Nodes().Delete(t.Context(), "node-3", metav1.DeleteOptions{}))
		})
	}
}

// createSpreadDeployment makes one without replicas, whose pods take a core each and are spread over the nodes.
func createSpreadDeployment(t *testing.T, name string, annotations map[string]string) {
	t.Helper()
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{"app": name}}
	spec := pod("", quantities("cpu", "1", "memory", "1Gi")).Spec
	spec.TopologySpreadConstraints = []v1.TopologySpreadConstraint{
		{MaxSkew: 1, TopologyKey: v1.LabelHostname, WhenUnsatisfiable: v1.DoNotSchedule, LabelSelector: selector}}
	_, err := client.AppsV1().Deployments("default").Create(t.Context(), &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: appsv1.DeploymentSpec{Replicas: ptr.To[int32](0), Selector: selector,
			Template: v1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: selector.MatchLabels, Annotations: annotations}, Spec: spec}},
	}, metav1.CreateOptions{})
	must(t, err)
}

// scaleDeployment returns all pods of the namespace, once there are so many and they run.
func scaleDeployment(t *testing.T, name string, replicas int) (pods []v1.Pod) {
	t.Helper()
	_, err := client.AppsV1().Deployments("default").Patch(t.Context(), name, types.MergePatchType,
		fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas), metav1.PatchOptions{})
	must(t, err)
	eventually(t, fmt.Sprint(replicas, " replicas"), func(ctx context.Context) (bool, error) {
		// The controller deletes pods first that it does not see Ready.
		deployment, err := client.AppsV1().Deployments("default").Get(ctx, name, metav1.GetOptions{})
		if err != nil || int(deployment.Status.ReadyReplicas) != replicas {
			return false, err
		}
		list, err := client.CoreV1().Pods("default").List(ctx, metav1.ListOptions{})
		if err != nil {
			return false, err
		}
		pods = list.Items
		return len(pods) == replicas && !slices.ContainsFunc(pods, func(p v1.Pod) bool { return p.DeletionTimestamp != nil }), nil
	})
	return pods
}

func podsByNode(pods []v1.Pod) map[string]int {
	counts := map[string]int{}
	for _, p := range pods {
		counts[p.Spec.NodeName]++
	}
	return counts
}

// nodesUsedAfter asks `tightfit simulate` about these rows of a trace.
func nodesUsedAfter(t *testing.T, policy, rows string) int {
	t.Helper()
	words := []string{"simulate", "--assume-complete", "-o", "json", "-c", policy, "--trace", writeFile(t, "trace.csv", "time,workload,replicas\n"+rows)}
	for _, list := range []string{"nodes", "pods"} {
		text, err := client.CoreV1().RESTClient().Get().Resource(list).SetHeader("Accept", "application/json").DoRaw(t.Context())
		must(t, err)
		words = append(words, "-f", writeFile(t, list+".json", string(text)))
	}
	out, err := exec.CommandContext(t.Context(), commandLine(t), words...).Output()
	if err != nil {
		t.Fatalf("tightfit %v: %v %s", words, err, stderrOf(err))
	}
	var answer struct {
		Steps []struct{ Measures struct{ NodesUsed int } }
	}
	must(t, json.Unmarshal(out, &answer))
	return answer.Steps[len(answer.Steps)-1].Measures.NodesUsed
}
