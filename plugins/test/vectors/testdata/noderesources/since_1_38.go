// SPDX-License-Identifier: Apache-2.0

//go:build kubernetes_1_38

package noderesources

import (
	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/helper"

	"tightfit.dev/plugins/test/differential/testcluster"
)

func (f *Fit) insufficient(state *preFilterState, node fwk.NodeInfo, options ResourceRequestsOptions, pod *v1.Pod) []InsufficientResource {
	return helper.FitsRequest(&state.Resource, node, f.ignoredResources, f.ignoredResourceGroups, &testcluster.DRA{}, options, pod)
}
