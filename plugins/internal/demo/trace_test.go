// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	v1 "k8s.io/api/core/v1"
)

const configs = "../../../configs"

// checkWorkload checks what the demo needs of any workload.
func checkWorkload(t *testing.T, w workload) {
	t.Helper()
	if len(w.nodes) != 203 || len(w.pods) != 510 {
		t.Errorf("%d nodes and %d pods, want 203 and 510", len(w.nodes), len(w.pods))
	}
	for _, i := range slices.Concat(w.nodes, w.pods) {
		// explain does not calculate default requests.
		if amount(i.resources, v1.ResourceCPU) <= 0 || amount(i.resources, v1.ResourceMemory) <= 0 {
			t.Errorf("%s has no cpu or no memory", i.name)
		}
	}
}

func publishedWorkload(t *testing.T) workload {
	t.Helper()
	if publicData() == "" {
		t.Skip("TIGHTFIT_DATA is not set; docs/results.md says where to get the files")
	}
	w, err := loadWorkload(publicData())
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func TestPublishedTrace(t *testing.T) {
	w := publishedWorkload(t)
	checkWorkload(t, w)
	if got := list(w.nodes[0]); got != "64 CPU, 256 GiB, 2 GPU" {
		t.Errorf("%s: %s", w.nodes[0].name, got)
	}
	if got := list(w.pods[0]); got != "12 CPU, 16 GiB, 1 GPU" {
		t.Errorf("%s: %s", w.pods[0].name, got)
	}
}

func TestWithoutDataTheWorkloadIsDrawn(t *testing.T) {
	w, err := loadWorkload("")
	if err != nil {
		t.Fatal(err)
	}
	checkWorkload(t, w)
	if !reflect.DeepEqual(w, drawWorkload()) {
		t.Error("two draws differ")
	}
	if !strings.Contains(w.origin, "drawn from a seed") {
		t.Errorf("the origin is %q", w.origin)
	}
}

// The demo says that its cluster resembles the trace.
func TestDrawnWorkloadIsAsFullAsTheTrace(t *testing.T) {
	published, drawn := publishedWorkload(t), drawWorkload()
	for _, name := range []v1.ResourceName{v1.ResourceCPU, v1.ResourceMemory, gpuMilli} {
		percent := func(w workload) int64 { return 100 * used(w.pods, name) / used(w.nodes, name) }
		if got, want := percent(drawn), percent(published); got < want-5 || got > want+5 {
			t.Errorf("the drawn pods request %d %% of %s, and those of the trace %d %%", got, name, want)
		}
	}
}

func TestWrongDataFolderIsAnError(t *testing.T) {
	data := t.TempDir()
	refused := func(want string) {
		t.Helper()
		_, err := loadWorkload(data)
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "docs/results.md") {
			t.Errorf("got %v, want an error with %q", err, want)
		}
	}
	refused("openb_node_list_gpu_node.csv: no such file")
	if err := os.CopyFS(data, fstest.MapFS{
		"openb/openb_node_list_gpu_node.csv": {Data: []byte("sn,cpu_milli,memory_mib,gpu\na,1,2,3\n")},
		"openb/openb_pod_list_default.csv":   {Data: []byte("name,cpu_milli,memory_mib,num_gpu,gpu_milli\n")},
	}); err != nil {
		t.Fatal(err)
	}
	refused("are not the published ones")
}

func TestTraceErrorsNameTheirPlace(t *testing.T) {
	for _, test := range []struct{ text, want string }{
		{"", "nodes.csv:1: EOF"},
		{"sn,cpu,memory_mib,gpu\n", "nodes.csv:1: column 2: expected cpu_milli"},
		{"sn,cpu_milli,memory_mib,gpu\na,1,2,3\nb,1,-2,3\n", `nodes.csv:3: memory_mib: expected a number from 0 to 2147483647, found "-2"`},
		{"sn,cpu_milli,memory_mib,gpu\na,1,2\n", "nodes.csv: record on line 2: wrong number of fields"},
	} {
		path := filepath.Join(t.TempDir(), "nodes.csv")
		if err := os.WriteFile(path, []byte(test.text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := readNodes(path); err == nil || !strings.HasSuffix(err.Error(), test.want) {
			t.Errorf("%q: got %v, want %s", test.text, err, test.want)
		}
	}
}
