// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
	v1 "k8s.io/api/core/v1"
	resourceapi "k8s.io/api/resource/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"tightfit.dev/plugins/test/benchcluster"
	"tightfit.dev/plugins/test/timing"
)

var (
	queueNodes   = flag.Int("tightfit.queue-nodes", 100, "nodes of TestQueueIsDrained")
	queueRunning = flag.Int("tightfit.queue-running", 50, "pods that already run there")
	queuePods    = flag.Int("tightfit.queue-pods", 100, "pods that wait when the scheduler starts")
	queueRounds  = flag.Int("tightfit.queue-rounds", 1, "rounds of all schedulers")
	queueQPS     = flag.Int("tightfit.queue-qps", 5000, "the schedulers' clientConnection.qps and burst")
	queueRows    = flag.String("tightfit.queue-rows", "", "a regular expression for the rows to measure, each named PODS/SCHEDULER")
	queueGates   = flag.String("tightfit.queue-gates", "", "a file whose gates the ratios must meet")
)

// contender is a scheduler of the benchmark.
type contender struct{ name, executable, config, flags string }

const (
	inTreeSample = "in-tree, sample"
	inTreeAll    = "in-tree, all nodes"
	oursSample   = "ours, sample"
	nativeCycle  = "native"
	floor        = "floor"

	nativePackGPUs = "native, pack-gpus"
	nativeRacks    = "native, pack-gpus with racks"
	nativeLimits   = "native, replica limits of pack-gpus-0.3"
)

const (
	behindServices = "behind Services"
	outsideGroups  = "outside groups"
	inGroups       = "in groups"
	queueRack      = "example.com/rack"
)

// floorProfile neither filters nor scores. It has the native cycle's bound on bindings in flight, without which it would
// spend more time on new connections than the native cycle does on its choice.
const floorProfile = `profiles:
- plugins:
    multiPoint: {disabled: [{name: "*"}], enabled: [{name: PrioritySort}]}
    reserve: {enabled: [{name: TightFitCycle}]}
    bind: {enabled: [{name: TightFitCycle}, {name: DefaultBinder}]}
    postBind: {enabled: [{name: TightFitCycle}]}`

// queue is the pods that wait, and the claims that they have.
type queue struct {
	pods   []*v1.Pod
	claims []*resourceapi.ResourceClaim
	// late pods are created after the first binding. A scheduler would decide most of a short queue before that.
	late int
}

// drained is how fast a scheduler emptied its queue, round by round.
type drained struct{ perSecond, cpuMillis []float64 }

// TestQueueIsDrained lets each scheduler try the same waiting pods, and reports how many it got through in a second and
// the CPU time that its process took for each. The API server and etcd share the machine, and limit the fastest ones.
// bench/queue.sh runs it with a large cluster.
func TestQueueIsDrained(t *testing.T) {
	const templates = 10
	emptyAfter(t)
	cluster := benchcluster.New(*queueNodes, templates, *queueRunning+*queuePods)
	running, waiting := cluster.Pending[:*queueRunning], cluster.Pending[*queueRunning:]
	for i, n := range cluster.Nodes {
		n.Status.Conditions = []v1.NodeCondition{{Type: v1.NodeReady, Status: v1.ConditionTrue}}
		n.Labels[queueRack] = fmt.Sprint(i / 18)
		if i < len(running) { // its only GPU is taken, so preemption looks at it
			n.Status.Allocatable[queueGPU] = resource.MustParse("1")
			running[i] = withGPU(running[i])
		}
	}
	inAnyOrder(t, cluster.Nodes, createNode)
	for i, p := range running {
		p.Spec.NodeName = cluster.Nodes[i%len(cluster.Nodes)].Name
	}
	inAnyOrder(t, running, createPod)
	mixed := slices.Clone(waiting)
	for i, p := range waiting {
		p.Labels["queue"] = "waiting"
		if i%5 == 0 {
			mixed[i] = withGPU(p)
		}
	}
	all := []contender{
		{inTreeSample, inTree, "", ""},
		{oursSample, ours, "", ""},
		{inTreeAll, inTree, "percentageOfNodesToScore: 100", ""},
		{nativeCycle, ours, "", "--tightfit-cycle=native"},
		{floor, ours, floorProfile, ""},
	}
	compareQueues(t, "plain", queue{pods: waiting}, all)
	compareQueues(t, "a fifth unschedulable", queue{pods: mixed}, all[2:4])
	for _, s := range cluster.Services {
		s.Spec.Ports = []v1.ServicePort{{Port: 80}}
		_, err := client.CoreV1().Services(namespace).Create(t.Context(), s, metav1.CreateOptions{})
		must(t, err)
		t.Cleanup(func() {
			must(t, client.CoreV1().Services(namespace).Delete(context.WithoutCancel(t.Context()), s.Name, metav1.DeleteOptions{}))
		})
	}
	limits := contender{nativeLimits, ours, policyProfile(t, "former/pack-gpus-0.3"), "--tightfit-cycle=native"}
	compareQueues(t, behindServices, queue{pods: waiting}, append(all[:4:4], limits))
	compareQueues(t, "replicas", queue{pods: asReplicas(waiting)}, []contender{limits, {nativePackGPUs, ours, packGPUsProfile(t), limits.flags}})
	racks := []contender{{nativePackGPUs, ours, packGPUsProfile(t), limits.flags},
		{nativeRacks, ours, strings.Replace(packGPUsProfile(t), rackLabel, queueRack, 1), limits.flags}}
	compareQueues(t, outsideGroups, queue{pods: waiting}, racks)
	compareQueues(t, inGroups, queue{pods: asMembers(waiting)}, racks)
}

// asMembers puts the pods in groups of eight.
func asMembers(pods []*v1.Pod) (made []*v1.Pod) {
	for i, p := range pods {
		made = append(made, p.DeepCopy())
		made[i].Annotations = map[string]string{"tightfit.dev/group": fmt.Sprint(i / 8), "tightfit.dev/group-size": "8"}
	}
	return made
}

// asReplicas gives the pods of each template a controller. Of ten templates, three get a soft anti-affinity, and two are stateful.
func asReplicas(pods []*v1.Pod) (made []*v1.Pod) {
	for _, p := range pods {
		p, app, kind := p.DeepCopy(), p.Labels["app"], "ReplicaSet"
		if app >= "app-8" {
			kind = "StatefulSet"
		}
		p.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: kind, Name: app, UID: types.UID(app), Controller: new(true)}}
		if app < "app-3" {
			term := v1.PodAffinityTerm{TopologyKey: v1.LabelHostname, LabelSelector: &metav1.LabelSelector{MatchLabels: p.Labels}}
			p.Spec.Affinity = &v1.Affinity{PodAntiAffinity: &v1.PodAntiAffinity{
				PreferredDuringSchedulingIgnoredDuringExecution: []v1.WeightedPodAffinityTerm{{Weight: 1, PodAffinityTerm: term}}}}
		}
		made = append(made, p)
	}
	return made
}

func packGPUsProfile(t *testing.T) string { return policyProfile(t, "pack-gpus") }

func policyProfile(t *testing.T, name string) string {
	_, profiles, _ := strings.Cut(textOf(t, filepath.Join(root, "configs/policies", name+".yaml")), "\nprofiles:")
	return "profiles:" + profiles
}

const queueGPU v1.ResourceName = "example.com/gpu"

func withGPU(p *v1.Pod) *v1.Pod {
	p = p.DeepCopy()
	resources := &p.Spec.Containers[0].Resources
	resources.Limits = quantities(string(queueGPU), "1")
	maps.Copy(resources.Requests, resources.Limits)
	return p
}

func hasGPU(p *v1.Pod) bool { return len(p.Spec.Containers[0].Resources.Limits) > 0 }

func compareQueues(t *testing.T, kind string, waiting queue, schedulers []contender) {
	rows := regexp.MustCompile(*queueRows)
	schedulers = slices.DeleteFunc(slices.Clone(schedulers), func(s contender) bool { return !rows.MatchString(kind + "/" + s.name) })
	made := map[string]drained{}
	allRan := true // t.Failed would also be true after a missed gate of an earlier table.
	for round := range *queueRounds {
		for i := range schedulers {
			s := schedulers[(round+i)%len(schedulers)] // another one begins each round
			ran := t.Run(kind+"/"+s.name, func(t *testing.T) {
				perSecond, cpu := drain(t, waiting, s)
				made[s.name] = drained{append(made[s.name].perSecond, perSecond), append(made[s.name].cpuMillis, cpu)}
			})
			allRan = allRan && ran
		}
	}
	if !allRan {
		return
	}
	for _, s := range schedulers {
		t.Logf("| %s | %s | %s | %s |", kind, s.name, withSpread("%.0f", made[s.name].perSecond), withSpread("%.2f", made[s.name].cpuMillis))
	}
	reportRatios(t, kind, slices.ContainsFunc(waiting.pods, hasGPU), made)
}

// reportRatios gives the ratios of CPU time, each taken within a round.
func reportRatios(t *testing.T, kind string, isFull bool, made map[string]drained) {
	var gates struct {
		OfInTree       float64 `json:"of_in_tree"`
		FullFaster     float64 `json:"full_faster"`
		OfFloor        float64 `json:"of_floor"`
		ClaimsFaster   float64 `json:"claims_faster"`
		ServicesFaster float64 `json:"services_faster"`
		PoolFaster     float64 `json:"pool_faster"`
		OfSpreading    float64 `json:"limits_of_spreading"`
		OfLimits       float64 `json:"rule_of_limits"`
		Racks          float64 `json:"racks_of_none"`
		Members        float64 `json:"members_of_plain"`
	}
	if *queueGates != "" {
		must(t, timing.ReadGates(*queueGates, "queue", &gates))
	}
	if kind == claimForPool {
		gates.ClaimsFaster = gates.PoolFaster
	}
	if kind != behindServices {
		gates.ServicesFaster = 0
	}
	if kind == inGroups {
		gates.Racks = gates.Members
	}
	if !isFull {
		gates.FullFaster = 0
	}
	for _, ratio := range []struct {
		over, under string
		least, most float64 // 0: no gate
	}{{oursSample, inTreeSample, 0, gates.OfInTree}, {inTreeAll, nativeCycle, gates.FullFaster, 0}, {nativeCycle, floor, 0, gates.OfFloor},
		{inTreeSample, nativePackGPUs, gates.ClaimsFaster, 0}, {nativeLimits, nativeCycle, 0, gates.OfSpreading},
		{nativePackGPUs, nativeLimits, 0, gates.OfLimits}, {inTreeSample, nativeCycle, gates.ServicesFaster, 0},
		{nativeRacks, nativePackGPUs, 0, gates.Racks}} {
		over, under := made[ratio.over].cpuMillis, made[ratio.under].cpuMillis
		if over == nil || under == nil {
			continue
		}
		ratios := timing.Ratios(over, under)
		t.Logf("| %s | %s / %s | | %s times |", kind, ratio.over, ratio.under, withSpread("%.2f", ratios))
		if ratio.least != 0 && timing.IsBelow(ratios, ratio.least) || ratio.most != 0 && timing.IsAbove(ratios, ratio.most) {
			t.Errorf("| the gate of this ratio is missed: %v", max(ratio.least, ratio.most))
		}
	}
}

// withSpread is the median, the least and the greatest.
func withSpread(format string, values []float64) string {
	return fmt.Sprintf(format+" ("+format+"-"+format+")", timing.Median(values), slices.Min(values), slices.Max(values))
}

// drain measures from the first bindings to the last one, without the start of the process. It follows them in the API
// server's audit log, since a scheduler takes as long to serve its metrics as to place ten pods. The figures are NaN if
// the queue is empty at the first look.
func drain(t *testing.T, q queue, by contender) (perSecond, cpuMillis float64) {
	waiting := q.pods
	createClaims(t, q.claims)
	inAnyOrder(t, waiting[q.late:], createPod)
	t.Cleanup(func() { deletePods(t, "queue=waiting") })
	fitting := len(slices.DeleteFunc(slices.Clone(waiting), hasGPU))
	bound := countBindings(t)
	s := start(t, by.executable, paced(*queueQPS, noElection, by.config), strings.Fields(by.flags)...)
	await := func(least int) (int, time.Duration, time.Time) {
		for limit := time.Now().Add(time.Hour); bound() < least; time.Sleep(interval) {
			if time.Now().After(limit) {
				t.Fatalf("%d of %d pods were placed in an hour", bound(), fitting)
			}
		}
		return bound(), cpuTime(t, s.pid), time.Now()
	}
	first, firstCPU, begin := await(1)
	inAnyOrder(t, waiting[:q.late], createPod)
	last, cpu, end := await(fitting)
	wantDrained(t, s, fitting, len(waiting)-fitting)
	if len(q.claims) > 0 && by.name != floor {
		wantClaimsAllocated(t, s, by, len(q.claims))
	}
	pods := float64((last-first)*len(waiting)) / float64(fitting)
	return pods / end.Sub(begin).Seconds(), 1e3 * (cpu - firstCPU).Seconds() / pods
}

// wantDrained checks that each pod was tried once, and what those that fit nowhere are told.
func wantDrained(t *testing.T, s *scheduler, fitting, unschedulable int) {
	var left *v1.PodList
	eventually(t, "all pods have an answer", func(ctx context.Context) (_ bool, err error) {
		left, err = client.CoreV1().Pods(namespace).List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName="})
		return err == nil && len(left.Items) == unschedulable && !slices.ContainsFunc(left.Items, func(p v1.Pod) bool { return len(p.Status.Conditions) == 0 }), err
	})
	if attempts := s.metrics(t).sum("scheduler_schedule_attempts_total"); attempts > float64(fitting+unschedulable) {
		t.Errorf("%v attempts for %d pods", attempts, fitting+unschedulable)
	}
	for _, p := range left.Items {
		for _, want := range []string{fmt.Sprint(*queueNodes, " Insufficient ", queueGPU), fmt.Sprint(min(*queueRunning, *queueNodes), " No preemption victims")} {
			if got := p.Status.Conditions[0].Message; !strings.Contains(got, want) {
				t.Fatalf("%s: %q lacks %q", p.Name, got, want)
			}
		}
	}
}

// countBindings returns a function that tells how many requests to bind a pod were answered from now on.
func countBindings(t *testing.T) func() int {
	file, err := os.OpenFile(bindingLog, os.O_RDONLY|os.O_CREATE, 0o600)
	must(t, err)
	t.Cleanup(func() { must(t, file.Close()) })
	_, err = file.Seek(0, io.SeekEnd)
	must(t, err)
	lines := 0
	return func() int {
		more, err := io.ReadAll(file)
		must(t, err)
		lines += bytes.Count(more, []byte("\n"))
		return lines
	}
}

// cpuTime is that of a process so far, with all its threads. The ticks in /proc would be too coarse for a short queue.
func cpuTime(t *testing.T, pid int) time.Duration {
	var used unix.Timespec
	must(t, unix.ClockGettime(int32(^pid<<3|2), &used)) // the clock that clock_getcpuclockid(3) gives on Linux
	return time.Duration(used.Nano())
}
