// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

var raceRounds = flag.Int("race-rounds", 0, "how often TestRouting also lets pools grow that two schedulers share")

const (
	poolPods      = 48
	poolPodMilli  = 1000
	poolNodeMilli = 8000
	agentMilli    = 500
	critical      = "system-node-critical"
)

// pool is a set of nodes that arrive one by one while its pods wait.
type pool struct {
	name string
	// The cluster's scheduler places every n-th pod; with 0, none.
	optOutEvery int
	// agents adds a DaemonSet, with this priority and scheduler.
	agents                        bool
	priorityClass, agentScheduler string
	// boots keeps a new node tainted as not ready until its agent, which tolerates that, is bound.
	boots bool
}

// poolOutcome counts nodes.
type poolOutcome struct{ nodes, overfilled, podsBeyondRoom, agentPending int }

func testNodesArrive(t *testing.T) {
	if got := grow(t, pool{name: "routed"}); got != (poolOutcome{nodes: poolPods * poolPodMilli / poolNodeMilli}) {
		t.Errorf("a routed pool: %+v", got)
	}
	// The guide's two remedies for DaemonSets.
	for _, p := range []pool{
		{name: "early-agents", agents: true, boots: true},
		{name: "routed-agents", agents: true, priorityClass: critical, agentScheduler: routedTo},
	} {
		if got := grow(t, p); got != (poolOutcome{nodes: got.nodes}) {
			t.Errorf("%s: %+v", p.name, got)
		}
	}
	for round := range *raceRounds {
		for _, p := range []pool{
			{name: "routed"},
			{name: "half-routed", optOutEvery: 2},
			{name: "routed-with-agents", agents: true},
			{name: "not-routed-with-agents", optOutEvery: 1, agents: true},
			{name: "routed-with-critical-agents", agents: true, priorityClass: critical},
			{name: "not-routed-with-critical-agents", optOutEvery: 1, agents: true, priorityClass: critical},
		} {
			p.name = fmt.Sprint(p.name, "-", round)
			t.Logf("%s: %+v", p.name, grow(t, p))
		}
	}
}

// grow adds nodes until no pod of the pool waits, and removes everything again.
func grow(t *testing.T, p pool) poolOutcome {
	t.Helper()
	labels := map[string]string{"pool": p.name}
	selector := metav1.ListOptions{LabelSelector: "pool=" + p.name}
	if p.agents {
		applyObjects(t, writeFile(t, "agents.yaml", fmt.Sprintf(`{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: %[1]s, namespace: %[2]s},
  spec: {selector: {matchLabels: {agent: %[1]s}}, template: {metadata: {labels: {agent: %[1]s, pool: %[1]s, %[5]s: %[6]s}},
    spec: {nodeSelector: {pool: %[1]s}, priorityClassName: %[3]q, tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}],
    containers: [{name: main, image: none, resources: {requests: {cpu: %[4]dm}}}]}}}}`,
			p.name, namespace, p.priorityClass, agentMilli, optOut, cmp.Or(p.agentScheduler, v1.DefaultSchedulerName))))
	}
	pods := times(poolPods, p.name, func(name string) *v1.Pod { return pod(name, quantities("cpu", fmt.Sprint(poolPodMilli, "m"))) })
	for i, each := range pods {
		each.Labels, each.Spec.NodeSelector = map[string]string{"pool": p.name}, labels
		if p.optOutEvery > 0 && i%p.optOutEvery == 0 {
			each.Labels[optOut] = v1.DefaultSchedulerName
		}
	}
	inAnyOrder(t, pods, createPod)
	state := awaitPool(t, selector, func(s poolState) bool { return s.undecided == 0 })
	for nodes := 0; state.waiting > 0; nodes++ {
		name := fmt.Sprint(p.name, "-", nodes)
		arriving := eightCores(name)
		arriving.Labels["pool"] = p.name
		if p.boots {
			arriving.Spec.Taints = []v1.Taint{{Key: v1.TaintNodeNotReady, Effect: v1.TaintEffectNoSchedule}}
		}
		must(t, createNode(t.Context(), arriving))
		if p.boots {
			awaitPool(t, selector, func(s poolState) bool { return s.requested[name] > 0 })
			awaitEarlierPodsSeen(t, name)
			_, err := client.CoreV1().Nodes().Patch(t.Context(), name, types.MergePatchType, []byte(`{"spec": {"taints": null}}`), metav1.PatchOptions{})
			must(t, err)
		}
		state = awaitPool(t, selector, func(s poolState) bool {
			full := s.requested[name]+poolPodMilli > poolNodeMilli
			return (full || s.waiting == 0) && s.undecided == 0 && (!p.agents || s.agents > nodes)
		})
	}
	outcome := poolOutcome{nodes: len(state.requested), agentPending: state.agentsPending}
	for _, milli := range state.requested {
		if milli > poolNodeMilli {
			outcome.overfilled++
			outcome.podsBeyondRoom += int((milli - poolNodeMilli + poolPodMilli - 1) / poolPodMilli)
		}
	}
	for place, milli := range state.byScheduler {
		if milli > poolNodeMilli {
			t.Errorf("%s: one scheduler has bound %dm", place, milli)
		}
	}
	must(t, client.CoreV1().Nodes().DeleteCollection(t.Context(), metav1.DeleteOptions{}, selector))
	deletePods(t, selector.LabelSelector)
	return outcome
}

// awaitEarlierPodsSeen returns when our scheduler knows all bindings so far: it has then tried a newer pod, and the
// events of pods arrive in order. A node's start takes much longer than that.
func awaitEarlierPodsSeen(t *testing.T, name string) {
	t.Helper()
	marker := pod("after-"+name, quantities("cpu", "1000"))
	marker.Labels = map[string]string{"marker": name}
	must(t, createPod(t.Context(), marker))
	awaitPool(t, metav1.ListOptions{LabelSelector: "marker=" + name}, func(s poolState) bool { return s.undecided == 0 })
	deletePods(t, "marker="+name)
}

type poolState struct {
	// Thousandths of cores by node, and by node and scheduler.
	requested, byScheduler map[string]int64
	// undecided pods have not been tried yet, or are part of a preemption.
	waiting, undecided, agents, agentsPending int
}

func awaitPool(t *testing.T, selector metav1.ListOptions, done func(poolState) bool) (state poolState) {
	t.Helper()
	eventually(t, selector.LabelSelector+" is at rest", func(ctx context.Context) (bool, error) {
		list, err := client.CoreV1().Pods(namespace).List(ctx, selector)
		if err != nil {
			return false, err
		}
		state = poolState{requested: map[string]int64{}, byScheduler: map[string]int64{}}
		for i := range list.Items {
			state.add(&list.Items[i])
		}
		return done(state), nil
	})
	return state
}

func (s *poolState) add(p *v1.Pod) {
	isAgent := p.Labels["agent"] != ""
	if isAgent {
		s.agents++
	}
	if p.Spec.NodeName != "" {
		milli := p.Spec.Containers[0].Resources.Requests.Cpu().MilliValue()
		s.requested[p.Spec.NodeName] += milli
		s.byScheduler[p.Spec.NodeName+" of "+p.Spec.SchedulerName] += milli
		return
	}
	if len(p.Status.Conditions) == 0 || (isAgent && p.Spec.PriorityClassName != "") {
		s.undecided++
	}
	if isAgent {
		s.agentsPending++
	} else {
		s.waiting++
	}
}
