// SPDX-License-Identifier: Apache-2.0

package capi_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/golden"
)

// Above this, an amount times 100 overflows int64. The wrapped results of 1.37 are never imitated.
const maxExact = math.MaxInt64 / 100

type rawScore struct {
	Scorer   string     `json:"t"`
	Request  []int64    `json:"req"`
	Capacity []int64    `json:"cap"`
	Weights  []int64    `json:"w"`
	Shape    [][2]int32 `json:"shape"`
	Negative bool       `json:"neg"`
	Want     int64      `json:"want"` // if 1.37 wraps, this may not be a valid score
	Want138  *int64     `json:"want138"`
}

// policy lists cpu once for every amount, because a native resource counts even if the pod requests none of
// it.
func (r *rawScore) policy(t *testing.T) *capi.Policy {
	t.Helper()
	strategy := map[string]capi.Strategy{"L": capi.LeastAllocated, "M": capi.MostAllocated, "R": capi.RequestedToCapacityRatio}[r.Scorer]
	var resources []capi.Resource
	for _, weight := range r.Weights {
		resources = append(resources, capi.Resource{Name: "cpu", Weight: weight})
	}
	var shape []capi.ShapePoint
	for _, point := range r.Shape {
		shape = append(shape, capi.ShapePoint{Utilization: point[0], Score: point[1]})
	}
	policy, err := capi.NewPolicy(0, strategy, resources, shape)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { policy.Close() })
	return policy
}

// Compares with upstream's scores, one node at a time and with every kernel of this machine.
func TestScorerRawGolden(t *testing.T) {
	byPolicy, by138 := map[string][]rawScore{}, 0
	for i, row := range golden.Read[rawScore](t, "scorer_raw.jsonl", 9942) {
		if row.Want138 != nil && (row.Negative || slices.Max(row.Request) > maxExact || slices.Max(row.Capacity) > maxExact) {
			row.Want = *row.Want138
			by138++
		}
		if capi.GCStress && i%100 != 0 {
			continue // each use of a handle takes milliseconds there
		}
		key := fmt.Sprint(row.Scorer, row.Weights, row.Shape)
		byPolicy[key] = append(byPolicy[key], row)
	}
	if by138 != 1571 {
		t.Errorf("%d rows by the exact arithmetic of 1.38, want 1571", by138)
	}
	kernels, err := capi.Kernels()
	if err != nil {
		t.Fatal(err)
	}
	defer capi.ForceKernel(capi.Kernel())
	for key, nodes := range byPolicy {
		policy, table := nodes[0].policy(t), newTable(t, len(nodes[0].Weights))
		if err := table.Resize(len(nodes)); err != nil {
			t.Fatal(err)
		}
		none, scores := make([]int64, len(nodes[0].Weights)), make([]uint8, len(nodes))
		for i, node := range nodes {
			if got, err := policy.ScoreNode(node.Capacity, node.Request, none); err != nil || int64(got) != node.Want {
				t.Fatalf("%s: %v of %v: got %d, %v; want %d", key, node.Request, node.Capacity, got, err, node.Want)
			}
			if err := table.Set([]uint32{uint32(i)}, node.Capacity, node.Request); err != nil {
				t.Fatal(err)
			}
		}
		for _, kernel := range kernels {
			if err := capi.ForceKernel(kernel); err != nil {
				t.Fatal(err)
			}
			if err := policy.ScoreRows(table, none, nil, scores); err != nil {
				t.Fatal(err)
			}
			for i, node := range nodes {
				if int64(scores[i]) != node.Want {
					t.Fatalf("%s, %s: %v of %v: got %d, want %d", kernel, key, node.Request, node.Capacity, scores[i], node.Want)
				}
			}
		}
	}
}
