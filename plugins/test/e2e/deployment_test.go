// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	authenticationv1 "k8s.io/api/authentication/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/yaml"
)

const (
	account = "tightfit-scheduler"
	system  = metav1.NamespaceSystem
)

// TestDeployment checks that the API server accepts the manifests in configs/deploy, that the restricted Pod
// Security Standard allows their pods, and that a scheduler with only their service account, roles and
// configuration can become leader and bind pods.
//
//tightfit:e2e-short
func TestDeployment(t *testing.T) {
	emptyAfter(t)
	folder := filepath.Join(root, "configs/deploy/second-scheduler")
	followPage(t, "docs/deploy.md", "apply -k")
	deployment, err := client.AppsV1().Deployments(system).Get(t.Context(), account, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	restricted(t, &v1.Pod{ObjectMeta: metav1.ObjectMeta{Name: account}, Spec: deployment.Spec.Template.Spec})

	config, err := os.ReadFile(filepath.Join(folder, "scheduler-config.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	s := start(t, ours, fmt.Sprintf("%sclientConnection: {kubeconfig: %q}\n", config, kubeconfigOfAccount(t, system)))
	inOrder(t, []*v1.Node{node("only", quantities("cpu", "4", "memory", "8Gi"))}, createNode)
	p := pod("chosen", quantities("cpu", "1"))
	p.Spec.SchedulerName = "tightfit"
	inOrder(t, []*v1.Pod{p}, createPod)
	bindings(t, 1)
	eventually(t, "the attempt is counted", func(context.Context) (bool, error) {
		return s.metrics(t)["scheduler_schedule_attempts_total"] != nil, nil
	})
	wantDashboardMetrics(t, s.metrics(t))
}

// restricted asks the API server whether a namespace of the restricted security standard would take a pod.
func restricted(t *testing.T, pod *v1.Pod) {
	t.Helper()
	made, err := client.CoreV1().Namespaces().Create(t.Context(), &v1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "restricted-",
		Labels: map[string]string{"pod-security.kubernetes.io/enforce": "restricted"}}}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	dryRun := metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}
	if _, err := client.CoreV1().Pods(made.Name).Create(t.Context(), pod, dryRun); err != nil {
		t.Error(err)
	}
}

// applyObjects gives the API server every object of a file.
func applyObjects(t *testing.T, file string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	admin, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	must(t, err)
	admin.QPS = -1
	objects, err := dynamic.NewForConfig(admin)
	if err != nil {
		t.Fatal(err)
	}
	mapper := restmapper.NewDeferredDiscoveryRESTMapper(memory.NewMemCacheClient(client.Discovery()))
	for _, document := range bytes.Split(text, []byte("\n---\n")) {
		object := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(document, &object.Object); err != nil {
			t.Fatal(err)
		}
		kind := object.GroupVersionKind()
		mapping, err := mapper.RESTMapping(kind.GroupKind(), kind.Version)
		if err != nil {
			t.Fatal(err)
		}
		options := metav1.ApplyOptions{FieldManager: "test"}
		if _, err := objects.Resource(mapping.Resource).Namespace(object.GetNamespace()).Apply(t.Context(), object.GetName(), object, options); err != nil {
			t.Fatalf("%s %s: %v", kind.Kind, object.GetName(), err)
		}
	}
}

// kubeconfigOfAccount is a file that authenticates as the Deployment's service account.
func kubeconfigOfAccount(t *testing.T, namespace string) string {
	t.Helper()
	token, err := client.CoreV1().ServiceAccounts(namespace).CreateToken(t.Context(), account, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return changedKubeconfig(t, func(_ *api.Cluster, user *api.AuthInfo) { *user = api.AuthInfo{Token: token.Status.Token} })
}

// changedKubeconfig is a changed copy of the administrator's.
func changedKubeconfig(t *testing.T, change func(*api.Cluster, *api.AuthInfo)) string {
	t.Helper()
	config, err := clientcmd.LoadFromFile(kubeconfig)
	must(t, err)
	current := config.Contexts[config.CurrentContext]
	change(config.Clusters[current.Cluster], config.AuthInfos[current.AuthInfo])
	file := filepath.Join(t.TempDir(), "kubeconfig")
	if err := clientcmd.WriteToFile(*config, file); err != nil {
		t.Fatal(err)
	}
	return file
}

// wantDashboardMetrics checks that the scheduler serves the metrics that the dashboard shows. Metrics without
// a series before their first event must at least be documented.
func wantDashboardMetrics(t *testing.T, served metrics) {
	t.Helper()
	dashboard, err := os.ReadFile(filepath.Join(root, "configs/deploy/chart/dashboard.json"))
	if err != nil {
		t.Fatal(err)
	}
	documented := textOf(t, filepath.Join(root, "docs/scheduler.md"))
	names := regexp.MustCompile(`\b(scheduler|tightfit)_\w+`).FindAllString(string(dashboard), -1)
	if len(names) < 10 {
		t.Errorf("the dashboard has only %v", names)
	}
	for _, name := range names {
		name = strings.TrimSuffix(name, "_bucket")
		if served[name] == nil && !strings.Contains(documented, name) {
			t.Errorf("the dashboard shows %s, which is not served", name)
		}
	}
}
