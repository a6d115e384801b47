// SPDX-License-Identifier: Apache-2.0

package deletioncost

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func newNode(name, zone string, created int64) *v1.Node {
	return &v1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, CreationTimestamp: metav1.NewTime(time.Unix(created, 0)),
		Labels: map[string]string{v1.LabelTopologyZone: zone}}}
}

// The simulator is tested with the same rows.
func TestRecordedCosts(t *testing.T) {
	text, err := os.ReadFile("../../tests/golden/data/deletion_costs.json")
	if err != nil {
		t.Fatal(err)
	}
	var rows []struct {
		Case, Node, Zone string
		Created          int64
		Siblings         []struct {
			Node, Zone string
			Cost       int32
		}
		Want int32
	}
	if err := json.Unmarshal(text, &rows); err != nil || len(rows) != 18 {
		t.Fatalf("%d rows, %v", len(rows), err)
	}
	for _, row := range rows {
		var siblings []placed
		for _, each := range row.Siblings {
			siblings = append(siblings, placed{each.Node, each.Zone, each.Cost})
		}
		if got := guarded(on(newNode(row.Node, row.Zone, row.Created)), siblings); got != row.Want {
			t.Errorf("%s: got %d, want %d", row.Case, got, row.Want)
		}
	}
}

// In whatever order pods are bound, and however a ReplicaSet breaks ties, its last two are on two nodes.
func TestLastTwoPodsAreApart(t *testing.T) {
	for seed := range uint64(2000) {
		random := rand.New(rand.NewPCG(seed, 0))
		nodes := make([]placed, 2+random.IntN(5))
		for i := range nodes {
			nodes[i] = on(newNode(fmt.Sprint("node-", i), fmt.Sprint(random.IntN(1+int(seed%3))), 1_790_000_000+random.Int64N(200)))
		}
		var pods []placed
		for range 2 + random.IntN(12) {
			pod := nodes[random.IntN(len(nodes))]
			pod.cost = guarded(pod, pods)
			pods = append(pods, pod)
		}
		random.Shuffle(len(pods), func(i, j int) { pods[i], pods[j] = pods[j], pods[i] })
		slices.SortStableFunc(pods, func(a, b placed) int { return int(b.cost) - int(a.cost) })
		if pods[0].node == pods[1].node && slices.ContainsFunc(pods, func(p placed) bool { return p.node != pods[0].node }) {
			t.Fatalf("seed %d: %v", seed, pods)
		}
	}
}
