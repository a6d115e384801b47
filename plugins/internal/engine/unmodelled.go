// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/release"
)

// ReasonClaims is the reason for a pod that needs devices, also if the answer was ErrClaims.
const ReasonClaims = "resource_claims"

// Unmodelled says why upstream's own cycle has to place a pod, or "".
func (e *Engine) Unmodelled(pod *v1.Pod) string {
	e.objects.nominated.doubt(pod) // this attempt may end or move its nomination
	spec := &pod.Spec
	switch {
	case spec.NodeName != "":
		return "has_node"
	case release.HasPodGroup(pod):
		return "pod_group"
	case pod.Status.NominatedNodeName != "":
		return "nominated"
	case len(spec.ResourceClaims) > 0 && e.claims.judge.ClaimsOf(pod) == nil || requestsDevices(e.objects.devices, pod):
		return ReasonClaims
	case slices.ContainsFunc(spec.Volumes, restrictsNodes) && !e.knowsVolumes(pod):
		return "volumes"
	}
	return ""
}

// MayBeUnmodelled reports whether the pod's spec has anything for which Unmodelled may refuse it at every attempt. It is
// safe for concurrent use. The manager may be nil.
func MayBeUnmodelled(manager fwk.SharedDRAManager, pod *v1.Pod) bool {
	return release.HasPodGroup(pod) || len(pod.Spec.ResourceClaims) > 0 || requestsDevices(manager, pod) ||
		slices.ContainsFunc(pod.Spec.Volumes, restrictsNodes)
}

// restrictsNodes reports whether a plugin may look at the volume.
func restrictsNodes(volume v1.Volume) bool {
	source := volume.VolumeSource
	return source.EmptyDir == nil && source.ConfigMap == nil && source.Secret == nil && source.Projected == nil &&
		source.DownwardAPI == nil && source.HostPath == nil && source.Image == nil && source.NFS == nil && source.CSI == nil
}

// requestsDevices reports whether the pod requests a resource that a DeviceClass provides. Other pods need no filter
// for devices, and their scores ignore such a resource unless deviceClasses counts it.
func requestsDevices(manager fwk.SharedDRAManager, pod *v1.Pod) bool {
	for name := range requestsOf(pod) {
		if isProvided(manager, name) || strings.HasPrefix(string(name), resourceapi.ResourceDeviceClassPrefix) {
			return true
		}
	}
	return false
}
