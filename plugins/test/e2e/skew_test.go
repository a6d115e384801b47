// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	"tightfit.dev/plugins/internal/release"
)

// olderMinor is that many minors before the linked one. Emulation reaches back three.
func olderMinor(back uint) string {
	return utilversion.MustParse(release.Minor).SubtractMinor(back).String()
}

func TestOlderAPIServers(t *testing.T) {
	for back := uint(3); back > 0; back-- {
		minor := olderMinor(back)
		t.Run(minor, func(t *testing.T) {
			olderCluster(t, minor)
			binds := func(t *testing.T, s *scheduler, schedulerName string, nodes int) {
				if m := s.metrics(t); m.sum("tightfit_kubernetes_info", "emulated", minor) != 1 {
					t.Errorf("it does not emulate %s: %v", minor, m["tightfit_kubernetes_info"])
				}
				if used := nodesUsed(t, s, schedulerName); used != nodes {
					t.Errorf("%d nodes are used, want %d", used, nodes)
				}
			}
			t.Run("static pod", func(t *testing.T) { binds(t, startStaticPod(t, ours, kubeadmHost(t)), "", 4) })
			t.Run("replacement", func(t *testing.T) {
				binds(t, start(t, ours, installChart(t, "replacement.yaml"), "--tightfit-cycle=native"), "", 4)
			})
			t.Run("second scheduler", func(t *testing.T) {
				const folder = root + "/configs/deploy/second-scheduler/"
				applyObjects(t, folder+"scheduler.yaml")
				config := fmt.Sprintf("%sclientConnection: {kubeconfig: %q}\n", textOf(t, folder+"scheduler-config.yaml"), kubeconfigOfAccount(t, system))
				binds(t, start(t, ours, config), "tightfit", 1)
			})
			if back != 3 {
				return
			}
			t.Run("not up yet", func(t *testing.T) {
				s := startWithFlags(t, ours, "--kubeconfig", lateServer(t))
				if binds(t, s, "", 4); !strings.Contains(s.log.String(), "starting again") {
					t.Errorf("the server was up from the start:\n%s", s.log)
				}
			})
		})
	}
}

// lateServer is a kubeconfig for the cluster behind a load balancer that has no backend for the first two requests
// for the version.
func lateServer(t *testing.T) string {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	must(t, err)
	backend, err := url.Parse(config.Host)
	must(t, err)
	proxy := httputil.NewSingleHostReverseProxy(backend)
	proxy.ErrorLog = log.New(io.Discard, "", 0)
	proxy.Transport, err = rest.TransportFor(config)
	must(t, err)
	return kubeconfigOf(t, 2, proxy.ServeHTTP)
}

// kubeconfigOf starts a server that is unavailable until it has been asked for its version that many times.
func kubeconfigOf(t *testing.T, failures int32, serve http.HandlerFunc) string {
	var asked atomic.Int32
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/version" {
			asked.Add(1)
		}
		if asked.Load() <= failures {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		serve(w, r)
	}))
	t.Cleanup(server.Close)
	return changedKubeconfig(t, func(cluster *api.Cluster, _ *api.AuthInfo) {
		*cluster = api.Cluster{Server: server.URL, InsecureSkipTLSVerify: true}
	})
}

func TestSkewThatEmulationCannotCure(t *testing.T) {
	for name, test := range map[string]struct {
		minor, flag, remedy string
		failures            int32
	}{
		"too old":              {"30", "-v=0", "upgrade the cluster", 0},
		"too old and late":     {"30", "-v=0", "upgrade the cluster", 1},
		"emulates a newer one": {"34", "--emulated-version=1.35", "set it to 1.34", 0},
		"gate of a newer one":  {"34", "--feature-gates=OpportunisticBatching=true", "OpportunisticBatching", 0},
	} {
		t.Run(name, func(t *testing.T) {
			printed := failedStart(t, test.flag, "--kubeconfig", kubeconfigOf(t, test.failures, func(w http.ResponseWriter, _ *http.Request) {
				_, _ = fmt.Fprintf(w, `{"major": "1", "minor": %q}`, test.minor) // the client may have gone
			}))
			want := regexp.MustCompile("Kubernetes 1." + test.minor + " .* built from " + release.Minor + ": .*" + test.remedy)
			if !want.MatchString(printed) || test.failures == 0 && strings.Count(printed, "\n") != 1 {
				t.Errorf("want one line like %s:\n%s", want, printed)
			}
		})
	}
}

// failedStart returns the log of our scheduler, which must end with status 1.
func failedStart(t *testing.T, flags ...string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	command := exec.CommandContext(ctx, ours, append(flags, "--secure-port=0")...)
	out, err := command.CombinedOutput()
	if command.ProcessState.ExitCode() != 1 {
		t.Fatalf("ended with %v, want status 1:\n%s", err, out)
	}
	return string(out)
}
