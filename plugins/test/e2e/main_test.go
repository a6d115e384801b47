// SPDX-License-Identifier: Apache-2.0

// Package e2e runs schedulers, as the executables that users run, against a real API server.
//
// Most tests share one control plane and leave it without nodes and pods. They wait for what the
// schedulers report, never for time to pass.
//
// The directive tightfit:e2e-short or tightfit:e2e-long puts a test into that step of tests/run.sh. The other tests
// belong to the step e2e. Each program and each way of scheduling has a test in e2e-short.
package e2e

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"testing"

	"k8s.io/client-go/kubernetes"

	"tightfit.dev/plugins/internal/capi/handletest"
	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/tempdir"
)

var (
	plane      *controlplane.ControlPlane
	client     *kubernetes.Clientset
	kubeconfig string
	// bindingLog is the file with an audit event for every request to bind a pod.
	bindingLog string
	// ours and inTree are the two executables.
	ours, inTree string
)

func TestMain(m *testing.M) {
	if flag.Parse(); testing.Short() {
		fmt.Println("skipped: with -short, no control plane is started")
		return
	}
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	handletest.Exit(code, 0)
}

func run(m *testing.M) (int, error) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if minor := os.Getenv(emulatedVariable); minor != "" {
		return 0, serveEmulated(ctx, minor, os.Args[1])
	}
	temp, err := tempdir.Make("tightfit-e2e-")
	if err != nil {
		return 1, err
	}
	defer temp.Remove()
	dir := temp.Path
	// The tests' own temporary folders go there, too, so that an interrupt leaves nothing behind.
	if err := os.Setenv("TMPDIR", dir); err != nil {
		return 1, err
	}
	if err := build(ctx, dir); err != nil {
		return 1, err
	}
	bindingLog = filepath.Join(dir, "bindings.json")
	if plane, err = controlplane.Start(ctx, controlplane.Options{Bindings: bindingLog}); err != nil {
		return 1, err
	}
	defer plane.Stop()
	kubeconfig = filepath.Join(dir, "kubeconfig")
	if err := plane.WriteKubeconfig(kubeconfig); err != nil {
		return 1, err
	}
	if client, err = kubernetes.NewForConfig(plane.RestConfig()); err != nil {
		return 1, err
	}
	done := make(chan int, 1)
	go func() { done <- m.Run() }()
	select {
	case code := <-done:
		return code, nil
	case <-ctx.Done():
		return 1, fmt.Errorf("interrupted")
	}
}
