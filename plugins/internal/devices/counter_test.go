// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"errors"
	"slices"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/dynamic-resource-allocation/structured"
	fwk "k8s.io/kube-scheduler/framework"
	testclock "k8s.io/utils/clock/testing"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/test/slicelister"
	"tightfit.dev/plugins/test/twins"
)

// cluster is a DRA manager whose objects a test replaces.
type cluster struct {
	fwk.SharedDRAManager
	classes classList
	slices  []*resourceapi.ResourceSlice
	lister  fwk.ResourceSliceLister // of slices
	tracker tracker
}

func (c *cluster) DeviceClasses() fwk.DeviceClassLister     { return c.classes }
func (c *cluster) ResourceSlices() fwk.ResourceSliceLister  { return c.lister }
func (c *cluster) ResourceClaims() fwk.ResourceClaimTracker { return &c.tracker }

type classList []*resourceapi.DeviceClass

func (l classList) List() ([]*resourceapi.DeviceClass, error) { return l, nil }

func (l classList) Get(name string) (*resourceapi.DeviceClass, error) {
	if i := slices.IndexFunc(l, func(class *resourceapi.DeviceClass) bool { return class.Name == name }); i >= 0 {
		return l[i], nil
	}
	return nil, apierrors.NewNotFound(resourceapi.Resource("deviceclasses"), name)
}

type tracker struct {
	fwk.ResourceClaimTracker
	claims   map[string]*resourceapi.ResourceClaim
	state    structured.AllocatedState
	failures int // of the next gatherings
}

func (t *tracker) Get(_, name string) (*resourceapi.ResourceClaim, error) {
	if claim := t.claims[name]; claim != nil {
		return claim, nil
	}
	return nil, errors.New("no such claim")
}

func (t *tracker) GatherAllocatedState() (*structured.AllocatedState, error) {
	if t.failures > 0 {
		t.failures--
		return nil, errors.New("a claim has changed")
	}
	return &t.state, nil
}

func (c *cluster) allocate(gpus ...string) {
	c.tracker.state.AllocatedDevices = sets.New[structured.DeviceID]()
	for _, gpu := range gpus {
		c.tracker.state.AllocatedDevices.Insert(structured.MakeDeviceID(twins.Driver, "a", gpu))
	}
}

func class(name, expression string) *resourceapi.DeviceClass {
	return &resourceapi.DeviceClass{ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: resourceapi.DeviceClassSpec{Selectors: []resourceapi.DeviceSelector{{CEL: &resourceapi.CELDeviceSelector{Expression: expression}}}}}
}

// open returns a cluster with four GPUs on the node a.
func open(t *testing.T) (*cluster, *Counter) {
	c := &cluster{classes: classList{twins.Empty(twins.Claims).Class}, slices: []*resourceapi.ResourceSlice{twins.Slice("a", 4)}}
	c.lister = slicelister.New(&c.slices)
	counter := Open(c, []fitargs.DeviceClass{{Name: twins.Driver, Resource: twins.GPU}, {Name: "also", Resource: twins.GPU}, {Name: "nic", Resource: "example.com/nic"}})
	t.Cleanup(counter.Close)
	return c, counter
}

func TestCountsOfANode(t *testing.T) {
	generation := func(name string, number, slices int64, gpus int) *resourceapi.ResourceSlice {
		slice := twins.Slice("a", gpus)
		slice.Spec.Pool.Generation, slice.Spec.Pool.ResourceSliceCount = number, slices
		for i := range slice.Spec.Devices {
			slice.Spec.Devices[i].Name += name
		}
		return slice
	}
	for name, test := range map[string]struct {
		change func(*cluster, *resourceapi.ResourceSliceSpec)
		want   []Amount
	}{
		"allocated": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) { c.allocate("gpu-0", "gpu-3", "gone") }, []Amount{{4000, 2000}, {}}},
		"no class":  {func(c *cluster, _ *resourceapi.ResourceSliceSpec) { c.classes = nil }, nil},
		"two classes of a resource": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) {
			c.classes = append(c.classes, class("also", "true"))
			c.allocate("gpu-1")
		}, []Amount{{4000, 1000}, {}}},
		"two resources of a device": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) {
			c.classes = append(c.classes, class("nic", "true"))
			c.allocate("gpu-1")
		}, []Amount{{4000, 1000}, {4000, 1000}}},
		"selector is false or fails": {func(c *cluster, s *resourceapi.ResourceSliceSpec) {
			s.Devices[0].Attributes = nil
			s.Devices[1].Attributes["type"] = resourceapi.DeviceAttribute{StringValue: new("mig")}
			c.classes = append(c.classes, class("nic", "not CEL"))
			c.allocate("gpu-0", "gpu-1")
		}, []Amount{{2000, 0}, {}}},
		"taints": {func(c *cluster, s *resourceapi.ResourceSliceSpec) {
			for i, effect := range []resourceapi.DeviceTaintEffect{"NoSchedule", "NoExecute", "None"} {
				s.Devices[i].Taints = []resourceapi.DeviceTaint{{Key: "broken", Effect: effect}}
			}
			c.allocate("gpu-0")
		}, []Amount{{4000, 2000}, {}}},
		"shares": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) {
			id := structured.MakeDeviceID(twins.Driver, "a", "gpu-2")
			switch shares := any(&c.tracker.state.AllocatedSharedDeviceIDs).(type) {
			case *sets.Set[structured.SharedDeviceID]:
				*shares = sets.New(structured.MakeSharedDeviceID(id, new(types.UID("1"))), structured.MakeSharedDeviceID(id, new(types.UID("2"))))
			case *sets.Set[structured.DeviceID]: // from 1.38 on
				*shares = sets.New(id)
			}
		}, []Amount{{4000, 1000}, {}}},
		"consumed capacity": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) {
			c.tracker.state.AggregatedCapacity = structured.ConsumedCapacityCollection{structured.MakeDeviceID(twins.Driver, "a", "gpu-2"): nil}
		}, []Amount{{4000, 1000}, {}}},
		"a node for each device": {func(_ *cluster, s *resourceapi.ResourceSliceSpec) {
			s.NodeName, s.PerDeviceNodeSelection = nil, new(true)
			s.Devices[0].NodeName, s.Devices[1].NodeName, s.Devices[2].AllNodes = new("a"), new("b"), new(true)
		}, []Amount{{1000, 0}, {}}},
		"for all nodes": {func(_ *cluster, s *resourceapi.ResourceSliceSpec) { s.NodeName, s.AllNodes = nil, new(true) }, nil},
		"newer generation": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) {
			c.slices = append(c.slices, generation("x", 2, 2, 1), generation("old", 0, 1, 8), generation("y", 2, 2, 2))
		}, []Amount{{3000, 0}, {}}},
		"incomplete pool": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) {
			c.slices = append(c.slices, generation("x", 2, 2, 1))
		}, nil},
		"no slice": {func(c *cluster, _ *resourceapi.ResourceSliceSpec) { c.slices = nil }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			c, counter := open(t)
			before := counter.Counts(t.Context(), true)
			c.slices[0] = c.slices[0].DeepCopy() // as an informer does
			test.change(c, &c.slices[0].Spec)
			if got := counter.Counts(t.Context(), true).Of("a"); !slices.Equal(got, test.want) {
				t.Errorf("got %v, want %v", got, test.want)
			}
			if got := before.Of("a"); !slices.Equal(got, []Amount{{4000, 0}, {}}) {
				t.Errorf("the earlier counts are now %v", got)
			}
		})
	}
}

func TestWhenCountsAreTakenAnew(t *testing.T) {
	c, counter := open(t)
	clock := testclock.NewFakePassiveClock(time.Now())
	counter.clock = clock
	want := func(step string, allocates bool, used int64) {
		t.Helper()
		if got := counter.Counts(t.Context(), allocates).Of("a")[0].Used; got != used*Whole {
			t.Errorf("%s: %d are used, want %d", step, got, used*Whole)
		}
	}
	want("first pod", false, 0)
	c.allocate("gpu-0")
	want("pod without devices", false, 0)
	want("pod with devices", true, 1)
	c.allocate("gpu-0", "gpu-1")
	want("the pod after it", false, 2)
	c.allocate()
	clock.SetTime(clock.Now().Add(maxAge))
	want("later", false, 0)
	c.allocate("gpu-0")
	c.tracker.failures = 20
	want("a few failures", true, 1)
	c.allocate()
	c.tracker.failures = 100
	want("only failures", false, 1)
	want("the pod after them", false, 0)
	if before := counter.Last(); counter.Counts(t.Context(), true) != before {
		t.Error("equal counts have another address, so all nodes would be compared")
	}
}

func TestRequestsOfAPod(t *testing.T) {
	c, counter := open(t)
	c.tracker.claims = map[string]*resourceapi.ResourceClaim{}
	pod := &v1.Pod{}
	add := func(name string, count int) *resourceapi.DeviceRequest {
		c.tracker.claims[name] = twins.Claim(name, count)
		pod.Spec.ResourceClaims = append(pod.Spec.ResourceClaims, v1.PodResourceClaim{ResourceClaimName: &name})
		return &c.tracker.claims[name].Spec.Devices.Requests[0]
	}
	// Each count that must be added is another power of two.
	add("all", 0).Exactly.AllocationMode = resourceapi.DeviceAllocationModeAll
	add("twice", 2)
	add("twice", 2)
	*add("choice", 0) = resourceapi.DeviceRequest{FirstAvailable: []resourceapi.DeviceSubRequest{
		{DeviceClassName: "unlisted", Count: 1000}, {DeviceClassName: "also", Count: 4}, {DeviceClassName: twins.Driver, Count: 1000}}}
	add("generated", 8)
	pod.Spec.ResourceClaims[4] = v1.PodResourceClaim{Name: "own", ResourceClaimTemplateName: new("template")}
	pod.Status.ResourceClaimStatuses = []v1.PodResourceClaimStatus{{Name: "own", ResourceClaimName: new("generated")}}
	add("admin", 1000).Exactly.AdminAccess = new(true)
	add("unlisted", 1000).Exactly.DeviceClassName = "unlisted"
	add("allocated", 1000)
	c.tracker.claims["allocated"].Status.Allocation = &resourceapi.AllocationResult{}
	add("missing", 1000)
	delete(c.tracker.claims, "missing")
	add("nic", 3).Exactly.DeviceClassName = "nic"
	requests := v1.ResourceList{twins.GPU: resource.MustParse("16"), v1.ResourceName(resourceapi.ResourceDeviceClassPrefix + "also"): resource.MustParse("32")}
	counter.Add(requests, Claimed(c, counter, pod))
	if gpus, nics := requests[twins.GPU], requests["example.com/nic"]; gpus.Value() != 63 || nics.Value() != 3 {
		t.Errorf("got %v GPUs and %v NICs, want 63 and 3", gpus.Value(), nics.Value())
	}
}
