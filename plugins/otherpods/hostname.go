// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"context"
	"slices"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/interpodaffinity"
)

const hostnameKey fwk.StateKey = "Hostname" + AffinityName

// hostnameTerms lets Filter check anti-affinity by hostname on the node itself, so that PreFilter need not count a pod
// on each of thousands of nodes. The in-tree plugin's counts for the hostname are then too low, also after preemption has
// added or removed pods. So it never refuses a node that it should accept, and Filter adds the missing refusals.
type hostnameTerms struct {
	terms     []fwk.AffinityTerm // of the pod's required anti-affinity
	counted   []labels.Selector  // of its other required terms, which are left to the in-tree plugin
	namespace labels.Set         // the labels of its namespace
}

// Clone shares the terms, which never change.
func (h *hostnameTerms) Clone() fwk.StateData { return h }

// hostnameTermsOf returns nil if the in-tree plugin should count for all terms. They match pods on `matching` nodes.
func (p *Affinity) hostnameTermsOf(ctx context.Context, pod *v1.Pod, matching int) *hostnameTerms {
	// Filter looks at every pod of a node. For a small workload, counting is cheaper.
	const nodesForEachMatch = 32
	nodes := len(p.pods.nodes.Infos)
	if p.byHostname || matching*nodesForEachMatch < nodes || len(p.pods.topologyOf(v1.LabelHostname).values) != nodes {
		return nil
	}
	info, err := framework.NewPodInfo(pod)
	if err != nil {
		return nil
	}
	made := &hostnameTerms{}
	for _, term := range info.GetRequiredAffinityTerms() {
		made.counted = append(made.counted, term.Selector)
	}
	for _, term := range info.GetRequiredAntiAffinityTerms() {
		// Only the in-tree plugin resolves a selector that names the labels of namespaces.
		if named, _ := term.NamespaceSelector.Requirements(); term.TopologyKey == v1.LabelHostname && len(named) == 0 {
			made.terms = append(made.terms, term)
		} else {
			made.counted = append(made.counted, term.Selector)
		}
	}
	if len(made.terms) == 0 {
		return nil
	}
	made.namespace = interpodaffinity.GetNamespaceLabelsSnapshot(klog.FromContext(ctx), pod.Namespace, p.namespaces)
	return made
}

// Filter gives the in-tree plugin's answer. Its reasons have an order: the pod's affinity, the pod's anti-affinity, and
// the anti-affinity of other pods. It is safe for concurrent use. The receiver is a value, because released
// versions had this method on values too.
func (p Affinity) Filter(ctx context.Context, state fwk.CycleState, pod *v1.Pod, node fwk.NodeInfo) *fwk.Status {
	status := p.InterPodAffinity.Filter(ctx, state, pod, node)
	data, _ := state.Read(hostnameKey)
	own, isChecked := data.(*hostnameTerms)
	switch {
	case !isChecked || !status.IsSuccess() && status.Code() != fwk.Unschedulable:
	case slices.ContainsFunc(node.GetPods(), func(other fwk.PodInfo) bool { return repels(own.terms, other.GetPod(), nil) }):
		return fwk.NewStatus(fwk.Unschedulable, interpodaffinity.ErrReasonAntiAffinityRulesNotMatch)
	case status.IsSuccess() && slices.ContainsFunc(node.GetPodsWithRequiredAntiAffinity(), func(other fwk.PodInfo) bool {
		return repels(other.GetRequiredAntiAffinityTerms(), pod, own.namespace)
	}):
		return fwk.NewStatus(fwk.Unschedulable, interpodaffinity.ErrReasonExistingAntiAffinityRulesNotMatch)
	}
	return status
}

// repels reports whether one of the terms keeps the pod off the same host.
func repels(terms []fwk.AffinityTerm, pod *v1.Pod, namespace labels.Set) bool {
	return slices.ContainsFunc(terms, func(term fwk.AffinityTerm) bool {
		return term.TopologyKey == v1.LabelHostname && term.Matches(pod, namespace)
	})
}
