// SPDX-License-Identifier: Apache-2.0

//go:build kubernetes_1_38

package e2e

import (
	"fmt"
	"maps"
	"testing"

	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	featuregatetesting "k8s.io/component-base/featuregate/testing"
	"k8s.io/component-helpers/nodedeclaredfeatures/features/dranodeallocatableresources"
	"k8s.io/kubernetes/pkg/features"

	"tightfit.dev/plugins/test/twins"
)

// A GPU takes another amount of cpu on each node, so a pod that claims one has a request for each node. Pods without
// claims come between them, and see what the others have taken. The nodes differ, so that no tie is broken by chance.
func TestBindingsOfRequestsThatDifferByNode(t *testing.T) {
	featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, features.DRANodeAllocatableResources, true) // of the API server
	const gate = "--feature-gates=DRANodeAllocatableResources=true"
	config := configuration(`parallelism: 1
profiles:
- plugins: {multiPoint: {disabled: [{name: NodeResourcesBalancedAllocation}]}}
  pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated, resources: [{name: cpu, weight: 1}]}}}]`)
	var want map[string]string
	t.Run("in-tree", func(t *testing.T) {
		// By the pod's spec alone, the smallest node would win.
		if want = bindWithExtraCPU(t, start(t, inTree, config, gate)); want["gpu-0"] != "large" {
			t.Errorf("the extra cpu does not decide: %v", want)
		}
	})
	for _, flag := range []string{"--tightfit-shadow-fraction=1", "--tightfit-cycle=shadow", "--tightfit-cycle=native"} {
		t.Run(flag, func(t *testing.T) {
			s := start(t, ours, config, gate, flag)
			if got := bindWithExtraCPU(t, s); !maps.Equal(got, want) {
				t.Errorf("got %v, in-tree %v", got, want)
			}
			m := s.metrics(t)
			if m.sum("tightfit_shadow_comparisons_total")+m.sum("tightfit_cycle_decisions_total") == 0 {
				t.Error("nothing was compared, or decided by the engine")
			}
			for _, name := range []string{"tightfit_shadow_mismatches_total", "tightfit_fallbacks_total"} {
				if got := m.sum(name); got != 0 {
					t.Errorf("%s is %v", name, got)
				}
			}
		})
	}
}

func bindWithExtraCPU(t *testing.T, s *scheduler) (bound map[string]string) {
	emptyAfter(t)
	removeDevicesAfter(t)
	api, c := client.ResourceV1(), twins.Empty(twins.Claims)
	_, err := api.DeviceClasses().Create(t.Context(), c.Class, metav1.CreateOptions{})
	must(t, err)
	for i, each := range []struct {
		name     string
		cores    int
		cpuOfGPU string
	}{{"small", 10, "500m"}, {"medium", 17, "3"}, {"large", 32, "12"}} {
		c.AddNode(each.name, each.cores, 4)
		c.Nodes[i].Status.DeclaredFeatures = []string{dranodeallocatableresources.DRANodeAllocatableResourcesFeature}
		for d := range c.Slices[i].Spec.Devices {
			c.Slices[i].Spec.Devices[d].NodeAllocatableResources = map[v1.ResourceName]resourceapi.NodeAllocatableResource{
				v1.ResourceCPU: {Overhead: &resourceapi.NodeAllocatableOverhead{PerPod: new(resource.MustParse(each.cpuOfGPU))}}}
		}
		_, err := api.ResourceSlices().Create(t.Context(), c.Slices[i], metav1.CreateOptions{})
		must(t, err)
	}
	inOrder(t, c.Nodes, createNode)
	awaitNodes(t, s, len(c.Nodes))
	for i := range 10 {
		pod, claim := c.Pod(fmt.Sprint("plain-", i), 2, 0)
		if i%2 == 0 {
			pod, claim = c.Pod(fmt.Sprint("gpu-", i), 1, 1)
			claim.ResourceVersion = ""
			_, err := api.ResourceClaims(namespace).Create(t.Context(), claim, metav1.CreateOptions{})
			must(t, err)
		}
		must(t, createPod(t.Context(), pod))
		bound = bindings(t, i+1)
	}
	return bound
}
