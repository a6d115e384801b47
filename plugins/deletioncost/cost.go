// SPDX-License-Identifier: Apache-2.0

package deletioncost

import (
	"cmp"
	"hash/fnv"
	"strconv"

	v1 "k8s.io/api/core/v1"
)

// src/simulate/loop/deletion_costs.cpp has the same rule; tests/golden/data/deletion_costs.json holds both to it.
const (
	// All costs are negative, so that a pod stays longer if its application gives it a positive one while it is busy.
	// The range leaves room on both sides for the costs of others.
	highest = -1_000_000
	lowest  = -2_000_000_000

	// A node's cost counts the minutes from 2020 to its creation, so it never has to be written again.
	epoch       = 1_577_836_800
	mostMinutes = 100_000_000
	// Nodes come in batches. Among equal costs a ReplicaSet takes pods from all nodes alike, so the name orders them.
	costsAMinute = 16
)

// placed is where a pod of a ReplicaSet is, and its cost.
type placed struct {
	node, zone string
	cost       int32
}

// on is a pod with the cost of its node, which is lower for a younger one.
func on(node *v1.Node) placed {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(node.Name)) // it never fails
	minutes := min((max(node.CreationTimestamp.Unix(), epoch)-epoch)/60, mostMinutes)
	return placed{node.Name, zoneOf(node), int32(highest - minutes*costsAMinute - int64(hash.Sum32()%costsAMinute))}
}

func zoneOf(node *v1.Node) string {
	return cmp.Or(node.Labels[v1.LabelTopologyZone], node.Labels[v1.LabelFailureDomainBetaZone])
}

// guarded lowers the cost of a pod that has a sibling on its node below that of the dearest sibling on another node, so
// that the last two pods of a ReplicaSet are apart. The same goes for zones, but only once there is a sibling in
// another zone: a ReplicaSet may never get one.
func guarded(pod placed, siblings []placed) int32 {
	var sharesNode, sharesZone, hasOtherZone bool
	var onOtherNode, inOtherZone int32 = lowest, lowest
	for _, other := range siblings {
		if other.node == pod.node {
			sharesNode = true
		} else {
			onOtherNode = max(onOtherNode, other.cost)
		}
		if other.zone == pod.zone {
			sharesZone = true
		} else {
			hasOtherZone, inOtherZone = true, max(inOtherZone, other.cost)
		}
	}
	cost := pod.cost
	if sharesNode {
		cost = min(cost, onOtherNode-1)
	}
	if sharesZone && hasOtherZone {
		cost = min(cost, inOtherZone-1)
	}
	return max(cost, lowest)
}

// costOf is 0 for a pod without a valid cost, as for its ReplicaSet.
func costOf(pod *v1.Pod) int32 {
	text, has := pod.Annotations[v1.PodDeletionCost]
	if !has {
		return 0
	}
	cost, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		return 0
	}
	return int32(cost)
}
