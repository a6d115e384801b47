// SPDX-License-Identifier: Apache-2.0

// Package scheduler generates the vectors of kube-scheduler and of the libraries that it uses.
package scheduler

import (
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"

	"tightfit.dev/plugins/test/vectors/vector"
)

// Upstream is what the package noderesources does not export; see ../testdata/noderesources.
type Upstream interface {
	// Scorer returns the function of the strategy L, M or R.
	Scorer(strategy string, resources []config.ResourceSpec, shape []config.UtilizationShapePoint) func(requested, allocated, allocatable []int64) int64
	// Balance returns the score, and the evenness with and without the pod.
	Balance(requested, allocated, allocatable []int64) (score, with, without int64)
	// Score runs the plugin that the arguments are for, and returns the member "want".
	Score(args runtime.Object, pod *v1.Pod, node fwk.NodeInfo) vector.Object
	// Filter runs NodeResourcesFit, and returns the member "want".
	Filter(args runtime.Object, pod *v1.Pod, node fwk.NodeInfo) vector.Object
}

// Total is PodRequests or PodLimits of Kubernetes 1.36, with the status in use.
type Total func(pod *v1.Pod, podLevelResize bool) v1.ResourceList

// Files returns the generators.
func Files(upstream Upstream, oldRequests, oldLimits Total) []vector.File {
	return []vector.File{
		{Name: "scorer_raw.jsonl", Draw: drawScorer, Record: func(row vector.Object) { recordScorer(row, upstream) }},
		{Name: "scores.jsonl", Draw: drawScore, Record: func(row vector.Object) { recordPlugin(row, fit, upstream.Score) }},
		{Name: "fit_filter.jsonl", Draw: drawFilter, Record: func(row vector.Object) { recordPlugin(row, fit, upstream.Filter) }},
		{Name: "balanced.jsonl", Draw: drawBalanced, Record: func(row vector.Object) { recordBalanced(row, upstream) }},
		{Name: "quantity.jsonl", Draw: drawQuantity, Record: recordQuantity},
		{Name: "pod_requests.jsonl", Draw: drawRequests, Record: recordRequests},
		{Name: "pod_requests_before_137.jsonl", Draw: drawResized, Record: func(row vector.Object) { recordOldRequests(row, oldRequests, oldLimits) }},
		{Name: "args_validation.jsonl", Record: recordConfiguration},
	}
}
