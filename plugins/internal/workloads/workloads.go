// SPDX-License-Identifier: Apache-2.0

// Package workloads lets Deployments live on a control plane without nodes, for the demo and the end-to-end tests:
// Kubernetes' own controllers make the pods, this package makes them ready, and a resource metrics API behind an
// APIService says what they use.
package workloads

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"time"

	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	metricsapi "k8s.io/metrics/pkg/apis/metrics/v1beta1"

	"tightfit.dev/plugins/internal/controlplane/deployments"
)

// Window is the time that each sample averages over.
const Window = time.Second

const (
	metricsGroup   = "metrics.k8s.io"
	metricsVersion = "v1beta1"
)

// Usage is what a pod uses of cpu at the moment, in thousandths, and whether the API knows it.
type Usage func(pod *v1.Pod) (milli int64, known bool)

// Start runs everything until ctx ends, and returns when the API server has the metrics API.
func Start(ctx context.Context, config *rest.Config, usage Usage) error {
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	factory := informers.NewSharedInformerFactory(client, 0)
	pods := factory.Core().V1().Pods()
	startDeployments, err := deployments.New(ctx, factory, client)
	if err != nil {
		return err
	}
	makeReady := func(object any) {
		if pod := object.(*v1.Pod); pod.Status.Phase == v1.PodPending && pod.DeletionTimestamp == nil {
			go start(ctx, client, pod.DeepCopy())
		}
	}
	if _, err := pods.Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: makeReady, UpdateFunc: func(_, object any) { makeReady(object) },
	}); err != nil {
		return err
	}
	factory.Start(ctx.Done())
	startDeployments(2)
	return serveMetrics(ctx, config, client, &metricsServer{pods: pods.Lister(), usage: usage})
}

// start does what a kubelet does with a pod, in no time.
func start(ctx context.Context, client kubernetes.Interface, pod *v1.Pod) {
	now := metav1.Now()
	pod.Status = v1.PodStatus{Phase: v1.PodRunning, StartTime: &now, Conditions: []v1.PodCondition{
		{Type: v1.PodReady, Status: v1.ConditionTrue, LastTransitionTime: now}}}
	// If the pod has changed, its next event comes here again.
	_, _ = client.CoreV1().Pods(pod.Namespace).UpdateStatus(ctx, pod, metav1.UpdateOptions{})
}

// metricsServer is the resource metrics API.
type metricsServer struct {
	pods  corelisters.PodLister
	usage Usage
}

func (s *metricsServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimPrefix(r.URL.Path, "/apis/"+metricsGroup+"/"+metricsVersion)
	var answer any
	switch parts := strings.Split(strings.Trim(path, "/"), "/"); {
	case path == "":
		answer = metav1.APIResourceList{
			TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "APIResourceList"}, GroupVersion: metricsGroup + "/" + metricsVersion,
			APIResources: []metav1.APIResource{{Name: "pods", Namespaced: true, Kind: "PodMetrics", Verbs: metav1.Verbs{"get", "list"}}},
		}
	case len(parts) == 3 && parts[0] == "namespaces" && parts[2] == "pods":
		selector, err := labels.Parse(r.URL.Query().Get("labelSelector"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		answer = s.list(parts[1], selector)
	default:
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(answer) // the client has gone
}

func (s *metricsServer) list(namespace string, selector labels.Selector) *metricsapi.PodMetricsList {
	list := &metricsapi.PodMetricsList{TypeMeta: metav1.TypeMeta{APIVersion: metricsGroup + "/" + metricsVersion, Kind: "PodMetricsList"}}
	pods, err := s.pods.Pods(namespace).List(selector)
	if err != nil {
		panic(err) // a cache cannot fail
	}
	for _, pod := range pods {
		milli, known := s.usage(pod)
		if !known || pod.Status.Phase != v1.PodRunning {
			continue
		}
		list.Items = append(list.Items, metricsapi.PodMetrics{
			ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name, Labels: pod.Labels},
			Timestamp:  metav1.Now(), Window: metav1.Duration{Duration: Window},
			Containers: []metricsapi.ContainerMetrics{{Name: pod.Spec.Containers[0].Name, Usage: v1.ResourceList{
				v1.ResourceCPU: *resource.NewMilliQuantity(milli, resource.DecimalSI)}}},
		})
	}
	return list
}

// serveMetrics puts the server behind an APIService. A Service of type ExternalName leads the API server to
// loopback.
func serveMetrics(ctx context.Context, config *rest.Config, client kubernetes.Interface, handler http.Handler) error {
	server := httptest.NewTLSServer(handler)
	context.AfterFunc(ctx, server.Close)
	_, port, err := net.SplitHostPort(server.Listener.Addr().String())
	if err != nil {
		return err
	}
	number, err := strconv.ParseInt(port, 10, 64)
	if err != nil {
		return err
	}
	service := &v1.Service{ObjectMeta: metav1.ObjectMeta{Name: "metrics", Namespace: metav1.NamespaceDefault},
		Spec: v1.ServiceSpec{Type: v1.ServiceTypeExternalName, ExternalName: "localhost"}}
	if _, err := client.CoreV1().Services(service.Namespace).Create(ctx, service, metav1.CreateOptions{}); err != nil {
		return err
	}
	apis, err := dynamic.NewForConfig(config)
	if err != nil {
		return err
	}
	api := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService",
		"metadata": map[string]any{"name": metricsVersion + "." + metricsGroup},
		"spec": map[string]any{
			"group": metricsGroup, "version": metricsVersion, "groupPriorityMinimum": int64(100), "versionPriority": int64(100),
			"insecureSkipTLSVerify": true,
			"service":               map[string]any{"name": service.Name, "namespace": service.Namespace, "port": number},
		},
	}}
	kind := schema.GroupVersionResource{Group: "apiregistration.k8s.io", Version: "v1", Resource: "apiservices"}
	if _, err := apis.Resource(kind).Create(ctx, api, metav1.CreateOptions{}); err != nil {
		return err
	}
	return await(ctx, client)
}

// await returns when the API server passes requests on to the metrics API.
func await(ctx context.Context, client kubernetes.Interface) error {
	path := fmt.Sprintf("/apis/%s/%s/namespaces/default/pods", metricsGroup, metricsVersion)
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		err := client.Discovery().RESTClient().Get().AbsPath(path).Do(ctx).Error()
		if err == nil {
			return nil
		}
		if ctx.Err() != nil || time.Now().After(deadline) || apierrors.IsForbidden(err) {
			return fmt.Errorf("the metrics API: %w", err)
		}
	}
}

// Demand is a cpu demand, in thousandths, that the pods of a Deployment share evenly.
type Demand struct {
	mu    sync.Mutex
	milli int64
}

// Set changes the demand.
func (d *Demand) Set(milli int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.milli = milli
}

// Of returns the share of one of that many pods.
func (d *Demand) Of(pods int32) int64 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.milli / int64(max(pods, 1))
}
