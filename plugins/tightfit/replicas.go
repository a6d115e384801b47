// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"context"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/replicas"
)

// ReplicasName is the name of the plugin that applies the parts of protectReplicas which count before a pod's preferences.
const ReplicasName = "TightFitReplicas"

// bestScore is the highest score that a plugin may give.
const bestScore = 100

// replicasPlugin gives all nodes the same score, unless TightFit scores with protectReplicas in the same profile.
type replicasPlugin struct{}

var (
	_ fwk.PreScorePlugin = replicasPlugin{}
	_ fwk.ScorePlugin    = replicasPlugin{}
	_ fwk.SignPlugin     = replicasPlugin{}
)

// NewReplicas is the factory of TightFitReplicas, which dropin.WithTightFit registers and enables. It reads no arguments,
// and does not fail. The plugin is safe for concurrent use.
func NewReplicas(context.Context, runtime.Object, fwk.Handle) (fwk.Plugin, error) {
	return replicasPlugin{}, nil
}

func (replicasPlugin) Name() string { return ReplicasName }

func (replicasPlugin) PreScore(_ context.Context, _ fwk.CycleState, pod *v1.Pod, _ []fwk.NodeInfo) *fwk.Status {
	if !replicas.RanksBeforePreferences(pod) {
		return fwk.NewStatus(fwk.Skip)
	}
	return nil
}

// Score leaves the work to NormalizeScore, which sees all nodes.
func (replicasPlugin) Score(context.Context, fwk.CycleState, *v1.Pod, fwk.NodeInfo) (int64, *fwk.Status) {
	return bestScore, nil
}

func (p replicasPlugin) ScoreExtensions() fwk.ScoreExtensions { return p }

func (replicasPlugin) NormalizeScore(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes fwk.NodeScoreList) *fwk.Status {
	shared, _ := state.Read(rankingKey)
	r, protects := shared.(*ranking)
	if !protects || !replicas.RanksBeforePreferences(pod) {
		return nil
	}
	return changeScores(nodes, func(scores []uint8) error {
		return r.apply(ctx, state, pod, nodes, nil, scores)
	})
}

// SignPod adds nothing, because TightFit signs no pod where this plugin makes a difference.
func (replicasPlugin) SignPod(context.Context, *v1.Pod) ([]fwk.SignFragment, *fwk.Status) {
	return nil, nil
}
