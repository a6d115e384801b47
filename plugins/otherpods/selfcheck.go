// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"context"
	"fmt"
	"reflect"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	schedulermetrics "k8s.io/kubernetes/pkg/scheduler/metrics"
)

// checkState turns the index off unless counts.go can write the in-tree plugin's private state. A patch release or a
// fork may rename a field, or add one that depends on the counts, and the compiler would not notice.
func (p *Spread) checkState(ctx context.Context, upstream inTree) {
	if p.pods.off != "" {
		return
	}
	if err := p.compareStates(ctx, upstream); err != nil {
		p.pods.off = reasonState
		klog.FromContext(ctx).Error(err, "PodTopologySpread's state is not as expected, so it counts all pods itself", "plugin", SpreadName)
	}
}

// compareStates lets the in-tree plugin count the pods of a small cluster, and demands the same state when it sees no
// pod and we fill in the numbers.
func (p *Spread) compareStates(ctx context.Context, upstream inTree) (err error) {
	defer func() {
		p.pods.shown = nil
		if cause := recover(); cause != nil {
			err = fmt.Errorf("writing the counts: %v", cause)
		}
	}()
	schedulermetrics.Register() // the plugin needs them; a scheduler has done this already
	perZone := map[string]int{"a": 2, "b": 1, "c": 3}
	pod, nodes := sampleCluster(perZone)
	prepare := func(filtered, shown []fwk.NodeInfo) fwk.CycleState {
		state := framework.NewCycleState()
		p.pods.shown = shown
		// A call that fails stores nothing, which is noticed below.
		upstream.PreFilter(ctx, state, pod, filtered)
		upstream.PreScore(ctx, state, pod, nodes)
		return state
	}
	counted, filled := prepare(nodes, nodes), prepare(nil, []fwk.NodeInfo{emptyNode{nodes[0]}})
	for key, fill := range map[fwk.StateKey]func(*counts){
		hardCounts: func(c *counts) { c.fillHard(0, map[string]bool{"a": true, "b": true, "c": true}, perZone) },
		softCounts: func(c *counts) {
			for i, constraint := range c.constraints {
				if countsPods(constraint.selector) {
					c.fillSoft(i, perZone)
				}
			}
		},
	} {
		found := countsIn(filled, key)
		if found == nil {
			return fmt.Errorf("%s lacks a field", key)
		}
		fill(found)
		got, _ := filled.Read(key)
		if want, _ := counted.Read(key); !reflect.DeepEqual(got, want) {
			return fmt.Errorf("%s is %+v, want %+v", key, got, want)
		}
	}
	return nil
}

// sampleCluster has one node in each zone, with that many replicas, and one more replica that is spread over zones,
// also by the empty selector.
func sampleCluster(perZone map[string]int) (pod *v1.Pod, nodes []fwk.NodeInfo) {
	pod = &v1.Pod{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "sample"}}}
	for _, action := range []v1.UnsatisfiableConstraintAction{v1.DoNotSchedule, v1.ScheduleAnyway} {
		pod.Spec.TopologySpreadConstraints = append(pod.Spec.TopologySpreadConstraints, v1.TopologySpreadConstraint{
			MaxSkew: 1, TopologyKey: v1.LabelTopologyZone, WhenUnsatisfiable: action, LabelSelector: &metav1.LabelSelector{MatchLabels: pod.Labels}})
	}
	pod.Spec.TopologySpreadConstraints = append(pod.Spec.TopologySpreadConstraints, v1.TopologySpreadConstraint{
		MaxSkew: 1, TopologyKey: v1.LabelTopologyZone, WhenUnsatisfiable: v1.ScheduleAnyway, LabelSelector: &metav1.LabelSelector{}})
	for zone, replicas := range perZone {
		node := framework.NewNodeInfo()
		node.SetNode(&v1.Node{ObjectMeta: metav1.ObjectMeta{Name: zone, Labels: map[string]string{v1.LabelTopologyZone: zone}}})
		for range replicas {
			node.AddPod(pod)
		}
		nodes = append(nodes, node)
	}
	return pod, nodes
}
