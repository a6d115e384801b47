// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestPackingCountsNodesLargePodsAndDeployments(t *testing.T) {
	pod := func(owner, node string) (made v1.Pod) {
		made.Spec.NodeName = node
		made.OwnerReferences = []metav1.OwnerReference{{Kind: map[string]string{"c": "StatefulSet"}[owner], Name: owner, Controller: new(owner != "")}}
		return made
	}
	pods := []v1.Pod{pod("a", "one"), pod("a", "one"), pod("b", "one"), pod("b", "two"), pod("", "three"), pod("", ""),
		pod("c", "one"), pod("c", "one"), pod("c", "two")}
	if got := packingOf(pods); got != (packing{nodesUsed: 2, largePodsPending: 1, onOneNode: 1, quorums: 1}) {
		t.Errorf("%+v", got)
	}
}
