// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/kubernetes/pkg/features"

	"tightfit.dev/plugins/test/twins"
)

var loggedScore = regexp.MustCompile(`"Plugin scored node for pod" pod="default/(\S+)" plugin="TightFit" node="(\S+)" score=(\d+)`)

// A cluster whose pods claim GPUs gets the scores of its twin with a device plugin. So pods without GPUs stay off the
// GPU nodes, and small ones leave room for a large one.
func TestTwinClustersWithDevices(t *testing.T) {
	var want map[string]string
	for _, twin := range []struct {
		name   string
		source twins.Source
		flags  []string
	}{{"device plugin", twins.DevicePlugin, nil}, {"claims", twins.Claims, nil}, {"claims, native cycle", twins.Claims, []string{"--tightfit-cycle=native"}}} {
		t.Run(twin.name, func(t *testing.T) {
			bound, scores := scheduleTwin(t, twin.source, twin.flags...)
			small := map[string]int{}
			for pod, node := range bound {
				if strings.HasPrefix(pod, "web") != strings.HasPrefix(node, "cpu") {
					t.Errorf("%s is on %s", pod, node)
				}
				if strings.HasPrefix(pod, "small") {
					small[node]++
				}
			}
			if len(small) != 1 {
				t.Errorf("the pods with one GPU are on %v, want one node", small)
			}
			switch {
			case twin.flags != nil: // the engine logs no scores
			case want == nil:
				if want = scores; len(want) < 4*4 {
					t.Fatalf("only %d scores are in the log", len(want))
				}
			case !maps.Equal(scores, want):
				t.Errorf("scores are\n%v\nwith a device plugin\n%v", scores, want)
			}
		})
	}
}

// scheduleTwin returns the node of each pod, and TightFit's score of each pod and node. The nodes differ in size, so that
// no tie is broken by chance.
func scheduleTwin(t *testing.T, source twins.Source, flags ...string) (bound, scores map[string]string) {
	emptyAfter(t)
	c := twins.Empty(source)
	c.AddNode("cpu", 64, 0)
	for i, name := range []string{"gpu-a", "gpu-b", "gpu-c", "gpu-d"} {
		c.AddNode(name, 16<<i, 4)
	}
	s := startWithDevices(t, c, "pack-gpus-spread-cpu", append(flags, "--vmodule=schedule_one=10")...)
	for i, next := range []struct {
		name string
		gpus int
	}{{"web-1", 0}, {"small-1", 1}, {"web-2", 0}, {"small-2", 1}, {"small-3", 1}, {"small-4", 1}, {"large", 4}} {
		pod, claim := c.Pod(next.name, 2, next.gpus)
		createWithClaim(t, pod, claim)
		bound = bindings(t, i+1)
	}
	counted := s.metrics(t)
	if n := counted.sum("tightfit_fallbacks_total") + counted.sum("tightfit_uncounted_devices_total"); n != 0 {
		t.Errorf("%v pods were left to NodeResourcesFit or scored without their devices", n)
	}
	if n := counted.sum("tightfit_cycle_decisions_total"); len(flags) > 0 && n != float64(len(bound)) {
		t.Errorf("the engine decided %v pods, want all", n)
	}
	s.stop()
	scores = map[string]string{}
	for _, line := range loggedScore.FindAllStringSubmatch(s.log.String(), -1) {
		scores[line[1]+" on "+line[2]] = line[3]
	}
	return bound, scores
}

// Shares fill one GPU and one node, so that a pod that needs all GPUs of a node still runs.
//
//tightfit:e2e-short
func TestSharesOfDevices(t *testing.T) {
	if !utilfeature.DefaultFeatureGate.Enabled(features.DRAConsumableCapacity) {
		t.Skip("this minor of Kubernetes does not share devices by default")
	}
	for name, flags := range map[string][]string{"plugin": nil, "native cycle": {"--tightfit-cycle=native"}} {
		t.Run(name, func(t *testing.T) {
			emptyAfter(t)
			c := twins.Empty(twins.Claims)
			c.AddNode("gpu-a", 32, 4)
			c.AddNode("gpu-b", 32, 4)
			for _, slice := range c.Slices {
				twins.Share(slice, "40Gi")
			}
			s := startWithDevices(t, c, "pack-gpus", append(flags, "--vmodule=schedule_one=10")...)
			var bound map[string]string
			for i, next := range []struct {
				name   string
				gpus   int
				memory string
			}{{"half-1", 1, "20Gi"}, {"half-2", 1, "20Gi"}, {"quarter", 1, "10Gi"}, {"web", 0, ""}, {"large", 4, ""}} {
				pod, claim := c.Pod(next.name, 2, next.gpus)
				if next.memory != "" {
					twins.AskForShare(claim, next.memory)
				}
				createWithClaim(t, pod, claim)
				bound = bindings(t, i+1)
			}
			used := bound["half-1"]
			for claim, want := range map[string]string{"half-1": "gpu-0", "half-2": "gpu-0", "quarter": "gpu-1"} {
				got, err := client.ResourceV1().ResourceClaims(namespace).Get(t.Context(), claim, metav1.GetOptions{})
				must(t, err)
				if result := got.Status.Allocation.Devices.Results[0]; result.Pool != used || result.Device != want {
					t.Errorf("%s has %s of %s, want %s of %s", claim, result.Device, result.Pool, want, used)
				}
			}
			if bound["web"] != used || bound["large"] == used {
				t.Errorf("the pods are on %v, want large alone on its node", bound)
			}
			if flags != nil { // the engine logs no scores
				if n := s.metrics(t).sum("tightfit_cycle_decisions_total"); n != float64(len(bound)) {
					t.Errorf("the engine decided %v pods, want all", n)
				}
				return
			}
			s.stop()
			// With half-2, 7/8 of the cpu and memory and 3 of 4 GPUs stay free: (3 x 13 + 8 x 25 + 6 x 100) / 17.
			// As whole GPUs it would be 61 instead of 49. The log multiplies it by the weight of 20.
			if want := `pod="default/half-2" plugin="TightFit" node="` + used + `" score=980`; !strings.Contains(s.log.String(), want) {
				t.Errorf("the log lacks %s, it has %v", want, loggedScore.FindAllString(s.log.String(), -1))
			}
		})
	}
}

// startWithDevices creates the nodes, the class and the slices, and starts our scheduler with a ready-made policy.
func startWithDevices(t *testing.T, c *twins.Cluster, name string, flags ...string) *scheduler {
	inOrder(t, c.Nodes, createNode)
	api := client.ResourceV1()
	removeDevicesAfter(t)
	if c.Class != nil {
		_, err := api.DeviceClasses().Create(t.Context(), c.Class, metav1.CreateOptions{})
		must(t, err)
	}
	for _, slice := range c.Slices {
		_, err := api.ResourceSlices().Create(t.Context(), slice, metav1.CreateOptions{})
		must(t, err)
	}
	policy, err := os.ReadFile("../../../configs/policies/" + name + ".yaml")
	must(t, err)
	_, settings, _ := strings.Cut(string(policy), "kind: KubeSchedulerConfiguration\n")
	s := start(t, ours, configuration(settings), flags...)
	awaitNodes(t, s, len(c.Nodes))
	return s
}

// createWithClaim takes a claim that may be nil.
func createWithClaim(t *testing.T, pod *v1.Pod, claim *resourceapi.ResourceClaim) {
	if claim != nil {
		claim.ResourceVersion = ""
		_, err := client.ResourceV1().ResourceClaims(namespace).Create(t.Context(), claim, metav1.CreateOptions{})
		must(t, err)
	}
	must(t, createPod(t.Context(), pod))
}

// removeDevicesAfter removes all claims, slices and classes when the test ends.
func removeDevicesAfter(t *testing.T) {
	api := client.ResourceV1()
	t.Cleanup(func() {
		ctx, all := context.WithoutCancel(t.Context()), metav1.ListOptions{}
		claims, err := api.ResourceClaims(namespace).List(ctx, all)
		must(t, err)
		for _, claim := range claims.Items { // no controller removes the scheduler's finalizer
			claim.Finalizers = nil
			_, err := api.ResourceClaims(namespace).Update(ctx, &claim, metav1.UpdateOptions{})
			must(t, err)
		}
		must(t, api.ResourceClaims(namespace).DeleteCollection(ctx, metav1.DeleteOptions{}, all))
		must(t, api.ResourceSlices().DeleteCollection(ctx, metav1.DeleteOptions{}, all))
		must(t, api.DeviceClasses().DeleteCollection(ctx, metav1.DeleteOptions{}, all))
	})
}
