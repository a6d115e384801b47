// SPDX-License-Identifier: Apache-2.0

// Package controlplane runs etcd and kube-apiserver inside this process, for the demo and the
// end-to-end tests.
//
// The API server listens on a random port of 127.0.0.1 and accepts only client certificates; etcd listens on
// a Unix socket that other users cannot reach. Clients create the nodes, and a bound pod stays Pending, unless
// package controllers runs the workload controllers and a stand-in kubelet. All files are in one temporary folder,
// which Stop removes. If a process is killed, the next Start removes its folder.
//
// The API server's etcd client logs to stderr by itself, for example about calls that are interrupted at the
// end. To avoid this, set the environment variable ETCD_CLIENT_DEBUG=error before the process starts.
package controlplane

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"go.etcd.io/etcd/server/v3/embed"
	"k8s.io/client-go/rest"

	"tightfit.dev/plugins/internal/tempdir"
)

// How many requests per second the clients of RestConfig may send. This is far more than one machine can
// answer, so that no client waits for its own limit.
const clientQPS = 5000

// Options of Start. The zero value is right for tests.
type Options struct {
	// Log receives what the API server logs through klog. If it is nil, the log is dropped, except when klog
	// ends the process. klog has one sink for the whole process, so Start redirects everything else that logs
	// through it as well.
	Log io.Writer
	// Bindings is a file to which the API server appends one audit event, a line of JSON, for each
	// request to bind a pod that it has answered; "" for none.
	Bindings string
	// Priorities turns the admission plugin Priority on: pods get their priority from their PriorityClass, and
	// must not set another one.
	Priorities bool
	// ExtendedResourceToleration turns that admission plugin on, as EKS and GKE do.
	ExtendedResourceToleration bool
	// EmulatedVersion, such as "1.34", makes the API server behave as that older minor. It changes the feature
	// gates of the whole process for good, so such a control plane needs a process of its own.
	EmulatedVersion string
	// Flags are more flags of the API server.
	Flags []string
}

// ControlPlane is a running etcd and API server. Its methods may be called from any goroutine.
type ControlPlane struct {
	dir       *tempdir.Dir
	options   Options
	etcd      *embed.Etcd
	mu        sync.Mutex // guards apiserver, which RestartAPIServer replaces
	apiserver *apiServer
	url       string
	admin     identity
	stopOnce  sync.Once
	stopErr   error
}

// Start runs a control plane and returns once it answers and the namespace "default" exists.
//
// When ctx ends, the control plane stops as with Stop. A program that is about to end must still call Stop,
// which waits until the temporary folder is removed. If Start fails, nothing is left behind. One process can
// run several, one after another or side by side.
func Start(ctx context.Context, options Options) (_ *ControlPlane, err error) {
	redirectKlog(options.Log)
	dir, err := tempdir.Make("tightfit-cp-")
	if err != nil {
		return nil, fmt.Errorf("control plane: %w", err)
	}
	c := &ControlPlane{dir: dir, options: options}
	defer func() {
		if err != nil {
			err = fmt.Errorf("control plane: %w", errors.Join(err, c.Stop()))
		}
	}()
	if c.etcd, err = StartEtcd(ctx, dir.Path); err != nil {
		return nil, err
	}
	credentials, err := newCredentials(dir.Path)
	if err != nil {
		return nil, err
	}
	c.admin = credentials.admin
	if err = c.serve(ctx, "127.0.0.1:0"); err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { _ = c.Stop() })
	return c, nil
}

// RestConfig is a new client configuration for a cluster administrator, with a very high rate limit.
func (c *ControlPlane) RestConfig() *rest.Config {
	return &rest.Config{
		Host:  c.url,
		QPS:   clientQPS,
		Burst: clientQPS,
		TLSClientConfig: rest.TLSClientConfig{
			CAData:   c.admin.ca,
			CertData: c.admin.cert,
			KeyData:  c.admin.key,
		},
	}
}

// Stop ends the API server and etcd, removes their data, and waits until this is done, even if another call
// or the end of Start's context has begun it. Further calls return the result of the first one.
func (c *ControlPlane) Stop() error {
	c.stopOnce.Do(func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.apiserver != nil {
			c.stopErr = c.apiserver.stop()
		}
		if c.etcd != nil {
			c.etcd.Close()
		}
		c.stopErr = errors.Join(c.stopErr, c.dir.Remove())
	})
	return c.stopErr
}
