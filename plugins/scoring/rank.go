// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"cmp"
	"errors"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/library"
)

// ErrNoFit is the error of [Table.Best] for a pod that fits on no node.
var ErrNoFit = errors.New("the pod fits on no node")

// A NodeScore is a node's name and its score for a pod.
type NodeScore struct {
	Name  string
	Score int64
}

// Best returns the node with the highest score among those where the pod fits, or [ErrNoFit]. Of equal nodes the first by name
// wins, whereas kube-scheduler may take any of them. It does not add the pod to the node. To ask where a running pod
// could go, remove it first, or it counts against its own node.
//
// protectReplicas and avoidNodes of TightFitArgs reject no node. They rescale the scores, so that the nodes which they prefer beat
// all others. The replicas are the table's pods that have the pod's namespace and controller. Zones come from the nodes' labels.
func (t *Table) Best(pod *v1.Pod) (NodeScore, error) {
	ranked, err := t.Rank(pod, 1)
	if len(ranked) == 0 {
		return NodeScore{}, cmp.Or(err, ErrNoFit)
	}
	return ranked[0], nil
}

// Rank returns the best n nodes where the pod fits, or all of them if n is negative. The highest score comes first, and equal
// nodes are sorted by name. If the pod fits nowhere, the result is empty and there is no error.
func (t *Table) Rank(pod *v1.Pod, n int) (ranked []NodeScore, err error) {
	err = t.read(pod, func(p *library.Pod) (err error) {
		ranked, err = t.rank(p, n, nil)
		return err
	})
	return ranked, err
}

func (t *Table) rank(pod *library.Pod, n int, replicas []library.RowReplicas) ([]NodeScore, error) {
	if n < 0 || n > len(t.rows) {
		n = len(t.rows)
	}
	ranked := make([]NodeScore, 0, n)
	err := t.columns.Rank(pod, replicas, n, func(row int, score int64) { ranked = append(ranked, NodeScore{t.rows[row].name, score}) })
	return ranked, err
}

// RankReplica is [Table.Rank] for a caller who knows where the pod's other replicas are. replicas has their number on each
// node, by the node's name. Only this method applies replicaLimits, because a scheduler finds their replicas by selectors.
// With replicaLimits, pass no replicas for a pod that has topologySpreadConstraints, because a scheduler does not limit it.
// The error is [ErrNodeNotFound] if replicas names an unknown node.
func (t *Table) RankReplica(pod *v1.Pod, n int, replicas map[string]int) (ranked []NodeScore, err error) {
	err = t.read(pod, func(p *library.Pod) (err error) {
		rows := make([]library.RowReplicas, 0, len(replicas))
		for name, count := range replicas {
			r, err := t.find(name)
			if err != nil {
				return err
			}
			rows = append(rows, library.OnRow(r.index, count))
		}
		ranked, err = t.rank(p, n, rows)
		return err
	})
	return ranked, err
}

// Explain is [Scorer.Explain] for a node of the table, before replicas and avoidNodes count.
// The error is [ErrNodeNotFound] for an unknown node.
func (t *Table) Explain(pod *v1.Pod, nodeName string) (explanation Explanation, err error) {
	err = t.read(pod, func(p *library.Pod) error {
		r, err := t.find(nodeName)
		if err == nil {
			explanation, err = explain(t.scorer.scorer, p, r.node, t.columns)
		}
		return err
	})
	return explanation, err
}
