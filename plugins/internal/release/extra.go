// SPDX-License-Identifier: Apache-2.0

package release

import (
	"reflect"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
)

// ExtraResourcesKey is the key under which filters store ExtraResources, from 1.38 on.
const ExtraResourcesKey fwk.StateKey = "kubernetes.io/extra-node-allocatable-resources"

// ExtraResources is what a pod would take of each node beyond its spec, such as the cpu of its DRA devices there.
// Any number of goroutines may call its methods.
type ExtraResources struct{ state extraState }

type extraState interface {
	Has(node string) bool
}

// ExtraResourcesIn returns those of a cycle whose filters have ended, or nil if no node has any.
func ExtraResourcesIn(cycle fwk.CycleState) *ExtraResources {
	data, err := cycle.Read(ExtraResourcesKey)
	if err != nil {
		return nil
	}
	// Nearly every cycle has an empty state, which only a private field tells without a question about each node.
	byNode := reflect.Indirect(reflect.ValueOf(data)).FieldByName("nodeToPluginResources")
	if byNode.Kind() == reflect.Map && byNode.Len() == 0 {
		return nil
	}
	return &ExtraResources{data.(extraState)}
}

// On returns a shallow copy of the pod whose status has its extra resources on a node, or nil if it has none there.
func (e *ExtraResources) On(pod *v1.Pod, node *v1.Node) *v1.Pod {
	if e == nil || node == nil || !e.state.Has(node.Name) {
		return nil
	}
	entries := reflect.ValueOf(e.state).MethodByName("Get").Call([]reflect.Value{reflect.ValueOf(node.Name)})[0]
	placed := *pod
	reflect.ValueOf(&placed.Status).Elem().FieldByName("ExtraNodeAllocatableResources").Set(entries)
	return &placed
}
