// SPDX-License-Identifier: Apache-2.0

// Package autoscaler runs tightfit-autoscaler on a real API server, with Kubernetes' controllers of Deployments and a
// metrics API, and with the permissions that configs/deploy/autoscaler gives it.
package autoscaler

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"tightfit.dev/plugins/autoscaler"
	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/workloads"
	"tightfit.dev/plugins/test/long"
)

const (
	namespace = "default"
	period    = 500 * time.Millisecond
	patience  = time.Minute
)

// scene is a cluster in which each Deployment has a demand of its own.
type scene struct {
	t      *testing.T
	plane  *controlplane.ControlPlane
	client kubernetes.Interface

	mu      sync.Mutex
	demands map[string]*workloads.Demand
}

func newScene(t *testing.T) *scene {
	t.Helper()
	plane, err := controlplane.Start(t.Context(), controlplane.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(); err != nil {
			t.Error(err)
		}
	})
	client, err := kubernetes.NewForConfig(plane.RestConfig())
	if err != nil {
		t.Fatal(err)
	}
	s := &scene{t: t, plane: plane, client: client, demands: map[string]*workloads.Demand{}}
	if err := workloads.Start(t.Context(), plane.RestConfig(), s.usage); err != nil {
		t.Fatal(err)
	}
	s.apply("../../../../configs/deploy/autoscaler/rbac.yaml")
	s.apply("../../../../configs/deploy/autoscaler/autoscaler.yaml") // its pods only seem to run
	s.showControllerManager(builtinOff)
	return s
}

func (s *scene) usage(pod *v1.Pod) (int64, bool) {
	s.mu.Lock()
	demand := s.demands[pod.Labels["app"]]
	s.mu.Unlock()
	deployment, err := s.client.AppsV1().Deployments(namespace).Get(context.Background(), pod.Labels["app"], metav1.GetOptions{})
	if err != nil || demand == nil {
		return 0, false
	}
	return demand.Of(deployment.Status.ReadyReplicas), true
}

// apply creates the objects of a manifest.
func (s *scene) apply(path string) {
	s.t.Helper()
	file, err := os.Open(path)
	if err != nil {
		s.t.Fatal(err)
	}
	defer file.Close()
	groups, err := restmapper.GetAPIGroupResources(s.client.Discovery())
	if err != nil {
		s.t.Fatal(err)
	}
	mapper := restmapper.NewDiscoveryRESTMapper(groups)
	client, err := dynamic.NewForConfig(s.plane.RestConfig())
	if err != nil {
		s.t.Fatal(err)
	}
	for documents := yaml.NewYAMLOrJSONDecoder(file, 4096); ; {
		object := &unstructured.Unstructured{}
		if err := documents.Decode(object); err != nil {
			return // the end
		}
		kind := object.GroupVersionKind()
		mapping, err := mapper.RESTMapping(kind.GroupKind(), kind.Version)
		if err != nil {
			s.t.Fatal(err)
		}
		if _, err := client.Resource(mapping.Resource).Namespace(object.GetNamespace()).Create(s.t.Context(), object, metav1.CreateOptions{}); err != nil {
			s.t.Fatal(err)
		}
	}
}

// deploy creates a Deployment of 2 pods with 500m of cpu each, and an autoscaler with a target of 60 %.
func (s *scene) deploy(name string) *workloads.Demand {
	s.t.Helper()
	demand := &workloads.Demand{}
	demand.Set(600)
	s.mu.Lock()
	s.demands[name] = demand
	s.mu.Unlock()
	replicas, lowest, percent, noWindow := int32(2), int32(1), int32(60), int32(0)
	set := map[string]string{"app": name}
	_, err := s.client.AppsV1().Deployments(namespace).Create(s.t.Context(), &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: appsv1.DeploymentSpec{Replicas: &replicas, Selector: &metav1.LabelSelector{MatchLabels: set}, Template: v1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: set},
			Spec: v1.PodSpec{Containers: []v1.Container{{Name: "app", Image: "app", Resources: v1.ResourceRequirements{
				Requests: v1.ResourceList{v1.ResourceCPU: resource.MustParse("500m")}}}}}}},
	}, metav1.CreateOptions{})
	if err != nil {
		s.t.Fatal(err)
	}
	_, err = s.client.AutoscalingV2().HorizontalPodAutoscalers(namespace).Create(s.t.Context(), &autoscaling.HorizontalPodAutoscaler{
		ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: autoscaling.HorizontalPodAutoscalerSpec{
			ScaleTargetRef: autoscaling.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: name},
			MinReplicas:    &lowest, MaxReplicas: 10,
			Metrics: []autoscaling.MetricSpec{{Type: autoscaling.ResourceMetricSourceType, Resource: &autoscaling.ResourceMetricSource{
				Name: v1.ResourceCPU, Target: autoscaling.MetricTarget{Type: autoscaling.UtilizationMetricType, AverageUtilization: &percent}}}},
			Behavior: &autoscaling.HorizontalPodAutoscalerBehavior{ScaleDown: &autoscaling.HPAScalingRules{StabilizationWindowSeconds: &noWindow}},
		},
	}, metav1.CreateOptions{})
	if err != nil {
		s.t.Fatal(err)
	}
	return demand
}

// run starts an autoscaler with only its own permissions. It returns a function that ends it.
func (s *scene) run(change func(*autoscaler.Options)) (stop func()) {
	s.t.Helper()
	options := autoscaler.NewOptions()
	options.Kubeconfig = s.kubeconfig()
	options.SyncPeriod, options.MetricsAge = period, period/5
	options.Settings.CPUInitializationPeriod = time.Millisecond
	options.Address = "127.0.0.1:0"
	// The lease is long enough for a slow machine to renew it in time.
	options.Leader.LeaseDuration.Duration, options.Leader.RenewDeadline.Duration, options.Leader.RetryPeriod.Duration = 10*time.Second, 8*time.Second, 500*time.Millisecond
	if change != nil {
		change(options)
	}
	ctx, cancel := context.WithCancel(s.t.Context())
	done := make(chan error, 1)
	go func() { done <- options.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			s.t.Error(err)
		}
	})
	s.t.Cleanup(stop)
	return stop
}

// kubeconfig is that of an administrator who acts as the autoscaler's service account.
func (s *scene) kubeconfig() string {
	s.t.Helper()
	admin := s.plane.RestConfig()
	config := clientcmdapi.NewConfig()
	config.Clusters["test"] = &clientcmdapi.Cluster{Server: admin.Host, CertificateAuthorityData: admin.CAData}
	config.AuthInfos["autoscaler"] = &clientcmdapi.AuthInfo{ClientCertificateData: admin.CertData, ClientKeyData: admin.KeyData,
		Impersonate: "system:serviceaccount:kube-system:tightfit-autoscaler"}
	config.Contexts["test"] = &clientcmdapi.Context{Cluster: "test", AuthInfo: "autoscaler"}
	config.CurrentContext = "test"
	path := filepath.Join(s.t.TempDir(), "kubeconfig")
	if err := clientcmd.WriteToFile(*config, path); err != nil {
		s.t.Fatal(err)
	}
	return path
}

// await waits until the Deployment has that many ready pods.
func (s *scene) await(name string, replicas int32) {
	s.t.Helper()
	var last *appsv1.Deployment
	for waits := s.whileProgress(); waits(); time.Sleep(period / 10) {
		var err error
		if last, err = s.client.AppsV1().Deployments(namespace).Get(s.t.Context(), name, metav1.GetOptions{}); err == nil &&
			*last.Spec.Replicas == replicas && last.Status.ReadyReplicas == replicas && last.Status.Replicas == replicas {
			return
		}
	}
	s.t.Fatalf("%s has %d replicas and %+v, expected %d\n%s", name, *last.Spec.Replicas, last.Status, replicas, s.status(name))
}

// awaitEvent waits until the autoscaler has written an event, which it does in the background.
func (s *scene) awaitEvent(message string) {
	s.t.Helper()
	var seen []string
	for waits := s.whileProgress(); waits(); time.Sleep(period / 10) {
		events, err := s.client.CoreV1().Events(namespace).List(s.t.Context(), metav1.ListOptions{FieldSelector: "involvedObject.kind=HorizontalPodAutoscaler,reason=SuccessfulRescale"})
		if err != nil {
			continue
		}
		seen = nil
		for _, event := range events.Items {
			seen = append(seen, event.Message)
		}
		if slices.Contains(seen, message) {
			return
		}
	}
	s.t.Fatalf("no event %q among %q", message, seen)
}

func (s *scene) status(name string) string {
	found, err := s.client.AutoscalingV2().HorizontalPodAutoscalers(namespace).Get(s.t.Context(), name, metav1.GetOptions{})
	return fmt.Sprintf("%+v %v", found.Status, err)
}

// TestScales lets a Deployment follow its demand, with a restart of the API server and of the leader on the way.
//
//tightfit:e2e-short
func TestScales(t *testing.T) {
	long.Test(t)
	s := newScene(t)
	demand := s.deploy("web")
	s.await("web", 2)
	alone := s.run(func(o *autoscaler.Options) { o.Leader.LeaderElect = false })
	demand.Set(1500) // 300m each: 5
	s.await("web", 5)
	s.awaitEvent("New size: 5; reason: cpu resource utilization (percentage of request) above target")
	if err := s.plane.RestartAPIServer(t.Context(), func() { time.Sleep(2 * period) }); err != nil {
		t.Fatal(err)
	}
	demand.Set(900)
	s.await("web", 3)
	s.awaitEvent("New size: 3; reason: All metrics below target")
	alone()

	leader := s.run(nil)
	demand.Set(1200)
	s.await("web", 4)
	s.run(nil) // waits for the lease
	leader()
	demand.Set(2400)
	s.await("web", 8)
}

// TestWritesNothing runs beside a built-in controller that writes, and then as a dry run.
func TestWritesNothing(t *testing.T) {
	long.Test(t)
	s := newScene(t)
	demand := s.deploy("web")
	s.await("web", 2)
	demand.Set(1500)
	builtin := rest.CopyConfig(s.plane.RestConfig())
	builtin.UserAgent = "kube-controller-manager/v1.37.2"
	client, err := kubernetes.NewForConfig(builtin)
	if err != nil {
		t.Fatal(err)
	}
	writes := func() {
		found, err := client.AutoscalingV2().HorizontalPodAutoscalers(namespace).Get(t.Context(), "web", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		found.Status.CurrentReplicas++
		if _, err := client.AutoscalingV2().HorizontalPodAutoscalers(namespace).UpdateStatus(t.Context(), found, metav1.UpdateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	writes()
	stop := s.run(func(o *autoscaler.Options) { o.SyncPeriod = 2 * time.Second })
	for range 4 {
		time.Sleep(time.Second)
		writes()
	}
	s.await("web", 2)
	stop()

	record := filepath.Join(t.TempDir(), "decisions.jsonl")
	dry := s.run(func(o *autoscaler.Options) { o.DryRun, o.DryRunNotes, o.RecordFile = true, true, record })
	for waits := s.whileProgress(); ; time.Sleep(period) {
		found, err := s.client.AutoscalingV2().HorizontalPodAutoscalers(namespace).Get(t.Context(), "web", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if found.Annotations["tightfit.dev/dry-run-replicas"] == "5" {
			break
		}
		if !waits() {
			t.Fatalf("the dry run answers %v", found.Annotations)
		}
	}
	dry()
	s.await("web", 2)
	if text, err := os.ReadFile(record); err != nil || !strings.Contains(string(text), `"to":5`) {
		t.Errorf("the record has no decision for 5 replicas: %v\n%s", err, text)
	}

	s.run(nil) // nobody else writes any more
	s.await("web", 5)
}
