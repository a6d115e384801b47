// SPDX-License-Identifier: Apache-2.0

// Package twins makes clusters that are equal but for their GPUs, which come from a device plugin or from a DRA driver.
package twins

import (
	"fmt"
	"math/rand/v2"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
)

// The names of NVIDIA's device plugin and DRA driver. The driver's class has its name.
const (
	GPU    = "nvidia.com/gpu"
	Driver = "gpu.nvidia.com"
)

// Source is how a cluster has its GPUs.
type Source int

// The sources.
const (
	DevicePlugin     Source = iota
	Claims                  // pods have ResourceClaims
	ExtendedResource        // pods request GPU, which the class provides
)

// Cluster is the objects of one twin.
type Cluster struct {
	Source Source
	Nodes  []*v1.Node
	Pods   []*v1.Pod // that run
	Class  *resourceapi.DeviceClass
	Slices []*resourceapi.ResourceSlice
	Claims []*resourceapi.ResourceClaim
}

// Empty has no nodes.
func Empty(source Source) *Cluster {
	c := &Cluster{Source: source}
	if source != DevicePlugin {
		c.Class = &resourceapi.DeviceClass{ObjectMeta: metav1.ObjectMeta{Name: Driver}}
		c.Class.Spec.Selectors = []resourceapi.DeviceSelector{{CEL: &resourceapi.CELDeviceSelector{
			Expression: fmt.Sprintf("device.driver == %q && device.attributes[%[1]q].type == 'gpu'", Driver)}}}
	}
	if source == ExtendedResource {
		c.Class.Spec.ExtendedResourceName = new(GPU)
	}
	return c
}

// New has nodes with each of these numbers of GPUs in turn, partly in use. The same seed gives twins.
func New(source Source, seed uint64, nodes int, gpus ...int) *Cluster {
	c, random := Empty(source), rand.New(rand.NewPCG(seed, 0))
	for i := range nodes {
		node, count := fmt.Sprintf("node-%04d", i), gpus[i%len(gpus)]
		c.AddNode(node, 16<<random.IntN(3), count)
		used := random.IntN(count + 1)
		pod, claim := c.Pod("on-"+node, 1+random.IntN(12), used)
		pod.Spec.NodeName = node
		c.Pods = append(c.Pods, pod)
		if source == ExtendedResource && used > 0 {
			claim = Claim(pod.Name, used) // the scheduler has made it
		}
		if claim != nil {
			claim.Status.Allocation = Allocation(node, 0, used)
			c.Claims = append(c.Claims, claim)
		}
	}
	return c
}

// AddNode adds a ready node with 4 GiB for each core.
func (c *Cluster) AddNode(name string, cores, gpus int) {
	has := amounts(cores)
	has[v1.ResourcePods] = resource.MustParse("110")
	c.Nodes = append(c.Nodes, &v1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{v1.LabelHostname: name}},
		Status: v1.NodeStatus{Capacity: has, Allocatable: has, Conditions: []v1.NodeCondition{{Type: v1.NodeReady, Status: v1.ConditionTrue}}}})
	switch {
	case gpus == 0:
	case c.Source == DevicePlugin:
		has[GPU] = *resource.NewQuantity(int64(gpus), resource.DecimalSI)
	default:
		c.Slices = append(c.Slices, Slice(name, gpus))
	}
}

// Pod returns a pod without a node, and its claim if it has one. Neither is added to the cluster.
func (c *Cluster) Pod(name string, cores, gpus int) (pod *v1.Pod, claim *resourceapi.ResourceClaim) {
	container := v1.Container{Name: "main", Image: "registry.invalid/none", Resources: v1.ResourceRequirements{Requests: amounts(cores)}}
	pod = &v1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: metav1.NamespaceDefault, UID: types.UID(name)},
		Spec: v1.PodSpec{SchedulerName: v1.DefaultSchedulerName, TerminationGracePeriodSeconds: new(int64(0))}}
	switch {
	case gpus == 0:
	case c.Source == Claims:
		claim = Claim(name, gpus)
		pod.Spec.ResourceClaims = []v1.PodResourceClaim{{Name: "gpus", ResourceClaimName: &claim.Name}}
		container.Resources.Claims = []v1.ResourceClaim{{Name: "gpus"}}
	default:
		count := *resource.NewQuantity(int64(gpus), resource.DecimalSI)
		container.Resources.Requests[GPU], container.Resources.Limits = count, v1.ResourceList{GPU: count}
	}
	pod.Spec.Containers = []v1.Container{container}
	return pod, claim
}

// DRAObjects are the class, the slices and the claims.
func (c *Cluster) DRAObjects() (objects []runtime.Object) {
	if c.Class != nil {
		objects = append(objects, c.Class)
	}
	for _, slice := range c.Slices {
		objects = append(objects, slice)
	}
	for _, claim := range c.Claims {
		objects = append(objects, claim)
	}
	return objects
}

func amounts(cores int) v1.ResourceList {
	return v1.ResourceList{v1.ResourceCPU: *resource.NewQuantity(int64(cores), resource.DecimalSI),
		v1.ResourceMemory: *resource.NewQuantity(int64(cores)<<32, resource.BinarySI)}
}

// Slice has the GPUs gpu-0, gpu-1, ... of a node, in a pool with the node's name.
func Slice(node string, gpus int) *resourceapi.ResourceSlice {
	slice := &resourceapi.ResourceSlice{ObjectMeta: metav1.ObjectMeta{Name: node}, Spec: resourceapi.ResourceSliceSpec{
		Driver: Driver, NodeName: &node, Pool: resourceapi.ResourcePool{Name: node, Generation: 1, ResourceSliceCount: 1}}}
	for i := range gpus {
		slice.Spec.Devices = append(slice.Spec.Devices, resourceapi.Device{Name: fmt.Sprint("gpu-", i),
			Attributes: map[resourceapi.QualifiedName]resourceapi.DeviceAttribute{"type": {StringValue: new("gpu")}}})
	}
	return slice
}

// Share lets claims share the GPUs of a slice, which have this much memory each.
func Share(slice *resourceapi.ResourceSlice, memory string) {
	for i := range slice.Spec.Devices {
		slice.Spec.Devices[i].AllowMultipleAllocations = new(true)
		slice.Spec.Devices[i].Capacity = map[resourceapi.QualifiedName]resourceapi.DeviceCapacity{"memory": {Value: resource.MustParse(memory)}}
	}
}

// AskForShare makes a claim ask for this much memory of each GPU. If it is allocated, it has that much.
func AskForShare(claim *resourceapi.ResourceClaim, memory string) {
	amounts := map[resourceapi.QualifiedName]resource.Quantity{"memory": resource.MustParse(memory)}
	claim.Spec.Devices.Requests[0].Exactly.Capacity = &resourceapi.CapacityRequirements{Requests: amounts}
	if allocation := claim.Status.Allocation; allocation != nil {
		for i := range allocation.Devices.Results {
			allocation.Devices.Results[i].ShareID, allocation.Devices.Results[i].ConsumedCapacity = new(claim.UID), amounts
		}
	}
}

// Claim is unallocated.
func Claim(name string, gpus int) *resourceapi.ResourceClaim {
	claim := &resourceapi.ResourceClaim{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: metav1.NamespaceDefault, UID: types.UID("claim-" + name), ResourceVersion: "1"}}
	claim.Spec.Devices.Requests = []resourceapi.DeviceRequest{{Name: "gpus", Exactly: &resourceapi.ExactDeviceRequest{
		DeviceClassName: Driver, AllocationMode: resourceapi.DeviceAllocationModeExactCount, Count: int64(gpus)}}}
	return claim
}

// Allocation has the GPUs of a node from number first up to, but not including, last.
func Allocation(node string, first, last int) *resourceapi.AllocationResult {
	allocation := &resourceapi.AllocationResult{}
	for i := first; i < last; i++ {
		allocation.Devices.Results = append(allocation.Devices.Results,
			resourceapi.DeviceRequestAllocationResult{Request: "gpus", Driver: Driver, Pool: node, Device: fmt.Sprint("gpu-", i)})
	}
	return allocation
}
