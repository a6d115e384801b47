// SPDX-License-Identifier: Apache-2.0

// Package podgroup imitates the scheduling cycle of a pod group, in a way that also compiles with Kubernetes 1.35.
package podgroup

import (
	"reflect"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/internal/release"
)

// Supported reports whether the linked minor has such cycles. If not, nothing else here may be used.
func Supported() bool { return release.Minor != "1.35" }

// NewState returns the state of one pod in such a cycle.
func NewState() *framework.CycleState {
	state := framework.NewCycleState()
	set := reflect.ValueOf(state).MethodByName("SetPodGroupCycleState")
	if !set.IsValid() { // before 1.38
		set = reflect.ValueOf(state).MethodByName("SetPodGroupSchedulingCycle")
	}
	set.Call([]reflect.Value{reflect.ValueOf(framework.NewCycleState())})
	return state
}

// Snapshot is what such a cycle does with the scheduler's snapshot.
type Snapshot interface {
	AssumePod(*framework.PodInfo) error
	ForgetPod(klog.Logger, *v1.Pod) error
}
