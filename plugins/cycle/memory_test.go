// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	st "k8s.io/kubernetes/pkg/scheduler/testing"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/engine"
	"tightfit.dev/plugins/test/long"
)

// jobPod has its own labels, selectors, request and image. Two of a job do not share a node.
func jobPod(job, index, expressions int) *v1.Pod {
	name := fmt.Sprint("job-", job)
	selector := &metav1.LabelSelector{MatchLabels: map[string]string{"job": name}}
	for i := range expressions {
		selector.MatchExpressions = append(selector.MatchExpressions,
			metav1.LabelSelectorRequirement{Key: fmt.Sprint("example.com/", name, "-", i), Operator: metav1.LabelSelectorOpDoesNotExist})
	}
	p := st.MakePod().Namespace("default").Name(fmt.Sprint(name, "-", index)).UID(fmt.Sprint(name, "-", index)).Label("job", name).
		Req(map[v1.ResourceName]string{"cpu": "1m", "memory": fmt.Sprint(1000+job, "Ki")}).
		SpreadConstraint(1, v1.LabelHostname, v1.ScheduleAnyway, selector, nil, nil, nil, nil).Obj()
	p.Spec.Containers[0].Image = "example.invalid/ci:" + name
	p.Spec.Affinity = &v1.Affinity{PodAntiAffinity: &v1.PodAntiAffinity{
		RequiredDuringSchedulingIgnoredDuringExecution: []v1.PodAffinityTerm{{TopologyKey: v1.LabelHostname, LabelSelector: selector}}}}
	return p
}

// Jobs come and go on the real engine, or on two. The heap stays within the bound, and it still knows the pods that are there.
func TestMemoryFollowsTheLivePods(t *testing.T) {
	long.Test(t)
	for _, test := range []struct{ jobs, expressions, profiles int }{{8000, 0, 1}, {1000, 100, 1}, {2000, 100, 2}} {
		t.Run(fmt.Sprint(test.expressions, " expressions, ", test.profiles, " profiles"), func(t *testing.T) {
			const nodes, liveJobs = 26, 50
			var deciders []*decider
			for _, profile := range newSchedulerWith(t, "profiles: [{schedulerName: a}, {schedulerName: b}]", cycleargs.Native).Profiles {
				for _, each := range profile.EnqueueExtensions() {
					if own, ok := each.(*native); ok {
						deciders = append(deciders, own.decider)
					}
				}
			}
			infos := make([]fwk.NodeInfo, nodes)
			for i := range infos {
				infos[i] = framework.NewNodeInfo()
				infos[i].SetNode(node(fmt.Sprint("node-", i)))
			}
			place := func(d *decider, p *v1.Pod) (on *framework.NodeInfo, feasible int) {
				if err := d.ask(infos, func() error {
					decision, err := d.engine.Decide(t.Context(), nil, p)
					if err == nil {
						on, feasible = d.mirror.byNumber[decision.Node].info.(*framework.NodeInfo), decision.Feasible
					}
					return err
				}); err != nil {
					t.Fatal(err)
				}
				on.AddPod(p)
				return on, feasible
			}
			before, most := engine.HeapBytes(), int64(0)
			if before == 0 {
				t.Skip("glibc does not allocate")
			}
			var removals []func() error
			filled := counted(t, refills, func() {
				for job := range test.jobs {
					for index := range 2 {
						p := jobPod(job, index, test.expressions)
						on, feasible := place(deciders[job%5/4%test.profiles], p)
						if feasible != nodes-index {
							t.Fatalf("%s fits on %d nodes", p.Name, feasible)
						}
						removals = append(removals, func() error { return on.RemovePod(klog.Background(), p) })
					}
					for ; len(removals) > 2*liveJobs; removals = removals[1:] {
						if err := removals[0](); err != nil {
							t.Fatal(err)
						}
					}
					if job%20 == 0 {
						most = max(most, engine.HeapBytes()-before)
					}
				}
			})
			t.Logf("at most %d KiB, %v refills", most>>10, filled)
			failures := len(deciders[0].failures) + len(deciders[1].failures)
			// Besides the growth: the live pods, and what comes between two measurements.
			if most > growthAtLeast*3/2 || filled < 2 || filled > float64(20*test.profiles*test.profiles) || failures != 0 {
				t.Errorf("that is too much, or too few refills to tell; %d failures", failures)
			}
		})
	}
}

// BenchmarkRefill is the pause of a cycle in which the engine is emptied and filled again, with 5,000 nodes and 50,000
// pods. Ten pods have the same labels and selectors.
func BenchmarkRefill(b *testing.B) {
	const nodes, pods = 5000, 50_000
	var d *decider
	for _, each := range newSchedulerWith(b, "", cycleargs.Native).Profiles[v1.DefaultSchedulerName].EnqueueExtensions() {
		if own, ok := each.(*native); ok {
			d = own.decider
		}
	}
	infos := make([]fwk.NodeInfo, nodes)
	for i := range infos {
		infos[i] = framework.NewNodeInfo()
		infos[i].SetNode(node(fmt.Sprint("node-", i)))
	}
	for i := range pods {
		infos[i%nodes].(*framework.NodeInfo).AddPod(jobPod(i/10, i%10, 0))
	}
	refill := func() {
		overruns.Add(1)
		if err := d.ask(infos, func() error {
			decision, err := d.engine.Decide(b.Context(), nil, jobPod(0, 10, 0))
			if err == nil && decision.Feasible != nodes-10 {
				return fmt.Errorf("the pod fits on %d nodes", decision.Feasible)
			}
			return err
		}); err != nil {
			b.Fatal(err)
		}
	}
	refill()
	for b.Loop() {
		refill()
	}
}

func TestMemoryBound(t *testing.T) {
	registerMetrics()
	const atFill = 100 << 20
	for _, test := range []struct {
		name              string
		growth            int64
		nodes, podsBefore int
		pods              int
		want              bool
	}{
		{"at the bound", 16<<20 + 100*8<<10 + 3000*2<<10, 100, 3000, 3000, false},
		{"beyond it", 16<<20 + 100*8<<10 + 3000*2<<10 + 1, 100, 3000, 3000, true},
		{"the cluster has grown", 200 << 20, 5000, 0, 150_000, false},
		{"a third of the pods have gone", 0, 1000, 150_000, 100_000, false},
		{"two thirds have", 0, 1000, 150_000, 50_000, true},
	} {
		var m memory
		if m.isExceeded(func() int64 { return atFill }, test.nodes, test.podsBefore) {
			t.Errorf("%s: too much right after filling", test.name)
		}
		got, measured := false, 0
		for questions := 0; measured == 0 && questions < 1000; questions++ {
			got = m.isExceeded(func() int64 { measured++; return atFill + test.growth }, test.nodes, test.pods)
		}
		if got != test.want || measured != 1 {
			t.Errorf("%s: %t after %d measurements", test.name, got, measured)
		}
	}
}
