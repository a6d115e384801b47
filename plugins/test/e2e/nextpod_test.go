// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/controlplane/controllers"
	"tightfit.dev/plugins/internal/controlplane/kubectl"
	"tightfit.dev/plugins/internal/release"
)

// What becomes of the pod that replaces another.
const (
	nextRuns          = "runs"
	nextIsRefused     = "is not created"
	nextFitsNowhere   = "is unschedulable"
	nextIsNeverTried  = "is never tried"
	nextPodGPU        = "nvidia.com/gpu"
	plainContainers   = "containers: [{name: main, image: app}]"
	limitedContainers = `containers: [{name: main, image: app, resources: {limits: {cpu: "1"}}}]`
)

// nextPodCase is a Deployment of one pod on node a, with 4 cores. Node b, with 2, joins later. The case's name is
// that of its namespace and of its classes, and stands for NAME in all texts.
type nextPodCase struct {
	name   string
	before string           // objects that exist before the pod
	spec   string           // members of the pod's spec
	then   string           // objects that come once it runs
	change func(*testing.T) // what else happens then
	update string           // the spec of an update; "": node a is drained instead
	want   string
}

func nextPodCases() []nextPodCase {
	const (
		priority = "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: NAME}, value: 1000}"
		runtime  = "{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: NAME}, handler: runsc, scheduling: {nodeSelector: {pool: %s}}}"
		enforce  = "{apiVersion: v1, kind: Namespace, metadata: {name: NAME, labels: {pod-security.kubernetes.io/enforce: %s}}}"
		ranges   = "{apiVersion: v1, kind: LimitRange, metadata: {name: defaults, namespace: NAME}, spec: {limits: [{type: Container, default: {cpu: %q}}]}}"
		secured  = "securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}, containers: [{name: main, image: app, " +
			"securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]"
		podLevel = `resources: {requests: {cpu: "2"}}, ` + limitedContainers
	)
	remove := func(classes string) func(*testing.T) {
		return func(t *testing.T) {
			must(t, client.RESTClient().Delete().AbsPath("/apis", classes, spaceOf(t)).Do(t.Context()).Error())
		}
	}
	cases := []nextPodCase{
		{name: "priority-class", before: priority, spec: "priorityClassName: NAME, " + plainContainers, want: nextRuns},
		{name: "priority-class-gone", before: priority, spec: "priorityClassName: NAME, " + plainContainers,
			change: remove("scheduling.k8s.io/v1/priorityclasses"), want: nextIsRefused},
		{name: "priority-class-misspelt", update: "priorityClassName: hihg, " + plainContainers, want: nextIsRefused},
		{name: "own-preemption-policy", update: "preemptionPolicy: Never, " + plainContainers, want: nextIsRefused},
		{name: "small-default", then: fmt.Sprintf(ranges, "1"), want: nextRuns},
		{name: "large-default", then: fmt.Sprintf(ranges, "3"), want: nextFitsNowhere},
		{name: "quota-has-room", then: fmt.Sprintf(ranges, "1"), change: limitLimits("2", "3"), want: nextRuns},
		{name: "quota-is-used-up", then: fmt.Sprintf(ranges, "1"), change: limitLimits("2", "2"), want: nextIsRefused},
		{name: "runtime-class", then: fmt.Sprintf(runtime, "NAME"), update: "runtimeClassName: NAME, " + plainContainers, want: nextRuns},
		{name: "runtime-class-conflict", then: fmt.Sprintf(runtime, "sandbox"), update: "runtimeClassName: NAME, " + plainContainers, want: nextIsRefused},
		{name: "runtime-class-gone", before: fmt.Sprintf(runtime, "NAME"), spec: "runtimeClassName: NAME, " + plainContainers,
			change: remove("node.k8s.io/v1/runtimeclasses"), want: nextIsRefused},
		{name: "gpu", change: reserveForGPUs, update: `containers: [{name: main, image: app, resources: {limits: {nvidia.com/gpu: "1"}}}]`, want: nextRuns},
		{name: "no-gpu", change: reserveForGPUs, want: nextFitsNowhere},
		{name: "baseline", then: fmt.Sprintf(enforce, "baseline"), want: nextRuns},
		{name: "restricted", then: fmt.Sprintf(enforce, "restricted"), want: nextIsRefused},
		{name: "restricted-and-secured", spec: secured, then: fmt.Sprintf(enforce, "restricted"), want: nextRuns},
		{name: "update-to-host", then: fmt.Sprintf(enforce, "baseline"), update: "hostPID: true, " + plainContainers, want: nextIsRefused},
		{name: "second-scheduler", spec: "schedulerName: second, " + plainContainers, want: nextRuns},
		{name: "update-to-second", update: "schedulerName: second, " + plainContainers, want: nextRuns},
		{name: "unserved-scheduler", update: "schedulerName: secnod, " + plainContainers, want: nextIsNeverTried},
	}
	if release.Minor >= "1.37" {
		cases = append(cases,
			nextPodCase{name: "pod-limit-in-quota", change: limitLimits("0", "2"), update: podLevel, want: nextRuns},
			nextPodCase{name: "pod-limit-above-quota", change: limitLimits("0", "1500m"), update: podLevel, want: nextIsRefused})
	}
	return cases
}

// Real admission, controllers and schedulers do with the next pod what `drain` and `simulate` say, which get no
// scheduler configuration.
//
//tightfit:e2e-long
func TestNextPodFaresAsForecast(t *testing.T) {
	liveClusterWith(t, controlplane.Options{Priorities: true, ExtendedResourceToleration: true}, controllers.Options{})
	// kubectl would take "quota" for this kind, and list no ResourceQuota.
	applyObjects(t, writeFile(t, "quotas.yaml", "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, "+
		"metadata: {name: quotas.example.com}, spec: {group: example.com, scope: Namespaced, names: {kind: Quota, plural: quotas}, "+
		"versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}"))
	useKubectl(t)
	start(t, inTree, configuration("profiles: [{schedulerName: default-scheduler}, {schedulerName: second}]"))
	for _, c := range nextPodCases() {
		t.Run(c.name, c.check)
	}
}

func spaceOf(t *testing.T) string { return t.Name()[strings.LastIndex(t.Name(), "/")+1:] }

func (c nextPodCase) check(t *testing.T) {
	file := func(text string) string {
		return writeFile(t, "objects.yaml", strings.ReplaceAll(text, "NAME", c.name))
	}
	apply := func(text string) {
		if text != "" {
			applyObjects(t, file(text))
		}
	}
	deployment := func(spec string) string {
		return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: app, namespace: NAME}, spec: {selector: {matchLabels: {app: app}}, " +
			"template: {metadata: {labels: {app: app}}, spec: {nodeSelector: {pool: NAME}, " + cmp.Or(spec, plainContainers) + "}}}}"
	}
	join := func(suffix string, capacity ...string) string {
		n := node(c.name+suffix, quantities(append(capacity, "memory", "8Gi")...))
		n.Labels["pool"] = c.name
		n.Status.NodeInfo.KubeletVersion = "v1.37.0-eks-1" // whose API servers have ExtendedResourceToleration
		must(t, createNode(t.Context(), n))
		return n.Name
	}
	apply("{apiVersion: v1, kind: Namespace, metadata: {name: NAME}}")
	apply(c.before)
	first := join("-a", "cpu", "4")
	apply(deployment(c.spec))
	old := awaitNextPod(t, "", nextRuns)
	join("-b", "cpu", "2", nextPodGPU, "1")
	apply(c.then)
	if c.change != nil {
		c.change(t)
	}

	if c.update != "" {
		var answer struct{ Outcome forecastOutcome }
		askLive(t, &answer, "simulate", "--orders=3", "--pods", file(deployment(c.update)))
		want := "Stalls"
		if c.want == nextRuns {
			want = "Finishes"
		}
		if updates := answer.Outcome.Updates; len(updates) != 1 || updates[0].Verdict != want ||
			strings.HasPrefix(updates[0].Cause, "not created") != (c.want == nextIsRefused) {
			t.Errorf("the forecast is %v, but the next pod %s", updates, c.want)
		}
		apply(deployment(c.update))
	} else {
		c.checkLoss(t, first)
		must(t, kubectl.Drain(kubectl.Drainer(t.Context(), client, patience), first))
	}
	awaitNextPod(t, old, c.want)
}

func (c nextPodCase) checkLoss(t *testing.T, name string) {
	var drain struct {
		Nodes []struct{ Holds, Warnings []struct{ Reason string } }
	}
	askLive(t, &drain, "drain", name, "--max-utilization=100")
	var reasons string
	for _, n := range drain.Nodes {
		for _, hold := range slices.Concat(n.Holds, n.Warnings) {
			reasons += hold.Reason
		}
	}
	if want := map[string]string{nextIsRefused: "NotRecreated", nextFitsNowhere: "NoNode"}[c.want]; reasons != want || len(drain.Nodes) != 1 {
		t.Errorf("drain says %+v, want the reason %q", drain.Nodes, want)
	}
	var loss struct {
		Outcome struct{ Highest struct{ PodsLost int } }
	}
	askLive(t, &loss, "simulate", "--orders=3", "--remove-nodes", name)
	if lost := loss.Outcome.Highest.PodsLost; (lost == 0) != (c.want == nextRuns) {
		t.Errorf("%d pods are lost with the node, but the next pod %s", lost, c.want)
	}
}

// askLive decodes what the command line says about the present cluster. Status 1 is an answer, too.
func askLive(t *testing.T, answer any, words ...string) {
	t.Helper()
	command := exec.CommandContext(t.Context(), commandLine(t), append(words, "-o", "json")...)
	out, err := command.Output()
	if err != nil && command.ProcessState.ExitCode() != 1 {
		t.Fatalf("tightfit %v: %v %s", words, err, stderrOf(err))
	}
	must(t, json.Unmarshal(out, answer))
}

// awaitNextPod waits until a pod other than `old` has the wanted fate, and returns it if it exists.
func awaitNextPod(t *testing.T, old types.UID, want string) (next types.UID) {
	t.Helper()
	eventually(t, "the next pod "+want, func(ctx context.Context) (bool, error) {
		if want == nextIsRefused {
			sets, err := client.AppsV1().ReplicaSets(spaceOf(t)).List(ctx, metav1.ListOptions{})
			return err == nil && slices.ContainsFunc(sets.Items, func(set appsv1.ReplicaSet) bool {
				return slices.ContainsFunc(set.Status.Conditions, func(c appsv1.ReplicaSetCondition) bool { return c.Reason == "FailedCreate" })
			}), err
		}
		pods, err := client.CoreV1().Pods(spaceOf(t)).List(ctx, metav1.ListOptions{})
		return err == nil && slices.ContainsFunc(pods.Items, func(p v1.Pod) bool {
			next = p.UID
			return p.UID != old && fateOf(p) == want
		}), err
	})
	if want == nextIsNeverTried { // which every pod is at first
		probeControlPlane(t)
		pods, err := client.CoreV1().Pods(spaceOf(t)).List(t.Context(), metav1.ListOptions{})
		must(t, err)
		if !slices.ContainsFunc(pods.Items, func(p v1.Pod) bool { return fateOf(p) == want }) {
			t.Error("a scheduler has tried the next pod")
		}
	}
	return next
}

func fateOf(p v1.Pod) string {
	switch {
	case p.Status.Phase == v1.PodRunning:
		return nextRuns
	case len(p.Status.Conditions) == 0:
		return nextIsNeverTried
	case p.Status.Conditions[0].Reason == v1.PodReasonUnschedulable:
		return nextFitsNowhere
	}
	return ""
}

// limitLimits creates a ResourceQuota on limits.cpu, with the status that its controller would write.
func limitLimits(used, hard string) func(*testing.T) {
	return func(t *testing.T) {
		quotas := client.CoreV1().ResourceQuotas(spaceOf(t))
		spec := v1.ResourceQuotaSpec{Hard: quantities("limits.cpu", hard)}
		quota, err := quotas.Create(t.Context(), &v1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Name: "limits"}, Spec: spec}, metav1.CreateOptions{})
		must(t, err)
		quota.Status = v1.ResourceQuotaStatus{Hard: spec.Hard, Used: quantities("limits.cpu", used)}
		_, err = quotas.UpdateStatus(t.Context(), quota, metav1.UpdateOptions{})
		must(t, err)
	}
}

// reserveForGPUs taints node b as EKS and GKE do.
func reserveForGPUs(t *testing.T) {
	patch := fmt.Appendf(nil, `{"spec": {"taints": [{"key": %q, "value": "present", "effect": "NoSchedule"}]}}`, nextPodGPU)
	_, err := client.CoreV1().Nodes().Patch(t.Context(), spaceOf(t)+"-b", types.MergePatchType, patch, metav1.PatchOptions{})
	must(t, err)
}
