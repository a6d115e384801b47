// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/component-base/cli"
)

// schedulerVariable makes the test executable a scheduler, because upstream's code ends the process.
const schedulerVariable = "TIGHTFIT_TEST_BE_SCHEDULER"

func TestMain(m *testing.M) {
	if os.Getenv(schedulerVariable) != "" {
		os.Exit(cli.Run(NewCommand()))
	}
	os.Exit(m.Run())
}

// recreatingServer is an API server with one node and the pod shop/db-0 on it. The first watch of pods expires, and
// the next list has another db-0 without a node, as after a StatefulSet has replaced it.
type recreatingServer struct {
	recreated atomic.Bool
	bound     atomic.Bool
	onBinding func()
}

func (s *recreatingServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	const status = `{"apiVersion": "v1", "kind": "Status", "status": %q, "code": %d, "reason": %q}`
	answer := func(code int, format string, values ...any) {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(code)
		_, _ = fmt.Fprintf(w, format, values...) // the client may have gone
		w.(http.Flusher).Flush()
	}
	switch resource, query := path.Base(r.URL.Path), r.URL.Query(); {
	case r.Method != http.MethodGet:
		answer(http.StatusCreated, status, "Success", http.StatusCreated, "")
		if r.URL.Path == "/api/v1/namespaces/shop/pods/db-0/binding" {
			s.bound.Store(true)
			s.onBinding()
		}
	case resource == "version":
		answer(http.StatusOK, `{"major": "1", "minor": "%d"}`, builtFrom.Minor())
	case query.Has("sendInitialEvents"): // the client then lists
		answer(http.StatusNotFound, status, "Failure", http.StatusNotFound, "NotFound")
	case !query.Has("watch"):
		answer(http.StatusOK, `{"metadata": {"resourceVersion": "2"}, "items": [%s]}`, s.items(resource))
	case resource == "pods" && !s.recreated.Swap(true):
		answer(http.StatusOK, `{"type": "ERROR", "object": `+status+`}`, "Failure", http.StatusGone, "Expired")
	default:
		answer(http.StatusOK, "")
		<-r.Context().Done()
	}
}

func (s *recreatingServer) items(resource string) string {
	const pod = `{"metadata": {"name": "db-0", "namespace": "shop", "uid": %q, "resourceVersion": %q},
		"spec": {"nodeName": %q, "schedulerName": "default-scheduler", "containers": [{"name": "db", "image": "db:1"}]}}`
	switch {
	case resource == "nodes":
		return `{"metadata": {"name": "n1"}, "status": {"allocatable": {"cpu": "4", "memory": "8Gi", "pods": "10"}}}`
	case resource != "pods":
		return ""
	case s.recreated.Load():
		return fmt.Sprintf(pod, "new", "2", "")
	}
	return fmt.Sprintf(pod, "old", "1", "n1")
}

// The informer reports the new pod as an update of the old one. Without upstream's fix (kubernetes#144205), the
// scheduler takes its cache for corrupted and exits.
func TestPodRecreatedWhileTheWatchIsBroken(t *testing.T) {
	ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
	defer stop()
	api := &recreatingServer{onBinding: stop}
	server := httptest.NewServer(api)
	defer server.Close()
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	text := fmt.Appendf(nil, `{"apiVersion": "v1", "kind": "Config", "current-context": "c",
		"contexts": [{"name": "c", "context": {"cluster": "c"}}], "clusters": [{"name": "c", "cluster": {"server": %q}}]}`, server.URL)
	if err := os.WriteFile(kubeconfig, text, 0o600); err != nil {
		t.Fatal(err)
	}
	command := exec.CommandContext(ctx, os.Args[0], "--kubeconfig", kubeconfig, "--secure-port=0", "--leader-elect=false")
	command.Env = append(os.Environ(), schedulerVariable+"=1")
	if log, err := command.CombinedOutput(); !api.bound.Load() {
		t.Errorf("the scheduler did not bind the new pod, and ended with %v:\n%s", err, log)
	}
}
