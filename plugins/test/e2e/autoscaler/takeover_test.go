// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	coordination "k8s.io/api/coordination/v1"
	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"
	"k8s.io/client-go/scale"
	"k8s.io/kubernetes/pkg/controller/podautoscaler"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
	resourceclient "k8s.io/metrics/pkg/client/clientset/versioned/typed/metrics/v1beta1"

	"tightfit.dev/plugins/autoscaler"
	"tightfit.dev/plugins/test/long"
)

const (
	manager    = "kube-controller-manager"
	builtinOn  = "--controllers=*,bootstrapsigner,tokencleaner"
	builtinOff = builtinOn + ",-horizontal-pod-autoscaler-controller"
)

func (s *scene) must(_ any, err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

// showControllerManager replaces the pod of kube-controller-manager by one with that flag, as a kubelet does with a
// mirror pod. Without a flag there is no pod, as on a managed control plane.
func (s *scene) showControllerManager(flag string) {
	s.t.Helper()
	ctx, pods, holder := s.t.Context(), s.client.CoreV1().Pods(metav1.NamespaceSystem), "control-plane_1234"
	meta := metav1.ObjectMeta{Name: manager, Labels: map[string]string{"component": manager}}
	lease := &coordination.Lease{ObjectMeta: meta, Spec: coordination.LeaseSpec{HolderIdentity: &holder}}
	if _, err := s.client.CoordinationV1().Leases(metav1.NamespaceSystem).Create(ctx, lease, metav1.CreateOptions{}); !apierrors.IsAlreadyExists(err) {
		s.must(nil, err)
	}
	if err := pods.Delete(ctx, manager, *metav1.NewDeleteOptions(0)); !apierrors.IsNotFound(err) {
		s.must(nil, err)
	}
	if flag == "" {
		return
	}
	s.must(pods.Create(ctx, &v1.Pod{ObjectMeta: meta, Spec: v1.PodSpec{NodeName: "control-plane",
		Containers: []v1.Container{{Name: manager, Image: manager, Command: []string{manager, flag}}}}}, metav1.CreateOptions{}))
	s.must(pods.Patch(ctx, manager, types.MergePatchType, []byte(`{"status":{"phase":"Running"}}`), metav1.PatchOptions{}, "status"))
}

func (s *scene) patchSpec(name, spec string) {
	s.t.Helper()
	s.must(s.client.AutoscalingV2().HorizontalPodAutoscalers(namespace).Patch(s.t.Context(), name, types.MergePatchType, []byte(`{"spec":`+spec+`}`), metav1.PatchOptions{}))
}

// recorded is a line of a record.
type recorded struct {
	Autoscaler string
	AtMs       int64
	Written    *struct{}
	Decision   struct{ Rescale bool }
}

func written(line recorded) bool { return line.Written != nil }

// awaitLine returns an autoscaler's lines of a record, up to the first one that is wanted.
func (s *scene) awaitLine(path, name string, wanted func(recorded) bool) []recorded {
	s.t.Helper()
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(period / 5) {
		text, _ := os.ReadFile(path) // it may not exist yet
		var lines []recorded
		for each := range bytes.Lines(text) {
			var line recorded
			if json.Unmarshal(each, &line) != nil || line.Autoscaler != namespace+"/"+name {
				continue
			}
			if lines = append(lines, line); wanted(line) {
				return lines
			}
		}
	}
	s.t.Fatalf("the record lacks the awaited line: %s", s.status(name))
	return nil
}

// runBuiltin runs Kubernetes' own controller until ctx ends.
func (s *scene) runBuiltin(ctx context.Context) {
	config := rest.CopyConfig(s.plane.RestConfig())
	config.UserAgent = manager + "/v1"
	client := kubernetes.NewForConfigOrDie(config)
	usage := metrics.NewRESTMetricsClient(resourceclient.NewForConfigOrDie(config), nil, nil)
	mapper := restmapper.NewDeferredDiscoveryRESTMapper(memory.NewMemCacheClient(client.Discovery()))
	scales, err := scale.NewForConfig(config, mapper, dynamic.LegacyAPIPathResolverFunc, scale.NewDiscoveryScaleKindResolver(client.Discovery()))
	s.must(nil, err)
	factory := informers.NewSharedInformerFactory(client, 0)
	controller := podautoscaler.NewHorizontalController(ctx, client.CoreV1(), scales, client.AutoscalingV2(), mapper, usage,
		factory.Autoscaling().V2().HorizontalPodAutoscalers(), factory.Core().V1().Pods(), 4*period, time.Minute, 0.1, time.Millisecond, time.Second)
	factory.Start(ctx.Done())
	go controller.Run(ctx, 1)
}

// TestReplacesBuiltinSafely has its cases share a control plane, which takes longer to start than they run.
func TestReplacesBuiltinSafely(t *testing.T) {
	long.Test(t)
	s := newScene(t)
	run := func(name string, test func(*scene)) {
		t.Run(name, func(inner *testing.T) {
			s.t = inner
			defer func() { s.t = t }()
			s.showControllerManager(builtinOff)
			test(s)
		})
	}
	run("standby with a stale record", staleRecord)
	run("silent built-in controller", silentBuiltin)
	run("operator's word", operatorsWord)
	run("namespace list is empty", func(s *scene) { brokenNamespaceList(s, "empty", http.StatusOK) })
	run("namespace list fails", func(s *scene) { brokenNamespaceList(s, "fails", http.StatusInternalServerError) })
}

// A former leader stands by for longer than the window, and the demand drops as it takes over again.
func staleRecord(s *scene) {
	const name, window = "resumed", 3 * time.Second
	demand := s.deploy(name)
	s.patchSpec(name, `{"behavior":{"scaleDown":{"stabilizationWindowSeconds":3}}}`)
	s.await(name, 2)
	record := filepath.Join(s.t.TempDir(), "decisions.jsonl")
	resumes := func(o *autoscaler.Options) { o.RecordFile, o.Resume = record, true }
	stop := s.run(resumes)
	s.awaitLine(record, name, func(recorded) bool { return true })
	stop()
	demand.Set(100)
	s.run(resumes) // waits until the Lease expires
	lines := s.awaitLine(record, name, written)
	if held := time.Duration(lines[len(lines)-1].AtMs-lines[0].AtMs) * time.Millisecond; held < window {
		s.t.Errorf("scaled down %s after the takeover, within the window of %s", held, window)
	}
	s.await(name, 1)
}

// With steady metrics the built-in controller writes no status, but it still runs.
func silentBuiltin(s *scene) {
	const name = "steady"
	s.showControllerManager(builtinOn)
	demand := s.deploy(name)
	s.patchSpec(name, `{"behavior":{"scaleUp":{"policies":[{"type":"Pods","value":1,"periodSeconds":600}]}}}`)
	s.await(name, 2)
	ctx, stopBuiltin := context.WithCancel(s.t.Context())
	defer stopBuiltin()
	s.runBuiltin(ctx)
	record := filepath.Join(s.t.TempDir(), "decisions.jsonl")
	s.run(func(o *autoscaler.Options) { o.Leader.LeaderElect, o.RecordFile = false, record })
	syncFor := func(span time.Duration) []recorded {
		until := time.Now().Add(span).UnixMilli()
		return s.awaitLine(record, name, func(line recorded) bool { return line.AtMs > until })
	}
	syncFor(9 * period)
	demand.Set(3000)
	if slices.ContainsFunc(syncFor(6*period), written) {
		s.t.Fatal("scaled beside the built-in controller")
	}
	s.await(name, 3) // the policy allows one more pod

	stopBuiltin()
	s.showControllerManager(builtinOff)
	demand.Set(100)
	s.await(name, 1)
}

func operatorsWord(s *scene) {
	const name = "managed"
	s.showControllerManager("")
	s.deploy(name).Set(900)
	s.await(name, 2)
	record := filepath.Join(s.t.TempDir(), "decisions.jsonl")
	stop := s.run(func(o *autoscaler.Options) { o.Leader.LeaderElect, o.RecordFile = false, record })
	if slices.ContainsFunc(s.awaitLine(record, name, func(line recorded) bool { return line.Decision.Rescale }), written) {
		s.t.Fatal("scaled without any sign that the built-in controller is off")
	}
	stop()
	s.run(func(o *autoscaler.Options) {
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		o.AddFlags(flags)
		s.must(nil, flags.Parse([]string{"--take-over", "--leader-elect=false"}))
	})
	s.await(name, 3)
}

// The metrics API answers only queries with a selector, as prometheus-adapter does in a large namespace.
func brokenNamespaceList(s *scene, name string, status int) {
	server, err := url.Parse(s.plane.RestConfig().Host)
	s.must(nil, err)
	proxy := httputil.NewSingleHostReverseProxy(server)
	proxy.Transport, err = rest.TransportFor(s.plane.RestConfig())
	s.must(nil, err)
	secret := "/" + rand.Text() // the proxy has credentials, which other users of the machine must not get
	front := httptest.NewServer(http.StripPrefix(secret, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, "/apis/metrics.k8s.io/v1beta1/namespaces/") || r.URL.Query().Has("labelSelector") {
			proxy.ServeHTTP(w, r)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_, _ = io.WriteString(w, `{"apiVersion":"metrics.k8s.io/v1beta1","kind":"PodMetricsList","items":[]}`)
	})))
	s.t.Cleanup(front.Close)
	s.deploy(name).Set(900)
	s.await(name, 2)
	s.run(func(o *autoscaler.Options) {
		o.Leader.LeaderElect, o.Kubeconfig, o.Master = false, "", front.URL+secret
	})
	s.await(name, 3)
}
