// SPDX-License-Identifier: Apache-2.0

package scoring_test

import (
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/golden"
	"tightfit.dev/plugins/scoring"
)

// vector is a line of upstream's recorded results. tests/golden/data/README.md describes them.
type vector struct {
	ID            int
	Args          json.RawMessage
	Node          v1.ResourceList
	Pod           *v1.Pod
	Pods          []*v1.Pod
	Want, Want138 map[string]json.RawMessage
}

type recorded struct {
	Score        int64
	Code         string
	Insufficient []struct {
		Name                      v1.ResourceName
		Requested, Used, Capacity int64
	}
	Requests map[string]map[v1.ResourceName][2]json.RawMessage
	NodeInfo *struct {
		CPU, Memory, Non0CPU, Non0Mem int64
		Scalar                        map[v1.ResourceName]int64
	}
}

// mayWrap reports whether an amount is so large that the integers of 1.37 can overflow, which the library does not imitate.
func mayWrap(name string, value any) bool {
	switch typed := value.(type) {
	case string:
		q, err := resource.ParseQuantity(typed)
		return err == nil && (q.AsApproximateFloat64() > 1e16 || name == "cpu" && q.AsApproximateFloat64() > 1e13)
	case []any:
		return slices.ContainsFunc(typed, func(item any) bool { return mayWrap("", item) })
	case map[string]any:
		return slices.ContainsFunc(slices.Collect(maps.Keys(typed)), func(key string) bool { return mayWrap(key, typed[key]) })
	}
	return false
}

func as[T any](from any) (to T) { return *must(&to, json.Unmarshal(must(json.Marshal(from)), &to)) }

// forEachVector checks every vector by the rules of 1.38, and by those of 1.37 unless it may wrap.
func forEachVector(t *testing.T, file string, count int, check func(v vector, version string, s *scoring.Scorer, node *v1.Node, want recorded)) {
	t.Helper()
	both := 0
	for _, v := range golden.Read[vector](t, file, count) {
		// Upstream got these objects as they are, without the API server's defaults.
		node := &v1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node", CreationTimestamp: metav1.Now()}, Status: v1.NodeStatus{Allocatable: v.Node}}
		v.Pod.CreationTimestamp = node.CreationTimestamp
		for _, pod := range v.Pods {
			pod.CreationTimestamp, pod.Spec.NodeName = node.CreationTimestamp, node.Name
		}
		if len(v.Args) <= len("{}") {
			v.Args = []byte(header)
		}
		run := func(version string) {
			check(v, version, must(scoring.Load(v.Args, scoring.KubernetesVersion(version))), node, as[recorded](v.Want))
		}
		if !mayWrap("", as[any]([]any{v.Node, v.Pod, v.Pods})) {
			run("1.37")
			both++
		}
		maps.Copy(v.Want, v.Want138)
		run("1.38")
	}
	if t.Logf("%d vectors, %d of them in both releases", count, both); both < count/2 {
		t.Error("too few vectors were compared with 1.37")
	}
}

func TestRecordedScores(t *testing.T) {
	forEachVector(t, "scores.jsonl", 2999, func(v vector, version string, s *scoring.Scorer, node *v1.Node, want recorded) {
		table := must(s.NewTable([]*v1.Node{node}, v.Pods))
		got := []int64{must(s.Score(v.Pod, node, v.Pods...)), must(table.Explain(v.Pod, node.Name)).Score}
		if best, err := table.Best(v.Pod); err == nil {
			got = append(got, best.Score)
		}
		if slices.Min(got) != want.Score || slices.Max(got) != want.Score {
			t.Errorf("%d in %s: got %v, want %d", v.ID, version, got, want.Score)
		}
	})
}

func TestRecordedFilter(t *testing.T) {
	forEachVector(t, "fit_filter.jsonl", 750, func(v vector, version string, s *scoring.Scorer, node *v1.Node, want recorded) {
		ranked := must(must(s.NewTable([]*v1.Node{node}, v.Pods)).Rank(v.Pod, -1))
		if fits := want.Code == "Success"; must(s.Fits(v.Pod, node, v.Pods...)) != fits || (len(ranked) == 1) != fits {
			t.Errorf("%d in %s: want %s", v.ID, version, want.Code)
		}
		var lacks []scoring.InsufficientResource
		for _, r := range want.Insufficient {
			lacks = append(lacks, scoring.InsufficientResource{Name: r.Name, Allocatable: r.Capacity, NodeRequested: r.Used, PodRequest: r.Requested})
		}
		if got := must(s.Explain(v.Pod, node, v.Pods...)).Insufficient; !slices.Equal(got, lacks) {
			t.Errorf("%d in %s: got %v, want %v", v.ID, version, got, lacks)
		}
	})
}

// exact is a recorded amount, or the largest integer where upstream's has wrapped.
func exact(name v1.ResourceName, entry [2]json.RawMessage) int64 {
	largest := resource.NewQuantity(math.MaxInt64, resource.DecimalSI)
	if name == "cpu" {
		largest.SetMilli(math.MaxInt64)
	}
	if largest.Cmp(as[resource.Quantity](entry[0])) <= 0 {
		return math.MaxInt64
	}
	return as[int64](entry[1])
}

func TestRecordedRequests(t *testing.T) {
	forEachVector(t, "pod_requests.jsonl", 396, func(v vector, version string, s *scoring.Scorer, _ *v1.Node, want recorded) {
		equal := func(what v1.ResourceName, got, want int64) {
			if got != want {
				t.Errorf("%d in %s: %s is %d, want %d", v.ID, version, what, got, want)
			}
		}
		for name, entry := range want.Requests["plain"] {
			// A scheduler passes over these names, which no API server would store.
			if !slices.Contains(strings.Split("/foo,CPU,Example.com/FOO,cpu ,foo,storage,pods,example.com/with space,example.com/foo/bar,requests.example.com/foo", ","), string(name)) {
				equal(name, must(s.Request(v.Pod, name)), exact(name, entry))
			}
		}
		if want.NodeInfo == nil {
			return
		}
		v.Pod.Spec.NodeName = "node"
		table := must(s.NewTable([]*v1.Node{newNode("node", "1", "1")}, []*v1.Pod{v.Pod}))
		onNode := map[v1.ResourceName]int64{"cpu": want.NodeInfo.CPU, "memory": want.NodeInfo.Memory}
		maps.Copy(onNode, want.NodeInfo.Scalar)
		for name, amount := range onNode {
			_, requested, _ := table.Amounts("node", name)
			equal(name+" on the node", requested, amount)
		}
		scored := must(table.Explain(v.Pod, "node")).Resources
		equal("scored cpu", scored[0].NodeRequested, want.NodeInfo.Non0CPU)
		equal("scored memory", scored[1].NodeRequested, want.NodeInfo.Non0Mem)
	})
}
