// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/dynamic-resource-allocation/structured"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"
)

// gather includes the devices of pods that are being bound. Gathering fails if a claim changes meanwhile, which
// happens several times in a row when many bindings end together.
func gather(ctx context.Context, manager fwk.SharedDRAManager) (state *structured.AllocatedState, err error) {
	for range 100 {
		if state, err = manager.ResourceClaims().GatherAllocatedState(); err == nil {
			return state, nil
		}
		klog.FromContext(ctx).V(5).Info("Gathering the allocated devices failed", "err", err)
	}
	return nil, fmt.Errorf("allocated devices: %w", err)
}

// gatheredIn returns the allocations that the PreFilter of DynamicResources has gathered for this cycle. That saves a
// second copy of all of them, and its filter will see the same devices as we do. They lie in private fields, so the
// result is nil unless each field has the expected name and type. The caller must not change them.
func gatheredIn(cycle fwk.CycleState) *structured.AllocatedState {
	if cycle == nil {
		return nil
	}
	data, err := cycle.Read(names.DynamicResources)
	if err != nil {
		return nil
	}
	value := reflect.ValueOf(data)
	for _, field := range []string{"allocator", "allocatedState"} {
		for value.Kind() == reflect.Pointer || value.Kind() == reflect.Interface {
			value = value.Elem()
		}
		if value.Kind() != reflect.Struct {
			return nil
		}
		value = value.FieldByName(field)
	}
	if !value.CanAddr() || value.Type() != reflect.TypeFor[structured.AllocatedState]() {
		return nil
	}
	return new(*(*structured.AllocatedState)(value.Addr().UnsafePointer()))
}

func isAllocated(state *structured.AllocatedState, id structured.DeviceID) bool {
	if _, isShared := state.AggregatedCapacity[id]; isShared || state.AllocatedDevices.Has(id) {
		return true
	}
	for share := range state.AllocatedSharedDeviceIDs {
		if share.Device == id.Device && share.Pool == id.Pool && share.Driver == id.Driver {
			return true
		}
	}
	return false
}

// allocationChange has the allocations at two times, and the devices in which they differ.
type allocationChange struct {
	before, now *structured.AllocatedState // nil: not known
	devices     sets.Set[structured.DeviceID]
}

func changeBetween(before, now *structured.AllocatedState) allocationChange {
	if before == nil {
		return allocationChange{now: now}
	}
	devices := sets.New(differing(before.AllocatedDevices, now.AllocatedDevices, nil)...)
	devices.Insert(differing(before.AggregatedCapacity, now.AggregatedCapacity, useComparer[structured.ConsumedCapacity]())...)
	for _, share := range differing(before.AllocatedSharedDeviceIDs, now.AllocatedSharedDeviceIDs, nil) {
		devices.Insert(structured.DeviceID{Driver: share.Driver, Pool: share.Pool, Device: share.Device})
	}
	return allocationChange{before, now, devices}
}

// useComparer returns a function that compares what is consumed of a device. Most devices have the same capacities as
// the one before, and looking those up saves iterating over a map for each device.
func useComparer[M ~map[Name]*resource.Quantity, Name comparable]() func(a, b M) bool {
	var last []Name
	isSame := func(a, b *resource.Quantity) bool { return a != nil && b != nil && a.Equal(*b) }
	return func(a, b M) bool {
		if len(a) == len(last) && len(b) == len(last) && !slices.ContainsFunc(last, func(name Name) bool { return !isSame(a[name], b[name]) }) {
			return true
		}
		last = slices.AppendSeq(last[:0], maps.Keys(b))
		return maps.EqualFunc(a, b, isSame)
	}
}

// differing returns the keys that only one of the maps has, or whose values differ. isSame is nil for sets.
func differing[M ~map[K]V, K comparable, V any](before, now M, isSame func(V, V) bool) (keys []K) {
	shared := 0
	for key, value := range now {
		old, was := before[key]
		if was {
			shared++
		}
		if !was || isSame != nil && !isSame(old, value) {
			keys = append(keys, key)
		}
	}
	if shared == len(before) {
		return keys
	}
	for key := range before {
		if _, is := now[key]; !is {
			keys = append(keys, key)
		}
	}
	return keys
}
