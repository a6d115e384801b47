// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"k8s.io/client-go/kubernetes"

	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/controlplane/controllers"
	"tightfit.dev/plugins/internal/controlplane/kubectl"
)

// liveCluster gives a test a control plane of its own, with controllers, a kubelet and PriorityClasses, so that it
// need not clean up. Until the test ends, plane, client and kubeconfig are those of this cluster.
func liveCluster(t *testing.T, kubelet controllers.Options) {
	t.Helper()
	liveClusterWith(t, controlplane.Options{Priorities: true}, kubelet)
}

func liveClusterWith(t *testing.T, options controlplane.Options, kubelet controllers.Options) {
	t.Helper()
	// It stops in a cleanup, after the schedulers that the test starts later.
	own, err := controlplane.Start(context.WithoutCancel(t.Context()), options)
	must(t, err)
	t.Cleanup(func() { must(t, own.Stop()) })
	file := filepath.Join(t.TempDir(), "kubeconfig")
	must(t, own.WriteKubeconfig(file))
	replace(t, &plane, own)
	replace(t, &kubeconfig, file)
	replace(t, &client, kubernetes.NewForConfigOrDie(own.RestConfig()))
	must(t, controllers.Start(t.Context(), own.RestConfig(), kubelet))
}

// replace sets a variable until the test ends.
func replace[T any](t *testing.T, variable *T, value T) {
	old := *variable
	*variable = value
	t.Cleanup(func() { *variable = old })
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

var buildKubectl = sync.OnceValues(func() (string, error) { return kubectl.Build(context.Background(), os.TempDir()) })

// useKubectl puts a kubectl for the present cluster first on the PATH, until the test ends.
func useKubectl(t *testing.T) {
	t.Helper()
	path, err := buildKubectl()
	must(t, err)
	t.Setenv("PATH", filepath.Dir(path)+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("KUBECONFIG", kubeconfig)
	t.Setenv("KUBECACHEDIR", t.TempDir())
}
