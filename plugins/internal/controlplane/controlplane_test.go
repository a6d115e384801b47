// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// start runs a control plane with its temporary folder inside a separate folder.
func start(t *testing.T, ctx context.Context) (*ControlPlane, string) {
	t.Helper()
	// Not t.TempDir: the path of a Unix socket can have only 107 bytes.
	temp, err := os.MkdirTemp("", "cp")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(temp) })
	t.Setenv("TMPDIR", temp)
	c, err := Start(ctx, Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Stop() })
	return c, temp
}

func wantEmpty(t *testing.T, dir string) {
	t.Helper()
	left, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	if len(left) != 0 {
		t.Errorf("left behind in %s: %v", dir, left)
	}
}

// An abstract Unix socket has no file, so no file mode would exclude other users.
func TestEtcdListensInItsFolderOnly(t *testing.T) {
	dir, err := os.MkdirTemp("", "cp")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)
	etcd, err := StartEtcd(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	defer etcd.Close()
	open, err := filepath.Glob("/proc/self/fd/*")
	if err != nil {
		t.Fatal(err)
	}
	own := map[string]bool{}
	for _, descriptor := range open {
		if target, err := os.Readlink(descriptor); err == nil {
			own[target] = true
		}
	}
	table, err := os.ReadFile("/proc/net/unix")
	if err != nil {
		t.Fatal(err)
	}
	listening := 0
	for line := range strings.Lines(string(table)) {
		// Num, RefCount, Protocol, Flags, Type, St, Inode, Path
		fields := strings.Fields(line)
		const accepts = "00010000"
		if len(fields) < 7 || fields[3] != accepts || !own["socket:["+fields[6]+"]"] {
			continue
		}
		listening++
		if len(fields) < 8 || !strings.HasPrefix(fields[7], dir+"/") {
			t.Errorf("etcd listens outside of its folder: %s", line)
		}
	}
	if listening != 2 {
		t.Errorf("etcd listens on %d sockets, want one for clients and one for peers", listening)
	}
}

func TestKubeconfigIsAnAdministrator(t *testing.T) {
	path := filepath.Join(t.TempDir(), "kubeconfig")
	c, temp := start(t, t.Context())
	if err := c.WriteKubeconfig(path); err != nil {
		t.Fatal(err)
	}
	info, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	if info.Mode().Perm() != 0o600 {
		t.Errorf("mode of the kubeconfig: %o", info.Mode().Perm())
	}
	config, err := clientcmd.BuildConfigFromFlags("", path)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.HasPrefix(config.Host, "https://127.0.0.1:") {
		t.Errorf("the API server listens on %s", config.Host)
	}
	for name, config := range map[string]*rest.Config{"kubeconfig": config, "RestConfig": c.RestConfig()} {
		// Secrets of all namespaces: only an administrator may.
		if _, err := kubernetes.NewForConfigOrDie(config).CoreV1().Secrets("").List(t.Context(), metav1.ListOptions{}); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := c.Stop(); err != nil {
		t.Errorf("Stop: %v", err)
	}
	wantEmpty(t, temp)
}

func TestClientsWithoutCertificateAreRefused(t *testing.T) {
	c, _ := start(t, t.Context())
	config := rest.AnonymousClientConfig(c.RestConfig())
	_, err := kubernetes.NewForConfigOrDie(config).CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	if !apierrors.IsUnauthorized(err) {
		t.Errorf("without a certificate: got %v, want %d", err, http.StatusUnauthorized)
	}
}

// TestRestartKeepsClients checks that the data, the address and the clients' certificates are the same after
// a restart.
func TestRestartKeepsClients(t *testing.T) {
	c, temp := start(t, t.Context())
	config := c.RestConfig()
	client := kubernetes.NewForConfigOrDie(config)
	written, err := client.CoreV1().ConfigMaps("default").Create(t.Context(),
		&v1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "written"}}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	outage := errors.New("not called")
	if err := c.RestartAPIServer(t.Context(), func() {
		_, outage = client.CoreV1().ConfigMaps("default").Get(t.Context(), "written", metav1.GetOptions{})
	}); err != nil {
		t.Fatal(err)
	}
	if !errors.Is(outage, syscall.ECONNREFUSED) {
		t.Errorf("without an API server: %v, want %v", outage, syscall.ECONNREFUSED)
	}
	read, err := client.CoreV1().ConfigMaps("default").Get(t.Context(), "written", metav1.GetOptions{})
	if err != nil || read.UID != written.UID {
		t.Errorf("after the restart: %v, %v", read, err)
	}
	if err := c.Stop(); err != nil {
		t.Errorf("Stop: %v", err)
	}
	wantEmpty(t, temp)
	if err := c.RestartAPIServer(t.Context(), func() {}); err == nil {
		t.Error("a stopped control plane was restarted")
	}
}

func TestEndOfContextStops(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	c, temp := start(t, ctx)
	config := c.RestConfig()
	cancel()
	// Stop waits until the stop by the context has finished.
	if err := c.Stop(); err != nil {
		t.Errorf("Stop: %v", err)
	}
	wantEmpty(t, temp)
	config.Timeout = 10 * time.Second
	if _, err := kubernetes.NewForConfigOrDie(config).CoreV1().Nodes().List(t.Context(), metav1.ListOptions{}); err == nil {
		t.Error("the API server still answers")
	}
}

func TestFailedStartLeavesNothing(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	c, err := Start(ctx, Options{})
	if !errors.Is(err, context.Canceled) || c != nil {
		t.Errorf("Start after the end of its context: %v, %v", c, err)
	}
	wantEmpty(t, temp)
}
