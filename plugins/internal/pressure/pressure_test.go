// SPDX-License-Identifier: Apache-2.0

package pressure

import (
	"fmt"
	"slices"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	st "k8s.io/kubernetes/pkg/scheduler/testing"
)

func newNode(name, disk string) *v1.Node {
	node := st.MakeNode().Name(name).Capacity(map[v1.ResourceName]string{"cpu": "10", "memory": "64Gi"})
	if disk != "" {
		node.Label("disk", disk)
	}
	return node.Obj()
}

func newPod(name string, cores int, disk string) *v1.Pod {
	pod := st.MakePod().Name(name).UID(name).Req(map[v1.ResourceName]string{"cpu": fmt.Sprint(cores)})
	if disk != "" {
		pod.NodeSelector(map[string]string{"disk": disk})
	}
	return pod.Obj()
}

// It begins with the numbers of tests/unit/schedule/node_pressure_test.cpp.
func TestFollowsPodsAndNodes(t *testing.T) {
	var infos []*framework.NodeInfo
	var all []fwk.NodeInfo
	for i, disk := range []string{"ssd", "hdd", "hdd", ""} {
		infos = append(infos, framework.NewNodeInfo())
		infos[i].SetNode(newNode(fmt.Sprint(i), disk))
		all = append(all, infos[i])
	}
	tracker := New([]string{"disk"}, nil)
	expect := func(want ...int64) {
		t.Helper()
		for _, table := range []*Table{tracker.Recount(all), tracker.Follow(all)} {
			var got []int64
			for _, info := range all {
				got = append(got, table.Of(info.Node()))
			}
			if !slices.Equal(got, want) {
				t.Errorf("pressures %d, want %d", got, want)
			}
		}
	}
	infos[3].AddPod(newPod("any", 9, ""))
	expect(0, 0, 0, 0)
	ssd := newPod("ssd", 1, "ssd")
	infos[0].AddPod(ssd)
	expect(33, 0, 0, 0)
	before := tracker.Follow(all)
	infos[1].AddPod(newPod("hdd", 5, "hdd"))
	expect(18, 55, 55, 0)
	if got := before.Lower(90, infos[0].Node()); got != 75 {
		t.Errorf("an earlier table lowers 90 to %d, want 75", got)
	}
	infos[2].SetNode(newNode("2", "ssd"))
	expect(8, 100, 8, 0)
	all = slices.Delete(slices.Clone(all), 1, 2)
	expect(10, 10, 0)
	if err := infos[0].RemovePod(klog.Background(), ssd); err != nil {
		t.Fatal(err)
	}
	expect(0, 0, 0)
	if domains := len(tracker.labels[0].domains); domains != 2 {
		t.Errorf("%d values are remembered, want ssd and none", domains)
	}
}

func TestRequires(t *testing.T) {
	term := func(key string) v1.NodeSelectorTerm {
		return v1.NodeSelectorTerm{MatchExpressions: []v1.NodeSelectorRequirement{{Key: key, Operator: v1.NodeSelectorOpExists}}}
	}
	named := v1.NodeSelectorTerm{MatchFields: []v1.NodeSelectorRequirement{{Key: "metadata.name", Operator: v1.NodeSelectorOpIn, Values: []string{"a"}}}}
	for _, c := range []struct {
		selects string
		terms   []v1.NodeSelectorTerm
		want    bool
	}{
		{"", nil, false},
		{"ssd", []v1.NodeSelectorTerm{term("zone")}, true},
		{"", []v1.NodeSelectorTerm{term("disk"), term("disk")}, true},
		{"", []v1.NodeSelectorTerm{term("disk"), term("zone")}, false},
		{"ssd", []v1.NodeSelectorTerm{named}, false},
	} {
		pod := newPod("a", 1, c.selects)
		pod.Spec.Affinity = &v1.Affinity{NodeAffinity: &v1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &v1.NodeSelector{NodeSelectorTerms: c.terms}}}
		if got := Requires(pod, "disk"); got != c.want {
			t.Errorf("selector %q and terms %v: %t", c.selects, c.terms, got)
		}
	}
}
