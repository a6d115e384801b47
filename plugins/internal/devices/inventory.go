// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"context"
	"fmt"
	"slices"

	resourceapi "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/dynamic-resource-allocation/structured"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/utils/ptr"

	"tightfit.dev/plugins/fitargs"
)

// inventory is the devices that count, whether they are allocated or not. Informers replace an object that changes, so
// selectors run only on slices with a new address.
type inventory struct {
	listed     []fitargs.DeviceClass
	resourceOf map[string]int // by class
	resources  int
	selectors  selectors

	classes []*resourceapi.DeviceClass // of listed; nil: it does not exist
	slices  map[any]*knownSlice        // by the address under which the scheduler lists them

	layout  *layout
	devices map[structured.DeviceID]member
	idle    []Amount // while nothing is allocated
}

// knownSlice is a ResourceSlice and those of its devices that count.
type knownSlice struct {
	*resourceapi.ResourceSlice
	members []member
}

// member is a device of a node that matches at least one class.
type member struct {
	id        structured.DeviceID
	node      string
	resources []int
	tainted   bool
	model     model
	offset    int // of the node in the layout
}

func newInventory(listed []fitargs.DeviceClass, resourceOf map[string]int, resources int) *inventory {
	return &inventory{listed: listed, resourceOf: resourceOf, resources: resources, classes: make([]*resourceapi.DeviceClass, len(listed))}
}

// update follows the classes and slices.
func (v *inventory) update(ctx context.Context, manager fwk.SharedDRAManager) error {
	exists := false
	for i, listed := range v.listed {
		class, err := manager.DeviceClasses().Get(listed.Name)
		if apierrors.IsNotFound(err) {
			class = nil
		} else if err != nil {
			return fmt.Errorf("DeviceClass %s: %w", listed.Name, err)
		}
		if class != v.classes[i] {
			v.classes[i], v.slices, v.devices = class, nil, nil
		}
		exists = exists || class != nil
	}
	if !exists {
		return nil
	}
	list, err := manager.ResourceSlices().ListWithDeviceTaintRules()
	if err != nil {
		return fmt.Errorf("ResourceSlices: %w", err)
	}
	return followSlices(ctx, v, list)
}

// followSlices is generic because the type of the list depends on the minor: see published.
func followSlices[T any](ctx context.Context, v *inventory, list []*T) error {
	isNew := func(listed *T) bool { return v.slices[listed] == nil }
	if len(list) == len(v.slices) && !slices.ContainsFunc(list, isNew) {
		return nil
	}
	all, byAddress := make([]*knownSlice, len(list)), make(map[any]*knownSlice, len(list))
	for i, listed := range list {
		if all[i] = v.slices[listed]; all[i] == nil {
			slice, err := published(listed)
			if err != nil {
				return err
			}
			all[i] = &knownSlice{slice, v.membersOf(ctx, slice, listed)}
		}
		byAddress[listed] = all[i]
	}
	v.slices = byAddress
	v.arrange(usable(all))
	return nil
}

func (v *inventory) membersOf(ctx context.Context, slice *resourceapi.ResourceSlice, listed any) (members []member) {
	for i := range slice.Spec.Devices {
		device, selected := &slice.Spec.Devices[i], CELDevice(listed, i)
		found := member{node: ptr.Deref(device.NodeName, ptr.Deref(slice.Spec.NodeName, "")), tainted: slices.ContainsFunc(device.Taints, blocks)}
		for _, class := range v.classes {
			if class == nil || !v.selectors.match(ctx, class, device.Name, selected) {
				continue
			}
			if found.node == "" {
				logOnce(ctx, "Devices that belong to no single node are not counted", class.Name)
				continue
			}
			if len(device.ConsumesCounters) > 0 {
				logOnce(ctx, "Partitions count as whole devices, so their scores are rough", class.Name)
			}
			if resource := v.resourceOf[class.Name]; !slices.Contains(found.resources, resource) {
				found.resources = append(found.resources, resource)
			}
		}
		if len(found.resources) > 0 {
			found.id = structured.MakeDeviceID(slice.Spec.Driver, slice.Spec.Pool.Name, device.Name)
			found.model = modelOf(slice.Spec.Driver, device)
			members = append(members, found)
		}
	}
	return members
}

func blocks(taint resourceapi.DeviceTaint) bool {
	return taint.Effect == resourceapi.DeviceTaintEffectNoSchedule || taint.Effect == resourceapi.DeviceTaintEffectNoExecute
}

// usable returns the slices that devices are allocated from: the newest generation of each pool, if it is complete.
func usable(all []*knownSlice) (found []*knownSlice) {
	pools := map[[2]string][]*knownSlice{}
	for _, slice := range all {
		key := [2]string{slice.Spec.Driver, slice.Spec.Pool.Name}
		switch pool := pools[key]; {
		case len(pool) == 0 || slice.Spec.Pool.Generation > pool[0].Spec.Pool.Generation:
			pools[key] = append(pool[:0], slice)
		case slice.Spec.Pool.Generation == pool[0].Spec.Pool.Generation:
			pools[key] = append(pool, slice)
		}
	}
	for _, pool := range pools {
		if int64(len(pool)) == pool[0].Spec.Pool.ResourceSliceCount {
			found = append(found, pool...)
		}
	}
	return found
}

// arrange adds up the devices of these slices by node.
func (v *inventory) arrange(from []*knownSlice) {
	v.layout = &layout{offsets: map[string]int{}, resources: v.resources, models: map[int][]model{}}
	v.devices, v.idle = make(map[structured.DeviceID]member, len(v.devices)), nil
	for _, slice := range from {
		for _, device := range slice.members {
			if _, twice := v.devices[device.id]; twice {
				continue
			}
			var known bool
			if device.offset, known = v.layout.offsets[device.node]; !known {
				device.offset = len(v.idle)
				v.layout.offsets[device.node] = device.offset
				v.layout.nodes = append(v.layout.nodes, device.node)
				v.idle = append(v.idle, make([]Amount, v.resources)...)
			}
			v.devices[device.id] = device
			for _, resource := range device.resources {
				at := device.offset + resource
				v.idle[at].Total += Whole
				if device.tainted {
					v.idle[at].Used += Whole
				}
				if device.model != nil && !slices.ContainsFunc(v.layout.models[at], device.model.equal) {
					v.layout.models[at] = append(v.layout.models[at], device.model)
				}
			}
		}
	}
	v.layout.isUniform = v.hasUniformModels()
}

func (v *inventory) hasUniformModels() bool {
	last := map[int][]model{} // by resource
	for at, amount := range v.idle {
		if amount.Total == 0 {
			continue
		}
		if other, seen := last[at%v.resources]; seen && !slices.EqualFunc(other, v.layout.models[at], model.equal) {
			return false
		}
		last[at%v.resources] = v.layout.models[at]
	}
	return true
}

// count returns the amounts with these allocations.
func (v *inventory) count(allocated *structured.AllocatedState) *Counts {
	amounts := slices.Clone(v.idle)
	for id := range allocated.AllocatedDevices {
		v.use(amounts, allocated, id, 1)
	}
	shared := sets.KeySet(allocated.AggregatedCapacity) // in 1.35, only these have the shares of bound claims
	for share := range allocated.AllocatedSharedDeviceIDs {
		shared.Insert(structured.DeviceID{Driver: share.Driver, Pool: share.Pool, Device: share.Device})
	}
	for id := range shared.Difference(allocated.AllocatedDevices) {
		v.use(amounts, allocated, id, 1)
	}
	return &Counts{layout: v.layout, amounts: amounts}
}

// recount returns the amounts after a change, given those before it.
func (v *inventory) recount(before *Counts, change allocationChange) *Counts {
	amounts := slices.Clone(before.amounts)
	for id := range change.devices {
		if isAllocated(change.before, id) {
			v.use(amounts, change.before, id, -1)
		}
		if isAllocated(change.now, id) {
			v.use(amounts, change.now, id, 1)
		}
	}
	return &Counts{layout: v.layout, amounts: amounts}
}

// use adds an allocated device to the amounts. The sign -1 takes it away.
func (v *inventory) use(amounts []Amount, allocated *structured.AllocatedState, id structured.DeviceID, sign int64) {
	device, part := v.devices[id], int64(Whole)
	if device.tainted {
		return
	}
	if device.model != nil && !allocated.AllocatedDevices.Has(id) {
		part = device.model.used(allocated.AggregatedCapacity[id])
	}
	for _, resource := range device.resources {
		amounts[device.offset+resource].Used += sign * part
	}
}
