// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	deployGuide = "docs/deploy.md"
	routedTo    = "tightfit"
	optOut      = "tightfit.dev/scheduler"
	shop        = "shop"
)

// TestRouting follows the deployment guide from the installation to the way back. The parts build on each other.
func TestRouting(t *testing.T) {
	const nodes, workloads = 8, 6
	chartCluster(t, nodes)
	createNamespace(t, shop, "")
	for i := range workloads {
		deployInShop(t, fmt.Sprint("app-", i))
	}
	before := nodesOf(awaitShop(t, map[string]int{v1.DefaultSchedulerName: 2 * workloads}))

	replicas := startReplicas(t, installChart(t, "routing.yaml"))
	awaitRouting(t, routedTo)
	wantPriorityOfKubeScheduler(t)
	wantAlertMetrics(t, replicas[0].metrics(t))
	followPage(t, deployGuide, "rollout restart", "NAMESPACE", shop)
	after := nodesOf(awaitShop(t, map[string]int{routedTo: 2 * workloads}))
	t.Logf("%d nodes before the restart, %d after it", before, after)
	if after >= before {
		t.Errorf("the pods use %d nodes, and used %d", after, before)
	}
	eventually(t, "the replicas have bound all these pods", func(context.Context) (bool, error) {
		bound := 0.0
		for _, replica := range replicas {
			bound += replica.metrics(t).sum("scheduler_schedule_attempts_total", "result", "scheduled")
		}
		return bound == 2*workloads, nil
	})

	t.Run("which pods", testWhichPodsAreRouted)
	t.Run("nodes arrive", testNodesArrive)
	t.Run("a DaemonSet is updated", testDaemonSetIsUpdated)

	// Pods that come before the probes have failed are routed to nobody.
	for _, replica := range replicas {
		replica.kill()
	}
	deployInShop(t, "stranded")
	awaitShop(t, map[string]int{routedTo: 2 * workloads, "Pending": 2})
	reportReplicas(t, v1.ConditionFalse)
	awaitRouting(t, v1.DefaultSchedulerName)
	deployInShop(t, "in-the-outage")
	awaitShop(t, map[string]int{routedTo: 2 * workloads, "Pending": 2, v1.DefaultSchedulerName: 2})

	// Policies are cached, so the test waits until one that would route is gone.
	reportReplicas(t, v1.ConditionTrue)
	awaitRouting(t, routedTo)
	deleteRouting(t)
	awaitRouting(t, v1.DefaultSchedulerName)
	followPage(t, deployGuide, "unroute.sh --scheduler")
	awaitShop(t, map[string]int{routedTo: 2 * workloads, v1.DefaultSchedulerName: 4})

	// The API server stops the informers of a policy's parameters with the last policy, unless it needs them itself.
	applyObjects(t, "testdata/routing.yaml")
	awaitRouting(t, routedTo)
	reportReplicas(t, v1.ConditionFalse)
	awaitRouting(t, v1.DefaultSchedulerName)
}

func deleteRouting(t *testing.T) {
	t.Helper()
	must(t, client.AdmissionregistrationV1().RESTClient().Delete().Resource("mutatingadmissionpolicybindings").Do(t.Context()).Error())
}

func testWhichPodsAreRouted(t *testing.T) {
	createNamespace(t, "labelled", optOut+": "+routedTo)
	createNamespace(t, "opted-out", optOut+": "+v1.DefaultSchedulerName)
	gpu := pod("", quantities("nvidia.com/gpu", "1")).Spec.Containers[0]
	gpu.Name = "gpu"
	claim := "gpu"
	changes := map[string]func(*v1.Pod){
		"plain":        func(p *v1.Pod) { p.Spec.Containers[0].Resources = v1.ResourceRequirements{} },
		"labelled":     func(p *v1.Pod) { p.Namespace = "labelled" },
		"gpu":          func(p *v1.Pod) { p.Spec.Containers = append(p.Spec.Containers, gpu) },
		"gpu for init": func(p *v1.Pod) { p.Spec.InitContainers = []v1.Container{gpu} },
		"claim": func(p *v1.Pod) {
			p.Spec.ResourceClaims = []v1.PodResourceClaim{{Name: claim, ResourceClaimName: &claim}}
		},
		"kube-system":   func(p *v1.Pod) { p.Namespace = system },
		"own namespace": func(p *v1.Pod) { p.Namespace = chartNamespace },
		"namespace out": func(p *v1.Pod) { p.Namespace = "opted-out" },
		"pod out": func(p *v1.Pod) {
			p.Namespace, p.Labels = "labelled", map[string]string{optOut: v1.DefaultSchedulerName}
		},
		"other's":       func(p *v1.Pod) { p.Namespace, p.Spec.SchedulerName = "labelled", "other" },
		"with its node": func(p *v1.Pod) { p.Namespace, p.Spec.NodeName = "labelled", "node-0000" },
		"of a DaemonSet": func(p *v1.Pod) {
			p.Namespace, p.OwnerReferences = "labelled", []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "DaemonSet", Name: "agent", UID: "1"}}
		},
	}
	for _, test := range []struct {
		fixture string
		routed  []string
	}{
		{"routing-namespaces.yaml", []string{"labelled"}},
		{"routing-gpus.yaml", []string{"claim", "gpu", "gpu for init"}},
		{"routing.yaml", []string{"claim", "gpu", "gpu for init", "labelled", "of a DaemonSet", "plain"}},
	} {
		deleteRouting(t)
		applyObjects(t, "testdata/"+test.fixture)
		var routed []string
		t.Cleanup(func() { t.Logf("%s routes %q", test.fixture, routed) })
		eventually(t, fmt.Sprintf("%s routes only %q", test.fixture, test.routed), func(context.Context) (bool, error) {
			routed = nil
			for name, change := range changes {
				if admittedScheduler(t, change) == routedTo {
					routed = append(routed, name)
				}
			}
			slices.Sort(routed)
			return slices.Equal(routed, test.routed), nil
		})
	}
}

// admittedScheduler returns the scheduler that a new pod would get.
func admittedScheduler(t *testing.T, change func(*v1.Pod)) string {
	t.Helper()
	p := pod("new", quantities("cpu", "1"))
	p.Namespace = shop
	change(p)
	admitted, err := client.CoreV1().Pods(p.Namespace).Create(t.Context(), p, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	must(t, err)
	return admitted.Spec.SchedulerName
}

func awaitRouting(t *testing.T, schedulerName string) {
	t.Helper()
	eventually(t, "new pods go to "+schedulerName, func(context.Context) (bool, error) {
		return admittedScheduler(t, func(*v1.Pod) {}) == schedulerName, nil
	})
}

// deployInShop creates two replicas of one core that name no scheduler.
func deployInShop(t *testing.T, name string) {
	t.Helper()
	applyObjects(t, writeFile(t, "deployment.yaml", fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: %[1]s, namespace: %[2]s},
  spec: {replicas: 2, selector: {matchLabels: {app: %[1]s}}, template: {metadata: {labels: {app: %[1]s}},
    spec: {containers: [{name: main, image: none, resources: {requests: {cpu: 1, memory: 4Gi}}}]}}}}`, name, shop)))
}

// awaitShop waits until the namespace has exactly so many bound pods of each scheduler, and so many that are "Pending".
func awaitShop(t *testing.T, want map[string]int) []v1.Pod {
	t.Helper()
	return awaitSchedulers(t, shop, want)
}

// awaitSchedulers is the same for any namespace.
func awaitSchedulers(t *testing.T, namespace string, want map[string]int) (pods []v1.Pod) {
	t.Helper()
	got := map[string]int{}
	defer func() {
		if !maps.Equal(got, want) {
			t.Logf("the pods are %v", got)
		}
	}()
	eventually(t, fmt.Sprint("the pods are ", want), func(ctx context.Context) (bool, error) {
		list, err := client.CoreV1().Pods(namespace).List(ctx, metav1.ListOptions{})
		if err != nil {
			return false, err
		}
		pods = list.Items
		clear(got)
		for _, p := range pods {
			if p.Spec.NodeName == "" {
				got["Pending"]++
			} else {
				got[p.Spec.SchedulerName]++
			}
		}
		return maps.Equal(got, want), nil
	})
	return pods
}

func nodesOf(pods []v1.Pod) int {
	nodes := map[string]bool{}
	for _, p := range pods {
		nodes[p.Spec.NodeName] = true
	}
	return len(nodes)
}

// wantAlertMetrics checks that the alerts' metrics are served, or documented if they have no series at first.
func wantAlertMetrics(t *testing.T, served metrics) {
	t.Helper()
	documented := textOf(t, filepath.Join(root, "docs/scheduler.md"))
	names := regexp.MustCompile(`(\w+_\w+)\{`).FindAllStringSubmatch(textOf(t, filepath.Join(root, "configs/deploy/chart/templates/alerts.yaml")), -1)
	if len(names) < 5 {
		t.Errorf("the alerts have only %v", names)
	}
	for _, name := range names {
		if served[name[1]] == nil && !strings.Contains(documented, "`"+name[0]) {
			t.Errorf("an alert needs %s, which is not served", name[1])
		}
	}
}
