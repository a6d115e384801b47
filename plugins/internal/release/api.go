// SPDX-License-Identifier: Apache-2.0

package release

import (
	"reflect"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
)

// These functions hide how the scheduler's API differs between minors. They use no build tags, so that another module
// chooses the minor by its go.mod alone.

// InPodGroupCycle reports whether the state is that of a pod group's scheduling cycle. 1.35 has none.
func InPodGroupCycle(state fwk.CycleState) bool {
	grouped, ok := any(state).(interface{ IsPodGroupSchedulingCycle() bool })
	return ok && grouped.IsPodGroupSchedulingCycle()
}

// PodGroupField is the field of PodSpec that points to the pod's group.
var PodGroupField, _ = reflect.TypeFor[v1.PodSpec]().FieldByNameFunc(func(name string) bool {
	return name == "SchedulingGroup" || name == "WorkloadRef" // the latter in 1.35
})

// HasPodGroup reports whether the pod belongs to a pod group.
func HasPodGroup(pod *v1.Pod) bool {
	return !reflect.ValueOf(&pod.Spec).Elem().FieldByIndex(PodGroupField.Index).IsZero()
}

// NominatedPods returns the pods that are nominated for a node.
func NominatedPods(nominator fwk.PodNominator, node string) []fwk.PodInfo {
	if until137, ok := any(nominator).(interface{ NominatedPodsForNode(string) []fwk.PodInfo }); ok {
		return until137.NominatedPodsForNode(node)
	}
	return any(nominator).(interface {
		NominatedPodsForNode(klog.Logger, string) []fwk.PodInfo
	}).NominatedPodsForNode(klog.Background(), node)
}

// Flag returns the field of a struct that only some minors have, or false.
func Flag(of any, name string) bool {
	field := reflect.ValueOf(of).FieldByName(name)
	return field.IsValid() && field.Bool()
}

// SetFlag sets such a field to true, by a pointer to the struct.
// REQUIRES: the linked minor has the field.
func SetFlag(of any, name string) { reflect.ValueOf(of).Elem().FieldByName(name).SetBool(true) }
