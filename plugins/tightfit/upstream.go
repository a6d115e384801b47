// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"
	"sync"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/noderesources"
)

// upstreamCycle is NodeResourcesFit's scoring of one pod. It has its own state, because a profile may also
// score with NodeResourcesFit, with other arguments, and the scheduler's state has only one entry for the
// result of its PreScore.
type upstreamCycle struct {
	once   sync.Once
	state  fwk.CycleState // an empty one, unless it is set before preScore
	nodes  []fwk.NodeInfo
	status *fwk.Status
}

// preScore does NodeResourcesFit's part of PreScore, once.
func (u *upstreamCycle) preScore(ctx context.Context, fit *noderesources.Fit, pod *v1.Pod) *fwk.Status {
	u.once.Do(func() {
		if u.state == nil {
			u.state = framework.NewCycleState()
		}
		u.status = fit.PreScore(ctx, u.state, pod, u.nodes)
	})
	return u.status
}

// score is NodeResourcesFit's score of one node.
func (u *upstreamCycle) score(ctx context.Context, fit *noderesources.Fit, pod *v1.Pod, node fwk.NodeInfo) (int64, *fwk.Status) {
	if status := u.preScore(ctx, fit, pod); !status.IsSuccess() {
		return 0, status
	}
	return fit.Score(ctx, u.state, pod, node)
}
