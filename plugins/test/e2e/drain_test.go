// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"text/template"
	"time"

	v1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/controlplane/controllers"
	"tightfit.dev/plugins/internal/controlplane/kubectl"
)

var drainSeeds = flag.Uint64("drain-seeds", 2, "how many random clusters to drain")

// What `tightfit drain -o name` lists, kubectl can drain: every pod runs again, and no protected pod is touched.
func TestListedNodesCanBeDrained(t *testing.T) {
	for seed := range *drainSeeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			liveCluster(t, controllers.Options{StartDelay: 50 * time.Millisecond, StopDelay: 200 * time.Millisecond})
			useKubectl(t)
			count := fillDrainCluster(t, rand.New(rand.NewPCG(seed, 0)))
			before := awaitHealthy(t, count)

			// Without headroom, only the replays keep pods from staying Pending.
			out, err := exec.CommandContext(t.Context(), commandLine(t), "drain", "--max-utilization", "100", "-o", "name").Output()
			nodes := strings.Fields(strings.ReplaceAll(string(out), "node/", ""))
			if err != nil || len(nodes) == 0 {
				t.Fatalf("tightfit drain lists %v: %v %s", nodes, err, stderrOf(err))
			}
			must(t, kubectl.Drain(kubectl.Drainer(t.Context(), client, patience), nodes...))

			after := awaitHealthy(t, count)
			for _, p := range after {
				if slices.Contains(nodes, p.Spec.NodeName) {
					t.Errorf("%s is on the drained node %s", p.Name, p.Spec.NodeName)
				}
			}
			evicted := slices.DeleteFunc(before, func(old v1.Pod) bool {
				return slices.ContainsFunc(after, func(p v1.Pod) bool { return p.UID == old.UID })
			})
			for _, p := range evicted {
				if strings.HasPrefix(p.Name, "protected") || !slices.Contains(nodes, p.Spec.NodeName) {
					t.Errorf("%s was evicted from %s", p.Name, p.Spec.NodeName)
				}
			}
			if len(evicted) == 0 {
				t.Error("no pod was evicted, so this cluster tests nothing")
			}
			t.Logf("drained %d nodes and evicted %d of %d pods", len(nodes), len(evicted), count)
		})
	}
}

// A rollout that needs a spare node still finishes after the listed drain, and stalls without the node that was held.
//
//tightfit:e2e-short
func TestRolloutFinishesAfterDrain(t *testing.T) {
	const nodes = 5
	liveCluster(t, quickKubelet)
	useKubectl(t)
	app := updatedWorkload{Kind: "Deployment", Namespace: "default", Name: "api", Replicas: 3, MilliCPU: 1000, Version: 1, AntiAffinity: true}
	var spare []string
	for i := range nodes {
		n := node(fmt.Sprint("node-", i), quantities("cpu", "4", "memory", "16Gi"))
		n.Labels["pool"] = app.Namespace
		must(t, createNode(t.Context(), n))
		spare = append(spare, n.Name)
	}
	awaitNodes(t, start(t, inTree, configuration("")), nodes)
	applyObjects(t, app.manifest(t))
	awaitRollout(t, app, app.Replicas)

	// drain carries out what `tightfit drain` lists, and returns that with its warnings.
	drain := func(named ...string) ([]string, string) {
		var warnings strings.Builder
		command := exec.CommandContext(t.Context(), commandLine(t), append([]string{"drain", "-o", "name"}, named...)...)
		command.Stderr = &warnings
		out, err := command.Output()
		listed := strings.Fields(strings.ReplaceAll(string(out), "node/", ""))
		if err != nil || len(listed) != 1 {
			t.Fatalf("tightfit drain %v lists %v, want one node: %v %s", named, listed, err, warnings.String())
		}
		must(t, kubectl.Drain(kubectl.Drainer(t.Context(), client, patience), listed...))
		return listed, warnings.String()
	}
	gone, _ := drain()
	app.Version++
	applyObjects(t, app.manifest(t))
	awaitRollout(t, app, app.Replicas)

	for _, p := range podsAtRest(t, app.Namespace, false) {
		gone = append(gone, p.Spec.NodeName)
	}
	spare = slices.DeleteFunc(spare, func(name string) bool { return slices.Contains(gone, name) })
	if _, warnings := drain(spare...); !strings.Contains(warnings, "the next rollout would stall: default/deployment/api") {
		t.Errorf("tightfit drain %v warns of %q", spare, warnings)
	}
	app.Version++
	applyObjects(t, app.manifest(t))
	isUnschedulable := func(p v1.Pod) bool {
		return slices.ContainsFunc(p.Status.Conditions, func(c v1.PodCondition) bool { return c.Reason == v1.PodReasonUnschedulable })
	}
	if pods := podsAtRest(t, app.Namespace, true); len(pods) != app.Replicas+1 || !slices.ContainsFunc(pods, isUnschedulable) {
		t.Errorf("the rollout has not stalled with an unschedulable pod: there are %d pods", len(pods))
	}
}

// drainWorkload fills in testdata/drain.yaml.tmpl.
type drainWorkload struct {
	Name, Annotation                     string
	Replicas, MilliCPU                   int
	VolumeZones                          []int // by ordinal; it makes the workload a StatefulSet
	Budget, AntiAffinity, Spread, Device bool
}

// fillDrainCluster starts a scheduler, creates twelve nodes in three zones and their workloads, and counts the pods.
func fillDrainCluster(t *testing.T, random *rand.Rand) (pods int) {
	t.Helper()
	const nodes, zones = 12, 3
	free := 0
	for i := range nodes {
		cores := 6 + 2*random.IntN(3)
		free += 1000 * cores
		n := node(fmt.Sprint("node-", i), quantities("cpu", fmt.Sprint(cores), "memory", "32Gi"))
		n.Labels[v1.LabelTopologyZone] = fmt.Sprint("zone-", i%zones)
		must(t, createNode(t.Context(), n))
	}
	awaitNodes(t, start(t, inTree, configuration("")), nodes)

	workloads := []drainWorkload{
		{Name: "protected-a", Replicas: 1, MilliCPU: 100, Annotation: `karpenter.sh/do-not-disrupt: "true"`},
		{Name: "protected-b", Replicas: 1, MilliCPU: 100, Annotation: `cluster-autoscaler.kubernetes.io/safe-to-evict: "false"`},
		{Name: "protected-gpu", Replicas: 1, MilliCPU: 100, Device: true},
	}
	for i, half := 0, free/2; free > half; i++ {
		w := drainWorkload{Name: fmt.Sprint("app", i), Replicas: 2 + random.IntN(3), MilliCPU: 200 + 100*random.IntN(18),
			Budget: random.IntN(2) == 0, AntiAffinity: i%3 == 0, Spread: i%4 == 1}
		if i%4 == 0 {
			first := random.IntN(zones)
			for ordinal := range w.Replicas {
				w.VolumeZones = append(w.VolumeZones, (first+ordinal)%zones)
			}
		}
		free -= w.Replicas * w.MilliCPU
		workloads = append(workloads, w)
	}
	for _, w := range workloads {
		pods += w.Replicas
	}
	var text strings.Builder
	must(t, template.Must(template.ParseFiles("testdata/drain.yaml.tmpl")).Execute(&text, workloads))
	applyObjects(t, writeFile(t, "workloads.yaml", text.String()))
	return pods
}

// awaitHealthy returns the pods once all of them run and every budget allows a disruption.
func awaitHealthy(t *testing.T, count int) (pods []v1.Pod) {
	t.Helper()
	isUnsettled := func(p v1.Pod) bool { return p.Status.Phase != v1.PodRunning || p.DeletionTimestamp != nil }
	defer func() {
		for _, p := range pods {
			if isUnsettled(p) {
				t.Logf("%s is %s: %v", p.Name, p.Status.Phase, p.Status.Conditions)
			}
		}
	}()
	must(t, pollPatiently(t.Context(), 250*time.Millisecond, progressOfPods, func(ctx context.Context) (bool, error) {
		list, err := client.CoreV1().Pods("").List(ctx, metav1.ListOptions{})
		if err != nil {
			return false, err
		}
		if pods = list.Items; len(pods) != count || slices.ContainsFunc(pods, isUnsettled) {
			return false, nil
		}
		budgets, err := client.PolicyV1().PodDisruptionBudgets("").List(ctx, metav1.ListOptions{})
		return err == nil && !slices.ContainsFunc(budgets.Items, func(b policyv1.PodDisruptionBudget) bool {
			return b.Status.DisruptionsAllowed == 0
		}), err
	}))
	return pods
}
