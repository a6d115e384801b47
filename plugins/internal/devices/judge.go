// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"context"
	"encoding/binary"
	"errors"
	"reflect"
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/dynamic-resource-allocation/cel"
	"k8s.io/dynamic-resource-allocation/resourceclaim"
	"k8s.io/dynamic-resource-allocation/structured"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/dynamicresources"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/utils/ptr"
)

// Judge tells whether claims can be allocated on a node, and for how long that answer holds. It asks upstream's own
// allocator, but gives it only the ResourceSlices of that node. So it works only while every pool of devices belongs to
// one node. It is not safe for concurrent use.
type Judge struct {
	manager  fwk.SharedDRAManager
	features structured.Features
	compiled *cel.Cache

	classes   sets.Set[*resourceapi.DeviceClass]
	slices    map[any]sliceFacts // by the address under which the scheduler lists them
	listed    map[string][]any   // these addresses, by node
	nodeOf    map[poolID]string
	areLocal  bool // every pool belongs to one node, and its devices concern no other filter
	allocated allocationChange

	outdated    Outdated // since the last successful Follow
	isAsInCycle bool
}

// Outdated says which answers of Judge.Fits no longer hold, because devices or their allocations have changed.
type Outdated struct {
	All   bool
	Nodes []string
}

type poolID struct{ driver, pool string }

type sliceFacts struct {
	poolID
	node string // "" if the Judge cannot judge the slice
}

// NewJudge returns nil if the scheduler has no DRA.
func NewJudge(manager fwk.SharedDRAManager) *Judge {
	if manager == nil {
		return nil
	}
	return &Judge{manager: manager, compiled: cel.NewCache(100, celFeatures()),
		features: dynamicresources.AllocatorFeatures(plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate))}
}

// Claims are the claims of one pod, none of which is allocated.
type Claims struct {
	// Key is equal for claims that fit on the same nodes.
	Key  string
	list []*resourceapi.ResourceClaim
}

// ClaimsOf returns nil unless the Judge, which may be nil, can answer for all claims of the pod. It cannot for
// alternatives, because upstream also scores nodes by which of them they have.
func (j *Judge) ClaimsOf(pod *v1.Pod) *Claims {
	if j == nil || len(pod.Spec.ResourceClaims) == 0 {
		return nil
	}
	var list []*resourceapi.ResourceClaim
	var key []byte
	for i := range pod.Spec.ResourceClaims {
		name, _, err := resourceclaim.Name(pod, &pod.Spec.ResourceClaims[i])
		if err != nil || name == nil {
			return nil
		}
		claim, err := j.manager.ResourceClaims().Get(pod.Namespace, *name)
		if err != nil || claim.Status.Allocation != nil || slices.ContainsFunc(list, func(c *resourceapi.ResourceClaim) bool { return c.Name == *name }) ||
			slices.ContainsFunc(claim.Spec.Devices.Requests, func(r resourceapi.DeviceRequest) bool { return r.Exactly == nil }) {
			return nil
		}
		spec, err := claim.Spec.Marshal()
		if err != nil {
			return nil
		}
		list, key = append(list, claim), append(binary.AppendUvarint(key, uint64(len(spec))), spec...)
	}
	return &Claims{string(key), list}
}

// Follow reads the classes, the slices and the allocations. It returns false if the Judge
// cannot answer in this cluster now; no other method may be called then. The cycle may be nil.
func (j *Judge) Follow(ctx context.Context, cycle fwk.CycleState) (outdated Outdated, canAnswer bool) {
	defer func() { j.outdated = Outdated{All: !canAnswer} }()
	classes, err := j.manager.DeviceClasses().List()
	if err != nil {
		return j.outdated, false
	}
	if len(classes) != len(j.classes) || !j.classes.HasAll(classes...) {
		j.classes, j.outdated.All = sets.New(classes...), true
	}
	list, err := j.manager.ResourceSlices().ListWithDeviceTaintRules()
	if err != nil {
		return j.outdated, false
	}
	followPools(j, list)
	if !j.areLocal {
		return j.outdated, false
	}
	allocated := gatheredIn(cycle)
	// The plugin has listed the slices between the last call and this one.
	j.isAsInCycle = allocated != nil && !j.outdated.All && len(j.outdated.Nodes) == 0
	if allocated == nil {
		if allocated, err = gather(ctx, j.manager); err != nil {
			return j.outdated, false
		}
	}
	j.followAllocations(allocated)
	return j.outdated, true
}

// SeesAsCycle reports whether the last Follow has read the same devices and allocations as DynamicResources has for that
// cycle. The plugin's filter then repeats the answers of Fits.
func (j *Judge) SeesAsCycle() bool { return j.isAsInCycle }

// followPools is generic because the type of the list depends on the minor: see published.
func followPools[T any](j *Judge, list []*T) {
	isNew := func(listed *T) bool { _, known := j.slices[listed]; return !known }
	if j.slices != nil && len(list) == len(j.slices) && !slices.ContainsFunc(list, isNew) {
		return
	}
	before := j.slices
	j.slices, j.listed, j.nodeOf, j.areLocal = make(map[any]sliceFacts, len(list)), map[string][]any{}, map[poolID]string{}, true
	for _, listed := range list {
		facts, known := before[listed]
		if delete(before, listed); !known {
			facts = factsOf(listed)
			j.outdated.Nodes = append(j.outdated.Nodes, facts.node)
		}
		if other, has := j.nodeOf[facts.poolID]; facts.node == "" || has && other != facts.node {
			j.areLocal = false
		}
		j.slices[listed], j.nodeOf[facts.poolID] = facts, facts.node
		j.listed[facts.node] = append(j.listed[facts.node], listed)
	}
	for _, gone := range before {
		j.outdated.Nodes = append(j.outdated.Nodes, gone.node)
	}
}

func factsOf(listed any) sliceFacts {
	slice, err := published(listed)
	if err != nil {
		return sliceFacts{}
	}
	facts := sliceFacts{poolID: poolID{slice.Spec.Driver, slice.Spec.Pool.Name}}
	if !slices.ContainsFunc(slice.Spec.Devices, takesFromNode) {
		facts.node = ptr.Deref(slice.Spec.NodeName, "")
	}
	return facts
}

// nodeResourceFields say what a device takes of its node's cpu or memory. Their names depend on the minor.
var nodeResourceFields = slices.DeleteFunc(reflect.VisibleFields(reflect.TypeFor[resourceapi.Device]()),
	func(field reflect.StructField) bool { return !strings.HasPrefix(field.Name, "NodeAllocatable") })

func takesFromNode(device resourceapi.Device) bool {
	return slices.ContainsFunc(nodeResourceFields, func(field reflect.StructField) bool {
		return !reflect.ValueOf(&device).Elem().FieldByIndex(field.Index).IsZero()
	})
}

func (j *Judge) followAllocations(now *structured.AllocatedState) {
	if j.allocated = changeBetween(j.allocated.now, now); j.allocated.before == nil {
		j.outdated.All = true
	}
	for id := range j.allocated.devices {
		if node, known := j.nodeOf[poolID{id.Driver.String(), id.Pool.String()}]; known {
			j.outdated.Nodes = append(j.outdated.Nodes, node)
		}
	}
}

// Fits reports whether the claims can be allocated on the node now. With an error, only upstream's filter can tell.
// The search ends when the context does. Several calls of Fits may run at once.
func (j *Judge) Fits(ctx context.Context, claims *Claims, node *v1.Node) (bool, error) {
	allocator, err := structured.NewAllocator(ctx, j.features, *j.allocated.now, j.manager.DeviceClasses(),
		asListedBy(j.manager.ResourceSlices().ListWithDeviceTaintRules, j.listed[node.Name]), j.compiled)
	if err != nil {
		return false, err
	}
	results, err := allocator.Allocate(ctx, node, claims.list)
	if errors.Is(err, structured.ErrFailedAllocationOnNode) { // An invalid pool rules out only its own nodes.
		return false, nil
	}
	return err == nil && len(results) == len(claims.list), err
}

// asListedBy gives the slices back the type that the function lists them in.
func asListedBy[T any](_ func() ([]*T, error), listed []any) []*T {
	typed := make([]*T, len(listed))
	for i, each := range listed {
		typed[i], _ = each.(*T)
	}
	return typed
}
