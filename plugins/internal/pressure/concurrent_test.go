// SPDX-License-Identifier: Apache-2.0

package pressure

import (
	"sync"
	"testing"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

// Each goroutine must get the pressures of the snapshot that it passed, while others pass another one.
func TestConcurrentSnapshots(t *testing.T) {
	snapshot := func(tied ...*v1.Pod) []fwk.NodeInfo {
		ssd, other := framework.NewNodeInfo(tied...), framework.NewNodeInfo(newPod("any", 5, ""))
		ssd.SetNode(newNode("0", "ssd"))
		other.SetNode(newNode("1", "hdd"))
		return []fwk.NodeInfo{ssd, other}
	}
	snapshots := [][]fwk.NodeInfo{snapshot(), snapshot(newPod("ssd", 1, "ssd"))}
	// A sixth of the requests needs the ssd, which has 9 of the 14 free cores.
	want := []int64{0, 25}
	tracker := New([]string{"disk"}, nil)
	var group sync.WaitGroup
	for worker := range 4 {
		group.Go(func() {
			for round := range 200 {
				which := (worker + round) % 2
				all := snapshots[which]
				for _, table := range []*Table{tracker.Follow(all), tracker.Recount(all)} {
					if got := table.Of(all[0].Node()); got != want[which] {
						t.Errorf("snapshot %d: pressure %d, want %d", which, got, want[which])
						return
					}
				}
			}
		})
	}
	group.Wait()
}
