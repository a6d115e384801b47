// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/kubernetes/pkg/controller/endpointslice"

	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/controlplane/controllers"
)

// chartCluster is a liveCluster with the in-tree scheduler and the EndpointSlice controller. The chart's pods are
// Ready only when startReplicas says so.
func chartCluster(t *testing.T, nodes int) {
	t.Helper()
	clusterForChart(t, controlplane.Options{Priorities: true})
	inOrder(t, times(nodes, "node", eightCores), createNode)
	awaitNodes(t, start(t, inTree, configuration("")), nodes)
}

// clusterForChart is the same without nodes and without a scheduler.
func clusterForChart(t *testing.T, options controlplane.Options) {
	t.Helper()
	clusterForChartWith(t, options, 0)
}

// clusterForChartWith is the same, and its pods take so long to start.
func clusterForChartWith(t *testing.T, options controlplane.Options, startDelay time.Duration) {
	t.Helper()
	liveClusterWith(t, options, controllers.Options{StartDelay: startDelay, Ready: func(p *v1.Pod) bool { return p.Spec.Containers[0].Name != account }})
	factory := informers.NewSharedInformerFactory(client, 0)
	core := factory.Core().V1()
	slices := endpointslice.NewController(t.Context(), core.Pods(), core.Services(), core.Nodes(),
		factory.Discovery().V1().EndpointSlices(), 100, client, 0)
	factory.Start(t.Context().Done())
	go slices.Run(t.Context(), 1)
}

func eightCores(name string) *v1.Node { return node(name, quantities("cpu", "8", "memory", "32Gi")) }

// installChart applies a rendering of the chart from tests/helm, and returns its pods' configuration and account.
func installChart(t *testing.T, fixture string) string {
	t.Helper()
	createNamespace(t, chartNamespace, "")
	applyObjects(t, "testdata/"+fixture)
	config, err := client.CoreV1().ConfigMaps(chartNamespace).Get(t.Context(), account+"-config", metav1.GetOptions{})
	must(t, err)
	return fmt.Sprintf("%s\nclientConnection: {kubeconfig: %q}\n", config.Data["scheduler-config.yaml"], kubeconfigOfAccount(t, chartNamespace))
}

func createNamespace(t *testing.T, name, labels string) {
	t.Helper()
	applyObjects(t, writeFile(t, "namespace.yaml", fmt.Sprintf("{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: {%s}}}", name, labels)))
}

// startReplicas is the kubelet of the chart's two pods: it starts a process for each, and reports the pod as Ready
// when its readiness probe passes.
func startReplicas(t *testing.T, config string) []*scheduler {
	t.Helper()
	var replicas []*scheduler
	for _, p := range awaitReplicas(t, v1.PodRunning, 2) {
		container := p.Spec.Containers[0]
		replace(t, &readyPath, container.ReadinessProbe.HTTPGet.Path)
		replicas = append(replicas, start(t, ours, config, container.Args[1:]...))
	}
	reportReplicas(t, v1.ConditionTrue)
	return replicas
}

func reportReplicas(t *testing.T, ready v1.ConditionStatus) {
	t.Helper()
	for i, p := range awaitReplicas(t, v1.PodRunning, 2) {
		// An EndpointSlice lists only pods with an address. Nothing connects to it.
		status := fmt.Sprintf(`{"status": {"podIP": "192.0.2.%d", "conditions": [{"type": "Ready", "status": %q}]}}`, i+1, ready)
		_, err := client.CoreV1().Pods(chartNamespace).Patch(t.Context(), p.Name, types.StrategicMergePatchType, []byte(status), metav1.PatchOptions{}, "status")
		must(t, err)
	}
}

// A rollout ends only if a new pod becomes Ready while an old one leads.
func TestStandbyWithDelayedCacheIsReady(t *testing.T) {
	chartCluster(t, 2)
	replicas := startReplicas(t, installChart(t, "delayed-cache.yaml"))
	eventually(t, "only the leader has filled its cache", func(ctx context.Context) (bool, error) {
		_, first := replicas[0].get(ctx, "/readyz")
		_, second := replicas[1].get(ctx, "/readyz")
		return (first == nil) != (second == nil), nil
	})
}

// wantPriorityOfKubeScheduler checks which priority levels the API server gives the chart's account.
func wantPriorityOfKubeScheduler(t *testing.T) {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfigOfAccount(t, chartNamespace))
	must(t, err)
	asAccount, err := rest.HTTPClientFor(config)
	must(t, err)
	for path, name := range map[string]string{
		"/apis/coordination.k8s.io/v1/namespaces/" + chartNamespace + "/leases/" + account: "leader-election",
		"/api/v1/nodes": "workload-high",
	} {
		level, err := client.FlowcontrolV1().PriorityLevelConfigurations().Get(t.Context(), name, metav1.GetOptions{})
		must(t, err)
		eventually(t, path+" has the level "+name, func(ctx context.Context) (bool, error) {
			request, err := http.NewRequestWithContext(ctx, http.MethodGet, config.Host+path, nil)
			if err != nil {
				return false, err
			}
			response, err := asAccount.Do(request)
			if err != nil {
				return false, err
			}
			return response.Header.Get("X-Kubernetes-Pf-Prioritylevel-Uid") == string(level.UID), response.Body.Close()
		})
	}
}
