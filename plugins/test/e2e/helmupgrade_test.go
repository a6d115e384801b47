// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/controlplane"
)

// helmCluster returns a terminal for a cluster that runs the chart's pods, and the chart of the installation.
func helmCluster(t *testing.T, options controlplane.Options) (user terminal, chart string) {
	t.Helper()
	const nodes = 3
	options.Priorities = true
	clusterForChart(t, options)
	inOrder(t, times(nodes, "node", eightCores), createNode)
	awaitNodes(t, start(t, inTree, configuration("")), nodes)
	createNamespace(t, shop, "")
	startContainerRuntime(t, "")
	user = openTerminal(t)
	return user, filepath.Join(user.prefix, "share/tightfit/chart")
}

// An upgrade changes the scheduler's name, and its pods never start. The old replicas stay Ready.
//
//tightfit:e2e-long
func TestWithHelmFailedUpgradeHangsNoPod(t *testing.T) {
	const pods = 32
	user, chart := helmCluster(t, controlplane.Options{})
	upgrade := fmt.Sprintf("helm upgrade %s %s -n kube-system --reuse-values", account, chart)
	user.paste(fmt.Sprintf("helm install %s %s -n kube-system --set stockImage.enabled=true,policy=pack-nodes,routing.pods=all --wait", account, chart))
	awaitRouting(t, routedTo)

	// Pods keep coming before, during and after the upgrade.
	upgraded := make(chan error, 1)
	go func() {
		_, err := user.try(upgrade + " --set schedulerName=packer,stockImage.repository=registry.invalid/wrong")
		upgraded <- err
	}()
	created := 0
	for left := pods; left > 0; created++ {
		p := pod(fmt.Sprint("pod-", created), quantities("cpu", "1m"))
		_, err := client.CoreV1().Pods(shop).Create(t.Context(), p, metav1.CreateOptions{})
		must(t, err)
		left -= len(upgraded)
		time.Sleep(100 * time.Millisecond)
	}
	must(t, <-upgraded)
	eventually(t, fmt.Sprint("all ", created, " pods have a node"), func(ctx context.Context) (bool, error) {
		waiting, err := client.CoreV1().Pods(shop).List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName="})
		return err == nil && len(waiting.Items) == 0, err
	})
	awaitRouting(t, v1.DefaultSchedulerName)

	user.paste(fmt.Sprintf("helm rollback %s -n kube-system --wait", account))
	awaitRouting(t, routedTo)

	// An upgrade that succeeds leaves the pods of the old name behind, and its notes say how to delete them.
	createDeployment(t, "late", 1, quantities("cpu", "1"), map[string]string{"arrives": "later"})
	awaitDefault(t, map[string]int{"Pending": 1})
	notes := user.paste(upgrade + " --set schedulerName=packer --wait")
	awaitRouting(t, "packer")
	user.paste(strings.Replace(commandIn(t, notes, "unroute.sh"), "CHART", chart, 1))
	late := eightCores("late")
	late.Labels["arrives"] = "later"
	must(t, createNode(t.Context(), late))
	awaitDefault(t, map[string]int{"packer": 1})
}

// The chart of 0a85b150 had no label tightfit.dev/serves. Its replicas keep the pods while no new replica is Ready.
//
//tightfit:e2e-long
func TestWithHelmUpgradeOfAnOldChartKeepsRouting(t *testing.T) {
	user, chart := helmCluster(t, controlplane.Options{})
	user.paste(fmt.Sprintf(`cp -r %s old && sed -i '/tightfit.dev.serves/d' old/templates/*.yaml
helm install %s old -n kube-system --set stockImage.enabled=true,policy=pack-nodes,routing.pods=all --wait`, chart, account))
	awaitRouting(t, routedTo)
	upgrade := fmt.Sprintf("helm upgrade %s %s -n kube-system --reuse-values --set stockImage.repository=registry.invalid/wrong", account, chart)
	upgraded := make(chan error, 1)
	go func() {
		_, err := user.try(upgrade)
		upgraded <- err
	}()
	// The API server takes a second to load a policy.
	for left := 60; left > 0; left -= len(upgraded) {
		if got := admittedScheduler(t, func(*v1.Pod) {}); got != routedTo {
			t.Fatalf("a pod goes to %s", got)
		}
		time.Sleep(50 * time.Millisecond)
	}
	must(t, <-upgraded)

	// The old replicas do not serve another name.
	user.paste(fmt.Sprintf("helm rollback %s -n kube-system --wait && %s,schedulerName=packer", account, upgrade))
	awaitRouting(t, v1.DefaultSchedulerName)
}

// commandsIn returns the commands of the chart's notes.
func commandsIn(notes string) []string {
	return regexp.MustCompile(`(?m)^  (?:kubectl|helm|bash) .*`).FindAllString(strings.ReplaceAll(notes, "\\\n", ""), -1)
}

func commandIn(t *testing.T, notes, part string) string {
	t.Helper()
	for _, command := range commandsIn(notes) {
		if strings.Contains(command, part) {
			return command
		}
	}
	t.Fatalf("no command has %q:\n%s", part, notes)
	return ""
}

// Every command of the notes and of the guide works, and keeps the values that it does not name.
//
//tightfit:e2e-long
func TestWithHelmNotesAndGuide(t *testing.T) {
	user, chart := helmCluster(t, controlplane.Options{})
	deployInShop(t, "web")
	fill := strings.NewReplacer("CHART", chart, "configs/deploy/chart", chart, "NAMESPACE", shop).Replace
	notes := user.paste(fmt.Sprintf("helm install %s %s -n kube-system --set stockImage.enabled=true --wait", account, chart))
	for _, command := range commandsIn(notes) {
		if !strings.Contains(command, "--uninstall") {
			notes = user.paste(fill(command))
		}
	}
	values := func() string { return user.paste("helm get values -n kube-system -o json " + account) }
	const want = `{"clusterSize":{"nodes":500,"pods":15000},"policy":"pack-nodes","routing":{"daemonSets":true,"pods":"%s"},"stockImage":{"enabled":true}}` + "\n"
	if got := values(); got != fmt.Sprintf(want, "all") {
		t.Errorf("the values are %s", got)
	}
	user.paste(commandIn(t, notes, "rollout status"))
	awaitRouting(t, routedTo)
	user.paste(fill(commandIn(t, notes, "rollout restart")))
	awaitShop(t, map[string]int{routedTo: 2})
	user.paste(fill(commandIn(t, notes, "routing.pods=none")))
	if got := values(); got != fmt.Sprintf(want, "none") {
		t.Errorf("the values are %s", got)
	}
	wantAccessToLease(t, "kube-scheduler")

	upgrades := 0
	for _, block := range scripts(t, "docs/deploy.md") {
		if !strings.HasPrefix(block, "helm upgrade") {
			continue
		}
		upgrades++
		// The shadow check needs our image, and no pod has to start here.
		user.paste(fmt.Sprintf("helm upgrade %s %s -n kube-system --reuse-values --set stockImage.enabled=false", account, chart))
		user.paste(fill(block))
		if got := values(); !strings.Contains(got, `"policy":"pack-nodes"`) || !strings.Contains(got, `"clusterSize"`) {
			t.Errorf("after %s the values are %s", block, got)
		}
	}
	if upgrades < 3 {
		t.Errorf("the guide has %d upgrades", upgrades)
	}
	user.paste(fill(commandIn(t, notes, "--uninstall")))
	user.paste(fmt.Sprintf("helm install %s %s -n kube-system", account, chart))
	followPage(t, "docs/deploy.md", "--uninstall")
	if left := user.paste("helm list -A -q"); left != "" {
		t.Errorf("the release %s is still there", left)
	}
}

// docs/security.md says that the account can update this Lease too.
func wantAccessToLease(t *testing.T, name string) {
	t.Helper()
	review, err := client.AuthorizationV1().SubjectAccessReviews().Create(t.Context(), &authorizationv1.SubjectAccessReview{
		Spec: authorizationv1.SubjectAccessReviewSpec{User: "system:serviceaccount:kube-system:" + account,
			ResourceAttributes: &authorizationv1.ResourceAttributes{Namespace: system, Verb: "update", Group: "coordination.k8s.io", Resource: "leases", Name: name}},
	}, metav1.CreateOptions{})
	must(t, err)
	if !review.Status.Allowed {
		t.Errorf("the account may not update the Lease %s", name)
	}
}

// Like GKE's, this API server admits the system's priority classes only where a ResourceQuota covers them.
//
//tightfit:e2e-long
func TestWithHelmWhereCriticalPodsNeedAQuota(t *testing.T) {
	admission := writeFile(t, "admission.yaml", `apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins: [{name: ResourceQuota,
  configuration: {apiVersion: apiserver.config.k8s.io/v1, kind: ResourceQuotaConfiguration, limitedResources: [{resource: pods,
    matchScopes: [{scopeName: PriorityClass, operator: In, values: [system-cluster-critical, system-node-critical]}]}]}}]`)
	user, chart := helmCluster(t, controlplane.Options{Flags: []string{"--admission-control-config-file=" + admission}})
	release := fmt.Sprintf("%s %s -n %s", account, chart, chartNamespace)
	user.paste("helm install " + release + " --create-namespace --set stockImage.enabled=true")
	eventually(t, "the pods are refused", func(context.Context) (bool, error) {
		return strings.Contains(user.paste("kubectl get replicasets -o json -n "+chartNamespace), "insufficient quota to match these scopes"), nil
	})
	user.paste("helm upgrade " + release + " --reuse-values --set platform=gke")
	// The controller of quotas does not run here.
	quotas := client.CoreV1().ResourceQuotas(chartNamespace)
	quota, err := quotas.Get(t.Context(), account+"-critical-pods", metav1.GetOptions{})
	must(t, err)
	quota.Status = v1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: quantities("pods", "0")}
	_, err = quotas.UpdateStatus(t.Context(), quota, metav1.UpdateOptions{})
	must(t, err)
	user.paste(fmt.Sprintf("kubectl rollout status deployment/%s -n %s --timeout=2m", account, chartNamespace))
}
