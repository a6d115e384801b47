// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"testing"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	st "k8s.io/kubernetes/pkg/scheduler/testing"

	"tightfit.dev/plugins/fitargs"
)

func TestInstancesWithoutAHandleShareNoCycle(t *testing.T) {
	small := st.MakePod().Req(map[v1.ResourceName]string{"cpu": "1", "memory": "1Gi"}).Obj()
	info := framework.NewNodeInfo()
	info.SetNode(st.MakeNode().Capacity(map[v1.ResourceName]string{"cpu": "10", "memory": "10Gi"}).Obj())
	wanted := map[*Plugin]int64{}
	for strategy, score := range map[string]int64{"LeastAllocated": 90, "MostAllocated": 10} {
		made, err := New(t.Context(), &fitargs.TightFitArgs{ScoringStrategy: &fitargs.ScoringStrategy{Type: strategy}}, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer made.(*Plugin).Close()
		wanted[made.(*Plugin)] = score
	}
	state := framework.NewCycleState()
	for first := range wanted {
		if status := first.PreScore(t.Context(), state, small, []fwk.NodeInfo{info}); !status.IsSuccess() {
			t.Fatal(status)
		}
		for p, want := range wanted {
			for _, in := range []fwk.CycleState{state, state.Clone(), nil} {
				if got, status := p.Score(t.Context(), in, small, info); got != want || !status.IsSuccess() {
					t.Errorf("got %d and %v, want %d", got, status, want)
				}
			}
		}
	}
}

func TestReplicaLimitsNeedAHandle(t *testing.T) {
	limits := []fitargs.ReplicaLimit{{TopologyKey: v1.LabelHostname, MaxPercent: 50}}
	if _, err := New(t.Context(), &fitargs.TightFitArgs{ReplicaLimits: limits}, nil); err == nil {
		t.Error("the limits were accepted")
	}
}
