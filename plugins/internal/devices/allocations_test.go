// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/dynamic-resource-allocation/structured"

	"tightfit.dev/plugins/test/twins"
)

// The shadow check counts all devices anew, so it does not cover counts that follow a change.
func TestRecountEqualsCount(t *testing.T) {
	c, counter := open(t)
	c.slices = []*resourceapi.ResourceSlice{twins.Slice("a", 4), twins.Slice("b", 4)}
	twins.Share(c.slices[1], "40Gi")
	random := rand.New(rand.NewPCG(1, 0))
	counts, before := counter.Counts(t.Context(), true), &structured.AllocatedState{}
	sawShare := false
	for step := range 500 {
		now := &structured.AllocatedState{AllocatedDevices: sets.New[structured.DeviceID](), AggregatedCapacity: structured.NewConsumedCapacityCollection()}
		for i := range 8 {
			id := structured.MakeDeviceID(twins.Driver, []string{"a", "b"}[i/4], fmt.Sprint("gpu-", i%4))
			if kind := random.IntN(4); kind == 1 {
				now.AllocatedDevices.Insert(id)
			} else if kind > 1 {
				now.AggregatedCapacity[id] = usingMemory[structured.ConsumedCapacity](t, int64(kind)*10<<30)
			}
		}
		counts, before = counter.inventory.recount(counts, changeBetween(before, now)), now
		if want := counter.inventory.count(now); !slices.Equal(counts.amounts, want.amounts) {
			t.Fatalf("step %d: got %v, want %v", step, counts.amounts, want.amounts)
		}
		sawShare = sawShare || counts.Of("b")[0].Used%Whole != 0
	}
	if !sawShare {
		t.Error("no device was counted by its share")
	}
}

func usingMemory[M ~map[Name]*resource.Quantity, Name comparable](t *testing.T, bytes int64) M {
	name, isPlain := any(resourceapi.QualifiedName("memory")).(Name)
	if !isPlain {
		t.Skip("this release of Kubernetes has another type for the names of capacities")
	}
	return M{name: resource.NewQuantity(bytes, resource.BinarySI)}
}
