// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPolicyIsFittedToTheTrace(t *testing.T) {
	text, err := os.ReadFile(filepath.Join(configs, "policies/pack-gpus.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	got := forTrace(string(text), []item{{"a", amounts(128_000, 1, 2000)}, {"b", amounts(64_000, 1, 4000)}})
	if strings.Contains(got, "nvidia.com/gpu") || !strings.Contains(got, "largestNode: 128\n") || !strings.Contains(got, "largestNode: 4k\n") {
		t.Error(got)
	}
}

func TestPackingCountsNodesAndGPUPods(t *testing.T) {
	gpu, cpu := amounts(1, 1, 500), amounts(1, 1, 0)
	pods := []item{{"a", gpu}, {"b", cpu}, {"c", cpu}, {"d", gpu}, {"e", cpu}}
	bindings := map[string]string{"a": "one", "b": "one", "c": "two", "d": "", "e": "", barrier: barrier}
	if got := packingOf(bindings, pods); got != (packing{nodesUsed: 2, gpuPodsPending: 1}) {
		t.Errorf("%+v", got)
	}
}
