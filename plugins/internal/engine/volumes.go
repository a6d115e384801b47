// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/component-helpers/storage/ephemeral"
	storagehelpers "k8s.io/component-helpers/storage/volume"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"
)

// nodeSelector is terms of which a node must match one.
type nodeSelector = []v1.NodeSelectorTerm

// volumes tells where a pod with bound claims can run, as node selectors. So the engine needs no copy of claims and
// volumes, and pods whose volumes are in the same zone are alike to it. Nil knows no claim.
type volumes struct {
	snapshot fwk.SharedLister
	claims   corelisters.PersistentVolumeClaimLister
	volumes  corelisters.PersistentVolumeLister
}

// newVolumes returns nil unless the profile has all plugins for volumes, and NodeAffinity, whose filter in the engine
// applies the selectors.
func newVolumes(c Config) *volumes {
	if c.Handle == nil || c.Handle.SharedInformerFactory() == nil || c.Handle.SnapshotSharedLister() == nil || c.Handle.SharedCSIManager() == nil {
		return nil
	}
	for _, plugin := range []string{names.VolumeBinding, names.VolumeRestrictions, names.VolumeZone, names.NodeVolumeLimits, names.NodeAffinity} {
		if !has(c.Plugins.PreFilter, plugin) || !has(c.Plugins.Filter, plugin) {
			return nil
		}
	}
	core := c.Handle.SharedInformerFactory().Core().V1()
	return &volumes{c.Handle.SnapshotSharedLister(), core.PersistentVolumeClaims().Lister(), core.PersistentVolumes().Lister()}
}

// knowsVolumes reports whether the engine can place a pod with volumes that restrict its nodes. The volumes of nominated
// pods count against the limits of their nodes, which it does not model.
func (e *Engine) knowsVolumes(pod *v1.Pod) bool {
	if _, known := e.volumes.bound(pod); !known {
		return false
	}
	for _, list := range e.objects.nominated.read() {
		if slices.ContainsFunc(against(pod, list.room), func(kept reserved) bool { return slices.ContainsFunc(kept.pod.Spec.Volumes, restrictsNodes) }) {
			return false
		}
	}
	return true
}

// boundVolume is the PersistentVolume of one of a pod's volumes.
type boundVolume struct {
	*v1.PersistentVolume
	ephemeral bool
}

// bound returns the volumes of the pod's claims, if each volume that restricts its nodes is a claim that is bound and
// can be used.
func (v *volumes) bound(pod *v1.Pod) (found []boundVolume, known bool) {
	for i := range pod.Spec.Volumes {
		if !restrictsNodes(pod.Spec.Volumes[i]) {
			continue
		}
		claim := v.usableClaim(pod, &pod.Spec.Volumes[i])
		if claim == nil {
			return nil, false
		}
		volume, err := v.volumes.Get(claim.Spec.VolumeName)
		if err != nil || !isPlain(volume) {
			return nil, false
		}
		found = append(found, boundVolume{volume, pod.Spec.Volumes[i].Ephemeral != nil})
	}
	return found, true
}

// usableClaim returns the claim of a volume, or nil if it has none, or the claim is not bound or keeps the pod off all
// nodes.
func (v *volumes) usableClaim(pod *v1.Pod, volume *v1.Volume) *v1.PersistentVolumeClaim {
	var name string
	switch {
	case v == nil:
		return nil
	case volume.PersistentVolumeClaim != nil:
		name = volume.PersistentVolumeClaim.ClaimName
	case volume.Ephemeral != nil:
		name = ephemeral.VolumeClaimName(pod, volume)
	default:
		return nil
	}
	claim, err := v.claims.PersistentVolumeClaims(pod.Namespace).Get(name)
	if err != nil || claim.Spec.VolumeName == "" || !metav1.HasAnnotation(claim.ObjectMeta, storagehelpers.AnnBindCompleted) ||
		claim.Status.Phase == v1.ClaimLost || claim.DeletionTimestamp != nil ||
		volume.Ephemeral != nil && ephemeral.VolumeIsForPod(pod, claim) != nil ||
		slices.Contains(claim.Spec.AccessModes, v1.ReadWriteOncePod) && v.snapshot.StorageInfos().IsPVCUsedByPods(pod.Namespace+"/"+name) {
		return nil
	}
	return claim
}

// isPlain reports whether the volume's node affinity means what a pod's would. That of an in-tree cloud volume depends
// on the node's CSI migration, and VolumeBinding ignores matchFields.
func isPlain(volume *v1.PersistentVolume) bool {
	source := volume.Spec.PersistentVolumeSource
	source.CSI, source.Local, source.HostPath, source.NFS, source.ISCSI, source.FC = nil, nil, nil, nil, nil, nil
	affinity := volume.Spec.NodeAffinity
	return source == v1.PersistentVolumeSource{} && (affinity == nil || affinity.Required == nil ||
		!slices.ContainsFunc(affinity.Required.NodeSelectorTerms, func(term v1.NodeSelectorTerm) bool { return len(term.MatchFields) > 0 }))
}

// volumeNodes returns what VolumeBinding, VolumeZone and NodeVolumeLimits demand of a node. If a claim has changed
// since knowsVolumes, there may be none; kube-scheduler's filters check the chosen node in any case.
func (e *Engine) volumeNodes(pod *v1.Pod) (selectors []nodeSelector) {
	bound, _ := e.volumes.bound(pod)
	var drivers []string
	for _, volume := range bound {
		if affinity := volume.Spec.NodeAffinity; affinity != nil && affinity.Required != nil {
			selectors = append(selectors, affinity.Required.NodeSelectorTerms)
		}
		if !volume.ephemeral { // VolumeZone does not look at these
			selectors = append(selectors, zoneSelectors(volume.Labels)...)
		}
		if volume.Spec.CSI != nil {
			drivers = append(drivers, volume.Spec.CSI.Driver)
		}
	}
	if len(drivers) == 0 {
		return selectors
	}
	var others v1.NodeSelectorTerm
	for _, node := range e.limits.refusing(pod, drivers) {
		others.MatchFields = append(others.MatchFields, v1.NodeSelectorRequirement{Key: metav1.ObjectNameField, Operator: v1.NodeSelectorOpNotIn, Values: []string{node}})
	}
	if len(others.MatchFields) > 0 {
		selectors = append(selectors, nodeSelector{others})
	}
	return selectors
}

// zoneLabels are the labels of a volume that VolumeZone compares, each with the node's label that counts if the node
// lacks the same one.
var zoneLabels = []struct{ key, successor string }{
	{v1.LabelFailureDomainBetaZone, v1.LabelTopologyZone}, {v1.LabelFailureDomainBetaRegion, v1.LabelTopologyRegion},
	{v1.LabelTopologyZone, ""}, {v1.LabelTopologyRegion, ""},
}

// zoneSelectors is VolumeZone's rule for a volume with these labels. A node without any of them is in all zones.
func zoneSelectors(labels map[string]string) (selectors []nodeSelector) {
	lacks := func(key string) v1.NodeSelectorRequirement {
		return v1.NodeSelectorRequirement{Key: key, Operator: v1.NodeSelectorOpDoesNotExist}
	}
	term := func(all ...v1.NodeSelectorRequirement) v1.NodeSelectorTerm {
		return v1.NodeSelectorTerm{MatchExpressions: all}
	}
	for _, label := range zoneLabels {
		zones := strings.Split(labels[label.key], "__")
		if slices.Contains(zones, "") { // there is no such label, or VolumeZone ignores it as malformed
			continue
		}
		// No node has an invalid value, and it would make the whole term invalid.
		zones = slices.DeleteFunc(zones, func(zone string) bool { return len(validation.IsValidLabelValue(zone)) > 0 })
		in := func(key string) v1.NodeSelectorRequirement {
			return v1.NodeSelectorRequirement{Key: key, Operator: v1.NodeSelectorOpIn, Values: zones}
		}
		terms := nodeSelector{term(in(label.key)),
			term(lacks(zoneLabels[0].key), lacks(zoneLabels[1].key), lacks(zoneLabels[2].key), lacks(zoneLabels[3].key))}
		if label.successor != "" {
			terms = append(terms, term(lacks(label.key), in(label.successor)))
		}
		selectors = append(selectors, terms)
	}
	return selectors
}
