// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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
	policy, err := os.ReadFile("../../../configs/policies/pack-gpus-spread-cpu.yaml")
	must(t, err)
	_, settings, _ := strings.Cut(string(policy), "kind: KubeSchedulerConfiguration\n")
	s := start(t, ours, configuration(settings), append(flags, "--vmodule=schedule_one=10")...)
	awaitNodes(t, s, len(c.Nodes))
	for i, next := range []struct {
		name string
		gpus int
	}{{"web-1", 0}, {"small-1", 1}, {"web-2", 0}, {"small-2", 1}, {"small-3", 1}, {"small-4", 1}, {"large", 4}} {
		pod, claim := c.Pod(next.name, 2, next.gpus)
		if claim != nil {
			claim.ResourceVersion = ""
			_, err := api.ResourceClaims(namespace).Create(t.Context(), claim, metav1.CreateOptions{})
			must(t, err)
		}
		must(t, createPod(t.Context(), pod))
		bound = bindings(t, i+1)
	}
	counted := s.metrics(t)
	if n := counted.sum("tightfit_fallbacks_total") + counted.sum("tightfit_uncounted_devices_total"); n != 0 {
		t.Errorf("%v pods were left to NodeResourcesFit or scored without their devices", n)
	}
	if n := counted.sum("tightfit_cycle_decisions_total"); len(flags) > 0 && n != 2 {
		t.Errorf("the engine decided %v pods, want the two without GPUs", n)
	}
	s.stop()
	scores = map[string]string{}
	for _, line := range loggedScore.FindAllStringSubmatch(s.log.String(), -1) {
		scores[line[1]+" on "+line[2]] = line[3]
	}
	return bound, scores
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
