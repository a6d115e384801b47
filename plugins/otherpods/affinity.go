// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"context"
	"fmt"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	corelisters "k8s.io/client-go/listers/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/interpodaffinity"

	"tightfit.dev/plugins/internal/pluginargs"
	"tightfit.dev/plugins/internal/release"
)

// AffinityName is the name of Affinity in the registry and in configurations.
const AffinityName = "TightFitInterPodAffinity"

// Affinity does all that InterPodAffinity does, for one profile.
type Affinity struct {
	*interpodaffinity.InterPodAffinity
	pods *pods
	// byHostname means that the in-tree plugin checks terms about the hostname in Filter, and decides by the number of
	// nodes with such terms whether Filter runs. So it must see all of them.
	byHostname bool
	namespaces corelisters.NamespaceLister
}

// NewAffinity is its factory, for app.WithPlugin(otherpods.AffinityName, otherpods.NewAffinity). Its arguments
// are InterPodAffinityArgs.
func NewAffinity(ctx context.Context, object runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
	if handle == nil {
		return nil, fmt.Errorf("%s needs the handle of a scheduler", AffinityName)
	}
	return newAffinity(ctx, object, handle, plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate))
}

func newAffinity(ctx context.Context, object runtime.Object, handle fwk.Handle, features plfeature.Features) (fwk.Plugin, error) {
	args, err := pluginargs.Decode[*config.InterPodAffinityArgs](object, "InterPodAffinityArgs")
	if err != nil {
		return nil, err
	}
	return inPlace(AffinityName, handle, func(handle fwk.Handle) (fwk.Plugin, error) {
		return interpodaffinity.New(ctx, args, handle, features)
	}, func(inTree fwk.Plugin, pods *pods) plugin {
		fastPath := release.Flag(features, "EnableInterPodAffinityHostnameFastPath") // from 1.37 on
		return &Affinity{inTree.(*interpodaffinity.InterPodAffinity), pods, fastPath,
			handle.SharedInformerFactory().Core().V1().Namespaces().Lister()}
	})
}

// Name is TightFitInterPodAffinity.
func (p *Affinity) Name() string { return AffinityName }

// Close frees the index when the scheduler stops.
func (p *Affinity) Close() error { return p.pods.Close() }

// PreFilter finds the pods that the pod's required terms name, and those whose required anti-affinity may name the pod.
func (p *Affinity) PreFilter(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) (*fwk.PreFilterResult, *fwk.Status) {
	p.pods.mu.Lock()
	defer p.pods.mu.Unlock()
	selectors := selectorsOf(requiredTerms(pod.Spec.Affinity))
	others, _ := p.pods.HavePodsWithRequiredAntiAffinityList() // the in-tree plugin reports an error
	narrows := len(others) > 0 && !p.byHostname
	if p.pods.bypassed(AffinityName) || len(selectors) == 0 && !narrows || !p.pods.follow(state, AffinityName) {
		return p.InterPodAffinity.PreFilter(ctx, state, pod, nodes)
	}
	nodes = p.nodesWith(selectors)
	own := p.hostnameTermsOf(ctx, pod, len(nodes))
	if own != nil {
		state.Write(hostnameKey, own)
		nodes = p.nodesWith(own.counted)
	}
	if narrows {
		p.pods.shownAntiAffinity = p.pods.antiAffinity.against(pod, own == nil)
		defer func() { p.pods.shownAntiAffinity = nil }()
	}
	return p.InterPodAffinity.PreFilter(ctx, state, pod, nodes)
}

// nodesWith returns the nodes with pods that match one of the selectors.
func (p *Affinity) nodesWith(selectors []labels.Selector) []fwk.NodeInfo {
	if len(selectors) == 0 {
		return nil
	}
	return p.pods.group("required"+keyOf(selectors), func(other *v1.Pod) bool { return matchesAny(selectors, other) }).list
}

// PreScore finds the pods that the pod's preferred terms name. Pods with terms of their own count as well.
func (p *Affinity) PreScore(ctx context.Context, state fwk.CycleState, pod *v1.Pod, nodes []fwk.NodeInfo) *fwk.Status {
	p.pods.mu.Lock()
	defer p.pods.mu.Unlock()
	selectors := selectorsOf(preferredTerms(pod.Spec.Affinity))
	if !p.pods.bypassed(AffinityName) && len(selectors) > 0 && p.pods.follow(state, AffinityName) {
		p.pods.shown = p.pods.group("preferred"+keyOf(selectors), func(other *v1.Pod) bool {
			return hasAffinity(other) || matchesAny(selectors, other)
		}).list
		defer func() { p.pods.shown = nil }()
	}
	return p.InterPodAffinity.PreScore(ctx, state, pod, nodes)
}

// requiredTerms returns the label selectors of the terms that a node must keep. Their namespaces are left to the
// in-tree plugin.
func requiredTerms(affinity *v1.Affinity) (selectors []*metav1.LabelSelector) {
	if affinity == nil {
		return nil
	}
	var terms []v1.PodAffinityTerm
	if to := affinity.PodAffinity; to != nil {
		terms = append(terms, to.RequiredDuringSchedulingIgnoredDuringExecution...)
	}
	if from := affinity.PodAntiAffinity; from != nil {
		terms = append(terms, from.RequiredDuringSchedulingIgnoredDuringExecution...)
	}
	for _, term := range terms {
		selectors = append(selectors, term.LabelSelector)
	}
	return selectors
}

// preferredTerms does the same for the terms that a node should keep.
func preferredTerms(affinity *v1.Affinity) (selectors []*metav1.LabelSelector) {
	if affinity == nil {
		return nil
	}
	var terms []v1.WeightedPodAffinityTerm
	if to := affinity.PodAffinity; to != nil {
		terms = append(terms, to.PreferredDuringSchedulingIgnoredDuringExecution...)
	}
	if from := affinity.PodAntiAffinity; from != nil {
		terms = append(terms, from.PreferredDuringSchedulingIgnoredDuringExecution...)
	}
	for _, term := range terms {
		selectors = append(selectors, term.PodAffinityTerm.LabelSelector)
	}
	return selectors
}
