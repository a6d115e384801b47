// SPDX-License-Identifier: Apache-2.0

package resource

import v1 "k8s.io/api/core/v1"

// WithStatus makes a scheduler.Total of PodRequests or PodLimits. generate.sh compiles it with the sources of this
// package in Kubernetes 1.36.
func WithStatus(total func(*v1.Pod, PodResourcesOptions) v1.ResourceList) func(*v1.Pod, bool) v1.ResourceList {
	return func(pod *v1.Pod, podLevelResize bool) v1.ResourceList {
		return total(pod, PodResourcesOptions{UseStatusResources: true, InPlacePodLevelResourcesVerticalScalingEnabled: podLevelResize})
	}
}
