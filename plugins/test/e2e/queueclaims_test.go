// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"tightfit.dev/plugins/test/twins"
)

const (
	gpusOfNode  = 8
	gpuMemory   = 40 // GiB
	shareMemory = 10
)

// TestQueueWithClaimsIsDrained is TestQueueIsDrained for pods with a claim for one GPU, or for a quarter of one, on nodes
// whose GPUs are half in use. Upstream takes so long for these that there are half as many nodes, and a fifth of the pods.
func TestQueueWithClaimsIsDrained(t *testing.T) {
	schedulers := []contender{
		{inTreeSample, inTree, "", ""},
		{oursSample, ours, "", ""},
		{nativePackGPUs, ours, packGPUsProfile(t), "--tightfit-cycle=native"},
		{floor, ours, floorProfile, ""},
	}
	for _, kind := range []string{"a claim for a GPU", "a claim for a share"} {
		t.Run("", func(t *testing.T) {
			compareQueues(t, kind, halfFullGPUs(t, *queueNodes/2, *queuePods/5, strings.HasSuffix(kind, "share")), schedulers)
		})
	}
	t.Run("", func(t *testing.T) {
		compareQueues(t, claimForPool, smallPool(t, min(*queuePods/5, 64)), schedulers[:3])
	})
}

const claimForPool = "a claim for a pool"

// smallPool creates 102 nodes, and returns pods that select two of them and claim 16 GPUs. The other nodes have 12, and a
// search there takes long to fail. No two claims are equal, so no answer can be cached.
func smallPool(t *testing.T, pods int) (waiting queue) {
	emptyAfter(t)
	cluster := twins.Empty(twins.Claims)
	for i := range 2 {
		name := fmt.Sprint("training-", i)
		cluster.AddNode(name, 96, 0)
		cluster.Nodes[i].Labels["pool"] = "training"
		all := twins.Slice(name, 4*resourceapi.ResourceSliceMaxDevices)
		all.Spec.Pool.ResourceSliceCount = 4
		for devices := range slices.Chunk(all.Spec.Devices, resourceapi.ResourceSliceMaxDevices) {
			slice := *all
			slice.Name, slice.Spec.Devices = name+"-"+devices[0].Name, devices
			cluster.Slices = append(cluster.Slices, &slice)
		}
	}
	for i := range 100 {
		cluster.AddNode(fmt.Sprint("serving-", i), 96, 12)
	}
	for i := range pods {
		p, claim := cluster.Pod(fmt.Sprint("waiting-", i), 1, 16)
		p.Labels, p.Spec.NodeSelector = map[string]string{"queue": "waiting"}, map[string]string{"pool": "training"}
		claim.UID, claim.ResourceVersion, claim.Spec.Devices.Requests[0].Name = "", "", p.Name
		waiting.pods, waiting.claims = append(waiting.pods, p), append(waiting.claims, claim)
	}
	createGPUNodes(t, cluster)
	waiting.late = pods - 1
	return waiting
}

// halfFullGPUs creates the cluster, and returns the pods that are to wait there.
func halfFullGPUs(t *testing.T, nodes, pods int, shares bool) (waiting queue) {
	emptyAfter(t)
	cluster := twins.Empty(twins.Claims)
	add := func(to *queue, name string, gpus int) *resourceapi.ResourceClaim {
		p, claim := cluster.Pod(name, 4, gpus)
		claim.UID, claim.ResourceVersion = "", ""
		to.pods, to.claims = append(to.pods, p), append(to.claims, claim)
		return claim
	}
	var running queue
	for i := range nodes {
		name := fmt.Sprintf("node-%04d", i)
		cluster.AddNode(name, 96, gpusOfNode)
		claim := add(&running, "on-"+name, gpusOfNode/2)
		running.pods[i].Spec.NodeName, claim.Status.Allocation = name, twins.Allocation(name, 0, gpusOfNode/2)
		if shares {
			twins.Share(cluster.Slices[i], fmt.Sprint(gpuMemory, "Gi"))
			claim.UID = types.UID(fmt.Sprintf("00000000-0000-4000-8000-%012d", i)) // it becomes the shareID
			twins.AskForShare(claim, fmt.Sprint(gpuMemory, "Gi"))
		}
	}
	for i := range pods {
		if claim := add(&waiting, fmt.Sprint("waiting-", i), 1); shares {
			twins.AskForShare(claim, fmt.Sprint(shareMemory, "Gi"))
		}
		waiting.pods[i].Labels = map[string]string{"queue": "waiting"}
	}
	createGPUNodes(t, cluster)
	createClaims(t, running.claims)
	inAnyOrder(t, running.pods, createPod)
	return waiting
}

func createGPUNodes(t *testing.T, cluster *twins.Cluster) {
	api, ended := client.ResourceV1(), context.WithoutCancel(t.Context())
	_, err := api.DeviceClasses().Create(t.Context(), cluster.Class, metav1.CreateOptions{})
	must(t, err)
	t.Cleanup(func() {
		must(t, api.DeviceClasses().Delete(ended, cluster.Class.Name, metav1.DeleteOptions{}))
		must(t, api.ResourceSlices().DeleteCollection(ended, metav1.DeleteOptions{}, metav1.ListOptions{}))
	})
	inAnyOrder(t, cluster.Nodes, createNode)
	inAnyOrder(t, cluster.Slices, createSlice)
}

// wantClaimsAllocated checks that each pod is on the node of its GPU, that no GPU is given out beyond its memory, and that
// the native cycle has left no pod to kube-scheduler.
func wantClaimsAllocated(t *testing.T, s *scheduler, by contender, count int) {
	claims, err := client.ResourceV1().ResourceClaims(namespace).List(t.Context(), metav1.ListOptions{})
	must(t, err)
	pods, err := client.CoreV1().Pods(namespace).List(t.Context(), metav1.ListOptions{})
	must(t, err)
	podOf, used := map[string]v1.Pod{}, map[string]int64{}
	for _, p := range pods.Items {
		podOf[p.Name] = p
	}
	for _, claim := range claims.Items {
		if claim.Status.Allocation == nil {
			t.Fatalf("the claim %s is not allocated", claim.Name)
		}
		for _, result := range claim.Status.Allocation.Devices.Results {
			device, taken := result.Pool+"/"+result.Device, int64(gpuMemory)
			if memory, isShare := result.ConsumedCapacity["memory"]; isShare {
				taken = memory.Value() >> 30
			}
			if used[device] += taken; used[device] > gpuMemory || podOf[claim.Name].Spec.NodeName != result.Pool {
				t.Fatalf("%s has %s, of which %d GiB are in use, and is on %q", claim.Name, device, used[device], podOf[claim.Name].Spec.NodeName)
			}
		}
	}
	counted := s.metrics(t)
	if decided := counted.sum("tightfit_cycle_decisions_total"); by.name == nativePackGPUs && decided != float64(count) {
		t.Errorf("the library has chosen for %v of %d pods; fallbacks: %v", decided, count, counted["tightfit_cycle_fallbacks_total"].GetMetric())
	}
}
