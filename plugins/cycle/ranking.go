// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"cmp"
	"context"
	"slices"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
)

const (
	scoreVerbosity = 10 // at which kube-scheduler logs its scores
	loggedNodes    = 5  // the chosen node and its runners-up
)

// logRanking says why a node was chosen. The choice keeps no points, so all nodes are scored once more.
func (d *decider) logRanking(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo, chosen string) {
	logger := klog.FromContext(ctx).V(scoreVerbosity)
	if !logger.Enabled() { // --vmodule goes by the name of the file with this check
		return
	}
	var ranking []fwk.NodePluginScores
	if err := d.ask(nodes, func() (err error) {
		ranking, err = d.engine.Points(ctx, state, pod)
		return err
	}); err != nil {
		logger.Info("The native cycle chose a node, but cannot score all nodes", "pod", klog.KObj(pod), "node", chosen, "err", err)
		return
	}
	slices.SortFunc(ranking, func(a, b fwk.NodePluginScores) int {
		return cmp.Or(cmp.Compare(b.TotalScore, a.TotalScore), cmp.Compare(a.Name, b.Name))
	})
	if at := slices.IndexFunc(ranking, func(node fwk.NodePluginScores) bool { return node.Name == chosen }); at > 0 {
		ranking = slices.Concat(ranking[at:at+1], ranking[:at], ranking[at+1:])
	}
	for i, node := range ranking[:min(loggedNodes, len(ranking))] {
		points := make(map[string]int64, len(node.Scores))
		for _, plugin := range node.Scores {
			points[plugin.Name] = plugin.Score
		}
		logger.Info("The native cycle ranked a node for the pod", "pod", klog.KObj(pod), "node", node.Name, "chosen", node.Name == chosen,
			"rank", i+1, "feasibleNodes", len(ranking), "score", node.TotalScore, "points", points)
	}
}
