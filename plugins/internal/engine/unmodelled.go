// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"slices"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/release"
)

// Unmodelled says why upstream's own cycle has to place a pod, or "".
func (e *Engine) Unmodelled(pod *v1.Pod) string {
	spec := &pod.Spec
	switch {
	case spec.NodeName != "":
		return "has_node"
	case release.HasPodGroup(pod):
		return "pod_group"
	case pod.Status.NominatedNodeName != "":
		return "nominated"
	case len(spec.ResourceClaims) > 0 || e.requestsDevices(spec):
		return "resource_claims"
	case slices.ContainsFunc(spec.Volumes, restrictsNodes):
		return "volumes"
	case spec.Affinity != nil && (dependsOnPatch(spec.Affinity.PodAffinity) || dependsOnPatch((*v1.PodAffinity)(spec.Affinity.PodAntiAffinity))):
		return "namespace_selector"
	}
	return ""
}

// dependsOnPatch reports whether a term's meaning depends on the patch release. The engine's rules go by minor.
func dependsOnPatch(terms *v1.PodAffinity) bool {
	if terms == nil {
		return false
	}
	depends := func(term v1.PodAffinityTerm) bool { return release.DependsOnPatch(term.NamespaceSelector) }
	return slices.ContainsFunc(terms.RequiredDuringSchedulingIgnoredDuringExecution, depends) ||
		slices.ContainsFunc(terms.PreferredDuringSchedulingIgnoredDuringExecution, func(term v1.WeightedPodAffinityTerm) bool { return depends(term.PodAffinityTerm) })
}

// restrictsNodes reports whether a plugin may look at the volume.
func restrictsNodes(volume v1.Volume) bool {
	source := volume.VolumeSource
	return source.EmptyDir == nil && source.ConfigMap == nil && source.Secret == nil && source.Projected == nil &&
		source.DownwardAPI == nil && source.HostPath == nil && source.Image == nil && source.NFS == nil && source.CSI == nil
}

// requestsDevices reports whether a DeviceClass provides a resource that the pod requests or that scores its nodes.
func (e *Engine) requestsDevices(spec *v1.PodSpec) bool {
	if slices.ContainsFunc(e.objects.scored, e.objects.isProvided) {
		return true
	}
	for _, containers := range [][]v1.Container{spec.InitContainers, spec.Containers} {
		for i := range containers {
			for name := range containers[i].Resources.Requests {
				if e.objects.isProvided(name) {
					return true
				}
			}
		}
	}
	return false
}
