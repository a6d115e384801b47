// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"maps"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/util/sets"
	fwk "k8s.io/kube-scheduler/framework"
)

// podLabel is a label that a pod must have to match a term. The empty key stands for terms that need none.
type podLabel struct {
	key, value string
	byHostname bool // the term's topology key is the hostname
}

// antiAffinityNodes has the nodes whose pods have required anti-affinity, by the labels that their terms need. The
// in-tree plugin matches each new pod with all such terms of the cluster.
type antiAffinityNodes map[podLabel]sets.Set[fwk.NodeInfo]

// add files a node, and returns under which labels.
func (all antiAffinityNodes) add(node fwk.NodeInfo) (filed []podLabel) {
	for _, pod := range node.GetPodsWithRequiredAntiAffinity() {
		for _, term := range pod.GetRequiredAntiAffinityTerms() {
			filed = append(filed, neededLabels(term.Selector, term.TopologyKey == v1.LabelHostname)...)
		}
	}
	for _, label := range filed {
		if all[label] == nil {
			all[label] = sets.New[fwk.NodeInfo]()
		}
		all[label].Insert(node)
	}
	return filed
}

func (all antiAffinityNodes) remove(node fwk.NodeInfo, filed []podLabel) {
	for _, label := range filed {
		if delete(all[label], node); len(all[label]) == 0 {
			delete(all, label)
		}
	}
}

// neededLabels returns labels of which a pod that matches has one.
func neededLabels(selector labels.Selector, byHostname bool) (needed []podLabel) {
	requirements, _ := selector.Requirements()
	for _, requirement := range requirements {
		if operator := requirement.Operator(); operator == selection.Equals || operator == selection.In {
			for _, value := range requirement.ValuesUnsorted() {
				needed = append(needed, podLabel{requirement.Key(), value, byHostname})
			}
			return needed
		}
	}
	return []podLabel{{byHostname: byHostname}}
}

// against returns the nodes with a term that may match the pod, each once. It is never nil.
func (all antiAffinityNodes) against(pod *v1.Pod, withHostname bool) []fwk.NodeInfo {
	nodes := sets.New[fwk.NodeInfo]()
	add := func(key, value string) {
		maps.Copy(nodes, all[podLabel{key, value, false}])
		if withHostname {
			maps.Copy(nodes, all[podLabel{key, value, true}])
		}
	}
	add("", "")
	for key, value := range pod.Labels {
		add(key, value)
	}
	return nodes.UnsortedList()
}
