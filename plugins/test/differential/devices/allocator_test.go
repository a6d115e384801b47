// SPDX-License-Identifier: Apache-2.0

//go:build !kubernetes_1_35 && !kubernetes_1_36

package devices

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/component-base/version"
	"k8s.io/dynamic-resource-allocation/cel"
	"k8s.io/dynamic-resource-allocation/structured"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/dynamicresources"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/utils/ptr"

	"tightfit.dev/plugins/test/long"
	"tightfit.dev/plugins/test/slicelister"
)

var caseCount = flag.Int("tightfit.allocations", 3000, "random clusters in which a pod's claims are allocated")

// features are those that the linked minor enables by default.
var features = dynamicresources.AllocatorFeatures(plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate))

// withoutNames shortens a refusal that came with 1.38, whose words about claim and pool differ on both sides.
func withoutNames(outcomes []outcome) {
	const words = "asks for all devices, but resource pool"
	for i := range outcomes {
		if strings.Contains(outcomes[i].Verdict, words) {
			outcomes[i].Verdict = words
		}
	}
}

type classList []*resourceapi.DeviceClass

func (c classList) List() ([]*resourceapi.DeviceClass, error) { return c, nil }

func (c classList) Get(name string) (*resourceapi.DeviceClass, error) {
	return c[slices.IndexFunc(c, func(class *resourceapi.DeviceClass) bool { return class.Name == name })], nil
}

var classes = classList{
	deviceClass("any"),
	deviceClass("a", `device.driver == "a.io"`),
	deviceClass("big", `has(device.attributes["c.io"].size)`, `device.attributes["c.io"].size > 0`),
}

var nodes = []*v1.Node{testNode("n0", "x"), testNode("n1", "x"), testNode("n2", "y")}

func testNode(name, zone string) *v1.Node {
	return &v1.Node{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "Node"},
		ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"zone": zone}},
	}
}

// scene is a cluster with one pod, all of whose claims lack devices.
type scene struct {
	slices []*resourceapi.ResourceSlice
	held   []resourceapi.DeviceRequestAllocationResult
	claims []*resourceapi.ResourceClaim
}

func (s scene) objects() []any {
	pod := v1.Pod{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"}, ObjectMeta: metav1.ObjectMeta{Name: "p"}}
	objects := []any{&pod, resourceapi.ResourceClaim{
		TypeMeta: typeOf("ResourceClaim"), ObjectMeta: metav1.ObjectMeta{Name: "held"},
		Status: resourceapi.ResourceClaimStatus{
			Allocation:  &resourceapi.AllocationResult{Devices: resourceapi.DeviceAllocationResult{Results: s.held}},
			ReservedFor: []resourceapi.ResourceClaimConsumerReference{{APIGroup: "example.com", Resource: "machines", Name: "m"}},
		},
	}}
	for _, node := range nodes {
		objects = append(objects, node)
	}
	for _, class := range classes {
		objects = append(objects, class)
	}
	for _, slice := range s.slices {
		objects = append(objects, slice)
	}
	for _, claim := range s.claims {
		pod.Spec.ResourceClaims = append(pod.Spec.ResourceClaims, v1.PodResourceClaim{Name: claim.Name, ResourceClaimName: &claim.Name})
		objects = append(objects, claim)
	}
	return objects
}

// upstream allocates the claims on each node.
func (s scene) upstream(ctx context.Context, cache *cel.Cache) (outcomes []outcome, err error) {
	// The allocator reads AllocatedSharedDeviceIDs only for partitions, and for shares of a device that allows none.
	state := structured.AllocatedState{AllocatedDevices: sets.New[structured.DeviceID](), AggregatedCapacity: structured.NewConsumedCapacityCollection()}
	for _, result := range s.held {
		switch id := structured.MakeDeviceID(result.Driver, result.Pool, result.Device); {
		case result.AdminAccess != nil:
		case result.ShareID == nil:
			state.AllocatedDevices.Insert(id)
		default:
			state.AggregatedCapacity.Insert(structured.NewDeviceConsumedCapacity(id, result.ConsumedCapacity))
		}
	}
	listed, err := slicelister.New(&s.slices).ListWithDeviceTaintRules()
	if err != nil {
		return nil, err
	}
	allocator, err := structured.NewAllocator(ctx, features, state, classes, listed, cache)
	if err != nil {
		return nil, err
	}
	for _, node := range nodes {
		results, err := allocator.Allocate(ctx, node, s.claims)
		made := outcome{Verdict: "allocated"}
		switch {
		case errors.Is(err, structured.ErrFailedAllocationOnNode):
			made.Verdict = err.Error()
		case err != nil:
			made.Verdict = "error"
		case len(results) == 0:
			made.Verdict = "cannot allocate all claims"
		}
		for _, result := range results {
			var words []string
			for _, each := range result.Devices.Results {
				words = append(words, fmt.Sprintf("%s %s/%s/%s%s", each.Request, each.Driver, each.Pool, each.Device, consumedWords(each)))
			}
			for _, other := range nodes {
				available, err := structured.NodeMatches(features, other, "", result.NodeSelector == nil, result.NodeSelector)
				if err != nil {
					return nil, err
				}
				if available {
					words = append(words, other.Name)
				}
			}
			made.Claims = append(made.Claims, words)
		}
		outcomes = append(outcomes, made)
	}
	return outcomes, nil
}

func TestAllocationsEqualUpstream(t *testing.T) {
	long.Test(t)
	compareAllocations(t, *caseCount, 10, random.scene)
}

// compareAllocations returns how many of the equal allocations have a share. mostUnsure is in percent.
func compareAllocations(t *testing.T, cases int, mostUnsure float64, next func(random) scene) (withShares int) {
	r, ask := newRandom(t), start(t)
	cache := cel.NewCache(100, cel.Features{EnableConsumableCapacity: true})
	verdicts, unsure := map[string]int{}, 0
	for i := range cases {
		s := next(r)
		got, text := ask(s.objects())
		if !got.Sure {
			unsure++
			continue
		}
		want, err := s.upstream(t.Context(), cache)
		if err != nil {
			t.Fatal(err)
		}
		withoutNames(got.Nodes)
		withoutNames(want)
		if !reflect.DeepEqual(got.Nodes, want) {
			t.Fatalf("case %d:\n got %q\nwant %q\n%s", i, got.Nodes, want, text)
		}
		for _, each := range want {
			verdicts[each.Verdict]++
			if strings.Contains(fmt.Sprint(each.Claims), "=") {
				withShares++
			}
		}
	}
	t.Logf("%d cases, %.1f%% not sure, the others equal on all nodes: %v", cases, percent(unsure, cases), verdicts)
	kinds := 4
	if version.DefaultKubeBinaryVersion >= "1.38" {
		kinds++
	}
	if len(verdicts) != kinds || unsure == 0 || percent(unsure, cases) > mostUnsure {
		t.Errorf("want %d verdicts, and few but some cases that are not sure; got %v", kinds, slices.Collect(maps.Keys(verdicts)))
	}
	return withShares
}

func (r random) scene() (s scene) {
	// Only these reach the limit of devices in a claim.
	large := r.oneIn(60)
	for _, pool := range r.Perm(4)[:1+r.IntN(4)] {
		s.slices = append(s.slices, r.pool(strconv.Itoa(pool), large)...)
	}
	r.Shuffle(len(s.slices), func(i, j int) { s.slices[i], s.slices[j] = s.slices[j], s.slices[i] })
	for _, slice := range s.slices {
		for _, device := range slice.Spec.Devices {
			if !large && r.oneIn(6) {
				s.held = append(s.held, resourceapi.DeviceRequestAllocationResult{
					Request: "r", Driver: slice.Spec.Driver, Pool: slice.Spec.Pool.Name, Device: device.Name,
					AdminAccess: pick(r, nil, nil, nil, ptr.To(true)),
				})
			}
		}
	}
	for i := range pick(r, 1, 1, 1, 2, 2, 3) {
		s.claims = append(s.claims, r.claim("c"+strconv.Itoa(i), large))
	}
	return s
}

func (r random) place() (name *string, all *bool, selector *v1.NodeSelector) {
	switch r.IntN(6) {
	case 0:
		return nil, ptr.To(true), nil
	case 1:
		op := pick(r, v1.NodeSelectorOpIn, v1.NodeSelectorOpNotIn)
		return nil, nil, &v1.NodeSelector{NodeSelectorTerms: []v1.NodeSelectorTerm{pick(r,
			v1.NodeSelectorTerm{MatchExpressions: []v1.NodeSelectorRequirement{{Key: "zone", Operator: op, Values: []string{"x"}}}},
			v1.NodeSelectorTerm{MatchFields: []v1.NodeSelectorRequirement{{Key: "metadata.name", Operator: op, Values: []string{"n1"}}}})}}
	}
	return ptr.To(pick(r, "n0", "n0", "n1", "n2")), nil, nil
}

// consumesOne is read from JSON, because the type of its counters differs between minors.
var consumesOne = func() (consumed []resourceapi.DeviceCounterConsumption) {
	if err := json.Unmarshal([]byte(`[{"counterSet": "set", "counters": {"m": {"value": "1"}}}]`), &consumed); err != nil {
		panic(err)
	}
	return consumed
}()

// pool is rarely incomplete, of two generations, or invalid.
func (r random) pool(name string, large bool) (all []*resourceapi.ResourceSlice) {
	count, serial := 1+r.IntN(3), 0
	spec := resourceapi.ResourceSliceSpec{
		Driver: pick(r, "a.io", "a.io", "b.io"),
		Pool:   resourceapi.ResourcePool{Name: name, Generation: 2, ResourceSliceCount: int64(count)},
	}
	add := func(spec resourceapi.ResourceSliceSpec) {
		meta := metav1.ObjectMeta{Name: fmt.Sprintf("%d-%s-%d", r.IntN(10), name, len(all))}
		all = append(all, &resourceapi.ResourceSlice{TypeMeta: typeOf("ResourceSlice"), ObjectMeta: meta, Spec: spec})
	}
	counters := map[string]resourceapi.Counter{"m": {Value: resource.MustParse("1")}}
	partitioned := r.oneIn(80)
	if partitioned {
		spec.Pool.ResourceSliceCount++
		add(resourceapi.ResourceSliceSpec{
			Driver: spec.Driver, Pool: spec.Pool, AllNodes: ptr.To(true),
			SharedCounters: []resourceapi.CounterSet{{Name: pick(r, "set", "set", "other"), Counters: counters}},
		})
	}
	for i := range count + pick(r, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1) {
		if i == 0 || r.oneIn(3) {
			spec.NodeName, spec.AllNodes, spec.NodeSelector = r.place()
		}
		own := spec
		if i >= count || r.oneIn(30) {
			own.Pool.Generation, own.Pool.ResourceSliceCount = pick[int64](r, 1, 3), 1
		}
		if r.oneIn(8) {
			own.NodeName, own.AllNodes, own.NodeSelector, own.PerDeviceNodeSelection = nil, nil, nil, ptr.To(true)
		}
		devices := r.IntN(5)
		if large {
			devices += 10
		}
		for range devices {
			if !r.oneIn(100) {
				serial++
			}
			device := r.device("d" + strconv.Itoa(serial))
			if own.PerDeviceNodeSelection != nil {
				device.NodeName, device.AllNodes, device.NodeSelector = r.place()
			}
			if partitioned && r.oneIn(2) {
				device.ConsumesCounters = consumesOne
			}
			own.Devices = append(own.Devices, device)
		}
		add(own)
	}
	return all
}

func (r random) device(name string) resourceapi.Device {
	device := emptyDevice()
	device.Name = name
	if !r.oneIn(15) {
		device.Attributes["c.io/size"] = resourceapi.DeviceAttribute{IntValue: ptr.To(r.Int64N(3))}
	}
	if !r.oneIn(10) {
		device.Attributes[pick[resourceapi.QualifiedName](r, "numa", "a.io/numa")] = pick(r,
			resourceapi.DeviceAttribute{IntValue: ptr.To[int64](0)}, resourceapi.DeviceAttribute{IntValue: ptr.To[int64](1)},
			resourceapi.DeviceAttribute{IntValue: ptr.To[int64](1)}, resourceapi.DeviceAttribute{BoolValue: ptr.To(true)},
			resourceapi.DeviceAttribute{StringValue: ptr.To("1.0.0")}, resourceapi.DeviceAttribute{VersionValue: ptr.To("1.0.0")})
	}
	if !r.oneIn(5) {
		device.Capacity["memory"] = resourceapi.DeviceCapacity{Value: resource.MustParse(pick(r, "1Gi", "2Gi"))}
	}
	if r.oneIn(10) {
		device.Taints = []resourceapi.DeviceTaint{{Key: pick(r, "k", "l"), Value: pick(r, "", "v"), Effect: r.effect()}}
	}
	if r.oneIn(30) {
		device.BindingConditions, device.BindingFailureConditions = []string{"Attached"}, []string{"Failed"}
	}
	if r.oneIn(15) {
		device.BindsToNode = ptr.To(true)
	}
	if r.oneIn(600) {
		device.AllowMultipleAllocations = ptr.To(true)
	}
	return device
}

func (r random) effect() resourceapi.DeviceTaintEffect {
	return pick[resourceapi.DeviceTaintEffect](r, "NoSchedule", "NoExecute", "None")
}

func (r random) subrequest(name string, large bool) resourceapi.DeviceSubRequest {
	request := resourceapi.DeviceSubRequest{
		Name: name, DeviceClassName: pick(r, "any", "any", "a", "big"),
		AllocationMode: resourceapi.DeviceAllocationModeExactCount, Count: pick[int64](r, 1, 1, 1, 2, 2, 3),
	}
	if large {
		request.Count = pick[int64](r, 1, 2, 31, 32, 33)
	}
	if r.oneIn(10) {
		request.AllocationMode, request.Count = resourceapi.DeviceAllocationModeAll, 0
	}
	if r.oneIn(5) {
		request.Selectors = selectors(pick(r, `device.attributes["c.io"].size < 2`, `device.driver != "a.io"`,
			`"size" in device.attributes["c.io"] && device.attributes["c.io"].size == 1`))
	}
	if r.oneIn(200) {
		request.Selectors = selectors(`device.driver.size() > 1`)
	}
	if r.oneIn(12) {
		request.Capacity = &resourceapi.CapacityRequirements{Requests: map[resourceapi.QualifiedName]resource.Quantity{
			pick[resourceapi.QualifiedName](r, "memory", "memory", "a.io/memory"): resource.MustParse(pick(r, "1Gi", "1500Mi")),
		}}
	}
	if r.oneIn(4) {
		request.Tolerations = []resourceapi.DeviceToleration{pick(r,
			resourceapi.DeviceToleration{Operator: "Exists"}, resourceapi.DeviceToleration{Key: "k", Operator: "Exists", Effect: r.effect()},
			resourceapi.DeviceToleration{Key: "k", Operator: "Equal", Value: pick(r, "", "v")})}
	}
	return request
}

func (r random) claim(name string, large bool) *resourceapi.ResourceClaim {
	var devices resourceapi.DeviceClaim
	var names []string
	for i := range pick(r, 0, 1, 1, 1, 1, 1, 2, 2, 2, 3) {
		request := resourceapi.DeviceRequest{Name: "r" + strconv.Itoa(i)}
		names = append(names, request.Name)
		if r.oneIn(4) {
			for j := range 1 + r.IntN(3) {
				request.FirstAvailable = append(request.FirstAvailable, r.subrequest("s"+strconv.Itoa(j), large))
			}
			names = append(names, request.Name+"/s0")
		} else {
			like := r.subrequest("", large)
			request.Exactly = &resourceapi.ExactDeviceRequest{
				DeviceClassName: like.DeviceClassName, Selectors: like.Selectors, AllocationMode: like.AllocationMode,
				Count: like.Count, Tolerations: like.Tolerations, Capacity: like.Capacity, AdminAccess: ptr.To(r.oneIn(10)),
			}
		}
		devices.Requests = append(devices.Requests, request)
	}
	for !large && len(names) > 0 && len(devices.Constraints) < 3 && r.oneIn(4) {
		attribute := ptr.To(pick[resourceapi.FullyQualifiedName](r, "c.io/size", "a.io/numa"))
		constraint := pick(r, resourceapi.DeviceConstraint{MatchAttribute: attribute}, resourceapi.DeviceConstraint{DistinctAttribute: attribute})
		constraint.Requests = pick(r, nil, []string{pick(r, names...), pick(r, names...)})
		devices.Constraints = append(devices.Constraints, constraint)
	}
	return &resourceapi.ResourceClaim{
		TypeMeta: typeOf("ResourceClaim"), ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: resourceapi.ResourceClaimSpec{Devices: devices},
	}
}
