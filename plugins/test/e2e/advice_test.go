// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/controlplane/controllers"
)

const (
	sharedDevice     = "example.com/slice"
	webhookScheduler = "slice-scheduler"
)

// slowEncoder has pods that take 20 seconds to stop. If their generations piled up, they would preempt other pods.
const slowEncoder = `{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: urgent}, value: 1000}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: encoder, namespace: default},
  spec: {replicas: 2, selector: {matchLabels: {app: encoder}}, template: {metadata: {labels: {app: encoder}}, spec: {priorityClassName: urgent,
    containers: [{name: main, image: 'none:1', resources: {limits: {cpu: 1, memory: 1Gi}}, lifecycle: {preStop: {sleep: {seconds: 20}}}}]}}}}`

// waitingJob fails if its pod is deleted.
const waitingJob = `{apiVersion: batch/v1, kind: Job, metadata: {name: once, namespace: default}, spec: {backoffLimit: 0,
  template: {spec: {restartPolicy: Never, nodeSelector: {arrives: later}, containers: [{name: main, image: 'none:1'}]}}}}`

// A user pastes what an installed `suggest` prints, and gets the cluster that it has forecast.
//
//tightfit:e2e-long
func TestWithHelmFromAdviceToPackedCluster(t *testing.T) {
	small := quantities("cpu", "8", "memory", "32Gi", sharedDevice, "10")
	t.Run("stock image", func(t *testing.T) { followAdvice(t, "pack-nodes", small) })
	// Only our plugin keeps the other pods off the nodes with GPUs. Either of the two policies for GPUs may win.
	t.Run("our image", func(t *testing.T) {
		followAdvice(t, "pack-gpus", quantities("cpu", "8", "memory", "32Gi"), quantities("cpu", "8", "memory", "32Gi", "nvidia.com/gpu", "4"))
	})
}

func followAdvice(t *testing.T, policy string, nodeSizes ...v1.ResourceList) {
	const nodes, deployments, replicas = 12, 11, 2
	const ask = "tightfit suggest --fixed-nodes --pod-stop 20s"
	podSize := quantities("cpu", "1", "memory", "1Gi")
	isStock := policy == "pack-nodes"
	clusterForChart(t, controlplane.Options{Priorities: true})
	for i := range nodes {
		must(t, createNode(t.Context(), node(fmt.Sprint("node-", i), nodeSizes[i%len(nodeSizes)])))
	}
	awaitNodes(t, start(t, inTree, configuration("profiles: [{schedulerName: default-scheduler}, {schedulerName: "+webhookScheduler+"}]")), nodes)
	for i := range deployments {
		size := podSize
		if !isStock && i < 3 {
			size = quantities("cpu", "2", "memory", "1Gi", "nvidia.com/gpu", "1")
		}
		createDeployment(t, fmt.Sprint("app-", i), replicas, size, nil)
	}
	requests, _ := json.Marshal(podSize)
	applyObjects(t, writeFile(t, "set.yaml", fmt.Sprintf(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: default},
  spec: {replicas: %d, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
    spec: {containers: [{name: main, image: 'none:1', resources: {limits: %s}}]}}}}`, replicas, requests)))
	applyObjects(t, writeFile(t, "encoder.yaml", slowEncoder))
	want := map[string]int{routedTo: (deployments + 2) * replicas}
	if isStock {
		startWebhook(t)
		createDeployment(t, "sliced", 1, quantities("cpu", "100m", sharedDevice, "1"), nil)
		want[webhookScheduler] = 1
	}
	before := nodesOf(awaitHealthy(t, want[routedTo]+want[webhookScheduler]))

	user, registry := openTerminal(t), startRegistry(t)
	source, err := filepath.Abs(root)
	must(t, err)
	t.Setenv("SOURCE", source)
	t.Setenv("REGISTRY", registry)
	containers := startContainerRuntime(t, registry)
	t.Log(user.paste(ask))
	next, undo := routeWithChart(user)
	if strings.Contains(next, "image.sh") == isStock {
		t.Fatal("only a policy for GPUs needs our image")
	}
	if !isStock { // the guide's form of the command must push the same image
		followPage(t, "docs/deploy.md", "plugins/image.sh", "REGISTRY/", registry+"/guide/")
		defer func() {
			const tag = "tightfit-scheduler:$(crane ls $REGISTRY/tightfit-scheduler)"
			user.paste(fmt.Sprintf(`[[ $(crane digest $REGISTRY/%s) == $(crane digest $REGISTRY/guide/%[1]s) ]]`, tag))
		}()
	}
	forecast := recommendedOption(t, user.paste(ask+" --no-files -o json")).Nodes

	mostEncoders := watchMostPods(t, "app=encoder")
	printed := user.paste(next)
	if most := mostEncoders(); most != 2*replicas {
		t.Errorf("the encoder had %d pods at a time, want two generations", most)
	}
	pods := awaitDefault(t, want)
	t.Logf("Used nodes: %d before, %.1f in the forecast, %d now.\n%s", before, forecast, nodesOf(pods), printed)
	// The forecast is a mean, and its single runs lie up to two nodes away from it.
	if used := nodesOf(pods); math.Abs(float64(used)-forecast) > 2 || used >= before {
		t.Errorf("the workloads use %d nodes", used)
	}
	if decided := containers.sum("tightfit_cycle_decisions_total"); (decided > 0) == isStock {
		t.Errorf("the native cycle has placed %v pods, but it runs with our image, and only there", decided)
	}
	wantNoFurtherAdvice(t, user.paste(ask+" --no-files -o json"), policy, want[routedTo])
	if isStock {
		user.paste("kubectl rollout restart deployment/sliced && kubectl rollout status deployment/sliced")
		awaitDefault(t, want)
	}

	// These pods wait for the scheduler that goes.
	createDeployment(t, "late", 1, podSize, map[string]string{"arrives": "later"})
	must(t, controllers.StartJobs(t.Context(), client))
	applyObjects(t, writeFile(t, "job.yaml", waitingJob))
	want["Pending"] = 2
	awaitDefault(t, want)
	if printed, err := user.try(undo); err == nil || !strings.Contains(printed, "its Job would count a deletion as a failure") {
		t.Fatalf("the undo does not stop for the Job: %s", printed)
	}
	late := node("late", nodeSizes[0])
	late.Labels["arrives"] = "later"
	must(t, createNode(t.Context(), late))
	user.paste(undo)
	want[v1.DefaultSchedulerName] = want[routedTo] + 1
	delete(want, "Pending")
	want[routedTo] = 1 // The Job's first pod runs.
	awaitDefault(t, want)
	if left := user.paste("helm list -A -q; kubectl get mutatingadmissionpolicies,deployments -n kube-system -o name"); left != "" {
		t.Errorf("the undo leaves %s", left)
	}
}

// watchMostPods returns a function that tells the greatest number of these pods so far, with the Terminating ones.
func watchMostPods(t *testing.T, selector string) func() int {
	t.Helper()
	var most atomic.Int64
	pods := client.CoreV1().Pods(metav1.NamespaceDefault)
	go wait.UntilWithContext(t.Context(), func(ctx context.Context) {
		if list, err := pods.List(ctx, metav1.ListOptions{LabelSelector: selector}); err == nil {
			most.Store(max(most.Load(), int64(len(list.Items))))
		}
	}, time.Second)
	return func() int { return int(most.Load()) }
}

// routeWithChart returns the commands of the first route in steps.md that installs the chart, and those of its undo.
func routeWithChart(user terminal) (next, undo string) {
	sections := strings.Split(user.paste("cat tightfit-suggestion/steps.md"), "\n## ")
	commands := func(section string) string {
		var all strings.Builder
		for _, match := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(section, -1) {
			all.WriteString(match[1])
		}
		return all.String()
	}
	first := slices.IndexFunc(sections, func(section string) bool { return strings.Contains(section, "helm install") })
	return commands(sections[first]), commands(sections[first+1])
}

type advisedOption struct {
	Name        string
	Nodes       float64
	Recommended bool
}

func recommendedOption(t *testing.T, document string) advisedOption {
	t.Helper()
	var answer struct{ Options []advisedOption }
	must(t, json.Unmarshal([]byte(document), &answer))
	place := slices.IndexFunc(answer.Options, func(each advisedOption) bool { return each.Recommended })
	if place < 0 {
		t.Fatalf("no option is recommended:\n%s", document)
	}
	return answer.Options[place]
}

func wantNoFurtherAdvice(t *testing.T, document, policy string, placed int) {
	t.Helper()
	var answer struct {
		Verdict, Configuration string
		Next                   []string
		Release                struct {
			Policy     string
			Ready      bool
			PlacedPods int
		}
	}
	must(t, json.Unmarshal([]byte(document), &answer))
	if answer.Configuration != "" || slices.ContainsFunc(answer.Next, func(line string) bool { return strings.HasPrefix(line, "helm") }) {
		t.Errorf("the second answer advises %q: %s %q", answer.Configuration, answer.Verdict, answer.Next)
	}
	if got := answer.Release; !got.Ready || !strings.HasPrefix(got.Policy, policy) || got.PlacedPods != placed {
		t.Errorf("the release is %+v, want one that has placed %d pods with %s", got, placed, policy)
	}
}

func awaitDefault(t *testing.T, want map[string]int) []v1.Pod {
	t.Helper()
	return awaitSchedulers(t, metav1.NamespaceDefault, want)
}

// startWebhook does what HAMi's webhook does: it gives the pods that request its resource to its scheduler, unless
// they name another one.
func startWebhook(t *testing.T) {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		var review admissionv1.AdmissionReview
		var p v1.Pod
		if json.NewDecoder(request.Body).Decode(&review) != nil || json.Unmarshal(review.Request.Object.Raw, &p) != nil {
			http.Error(w, "no review of a pod", http.StatusBadRequest)
			return
		}
		review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
		if _, wants := p.Spec.Containers[0].Resources.Limits[sharedDevice]; wants && p.Spec.SchedulerName == v1.DefaultSchedulerName {
			review.Response.PatchType = new(admissionv1.PatchTypeJSONPatch)
			review.Response.Patch = fmt.Appendf(nil, `[{"op": "replace", "path": "/spec/schedulerName", "value": %q}]`, webhookScheduler)
		}
		_ = json.NewEncoder(w).Encode(review) // the API server reports a broken answer
	}))
	t.Cleanup(server.Close)
	_, err := client.AdmissionregistrationV1().MutatingWebhookConfigurations().Create(t.Context(), &registrationv1.MutatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{Name: "slices"},
		Webhooks: []registrationv1.MutatingWebhook{{
			Name: "slices.example.com", AdmissionReviewVersions: []string{"v1"}, SideEffects: new(registrationv1.SideEffectClassNone),
			ClientConfig: registrationv1.WebhookClientConfig{URL: &server.URL,
				CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})},
			Rules: []registrationv1.RuleWithOperations{{Operations: []registrationv1.OperationType{registrationv1.Create},
				Rule: registrationv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"}}}},
		}},
	}, metav1.CreateOptions{})
	must(t, err)
	eventually(t, "the webhook is called", func(context.Context) (bool, error) {
		return admittedScheduler(t, func(p *v1.Pod) {
			p.Namespace, p.Spec.Containers = metav1.NamespaceDefault, pod("", quantities(sharedDevice, "1")).Spec.Containers
		}) == webhookScheduler, nil
	})
}
