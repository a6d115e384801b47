// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
)

// TestReadyMadePolicies checks that each file in configs/policies reaches its goal, also with the native cycle, as the chart
// runs it. Four nodes have 10 cores; two have 30 cores and 3 GPUs.
func TestReadyMadePolicies(t *testing.T) { withEachChoice(t, readyMadePolicies) }

func readyMadePolicies(t *testing.T, by choice) {
	web := func(name string) *v1.Pod { return pod(name, quantities("cpu", "1", "memory", "4Gi")) }
	train := func(name string) *v1.Pod {
		return pod(name, quantities("cpu", "5", "memory", "20Gi", "nvidia.com/gpu", "1"))
	}
	const most = 6 // all nodes
	for name, test := range map[string]struct {
		web, train int
		webNodes   int // at most so many nodes have web pods
		trainNodes int
		mixed      bool // web pods may be beside GPUs
	}{
		"pack-gpus-spread-cpu": {web: 30, train: 3, webNodes: 4, trainNodes: 1},
		"pack-gpus":            {web: 30, train: 3, webNodes: 4, trainNodes: 1},
		"pack-nodes":           {web: 10, webNodes: 2, mixed: true},
		"pack-jobs":            {web: 10, webNodes: 2, mixed: true},
		"best-fit":             {web: 10, webNodes: 1, mixed: true},
		"headroom-80":          {web: 16, webNodes: 3, mixed: true},
	} {
		t.Run(name, func(t *testing.T) {
			emptyAfter(t)
			text, err := os.ReadFile("../../../configs/policies/" + name + ".yaml")
			if err != nil {
				t.Fatal(err)
			}
			_, settings, _ := strings.Cut(string(text), "kind: KubeSchedulerConfiguration\n")
			s := start(t, ours, configuration(settings), by.flags...)
			inAnyOrder(t, append(
				times(4, "cpu", func(name string) *v1.Node { return node(name, quantities("cpu", "10", "memory", "40Gi")) }),
				times(2, "gpu", func(name string) *v1.Node {
					return node(name, quantities("cpu", "30", "memory", "120Gi", "nvidia.com/gpu", "3"))
				})...), createNode)
			awaitNodes(t, s, most)
			inOrder(t, times(test.web, "web", web), createPod)
			inOrder(t, times(test.train, "train", train), createPod)
			nodes := map[string]map[string]int{"web": {}, "train": {}}
			for pod, node := range bindings(t, test.web+test.train) {
				app, _, _ := strings.Cut(pod, "-")
				nodes[app][node]++
				if app == "web" && !test.mixed && strings.HasPrefix(node, "gpu") {
					t.Errorf("%s is on %s", pod, node)
				}
			}
			if len(nodes["web"]) > test.webNodes || len(nodes["train"]) > test.trainNodes {
				t.Errorf("pods are on %v", nodes)
			}
			if strings.Contains(t.Name(), "/native/") { // the other check needs enough nodes for a batch
				by.want(t, s.metrics(t))
			}
		})
	}
}
