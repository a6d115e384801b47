// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The update of a DaemonSet frees room for a moment, which routed pods that wait would take. The guide's remedy is to
// let our scheduler place the DaemonSet's pods too.
func testDaemonSetIsUpdated(t *testing.T) {
	if overfilled := updateAgents(t, "update", routedTo); overfilled != 0 {
		t.Errorf("%d nodes are beyond their room", overfilled)
	}
	for round := range *raceRounds {
		t.Logf("without the remedy: %d nodes are beyond their room", updateAgents(t, fmt.Sprint("update-", round), v1.DefaultSchedulerName))
	}
}

// updateAgents restarts a DaemonSet on full nodes for which pods wait, and returns how many nodes are overfilled then.
func updateAgents(t *testing.T, name, agentScheduler string) (overfilled int) {
	t.Helper()
	const nodes, podsOfNode = 6, poolNodeMilli/poolPodMilli - 1
	labels, selector := map[string]string{"pool": name}, metav1.ListOptions{LabelSelector: "pool=" + name}
	inOrder(t, times(nodes, name, func(each string) *v1.Node {
		made := eightCores(each)
		made.Labels["pool"] = name
		return made
	}), createNode)
	applyObjects(t, writeFile(t, "agents.yaml", fmt.Sprintf(`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: %[1]s, namespace: %[2]s},
  spec: {selector: {matchLabels: {agent: %[1]s}}, template: {metadata: {labels: {agent: %[1]s, pool: %[1]s, %[6]s: %[4]s}},
    spec: {nodeSelector: {pool: %[1]s}, priorityClassName: %[3]s, containers: [{name: main, image: none, resources: {requests: {cpu: %[5]dm}}}]}}}}`,
		name, namespace, critical, agentScheduler, poolPodMilli, optOut)))
	awaitPool(t, selector, func(s poolState) bool { return s.agents == nodes && s.undecided == 0 })
	inAnyOrder(t, times(nodes*(podsOfNode+2), name, func(each string) *v1.Pod {
		p := pod(each, quantities("cpu", fmt.Sprint(poolPodMilli, "m")))
		p.Labels, p.Spec.NodeSelector = labels, labels
		return p
	}), createPod)
	awaitPool(t, selector, func(s poolState) bool { return s.waiting == 2*nodes && s.undecided == 0 })

	useKubectl(t)
	for _, verb := range []string{"restart", "status"} {
		output(t, "kubectl", "rollout", verb, "daemonset/"+name, "-n", namespace)
	}
	for _, milli := range awaitPool(t, selector, func(s poolState) bool { return s.undecided == 0 }).requested {
		if milli > poolNodeMilli {
			overfilled++
		}
	}
	must(t, client.CoreV1().Nodes().DeleteCollection(t.Context(), metav1.DeleteOptions{}, selector))
	deletePods(t, selector.LabelSelector)
	return overfilled
}
