// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/capi"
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
		ranked, err = t.rank(p, n)
		return err
	})
	return ranked, err
}

func (t *Table) rank(pod *library.Pod, n int) ([]NodeScore, error) {
	if n < 0 || n > len(t.rows) {
		n = len(t.rows)
	}
	ranked := make([]NodeScore, 0, n)
	err := t.columns.Rank(pod, n, func(row int, score int64) { ranked = append(ranked, NodeScore{t.rows[row].name, score}) })
	return ranked, err
}

// RankReplica is [Table.Rank] with protectReplicas, avoidNodes and replicaLimits of TightFitArgs. No other method applies
// these fields. replicas has the number of the workload's other pods on each node, by the node's name. Zones come from the
// nodes' labels, and the kind of the pod's controller tells whether the workload is stateful.
//
// These fields reject no node. They rescale the scores, so that the nodes which they prefer beat all others.
// The error is [ErrNodeNotFound] if replicas names an unknown node.
func (t *Table) RankReplica(pod *v1.Pod, n int, replicas map[string]int) (ranked []NodeScore, err error) {
	err = t.read(pod, func(p *library.Pod) (err error) {
		if ranked, err = t.rank(p, -1); err != nil {
			return err
		}
		return t.limit(p, ranked, replicas)
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(ranked, func(a, b NodeScore) int { return cmp.Or(cmp.Compare(b.Score, a.Score), cmp.Compare(a.Name, b.Name)) })
	if n >= 0 && n < len(ranked) {
		ranked = ranked[:n]
	}
	return ranked, nil
}

// limit counts the replicas in each node's topology domains, and lets the library change the scores.
func (t *Table) limit(pod *library.Pod, ranked []NodeScore, replicas map[string]int) error {
	var all capi.Replica
	for name, count := range replicas {
		if _, err := t.find(name); err != nil {
			return err
		}
		if count < 0 || count > math.MaxInt32-int(all.Placed) {
			return fmt.Errorf("the number of replicas on node %q is out of range", name)
		}
		all.Placed += int32(count)
		if count == 1 {
			all.LoneNodes++
		}
	}
	countBy := func(key string) (counts []int32) {
		domainOf := func(name string) string {
			if key == v1.LabelHostname {
				return name
			}
			return t.named[name].labels[key]
		}
		inDomain := map[string]int32{}
		for name, count := range replicas {
			inDomain[domainOf(name)] += int32(count)
		}
		for _, node := range ranked {
			counts = append(counts, inDomain[domainOf(node.Name)])
		}
		return counts
	}
	onNode, inZone := countBy(v1.LabelHostname), countBy(v1.LabelTopologyZone)
	scores, nodes, facts := make([]uint8, len(ranked)), make([]*library.Node, len(ranked)), make([]capi.ReplicaNode, len(ranked))
	for i, node := range ranked {
		scores[i], nodes[i] = uint8(node.Score), t.named[node.Name].node
		facts[i] = capi.ReplicaNode{OnNode: onNode[i], InZone: inZone[i]}
	}
	keys, maxPercents := t.ofCluster.ReplicaLimits()
	var counts []int32
	for _, key := range keys {
		counts = append(counts, countBy(key)...)
	}
	if err := capi.LimitReplicas(maxPercents, all.Placed, counts, scores); err != nil {
		return err
	}
	err := t.ofCluster.RankReplica(pod, all, nodes, facts, scores)
	for i, score := range scores {
		ranked[i].Score = int64(score)
	}
	return err
}

// Explain is [Scorer.Explain] for a node of the table. The error is [ErrNodeNotFound] for an unknown node.
func (t *Table) Explain(pod *v1.Pod, nodeName string) (explanation Explanation, err error) {
	err = t.read(pod, func(p *library.Pod) error {
		r, err := t.find(nodeName)
		if err == nil {
			explanation, err = explain(t.ofCluster, p, r.node)
		}
		return err
	})
	return explanation, err
}
