// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"
	"fmt"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/otherpods"
)

// replicaLimits lets the library apply replicaLimits, once all nodes have their scores.
type replicaLimits struct {
	counter  *otherpods.ReplicaCounter
	keys     []string
	percents []int32
}

// newReplicaLimits is nil without limits.
func newReplicaLimits(limits []fitargs.ReplicaLimit, handle fwk.Handle) (*replicaLimits, error) {
	if len(limits) == 0 {
		return nil, nil
	}
	counter, err := otherpods.NewReplicaCounter(handle)
	if err != nil {
		return nil, fmt.Errorf("replicaLimits: %w", err)
	}
	r := &replicaLimits{counter: counter}
	for _, limit := range limits {
		r.keys, r.percents = append(r.keys, limit.TopologyKey), append(r.percents, limit.MaxPercent)
	}
	return r, nil
}

// NormalizeScore puts the nodes within the limits ahead of those beyond them.
func (r *replicaLimits) NormalizeScore(_ context.Context, state fwk.CycleState, pod *v1.Pod, nodes fwk.NodeScoreList) *fwk.Status {
	placed, counts, err := r.counter.Count(state, pod, r.keys, nodes)
	if err != nil || placed == 0 {
		return fwk.AsStatus(err)
	}
	scores := make([]uint8, len(nodes))
	for i, node := range nodes {
		scores[i] = uint8(node.Score)
	}
	if err := capi.LimitReplicas(r.percents, placed, counts, scores); err != nil {
		return fwk.AsStatus(err)
	}
	for i, score := range scores {
		nodes[i].Score = int64(score)
	}
	return nil
}
