// SPDX-License-Identifier: Apache-2.0

//go:build !kubernetes_1_35 && !kubernetes_1_36

package devices

import (
	"flag"
	"fmt"
	"maps"
	"slices"
	"testing"

	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

var shareCount = flag.Int("tightfit.shares", 1500, "random clusters with shared devices in which a pod's claims are allocated")

type amounts = map[resourceapi.QualifiedName]resource.Quantity

// Also the amounts that each request consumes are equal.
func TestSharesEqualUpstream(t *testing.T) {
	withShares := compareAllocations(t, *shareCount, 13, random.sceneWithShares)
	t.Logf("%d of the allocations have a share", withShares)
	if withShares < *shareCount/4 {
		t.Errorf("only %d allocations in %d clusters have a share", withShares, *shareCount)
	}
}

func consumedWords(result resourceapi.DeviceRequestAllocationResult) (words string) {
	for _, name := range slices.Sorted(maps.Keys(result.ConsumedCapacity)) {
		amount := result.ConsumedCapacity[name]
		words += fmt.Sprintf(" %s=%d", name, amount.MilliValue())
	}
	return words
}

// sceneWithShares is a scene in which most devices are shared and partly in use, and most requests ask for capacity.
func (r random) sceneWithShares() scene {
	s := r.scene()
	s.held = nil
	for _, slice := range s.slices {
		for i := range slice.Spec.Devices {
			device := &slice.Spec.Devices[i]
			device.AllowMultipleAllocations = ptr.To(!r.oneIn(5))
			if *device.AllowMultipleAllocations {
				device.Capacity = r.sharedCapacity()
			}
		}
	}
	// A name can be there twice, with other capacities.
	for _, slice := range s.slices {
		for _, device := range slice.Spec.Devices {
			held := resourceapi.DeviceRequestAllocationResult{Request: "r", Driver: slice.Spec.Driver, Pool: slice.Spec.Pool.Name, Device: device.Name}
			for i := range pick(r, 0, 0, 1, 1, 2) {
				if *device.AllowMultipleAllocations != r.oneIn(1000) {
					held.ShareID, held.ConsumedCapacity = ptr.To(types.UID(fmt.Sprint(len(s.held)))), r.consumed(device)
				} else if i > 0 {
					break
				}
				held.AdminAccess = pick(r, nil, nil, nil, nil, ptr.To(true))
				s.held = append(s.held, held)
			}
		}
	}
	for _, claim := range s.claims {
		for _, request := range claim.Spec.Devices.Requests {
			if request.Exactly != nil {
				request.Exactly.Capacity = r.wantedCapacity()
			}
			for i := range request.FirstAvailable {
				request.FirstAvailable[i].Capacity = r.wantedCapacity()
			}
		}
	}
	return s
}

func quantity(text string) *resource.Quantity { return ptr.To(resource.MustParse(text)) }

func (r random) sharedCapacity() map[resourceapi.QualifiedName]resourceapi.DeviceCapacity {
	type (
		policy = resourceapi.CapacityRequestPolicy
		within = resourceapi.CapacityRequestPolicyRange
	)
	all := map[resourceapi.QualifiedName]resourceapi.DeviceCapacity{}
	if !r.oneIn(10) {
		all[pick[resourceapi.QualifiedName](r, "memory", "memory", "memory", "memory", "a.io/memory")] = resourceapi.DeviceCapacity{
			Value: *quantity(pick(r, "4Gi", "8Gi")),
			RequestPolicy: pick(r, nil, nil, &policy{Default: quantity("1Gi")}, &policy{Default: quantity("0")},
				&policy{Default: quantity("1Gi"), ValidValues: []resource.Quantity{*quantity("1Gi"), *quantity("2048Mi"), *quantity("3Gi")}},
				&policy{Default: quantity("2Gi"), ValidRange: &within{Min: quantity("1Gi"), Max: pick(r, nil, quantity("2Gi"))}},
				&policy{Default: quantity("1Gi"), ValidRange: &within{Min: quantity("256Mi"), Step: quantity("768Mi"), Max: pick(r, nil, quantity("2560Mi"))}}),
		}
	}
	if r.oneIn(2) {
		cores := resourceapi.DeviceCapacity{Value: *quantity(pick(r, "4", "4500m")),
			RequestPolicy: pick(r, nil, &policy{Default: quantity("500m"), ValidRange: &within{Min: quantity("250m")}},
				&policy{Default: quantity("1"), ValidRange: &within{Min: quantity("0"), Step: quantity("1")}})}
		if r.oneIn(300) { // not sure
			cores.RequestPolicy = pick(r, &policy{Default: quantity("1"), ValidRange: &within{Min: quantity("500m"), Step: quantity("500m")}},
				&policy{Default: quantity("3"), ValidValues: []resource.Quantity{*quantity("1")}}, &policy{Default: quantity("1u")})
		}
		all["cores"] = cores
	}
	return all
}

// consumed is at most half of each capacity.
func (r random) consumed(device resourceapi.Device) amounts {
	all := amounts{}
	for _, name := range slices.Sorted(maps.Keys(device.Capacity)) {
		value := device.Capacity[name].Value
		if !r.oneIn(20) {
			all[name] = *resource.NewMilliQuantity(value.MilliValue()*pick[int64](r, 0, 1, 2, 2)/4, value.Format)
		}
	}
	return all
}

func (r random) wantedCapacity() *resourceapi.CapacityRequirements {
	if r.oneIn(4) {
		return nil
	}
	all := amounts{}
	if !r.oneIn(5) {
		name := pick[resourceapi.QualifiedName](r, "memory", "memory", "memory", "memory", "memory", "a.io/memory")
		all[name] = *quantity(pick(r, "0", "100Mi", "1Gi", "1Gi", "1G", "1073741825", "2Gi", "2Gi", "3Gi", "5Gi"))
	}
	if r.oneIn(4) {
		all["cores"] = *quantity(pick(r, "100m", "1", "1001m", "2250m", "4"))
	}
	if r.oneIn(300) { // not sure
		all["cores"] = *quantity(pick(r, "1n", "10E"))
	}
	return &resourceapi.CapacityRequirements{Requests: all}
}
