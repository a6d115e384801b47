// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"text/template"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/util/retry"

	"tightfit.dev/plugins/internal/controlplane/controllers"
)

var (
	updateSeeds = flag.Uint64("update-seeds", 5, "how many random updates to roll out")
	zoneSeeds   = flag.Uint64("zone-seeds", 1, "how many random clusters lose a zone")
)

// A cluster is at rest if no pod has changed for so long, nor while the control plane then did other work.
const quietPeriod = 4 * time.Second

var quickKubelet = controllers.Options{StartDelay: 200 * time.Millisecond, StopDelay: 200 * time.Millisecond}

// forecastOutcome is a part of what `tightfit simulate -o json` prints.
type forecastOutcome struct {
	Lowest, Highest struct{ PodsWaiting int }
	Updates         []struct{ Verdict, Cause string }
}

// "Finishes" and "Stalls" are what Kubernetes' own controllers and scheduler do.
func TestUpdatesEndAsForecast(t *testing.T) {
	liveCluster(t, quickKubelet)
	start(t, inTree, configuration(""))
	var open atomic.Uint64
	t.Run("seed", func(t *testing.T) {
		for seed := range *updateSeeds {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				t.Parallel()
				if checkUpdate(t, seed) == "DependsOnTiming" {
					open.Add(1)
				}
			})
		}
	})
	if 5*open.Load() > *updateSeeds {
		t.Errorf("%d of %d updates are said to depend on timing, which is more than a fifth", open.Load(), *updateSeeds)
	}
}

// updatedWorkload fills in testdata/update.yaml.tmpl.
type updatedWorkload struct {
	Kind, Namespace, Name, Strategy string
	Replicas, MilliCPU, Version     int
	AntiAffinity, Spread            bool
}

func (w updatedWorkload) manifest(t *testing.T) string {
	t.Helper()
	var text strings.Builder
	must(t, template.Must(template.ParseFiles("testdata/update.yaml.tmpl")).Execute(&text, w))
	return writeFile(t, "workload.yaml", text.String())
}

// checkUpdate gives a seed a namespace and nodes of its own, and one of five obstacles. It returns the verdict.
func checkUpdate(t *testing.T, seed uint64) string {
	t.Helper()
	random := rand.New(rand.NewPCG(seed, 1))
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	rolling := func(surge, unavailable any) string {
		return fmt.Sprintf("rollingUpdate: {maxSurge: %v, maxUnavailable: %v}", surge, unavailable)
	}
	space, nodes := fmt.Sprint("update-", seed), 3+random.IntN(3)
	app := updatedWorkload{Kind: "Deployment", Namespace: space, Name: "app", Version: 1,
		Replicas: 2 + random.IntN(5), MilliCPU: 500 + 250*random.IntN(5),
		Strategy: pick(rolling("25%", "25%"), rolling(1, 0), rolling(1, 0), rolling(0, 1), rolling("100%", 0), "type: Recreate")}
	// Each node has 4 cores, and a DaemonSet takes some of them.
	filler := updatedWorkload{Kind: "DaemonSet", Namespace: space, Name: "filler", MilliCPU: 100}
	obstacle := []string{"surge", "anti-affinity", "spread", "quota", "full nodes"}[seed%5]
	switch obstacle {
	case "surge":
		app.Kind, app.Replicas, app.MilliCPU = pick("Deployment", "StatefulSet", "DaemonSet"), nodes, 1500+500*random.IntN(3)
		switch app.Kind {
		case "DaemonSet":
			app.Strategy = pick(rolling(1, 0), rolling(0, 1))
		case "StatefulSet":
			app.Strategy = ""
		}
	case "anti-affinity":
		app.AntiAffinity, app.Replicas = true, nodes-random.IntN(3)/2
	case "spread":
		app.Spread, filler.MilliCPU = true, 4000-2*app.MilliCPU
	case "full nodes":
		app.Replicas, filler.MilliCPU = 2*nodes-random.IntN(2), 4000-2*app.MilliCPU-100*random.IntN(4)
	}

	_, err := client.CoreV1().Namespaces().Create(t.Context(), &v1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: space}}, metav1.CreateOptions{})
	must(t, err)
	for i := range nodes {
		n := node(fmt.Sprint(space, "-", i), quantities("cpu", "4", "memory", "16Gi"))
		n.Labels["pool"], n.Labels[v1.LabelTopologyZone] = space, fmt.Sprint("zone-", i%3)
		must(t, createNode(t.Context(), n))
	}
	applyObjects(t, filler.manifest(t))
	awaitRollout(t, filler, nodes)
	applyObjects(t, app.manifest(t))
	awaitRollout(t, app, app.Replicas)
	if obstacle == "quota" {
		used := nodes*filler.MilliCPU + app.Replicas*app.MilliCPU
		limitCPU(t, space, used, used+random.IntN(3)*app.MilliCPU*3/4)
	}

	app.Version, app.MilliCPU = 2, app.MilliCPU+250*(random.IntN(4)/3)
	manifest := app.manifest(t)
	own := "/namespaces/" + space
	forecast := askForecast(t, []string{"/api/v1/nodes?labelSelector=pool=" + space, "/api/v1" + own + "/pods", "/api/v1" + own + "/resourcequotas",
		"/apis/apps/v1" + own + "/replicasets", "/apis/apps/v1" + own + "/statefulsets"}, "--pods", manifest)
	if len(forecast.Updates) != 1 {
		t.Fatalf("the forecast has the updates %v", forecast.Updates)
	}
	update := forecast.Updates[0]
	applyObjects(t, manifest)
	if update.Verdict == "Finishes" {
		awaitRollout(t, app, app.Replicas)
	}
	finished := isRolledOut(podsAtRest(t, space, update.Verdict != "Finishes"), app, app.Replicas)
	t.Logf("%s, %+v on %d nodes: %v; finished: %v", obstacle, app, nodes, update, finished)
	if finished && update.Verdict == "Stalls" {
		t.Error("the update has finished")
	}
	return update.Verdict
}

func isRolledOut(pods []v1.Pod, w updatedWorkload, replicas int) bool {
	for _, p := range pods {
		if p.Labels["app"] != w.Name {
			continue
		}
		if p.Status.Phase != v1.PodRunning || p.DeletionTimestamp != nil || !strings.HasSuffix(p.Spec.Containers[0].Image, fmt.Sprint(":", w.Version)) {
			return false
		}
		replicas--
	}
	return replicas == 0
}

func awaitRollout(t *testing.T, w updatedWorkload, replicas int) {
	t.Helper()
	eventually(t, fmt.Sprintf("the rollout of %+v", w), func(ctx context.Context) (bool, error) {
		pods, err := client.CoreV1().Pods(w.Namespace).List(ctx, metav1.ListOptions{})
		return err == nil && isRolledOut(pods.Items, w, replicas), err
	})
}

// podsAtRest lists the pods of a namespace; if `waits`, once they no longer change.
func podsAtRest(t *testing.T, space string, waits bool) (pods []v1.Pod) {
	t.Helper()
	changed, probed := time.Now(), false
	must(t, pollPatiently(t.Context(), 250*time.Millisecond, progressOfPods, func(ctx context.Context) (bool, error) {
		list, err := client.CoreV1().Pods(space).List(ctx, metav1.ListOptions{})
		if err != nil {
			return false, err
		}
		// The message of a Pending pod changes with the nodes of other tests.
		if !slices.EqualFunc(pods, list.Items, func(a, b v1.Pod) bool {
			return a.UID == b.UID && a.Spec.NodeName == b.Spec.NodeName && a.Status.Phase == b.Status.Phase && b.DeletionTimestamp == nil &&
				(b.Spec.NodeName == "" || b.Status.Phase != v1.PodPending)
		}) {
			changed, probed = time.Now(), false
		}
		pods = list.Items
		if !waits || probed {
			return true, nil
		}
		if time.Since(changed) > quietPeriod {
			probeControlPlane(t)
			probed = true
		}
		return false, nil
	}))
	return pods
}

var probes atomic.Uint64

// probeControlPlane returns once the controllers and the scheduler have dealt with new workloads, and so with what was
// in their queues before. An overloaded machine is quiet, too. No node suits these pods, so they disturb nothing.
func probeControlPlane(t *testing.T) {
	t.Helper()
	space, kinds := fmt.Sprint("probe-", probes.Add(1)), []string{"Deployment", "StatefulSet"}
	_, err := client.CoreV1().Namespaces().Create(t.Context(), &v1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: space}}, metav1.CreateOptions{})
	must(t, err)
	for _, kind := range kinds {
		applyObjects(t, updatedWorkload{Kind: kind, Namespace: space, Name: strings.ToLower(kind), Replicas: 1, MilliCPU: 1}.manifest(t))
	}
	eventually(t, "the scheduler's verdict on the probes", func(ctx context.Context) (bool, error) {
		pods, err := client.CoreV1().Pods(space).List(ctx, metav1.ListOptions{})
		return err == nil && len(pods.Items) == len(kinds) &&
			!slices.ContainsFunc(pods.Items, func(p v1.Pod) bool { return len(p.Status.Conditions) == 0 }), err
	})
}

// limitCPU creates a ResourceQuota in millicores. The API server charges it; in place of the quota controller,
// this frees what deleted pods had.
func limitCPU(t *testing.T, space string, used, hard int) {
	t.Helper()
	quotas := client.CoreV1().ResourceQuotas(space)
	cpu := func(milli int) v1.ResourceList {
		return v1.ResourceList{v1.ResourceRequestsCPU: *resource.NewMilliQuantity(int64(milli), resource.DecimalSI)}
	}
	quota, err := quotas.Create(t.Context(), &v1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Name: "cpu"}, Spec: v1.ResourceQuotaSpec{Hard: cpu(hard)}}, metav1.CreateOptions{})
	must(t, err)
	quota.Status = v1.ResourceQuotaStatus{Hard: cpu(hard), Used: cpu(used)}
	_, err = quotas.UpdateStatus(t.Context(), quota, metav1.UpdateOptions{})
	must(t, err)
	events, err := client.CoreV1().Pods(space).Watch(t.Context(), metav1.ListOptions{})
	must(t, err)
	done := make(chan struct{})
	t.Cleanup(func() { <-done })
	go func() {
		defer close(done)
		for event := range events.ResultChan() {
			if event.Type != watch.Deleted {
				continue
			}
			err := retry.RetryOnConflict(wait.Backoff{Steps: 100, Duration: 10 * time.Millisecond}, func() error {
				quota, err := quotas.Get(t.Context(), "cpu", metav1.GetOptions{})
				if err != nil {
					return err
				}
				left := quota.Status.Used[v1.ResourceRequestsCPU]
				left.Sub(*event.Object.(*v1.Pod).Spec.Containers[0].Resources.Requests.Cpu())
				quota.Status.Used[v1.ResourceRequestsCPU] = left
				_, err = quotas.UpdateStatus(t.Context(), quota, metav1.UpdateOptions{})
				return err
			})
			if err != nil && t.Context().Err() == nil {
				t.Error(err)
			}
		}
	}()
}

// askForecast runs `tightfit simulate` on these lists of the API server.
func askForecast(t *testing.T, lists []string, flags ...string) forecastOutcome {
	t.Helper()
	words := append([]string{"simulate", "--assume-complete", "-o", "json"}, flags...)
	for _, list := range lists {
		text, err := client.CoreV1().RESTClient().Get().RequestURI(list).SetHeader("Accept", "application/json").DoRaw(t.Context())
		must(t, err)
		name, _, _ := strings.Cut(path.Base(list), "?")
		words = append(words, "-f", writeFile(t, name+".json", string(text)))
	}
	out, err := exec.CommandContext(t.Context(), commandLine(t), words...).Output()
	if err != nil {
		t.Fatalf("tightfit %v: %v %s", words, err, stderrOf(err))
	}
	var answer struct{ Outcome forecastOutcome }
	must(t, json.Unmarshal(out, &answer))
	return answer.Outcome
}

// Once the nodes of a zone are deleted, as many pods stay Pending as in some run of the forecast.
func TestLostZoneLeavesPodsAsForecast(t *testing.T) {
	for seed := range *zoneSeeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			liveCluster(t, quickKubelet)
			pods := awaitHealthy(t, fillDrainCluster(t, rand.New(rand.NewPCG(seed, 0))))
			zone := fmt.Sprint(v1.LabelTopologyZone, "=zone-", 1+seed%2)
			forecast := askForecast(t, []string{"/api/v1/nodes", "/api/v1/pods", "/api/v1/persistentvolumes", "/api/v1/persistentvolumeclaims",
				"/apis/apps/v1/replicasets", "/apis/apps/v1/statefulsets"}, "--remove-nodes", zone)

			lost, err := client.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{LabelSelector: zone})
			must(t, err)
			must(t, client.CoreV1().Nodes().DeleteCollection(t.Context(), metav1.DeleteOptions{}, metav1.ListOptions{LabelSelector: zone}))
			// The garbage collector of pods waits, too, so the scheduler knows by then.
			podsAtRest(t, "default", true)
			for _, p := range pods {
				if slices.ContainsFunc(lost.Items, func(n v1.Node) bool { return n.Name == p.Spec.NodeName }) {
					must(t, client.CoreV1().Pods(p.Namespace).Delete(t.Context(), p.Name, *metav1.NewDeleteOptions(0)))
				}
			}
			pending := len(slices.DeleteFunc(podsAtRest(t, "default", true), func(p v1.Pod) bool { return p.Spec.NodeName != "" }))
			t.Logf("%d pods are Pending; the forecast was %d to %d", pending, forecast.Lowest.PodsWaiting, forecast.Highest.PodsWaiting)
			if pending == 0 || pending < forecast.Lowest.PodsWaiting || pending > forecast.Highest.PodsWaiting {
				t.Error("that is none, or outside the forecast")
			}
		})
	}
}
