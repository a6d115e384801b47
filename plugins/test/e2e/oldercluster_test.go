// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"

	"tightfit.dev/plugins/internal/controlplane"
)

// emulatedVariable makes the test executable a control plane of that minor, because feature gates are per process.
const emulatedVariable = "TIGHTFIT_E2E_SERVE"

func serveEmulated(ctx context.Context, minor, file string) error {
	served, err := controlplane.Start(ctx, controlplane.Options{EmulatedVersion: minor})
	if err != nil {
		return err
	}
	if err = served.WriteKubeconfig(file); err == nil {
		<-ctx.Done()
	}
	_ = served.Stop() // the test has its result by now
	return err
}

// olderCluster makes client and kubeconfig those of an API server that emulates a minor, until the test ends.
func olderCluster(t *testing.T, minor string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "kubeconfig")
	server, log := exec.Command(os.Args[0], file), &bytes.Buffer{}
	server.Env, server.Stderr = append(os.Environ(), emulatedVariable+"="+minor), log
	server.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	must(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Signal(syscall.SIGTERM) // Wait tells if it has ended before
		if err := server.Wait(); err != nil {
			t.Errorf("control plane %s: %v:\n%s", minor, err, log)
		}
	})
	eventually(t, "the control plane is up", func(context.Context) (bool, error) {
		_, err := os.Stat(file)
		return err == nil, nil
	})
	config, err := clientcmd.BuildConfigFromFlags("", file)
	must(t, err)
	config.QPS = -1
	replace(t, &plane, nil)
	replace(t, &kubeconfig, file)
	replace(t, &client, kubernetes.NewForConfigOrDie(config))
}
