// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"runtime/debug"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/controlplane/controllers"
	"tightfit.dev/plugins/test/twins"
)

var soakPods = flag.Int("tightfit.soak-pods", 4000, "pods that TestSoak compares in shadow mode; memory is judged from 100,000 on")

const (
	soakNodes   = 32 // those beyond churnNodes come and go
	jobsInAWave = 50
	podsOfAJob  = 5
	soakConfig  = `podMaxBackoffSeconds: 1
profiles:
- {schedulerName: default-scheduler}
- {schedulerName: native, pluginConfig: [{name: TightFitCycle, args: {mode: native}}]}`
)

// TestSoak sends waves of jobs through two profiles of one scheduler, beside rollouts and preemption, while nodes change,
// come and go. A quarter of the jobs have claims for GPUs. The leader changes after a tenth. bench/soak.sh runs it at length.
//
//tightfit:e2e-long
func TestSoak(t *testing.T) {
	// The API server takes most of the time, so it collects garbage less often, and hears nothing from the pods of jobs.
	defer debug.SetGCPercent(debug.SetGCPercent(400))
	liveClusterWith(t, controlplane.Options{Priorities: true, Flags: []string{
		// With this API, client-go keeps each event for up to twelve minutes, which would hide our memory.
		"--runtime-config=events.k8s.io/v1=false",
		"--etcd-compaction-interval=30s", "--event-ttl=1m",
	}}, controllers.Options{NeverStarts: func(p *v1.Pod) bool { return p.Labels["until"] != "" }})
	inOrder(t, times(soakNodes, "node", churnNode), createNode)
	_, err := client.ResourceV1().DeviceClasses().Create(t.Context(), twins.Empty(twins.Claims).Class, metav1.CreateOptions{})
	must(t, err)
	inOrder(t, times(soakNodes, "node", soakSlice), createSlice)
	config := paced(5000, "{leaderElect: true, resourceNamespace: "+namespace+", resourceName: soak, leaseDuration: 40s, renewDeadline: 30s}", soakConfig)
	begin := func() *scheduler {
		return start(t, ours, config, "--tightfit-cycle=shadow", "--tightfit-shadow-fraction=1")
	}
	leader := begin()
	eventually(t, "the first scheduler leads", func(context.Context) (bool, error) {
		return leader.metrics(t).sum("leader_election_master_status") == 1, nil
	})
	standby := begin()
	applyObjects(t, "testdata/churn.yaml")

	var former, now metrics // of the first leader at its end, and of the present one
	total := func(name string, labels ...string) float64 {
		return former.sum(name, labels...) + now.sum(name, labels...)
	}
	placed := func() int {
		return int(total("scheduler_schedule_attempts_total", "profile", v1.DefaultSchedulerName, "result", "scheduled"))
	}
	var resident [4]struct{ sum, count float64 } // by quarter
	random := rand.New(rand.NewPCG(4, 9))
	var held []*resourceapi.ResourceClaim // by the pods of the last wave
	wave, allocated := 0, 0
	for ; placed() < *soakPods; wave++ {
		disturb(t, wave, random)
		pods := jobs(wave, random)
		claims := addClaims(pods, random)
		inAnyOrder(t, claims, createClaim)
		inAnyOrder(t, pods, createPod)
		eventually(t, "the scheduler has tried the wave", func(context.Context) (bool, error) {
			now = leader.metrics(t)
			return now.sum("leader_election_master_status") == 1 && now.sum("scheduler_pending_pods", "queue", "active") == 0, nil
		})
		deletePods(t, fmt.Sprint("until=", wave))
		allocated += deleteClaims(t, held)
		held = claims
		if now.sum("tightfit_shadow_mismatches_total")+now.sum("tightfit_cycle_fallbacks_total", "reason", "refused")+now.sum("tightfit_cycle_fallbacks_total", "reason", "error") > 0 {
			leader.stop()
			t.Fatalf("after %d pods:\n%s", placed(), leader.log)
		}
		quarter := &resident[min(3, 4*placed() / *soakPods)]
		quarter.sum, quarter.count = quarter.sum+now.sum("process_resident_memory_bytes")/(1<<20), quarter.count+1
		if former == nil && placed() >= *soakPods/10 {
			leader.stop()
			leader, former, now = standby, now, nil
		}
		if wave%25 == 24 {
			t.Logf("%d pods; %.0f MiB resident, %.0f in the engines", placed(), now.sum("process_resident_memory_bytes")/(1<<20), now.sum("tightfit_cycle_heap_bytes")/(1<<20))
		}
	}

	for what, count := range map[string]float64{
		"comparisons of the engine": total("tightfit_shadow_comparisons_total", "plugin", "TightFitCycle"),
		"allocated claims":          float64(allocated),
		"native decisions":          total("tightfit_cycle_decisions_total"),
		"native diagnoses":          total("tightfit_cycle_diagnoses_total"),
		"attempts without a node":   total("scheduler_schedule_attempts_total", "result", "unschedulable"),
		"preemptions":               total("scheduler_preemption_victims"),
	} {
		if t.Logf("%.0f %s", count, what); count == 0 {
			t.Error("too little has happened")
		}
	}
	leftForClaims := total("tightfit_cycle_fallbacks_total", "reason", "resource_claims")
	if t.Logf("%.0f attempts fell back because of their claims", leftForClaims); leftForClaims > float64(allocated)/4 {
		t.Error("the engine has judged too few pods with claims")
	}
	second, last := resident[1].sum/resident[1].count, resident[3].sum/resident[3].count
	t.Logf("%d pods in shadow mode, %d waves, 0 mismatches, %.0f fallbacks, %.0f refills; %.0f MiB resident in the second quarter, %.0f in the last",
		placed(), wave, total("tightfit_cycle_fallbacks_total"), total("tightfit_cycle_refills_total"), second, last)
	if *soakPods >= 100_000 && math.Abs(last/second-1) > 0.1 {
		t.Error("the memory differs by more than a tenth")
	}
}

// disturb changes a node. Now and then it replaces one by another with a new name, and begins rollouts.
func disturb(t *testing.T, wave int, random *rand.Rand) {
	changeNode(t, random)
	if wave%2 == 1 {
		return
	}
	gone := fmt.Sprintf("node-%04d", churnNodes+wave/2)
	must(t, client.CoreV1().Nodes().Delete(t.Context(), gone, metav1.DeleteOptions{}))
	must(t, client.CoreV1().Pods(namespace).DeleteCollection(t.Context(), *metav1.NewDeleteOptions(0), metav1.ListOptions{FieldSelector: "spec.nodeName=" + gone}))
	must(t, client.ResourceV1().ResourceSlices().Delete(t.Context(), soakSlice(gone).Name, metav1.DeleteOptions{}))
	added := fmt.Sprintf("node-%04d", soakNodes+wave/2)
	must(t, createNode(t.Context(), churnNode(added)))
	must(t, createSlice(t.Context(), soakSlice(added)))
	if wave%8 == 0 {
		rollOut(t, wave, wave%16/2)
	}
}

// jobs are pods as Jobs make them: each has labels and selectors that no earlier one had. Two waves nearly fill the nodes.
func jobs(wave int, random *rand.Rand) (pods []*v1.Pod) {
	for job := range jobsInAWave {
		name := fmt.Sprintf("job-%d-%d", wave, job)
		own := &metav1.LabelSelector{MatchLabels: map[string]string{batchv1.JobNameLabel: name}}
		template := pod("", quantities("cpu", fmt.Sprint(20+random.IntN(300), "m"), "memory", fmt.Sprint(1+random.IntN(900), "Mi")))
		template.Labels = map[string]string{"until": fmt.Sprint(wave + 1), batchv1.JobNameLabel: name}
		if job%16 == 0 {
			template.Spec.SchedulerName = "native"
		}
		apart := v1.PodAffinityTerm{TopologyKey: v1.LabelHostname, LabelSelector: own}
		switch random.IntN(6) {
		case 0:
			template.Spec.TopologySpreadConstraints = []v1.TopologySpreadConstraint{{MaxSkew: 1, TopologyKey: v1.LabelTopologyZone, WhenUnsatisfiable: v1.DoNotSchedule, LabelSelector: own}}
		case 1:
			template.Spec.Affinity = &v1.Affinity{PodAntiAffinity: &v1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []v1.PodAffinityTerm{apart}}}
		case 2:
			template.Spec.Affinity = &v1.Affinity{PodAffinity: &v1.PodAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []v1.WeightedPodAffinityTerm{{Weight: 20, PodAffinityTerm: apart}}}}
		}
		for i := range podsOfAJob {
			p := template.DeepCopy()
			p.Name = fmt.Sprint(name, "-", i)
			if job == wave%2 && i == 0 { // in the profiles by turns, one that hardly fits anywhere
				p.Spec.Containers[0].Resources.Requests = quantities("cpu", "3800m")
			}
			pods = append(pods, p)
		}
	}
	return pods
}

// soakSlice has the GPUs of a node. Those of every second node can be shared.
func soakSlice(node string) *resourceapi.ResourceSlice {
	slice := twins.Slice(node, 4)
	if numberIn(node)%2 == 1 {
		twins.Share(slice, fmt.Sprint(gpuMemory, "Gi"))
	}
	return slice
}

// addClaims gives each pod of every fourth job a claim for one or two GPUs, or for a share of one. Two waves ask for
// about as many GPUs as there are.
func addClaims(pods []*v1.Pod, random *rand.Rand) (claims []*resourceapi.ResourceClaim) {
	for first := 4 * podsOfAJob; first < len(pods); first += 4 * podsOfAJob {
		kind := random.IntN(4)
		for _, p := range pods[first : first+podsOfAJob] {
			like, claim := twins.Empty(twins.Claims).Pod(p.Name, 1, 1+kind/3)
			if kind < 2 {
				twins.AskForShare(claim, fmt.Sprint(shareMemory*(1+kind), "Gi"))
			}
			claim.UID, claim.ResourceVersion = "", ""
			p.Spec.ResourceClaims, p.Spec.Containers[0].Resources.Claims = like.Spec.ResourceClaims, like.Spec.Containers[0].Resources.Claims
			claims = append(claims, claim)
		}
	}
	return claims
}
