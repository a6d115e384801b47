// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/scale"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	hpametrics "k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"

	"tightfit.dev/plugins/internal/controlplane/controllers"
)

const (
	soundConfiguration = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}
profiles: [%s]
`
	packingProfile = `{plugins: {score: {enabled: [{name: NodeResourcesFit, weight: 5}]}},
  pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}]}`
)

// steadyUsage stands in for metrics-server: each pod uses 400m, which is the default target of 80 % of 500m.
type steadyUsage struct {
	hpametrics.MetricsClient
	down atomic.Bool
}

func (u *steadyUsage) GetResourceMetric(ctx context.Context, _ v1.ResourceName, space string, selector labels.Selector, _ string) (hpametrics.PodMetricsInfo, time.Time, error) {
	now := time.Now()
	if u.down.Load() {
		return nil, now, errors.New("metrics-server is down")
	}
	pods, err := client.CoreV1().Pods(space).List(ctx, metav1.ListOptions{LabelSelector: selector.String()})
	if err != nil {
		return nil, now, err
	}
	usage := hpametrics.PodMetricsInfo{}
	for _, p := range pods.Items {
		usage[p.Name] = hpametrics.PodMetric{Timestamp: now, Value: 400}
	}
	return usage, now, nil
}

// startAutoscalers runs Kubernetes' own controller until the test ends.
func startAutoscalers(t *testing.T, usage hpametrics.MetricsClient) {
	t.Helper()
	mapper := restmapper.NewDeferredDiscoveryRESTMapper(memory.NewMemCacheClient(client.Discovery()))
	scales, err := scale.NewForConfig(rest.CopyConfig(plane.RestConfig()), mapper, dynamic.LegacyAPIPathResolverFunc,
		scale.NewDiscoveryScaleKindResolver(client.Discovery()))
	must(t, err)
	factory := informers.NewSharedInformerFactory(client, 0)
	controller := podautoscaler.NewHorizontalController(t.Context(), client.CoreV1(), scales, client.AutoscalingV2(), mapper, usage,
		factory.Autoscaling().V2().HorizontalPodAutoscalers(), factory.Core().V1().Pods(), time.Second, time.Minute, 0.1, time.Millisecond, time.Second)
	factory.Start(t.Context().Done())
	done := make(chan struct{})
	go func() {
		defer close(done)
		controller.Run(t.Context(), 1)
	}()
	t.Cleanup(func() { <-done }) // it uses the client, which a later cleanup replaces
}

func awaitScalingActive(t *testing.T, want v1.ConditionStatus) {
	t.Helper()
	eventually(t, fmt.Sprint("ScalingActive is ", want), func(ctx context.Context) (bool, error) {
		list, err := client.AutoscalingV2().HorizontalPodAutoscalers(namespace).List(ctx, metav1.ListOptions{})
		return err == nil && !slices.ContainsFunc(list.Items, func(each autoscalingv2.HorizontalPodAutoscaler) bool {
			return !slices.ContainsFunc(each.Status.Conditions, func(c autoscalingv2.HorizontalPodAutoscalerCondition) bool {
				return c.Type == autoscalingv2.ScalingActive && c.Status == want
			})
		}), err
	})
}

// dumpFlags saves the cluster as the API server lists it, and returns the flags that name the files.
func dumpFlags(t *testing.T) (flags []string) {
	t.Helper()
	for _, list := range []string{"/api/v1/nodes", "/api/v1/pods", "/api/v1/services", "/apis/apps/v1/deployments", "/apis/apps/v1/replicasets",
		"/apis/apps/v1/statefulsets", "/apis/apps/v1/daemonsets", "/apis/autoscaling/v2/horizontalpodautoscalers"} {
		text, err := client.CoreV1().RESTClient().Get().RequestURI(list).SetHeader("Accept", "application/json").DoRaw(t.Context())
		must(t, err)
		flags = append(flags, "-f", writeFile(t, path.Base(list)+".json", string(text)))
	}
	return flags
}

// What Kubernetes' own controllers make of sound manifests gives the linters nothing to say.
func TestHealthyClusterHasNoFinding(t *testing.T) {
	liveCluster(t, controllers.Options{})
	const nodes = 3
	for i := range nodes {
		n := node(fmt.Sprint("node-", i), quantities("cpu", "4", "memory", "16Gi"))
		n.Labels["pool"], n.Labels[v1.LabelTopologyZone] = namespace, fmt.Sprint("zone-", i)
		must(t, createNode(t.Context(), n))
	}
	start(t, inTree, configuration(""))
	// The second version leaves an old ReplicaSet behind.
	for _, w := range []updatedWorkload{
		{Kind: "DaemonSet", Name: "agent", Replicas: nodes}, {Kind: "StatefulSet", Name: "db", Replicas: 2},
		{Kind: "Deployment", Name: "web", Replicas: 3, Spread: true}, {Kind: "Deployment", Name: "web", Replicas: 3, Spread: true, Version: 1},
		{Kind: "Deployment", Name: "web-admin", Replicas: 1},
	} {
		w.Namespace, w.MilliCPU = namespace, 500
		applyObjects(t, w.manifest(t))
		awaitRollout(t, w, w.Replicas)
	}
	usage := &steadyUsage{}
	startAutoscalers(t, usage)
	applyObjects(t, "testdata/autoscalers.yaml")
	awaitScalingActive(t, v1.ConditionTrue)

	dump := dumpFlags(t)
	useKubectl(t)
	commands := [][]string{{"hpa", "lint", "--strict"}, append([]string{"hpa", "lint", "--strict"}, dump...)}
	for _, profile := range []string{"{schedulerName: default-scheduler}", packingProfile} {
		config := writeFile(t, "scheduler.yaml", fmt.Sprintf(soundConfiguration, profile))
		commands = append(commands, append([]string{"validate", "--strict", config}, dump...))
	}
	for _, words := range commands {
		if found := output(t, commandLine(t), words...); found != "" {
			t.Errorf("tightfit %v finds:\n%s", words, found)
		}
	}

	usage.down.Store(true)
	awaitScalingActive(t, v1.ConditionFalse)
	found := output(t, commandLine(t), append([]string{"hpa", "lint"}, dumpFlags(t)...)...)
	if strings.Count(found, "\n") != 2 || strings.Count(found, "metrics-server is down) [not-scaling]") != 2 {
		t.Errorf("without metrics hpa lint finds:\n%s", found)
	}
}
