// SPDX-License-Identifier: Apache-2.0

// Package otherpods is kube-scheduler's PodTopologySpread and InterPodAffinity without their recounting. For each
// pod that it schedules, the in-tree plugins go through all pods of the cluster to find those that count; the
// time grows with the cluster, and every pod behind a Service takes it. Here the same code gets only the pods
// that count, from an index that follows the nodes as they change. So the answers are the in-tree plugins' own.
package otherpods

import (
	"io"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"

	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/internal/shadow"
)

// InPlaceOf has our plugin for each of the in-tree ones.
var InPlaceOf = map[string]string{
	names.PodTopologySpread: SpreadName,
	names.InterPodAffinity:  AffinityName,
}

// selectorsOf reads label selectors. If one cannot be read, there are none: the in-tree plugin will say so.
func selectorsOf(all []*metav1.LabelSelector) []labels.Selector {
	selectors := make([]labels.Selector, 0, len(all))
	for _, one := range all {
		selector, err := metav1.LabelSelectorAsSelector(one)
		if err != nil {
			return nil
		}
		selectors = append(selectors, selector)
	}
	return selectors
}

// keyOf is another text for each list of selectors.
func keyOf(selectors []labels.Selector) string {
	key := ""
	for _, selector := range selectors {
		key += "\n" + selector.String()
		if _, selects := selector.Requirements(); !selects {
			key += "!" // it matches nothing, and prints like one that matches everything
		}
	}
	return key
}

func matchesAny(selectors []labels.Selector, pod *v1.Pod) bool {
	for _, selector := range selectors {
		if selector.Matches(labels.Set(pod.Labels)) {
			return true
		}
	}
	return false
}

// inTree is what both of the in-tree plugins can do.
type inTree interface {
	fwk.PreFilterPlugin
	fwk.FilterPlugin
	fwk.PreScorePlugin
	fwk.ScorePlugin
	fwk.EnqueueExtensions
	fwk.SignPlugin
}

// plugin is one of ours.
type plugin interface {
	inTree
	io.Closer
}

// inPlace makes one of our plugins from the in-tree one, and compares both if the shadow check is on.
func inPlace(name string, handle fwk.Handle, create func(fwk.Handle) (fwk.Plugin, error), ours func(fwk.Plugin, *pods) plugin) (fwk.Plugin, error) {
	registerMetrics()
	release.Report()
	pods, shown, err := podsOf(handle)
	if err != nil {
		return nil, err
	}
	made, err := create(shown)
	if err != nil {
		pods.Close()
		return nil, err
	}
	check := shadow.New(name)
	if check == nil || pods.off != "" {
		return ours(made, pods), nil
	}
	whole, err := create(handle)
	if err != nil {
		pods.Close()
		return nil, err
	}
	return &compared{ours(made, pods), whole.(inTree), check}, nil
}
