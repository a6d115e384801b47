// SPDX-License-Identifier: Apache-2.0

package randomscene

import (
	"fmt"
	"reflect"

	v1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// Storage classes, by the source of their volumes.
const (
	cloudClass  = "cloud" // provisioned for the first pod, in allowed zones
	oldClass    = "gp2"   // likewise, by an in-tree plugin that a CSI driver has replaced
	lvmClass    = "lvm"   // likewise, from storage of limited capacity
	localClass  = "local" // never provisioned: the volumes must exist
	eagerClass  = "eager" // provisioned immediately
	cloudDriver = "disk.csi.example.com"
	lvmDriver   = "lvm.csi.example.com"
)

const claimsPerNamespace = 6

// storage makes classes, drivers, volumes, and claims of every kind that pods of a namespace may share.
func (r *random) storage() {
	if r.habits["claims"] = pick(r, 0, 0, 10, 40); r.habits["claims"] == 0 {
		return
	}
	waits, now := ptr.To(storagev1.VolumeBindingWaitForFirstConsumer), ptr.To(storagev1.VolumeBindingImmediate)
	for _, class := range []storagev1.StorageClass{
		{ObjectMeta: metav1.ObjectMeta{Name: cloudClass}, Provisioner: cloudDriver, VolumeBindingMode: waits, AllowedTopologies: r.topologies()},
		{ObjectMeta: metav1.ObjectMeta{Name: oldClass}, Provisioner: "kubernetes.io/aws-ebs", VolumeBindingMode: waits},
		{ObjectMeta: metav1.ObjectMeta{Name: lvmClass}, Provisioner: lvmDriver, VolumeBindingMode: waits},
		{ObjectMeta: metav1.ObjectMeta{Name: localClass}, Provisioner: "kubernetes.io/no-provisioner", VolumeBindingMode: waits},
		{ObjectMeta: metav1.ObjectMeta{Name: eagerClass}, Provisioner: cloudDriver, VolumeBindingMode: now},
	} {
		if !r.often("no class", 10) {
			r.scene.StorageClasses = append(r.scene.StorageClasses, &class)
		}
	}
	r.scene.CSIDrivers = []*storagev1.CSIDriver{
		{ObjectMeta: metav1.ObjectMeta{Name: cloudDriver}, Spec: driverSpec(r.chance(50))},
		{ObjectMeta: metav1.ObjectMeta{Name: lvmDriver}, Spec: storagev1.CSIDriverSpec{StorageCapacity: ptr.To(r.chance(80))}},
	}
	for zone := range 5 {
		r.scene.StorageCapacities = append(r.scene.StorageCapacities, &storagev1.CSIStorageCapacity{
			ObjectMeta: metav1.ObjectMeta{Name: number("capacity", zone), Namespace: "kube-system"}, StorageClassName: lvmClass,
			NodeTopology: &metav1.LabelSelector{MatchLabels: map[string]string{v1.LabelTopologyZone: number("zone", zone)}},
			Capacity:     ptr.To(r.size(40)),
		})
		if r.chance(20) {
			r.scene.StorageCapacities[zone].MaximumVolumeSize = ptr.To(r.size(10))
		}
	}
	for _, node := range r.scene.Nodes {
		if !r.often("no CSINode", 20) {
			r.scene.CSINodes = append(r.scene.CSINodes, r.csiNode(node.Name))
		}
	}
	for range min(len(r.scene.Nodes), 40) {
		r.localVolume()
	}
	for _, namespace := range namespaceNames {
		for i := range claimsPerNamespace {
			if !r.chance(8) { // or it is missing
				r.claim(namespace, number("claim", i))
			}
		}
	}
}

func (r *random) topologies() []v1.TopologySelectorTerm {
	if r.chance(50) {
		return nil
	}
	return list(r, 2, func() v1.TopologySelectorTerm {
		return v1.TopologySelectorTerm{MatchLabelExpressions: []v1.TopologySelectorLabelRequirement{
			{Key: v1.LabelTopologyZone, Values: some(r, "zone-0", "zone-1", "zone-2")}}}
	})
}

func (r *random) csiNode(name string) *storagev1.CSINode {
	node := &storagev1.CSINode{ObjectMeta: metav1.ObjectMeta{Name: name}}
	for _, driver := range []string{cloudDriver, lvmDriver, "ebs.csi.aws.com"} {
		if r.often("no driver", 20) {
			continue
		}
		one := storagev1.CSINodeDriver{Name: driver, NodeID: name}
		if r.chance(80) {
			one.Allocatable = &storagev1.VolumeNodeResources{Count: ptr.To(pick[int32](r, 0, 1, 2, 3, 25))}
		}
		node.Spec.Drivers = append(node.Spec.Drivers, one)
	}
	return node
}

// size is a size in Gi that no other volume has, because the choice between equal volumes is random.
func (r *random) size(most int) resource.Quantity {
	r.sizes++
	return *resource.NewQuantity(int64(1+r.IntN(most))<<30+int64(r.sizes)<<12, resource.BinarySI)
}

func (r *random) volume(class string) *v1.PersistentVolume {
	volume := &v1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: number("volume", len(r.scene.Volumes)), Labels: map[string]string{}},
		Spec: v1.PersistentVolumeSpec{StorageClassName: class, Capacity: v1.ResourceList{v1.ResourceStorage: r.size(12)},
			AccessModes: []v1.PersistentVolumeAccessMode{v1.ReadWriteOnce, v1.ReadWriteOncePod}},
		Status: v1.PersistentVolumeStatus{Phase: v1.VolumeAvailable}}
	if r.chance(60) {
		label := pick(r, [2]string{v1.LabelHostname, r.nodeName()}, [2]string{v1.LabelTopologyZone, number("zone", r.IntN(3))},
			[2]string{rackLabel, number("rack", r.IntN(3))})
		volume.Spec.NodeAffinity = &v1.VolumeNodeAffinity{Required: &v1.NodeSelector{NodeSelectorTerms: []v1.NodeSelectorTerm{
			{MatchExpressions: []v1.NodeSelectorRequirement{{Key: label[0], Operator: v1.NodeSelectorOpIn, Values: []string{label[1], "zone-4"}}}}}}}
	}
	if r.often("volume with a zone", 30) {
		volume.Labels[pick(r, v1.LabelTopologyZone, betaZone, v1.LabelTopologyRegion)] = pick(r, "zone-0", "zone-0__zone-1", "region-0", "")
	}
	r.scene.Volumes = append(r.scene.Volumes, volume)
	return volume
}

// localVolume makes a local volume, which is usually free to be claimed.
func (r *random) localVolume() {
	volume := r.volume(pick(r, localClass, localClass, cloudClass))
	volume.Labels["app"] = pick(r, appNames...)
	if r.chance(10) {
		volume.Status.Phase = v1.VolumeReleased
	}
	if r.chance(10) {
		volume.Spec.VolumeMode = ptr.To(v1.PersistentVolumeBlock)
	}
	if r.chance(10) {
		volume.Spec.AccessModes = []v1.PersistentVolumeAccessMode{v1.ReadOnlyMany}
	}
}

func (r *random) claim(namespace, name string) *v1.PersistentVolumeClaim {
	class := pick(r, cloudClass, cloudClass, oldClass, lvmClass, localClass, localClass, eagerClass)
	claim := &v1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: namespace, UID: types.UID("claim " + namespace + "/" + name), Annotations: map[string]string{}},
		Spec: v1.PersistentVolumeClaimSpec{StorageClassName: &class, AccessModes: []v1.PersistentVolumeAccessMode{v1.ReadWriteOnce},
			Resources: v1.VolumeResourceRequirements{Requests: v1.ResourceList{v1.ResourceStorage: r.size(10)}}}}
	if r.often("one pod alone", 30) {
		claim.Spec.AccessModes[0] = v1.ReadWriteOncePod
	}
	switch n := r.IntN(100); {
	case n < 45:
		r.bind(claim, r.volume(class))
	case n < 50:
		claim.Spec.VolumeName = "gone"
		claim.Annotations["pv.kubernetes.io/bind-completed"] = "yes"
		if r.chance(50) {
			claim.Status.Phase = v1.ClaimLost
		}
	case n < 55: // matched, but the volume controller has not bound them yet
		volume := r.volume(class)
		volume.Spec.ClaimRef = &v1.ObjectReference{Namespace: namespace, Name: name}
		if r.chance(30) {
			volume.Spec.ClaimRef.UID = "another"
		}
		if r.chance(30) {
			claim.Spec.VolumeName = volume.Name
		}
	case n < 60:
		claim.Annotations["volume.kubernetes.io/selected-node"] = r.nodeName()
	case n < 65:
		claim.Spec.Selector = r.labelSelector()
	case n < 67:
		claim.DeletionTimestamp = ptr.To(metav1.Unix(1_700_000_000, 0))
	}
	r.scene.Claims = append(r.scene.Claims, claim)
	return claim
}

func (r *random) bind(claim *v1.PersistentVolumeClaim, volume *v1.PersistentVolume) {
	claim.Spec.VolumeName = volume.Name
	claim.Annotations["pv.kubernetes.io/bind-completed"] = "yes"
	claim.Status.Phase = v1.ClaimBound
	volume.Spec.ClaimRef = &v1.ObjectReference{Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID}
	volume.Status.Phase = v1.VolumeBound
	if r.chance(80) {
		volume.Spec.CSI = &v1.CSIPersistentVolumeSource{Driver: pick(r, cloudDriver, lvmDriver), VolumeHandle: volume.Name}
	}
	if r.often("attachment", 20) {
		r.scene.Attachments = append(r.scene.Attachments, &storagev1.VolumeAttachment{ObjectMeta: metav1.ObjectMeta{Name: "attached-" + volume.Name},
			Spec: storagev1.VolumeAttachmentSpec{Attacher: cloudDriver, NodeName: r.nodeName(), Source: storagev1.VolumeAttachmentSource{PersistentVolumeName: &volume.Name}}})
	}
}

// sharedClaims are the volumes that all pods of an app have.
func (r *random) sharedClaims(spec *v1.PodSpec) {
	if !r.chance(r.habits["claims"]) {
		return
	}
	for i, claim := range r.Perm(claimsPerNamespace)[:1+r.IntN(2)] { // no duplicates: upstream would bind the claim twice
		spec.Volumes = append(spec.Volumes, v1.Volume{Name: number("shared", i), VolumeSource: v1.VolumeSource{
			PersistentVolumeClaim: &v1.PersistentVolumeClaimVolumeSource{ClaimName: number("claim", claim)}}})
	}
}

// ownClaims are volumes that only one pod has, like those of a StatefulSet.
func (r *random) ownClaims(pod *v1.Pod) {
	if r.chance(r.habits["claims"]) {
		name := "data-" + pod.Name
		r.claim(pod.Namespace, name)
		pod.Spec.Volumes = append(pod.Spec.Volumes, v1.Volume{Name: "data", VolumeSource: v1.VolumeSource{
			PersistentVolumeClaim: &v1.PersistentVolumeClaimVolumeSource{ClaimName: name}}})
	}
	if r.chance(r.habits["claims"] / 4) {
		spec := v1.PersistentVolumeClaimSpec{AccessModes: []v1.PersistentVolumeAccessMode{v1.ReadWriteOnce},
			Resources: v1.VolumeResourceRequirements{Requests: v1.ResourceList{v1.ResourceStorage: resource.MustParse("1Gi")}}}
		pod.Spec.Volumes = append(pod.Spec.Volumes, v1.Volume{Name: "scratch", VolumeSource: v1.VolumeSource{
			Ephemeral: &v1.EphemeralVolumeSource{VolumeClaimTemplate: &v1.PersistentVolumeClaimTemplate{Spec: spec}}}})
		if r.chance(90) { // or the controller has yet to make it
			owner := metav1.OwnerReference{APIVersion: "v1", Kind: "Pod", Name: pod.Name, Controller: ptr.To(true),
				UID: types.UID(fmt.Sprint(pod.Namespace, "/", pod.Name))}
			r.claim(pod.Namespace, pod.Name+"-scratch").OwnerReferences = []metav1.OwnerReference{owner}
		}
	}
}

// driverSpec sets its field by name, because Kubernetes 1.35 lacks it.
func driverSpec(required bool) (spec storagev1.CSIDriverSpec) {
	if field := reflect.ValueOf(&spec).Elem().FieldByName("PreventPodSchedulingIfMissing"); field.IsValid() {
		field.Set(reflect.ValueOf(&required))
	}
	return spec
}
