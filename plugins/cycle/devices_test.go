// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	clienttesting "k8s.io/client-go/testing"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"

	"k8s.io/apimachinery/pkg/runtime"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/internal/shadow"
	"tightfit.dev/plugins/test/long"
	"tightfit.dev/plugins/test/twins"
	"tightfit.dev/plugins/tightfit"
)

var claimCycles = flag.Int("tightfit.claim-cycles", 600, "pods that TestSeededClaims compares")

const packGPUs = `profiles:
- plugins:
    preScore: {enabled: [{name: TightFit}], disabled: [{name: NodeResourcesFit}]}
    score: {enabled: [{name: TightFit, weight: 5}], disabled: [{name: NodeResourcesFit}]}
  pluginConfig:
  - name: TightFit
    args:
      apiVersion: tightfit.dev/v1alpha1
      kind: TightFitArgs
      scoringStrategy: {type: LeastAllocated, resources: [{name: cpu}]}
      rules: [{requests: nvidia.com/gpu, scoringStrategy: {type: BestFit, resources: [{name: cpu, largestNode: 64}, {name: nvidia.com/gpu, largestNode: 8}]}}]
      deviceClasses: [{name: gpu.nvidia.com, resource: nvidia.com/gpu}]`

// gpuScene is a cluster with GPUs of two models, in which claims come and go and slices change.
type gpuScene struct {
	*scene
	*twins.Cluster
	random  *rand.Rand
	shares  bool
	running []string // pods with a claim of the same name
}

func newGPUScene(t *testing.T, profiles string, mode cycleargs.Mode, seed uint64, shares bool) *gpuScene {
	t.Helper()
	return newGPUSceneOf(t, 12, profiles, mode, seed, shares)
}

func newGPUSceneOf(t *testing.T, nodes int, profiles string, mode cycleargs.Mode, seed uint64, shares bool) *gpuScene {
	t.Helper()
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, "DRAConsumableCapacity", true) // off in 1.35
	g := &gpuScene{scene: newSchedulerWith(t, profiles, mode, frameworkruntime.Registry{tightfit.Name: tightfit.New}),
		Cluster: twins.Empty(twins.Claims), random: rand.New(rand.NewPCG(seed, 60)), shares: shares}
	for i := range nodes {
		g.AddNode(fmt.Sprint("node-", i), 16<<g.random.IntN(3), []int{0, 2, 4, 8}[i%4])
		g.Nodes[i].Labels[v1.LabelTopologyZone] = fmt.Sprint("zone-", i%3)
		g.create(t, g.Nodes[i])
	}
	for _, slice := range g.Slices {
		g.describe(slice)
	}
	g.create(t, g.DRAObjects()...)
	// The scheduler takes a claim as changed only if its version has.
	version := 1
	g.client.PrependReactor("update", "resourceclaims", func(action clienttesting.Action) (bool, runtime.Object, error) {
		version++
		action.(clienttesting.UpdateAction).GetObject().(*resourceapi.ResourceClaim).ResourceVersion = fmt.Sprint(version)
		return false, nil, nil
	})
	g.run(t)
	return g
}

func (g *gpuScene) describe(slice *resourceapi.ResourceSlice) {
	if g.shares {
		twins.Share(slice, "40Gi")
	}
	for i := range slice.Spec.Devices {
		slice.Spec.Devices[i].Attributes["model"] = resourceapi.DeviceAttribute{StringValue: new([]string{"a", "b"}[g.random.IntN(2)])}
	}
}

// newPod returns a pod and its claim, of more kinds than the engine remembers.
func (g *gpuScene) newPod(name string) (*v1.Pod, *resourceapi.ResourceClaim) {
	p, claim := g.Pod(name, 1+g.random.IntN(4), 1+g.random.IntN(5)/2)
	devices := &claim.Spec.Devices
	switch g.random.IntN(6) {
	case 0:
		devices.Requests[0].Exactly.Selectors = []resourceapi.DeviceSelector{{CEL: &resourceapi.CELDeviceSelector{
			Expression: fmt.Sprintf("device.attributes[%q].model == %q && %d > 0", twins.Driver, []string{"a", "b"}[g.random.IntN(2)], 1+g.random.IntN(9))}}}
	case 1:
		devices.Constraints = []resourceapi.DeviceConstraint{{MatchAttribute: new(resourceapi.FullyQualifiedName(twins.Driver + "/model"))}}
	case 2:
		p.Labels = map[string]string{"app": "spread"}
		p.Spec.TopologySpreadConstraints = []v1.TopologySpreadConstraint{{MaxSkew: 1, TopologyKey: v1.LabelTopologyZone,
			WhenUnsatisfiable: []v1.UnsatisfiableConstraintAction{v1.DoNotSchedule, v1.ScheduleAnyway}[g.random.IntN(2)],
			LabelSelector:     &metav1.LabelSelector{MatchLabels: p.Labels}}}
	}
	if g.shares && g.random.IntN(4) > 0 {
		twins.AskForShare(claim, []string{"0", "10Gi", "13Gi", "30Gi"}[g.random.IntN(4)])
	}
	return p, claim
}

// try lets the scheduler try one pod, and reports whether it got a node. If it got none, it is deleted.
func (g *gpuScene) try(t *testing.T, p *v1.Pod, claim *resourceapi.ResourceClaim) (isBound bool) {
	t.Helper()
	g.create(t, claim, p)
	if err := wait.PollUntilContextTimeout(t.Context(), time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		now, err := g.client.CoreV1().Pods(p.Namespace).Get(ctx, p.Name, metav1.GetOptions{})
		isBound = err == nil && now.Spec.NodeName != ""
		return isBound || err == nil && len(now.Status.Conditions) > 0, err
	}); err != nil {
		t.Fatalf("%s: %v", p.Name, err)
	}
	if g.client.ClearActions(); !isBound {
		g.remove(t, p.Name)
	}
	return isBound
}

func (g *gpuScene) remove(t *testing.T, name string) {
	t.Helper()
	for _, err := range []error{
		g.client.CoreV1().Pods(metav1.NamespaceDefault).Delete(t.Context(), name, metav1.DeleteOptions{}),
		g.client.ResourceV1().ResourceClaims(metav1.NamespaceDefault).Delete(t.Context(), name, metav1.DeleteOptions{}),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
}

// churn sends pods, and meanwhile ends others and publishes slices anew. The scheduler hears of that while it decides.
func (g *gpuScene) churn(t *testing.T, pods int) (bound int) {
	t.Helper()
	for i := range pods {
		if p, claim := g.newPod(fmt.Sprint("pod-", i)); g.try(t, p, claim) {
			g.running, bound = append(g.running, p.Name), bound+1
		}
		if len(g.running) > 12+g.random.IntN(24) {
			at := g.random.IntN(len(g.running))
			g.remove(t, g.running[at])
			g.running = slices.Delete(g.running, at, at+1)
		}
		if g.random.IntN(10) == 0 {
			slice := g.Slices[g.random.IntN(len(g.Slices))].DeepCopy()
			g.describe(slice)
			if _, err := g.client.ResourceV1().ResourceSlices().Update(t.Context(), slice, metav1.UpdateOptions{}); err != nil {
				t.Fatal(err)
			}
		}
	}
	return bound
}

// The engine and kube-scheduler agree about every node for pods with claims, whichever of the two decides.
func TestSeededClaims(t *testing.T) {
	long.Test(t)
	const podsOfScene = 50
	useShadowFraction(t, 1)
	var compared, chosen float64
	var bound, boundByEngine int
	different := counted(t, shadow.Mismatches.WithLabelValues(Name), func() {
		chosen = counted(t, decided, func() {
			compared = counted(t, shadow.Comparisons.WithLabelValues(Name), func() {
				for seed := range *claimCycles / podsOfScene {
					t.Run(fmt.Sprint(seed), func(t *testing.T) {
						mode := []cycleargs.Mode{cycleargs.Shadow, cycleargs.Native}[seed/6%2]
						nodes := 12
						if seed%5 == 1 { // enough to search the best nodes first
							nodes = 80
						}
						placed := newGPUSceneOf(t, nodes, []string{packGPUs, keepGPUsFree, ""}[seed%3], mode, uint64(seed), seed%2 == 1).churn(t, podsOfScene)
						if bound += placed; mode == cycleargs.Native {
							boundByEngine += placed
						}
					})
				}
			})
		})
	})
	t.Logf("%v of %v compared cycles differ. %d of %d pods were bound, and the library chose %v times for %d pods.", different, compared, bound, *claimCycles, chosen, boundByEngine)
	if different != 0 || compared < 0.95*float64(bound) || chosen < 0.95*float64(boundByEngine) || bound == *claimCycles || bound < *claimCycles/2 {
		t.Error("none may differ, nearly all must be compared or chosen, and some pods must fit nowhere")
	}
}

// What the engine is not sure of is left to kube-scheduler, and is no failure of the engine.
func TestClaimsThatFallBack(t *testing.T) {
	for name, change := range map[string]func(g *gpuScene, claim *resourceapi.ResourceClaim){
		"alternatives": func(_ *gpuScene, claim *resourceapi.ResourceClaim) {
			claim.Spec.Devices.Requests[0] = resourceapi.DeviceRequest{Name: "gpus", FirstAvailable: []resourceapi.DeviceSubRequest{
				{Name: "one", DeviceClassName: twins.Driver, AllocationMode: resourceapi.DeviceAllocationModeExactCount, Count: 1}}}
		},
		"an allocated claim": func(_ *gpuScene, claim *resourceapi.ResourceClaim) {
			claim.Status.Allocation = twins.Allocation("node-3", 0, 1)
		},
		"devices for all nodes": func(g *gpuScene, _ *resourceapi.ResourceClaim) {
			slice := twins.Slice("network", 1)
			slice.Spec.NodeName, slice.Spec.AllNodes = nil, new(true)
			g.create(t, slice)
		},
		"a share of devices of two sizes": func(g *gpuScene, claim *resourceapi.ResourceClaim) {
			slice := twins.Slice("node-0", 1)
			twins.Share(slice, "80Gi")
			g.create(t, slice)
			twins.AskForShare(claim, "10Gi")
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := newGPUScene(t, packGPUs, cycleargs.Native, 1, true)
			p, claim := g.Pod("asks", 1, 1)
			change(g, claim)
			await(t, func() bool { return true })
			var isBound bool
			if left := counted(t, fallbacks.WithLabelValues(engine.ReasonClaims), func() { isBound = g.try(t, p, claim) }); left != 1 || !isBound {
				t.Errorf("%v fallbacks, and bound: %v", left, isBound)
			}
		})
	}
}
