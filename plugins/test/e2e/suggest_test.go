// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"tightfit.dev/plugins/internal/controlplane/controllers"
)

// suggestedFor is a cluster whose first three nodes may be special.
type suggestedFor struct {
	name, configuration string
	special             v1.ResourceList   // what they have; the others have 8 cores
	labels              map[string]string // of them, and the selector of the first Deployment
	first               v1.ResourceList   // what its two pods request
	zones               int               // if there are any, the pods of all Deployments request the same
}

// The file that `tightfit suggest` writes starts a scheduler, with which every workload can be restarted.
//
//tightfit:e2e-long
func TestSuggestedFileLeavesNoPodPending(t *testing.T) {
	const gpu = "nvidia.com/gpu"
	for _, c := range []suggestedFor{
		{"one size", "pack-nodes", quantities("cpu", "8", "memory", "32Gi"), nil, quantities("cpu", "1"), 0},
		{"required nodes", "pack-nodes + addedAffinity", quantities("cpu", "4", "memory", "16Gi"), map[string]string{"disk": "ssd"}, quantities("cpu", "2500m"), 0},
		// Plain packing fills small nodes first. With GPU nodes of the usual size, ties decide which policy wins.
		{"GPUs", "pack-gpus", quantities("cpu", "4", "memory", "16Gi", gpu, "4"), nil, quantities("cpu", "3", gpu, "4"), 0},
		{"zones", "pack-in-zones", quantities("cpu", "8", "memory", "32Gi"), nil, quantities("cpu", "200m"), 2},
	} {
		t.Run(c.name, func(t *testing.T) { checkSuggestion(t, c) })
	}
}

func checkSuggestion(t *testing.T, c suggestedFor) {
	t.Helper()
	const nodes, deployments, replicas, restarts = 9, 8, 3, 3
	liveCluster(t, controllers.Options{StartDelay: 100 * time.Millisecond, StopDelay: 100 * time.Millisecond})
	useKubectl(t)
	for i := range nodes {
		has := quantities("cpu", "8", "memory", "32Gi")
		if i < 3 {
			has = c.special
		}
		n := node(fmt.Sprint("node-", i), has)
		if c.zones > 0 {
			n.Labels[v1.LabelTopologyZone] = fmt.Sprint("zone-", i%c.zones)
		}
		for key, value := range c.labels {
			if i < 3 {
				n.Labels[key] = value
			}
		}
		must(t, createNode(t.Context(), n))
	}
	today := start(t, inTree, configuration(""))
	awaitNodes(t, today, nodes)
	names := make([]string, deployments)
	for i := range names {
		names[i] = fmt.Sprint("app", i)
		switch {
		case i == 0:
			createDeployment(t, names[i], replicas-1, c.first, c.labels)
			awaitHealthy(t, replicas-1)
		case c.zones > 0:
			createDeployment(t, names[i], replicas, c.first, nil)
		default:
			createDeployment(t, names[i], replicas, quantities("cpu", fmt.Sprint(500+150*i, "m"), "memory", "2Gi"), nil)
		}
	}
	before := countUsedNodes(awaitHealthy(t, deployments*replicas-1))

	folder := t.TempDir()
	out, err := exec.CommandContext(t.Context(), commandLine(t), "suggest", "--fixed-nodes", "--output-dir", folder, "-o", "json").Output()
	if err != nil {
		t.Fatalf("tightfit suggest: %v %s", err, stderrOf(err))
	}
	type step struct {
		Kind  string
		Nodes float64
	}
	var answer struct {
		Verdict, Configuration string
		NeedsPlugin            bool
		Steps                  []step
	}
	must(t, json.Unmarshal(out, &answer))
	if answer.Configuration != c.configuration {
		t.Fatalf("it suggests %q, not %q: %s", answer.Configuration, c.configuration, out)
	}
	file, err := os.ReadFile(filepath.Join(folder, "scheduler.yaml"))
	must(t, err)
	executable := inTree
	if answer.NeedsPlugin {
		executable = ours
	}
	today.stop()
	config := fmt.Sprintf("%sclientConnection: {kubeconfig: %q}\nleaderElection: %s\n", file, kubeconfig, noElection)
	awaitNodes(t, start(t, executable, config), nodes)

	// The first one needs a special node for its surge, which the others have to leave.
	slices.Reverse(names)
	for round := range restarts {
		for some := range slices.Chunk(names, 4) {
			restartDeployments(t, some, round)
		}
	}
	after := countUsedNodes(awaitHealthy(t, deployments*replicas-1))
	forecast := answer.Steps[slices.IndexFunc(answer.Steps, func(s step) bool { return s.Kind == "Scheduler" })]
	t.Logf("%s Used nodes: %d before, %.1f in the forecast, %d after %d restarts", answer.Verdict, before, forecast.Nodes, after, restarts)
	if after >= before && !answer.NeedsPlugin { // the policy for GPUs spreads the other pods
		t.Error("no node has become empty")
	}
}

func countUsedNodes(pods []v1.Pod) int {
	used := map[string]bool{}
	for _, p := range pods {
		used[p.Spec.NodeName] = true
	}
	return len(used)
}

func createDeployment(t *testing.T, name string, replicas int32, requests v1.ResourceList, selector map[string]string) {
	t.Helper()
	labels := map[string]string{"app": name}
	container := v1.Container{Name: "main", Image: "registry.invalid/none:1", Resources: v1.ResourceRequirements{Requests: requests, Limits: requests}}
	_, err := client.AppsV1().Deployments("default").Create(t.Context(), &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: appsv1.DeploymentSpec{Replicas: &replicas, Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: v1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec:       v1.PodSpec{NodeSelector: selector, Containers: []v1.Container{container}},
		}},
	}, metav1.CreateOptions{})
	must(t, err)
}

// restartDeployments does what `kubectl rollout restart` and `rollout status` do.
func restartDeployments(t *testing.T, names []string, round int) {
	t.Helper()
	deployments := client.AppsV1().Deployments("default")
	patch := fmt.Appendf(nil, `{"spec": {"template": {"metadata": {"annotations": {"restart": "%d"}}}}}`, round)
	for _, name := range names {
		_, err := deployments.Patch(t.Context(), name, types.MergePatchType, patch, metav1.PatchOptions{})
		must(t, err)
	}
	for _, name := range names {
		eventually(t, "the restart of "+name, func(ctx context.Context) (bool, error) {
			d, err := deployments.Get(ctx, name, metav1.GetOptions{})
			return err == nil && d.Status.ObservedGeneration == d.Generation && d.Status.UpdatedReplicas == *d.Spec.Replicas &&
				d.Status.Replicas == *d.Spec.Replicas && d.Status.AvailableReplicas == *d.Spec.Replicas, err
		})
	}
}

// The written file is today's with another scoring, so the scheduler goes on serving both of its profiles.
//
//tightfit:e2e-short
func TestSuggestedFileKeepsBothProfiles(t *testing.T) {
	const nodes, replicas = 6, 6
	liveCluster(t, controllers.Options{StartDelay: 100 * time.Millisecond, StopDelay: 100 * time.Millisecond})
	useKubectl(t)
	for i := range nodes {
		n := node(fmt.Sprint("node-", i), quantities("cpu", "8", "memory", "32Gi"))
		n.Labels["pool"] = []string{"general", "batch"}[i%2]
		must(t, createNode(t.Context(), n))
	}
	today := configuration(`profiles:
- schedulerName: default-scheduler
- schedulerName: batch
  pluginConfig:
  - name: NodeAffinity
    args:
      addedAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [batch]}]}]`)
	old := start(t, inTree, today)
	awaitNodes(t, old, nodes)
	// Each pod has a Deployment of its own, so that the default spreading of replicas does not blur the saving.
	var names []string
	size := quantities("cpu", "1", "memory", "4Gi")
	for i := range replicas {
		web, job := fmt.Sprint("web-", i), fmt.Sprint("job-", i)
		createDeployment(t, web, 1, size, nil)
		createDeployment(t, job, 0, size, nil)
		patch := []byte(`{"spec": {"replicas": 1, "template": {"spec": {"schedulerName": "batch"}}}}`)
		_, err := client.AppsV1().Deployments("default").Patch(t.Context(), job, types.MergePatchType, patch, metav1.PatchOptions{})
		must(t, err)
		names = append(names, web, job)
	}
	before := countUsedNodes(awaitHealthy(t, 2*replicas))

	folder := t.TempDir()
	out, err := exec.CommandContext(t.Context(), commandLine(t), "suggest", "--fixed-nodes",
		"-c", writeFile(t, "today.yaml", today), "--output-dir", folder).Output()
	if err != nil {
		t.Fatalf("tightfit suggest: %v %s", err, stderrOf(err))
	}
	file, err := os.ReadFile(filepath.Join(folder, "scheduler.yaml"))
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	old.stop()
	// Nothing is added: the file has today's kubeconfig.
	reader := inTree
	if strings.Contains(string(out), "needs our plugin") {
		reader = ours
	}
	awaitNodes(t, start(t, reader, string(file)), nodes)
	restartDeployments(t, names, 0)

	pods := awaitHealthy(t, 2*replicas)
	bound := map[string]int{}
	for _, p := range pods {
		bound[p.Spec.SchedulerName]++
		if p.Spec.SchedulerName == "batch" && !slices.Contains([]string{"node-1", "node-3", "node-5"}, p.Spec.NodeName) {
			t.Errorf("%s has left its pool for %s", p.Name, p.Spec.NodeName)
		}
	}
	if bound["default-scheduler"] != replicas || bound["batch"] != replicas {
		t.Errorf("the profiles have bound %v, want %d pods each", bound, replicas)
	}
	if after := countUsedNodes(pods); after >= before {
		t.Errorf("%d nodes are used, and %d were before", after, before)
	}
}
