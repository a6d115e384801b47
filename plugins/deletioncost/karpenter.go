// SPDX-License-Identifier: Apache-2.0

package deletioncost

import (
	"context"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/discovery"
	"k8s.io/klog/v2"
)

const (
	karpenterAPI     = "karpenter.sh/v1"
	discoverInterval = time.Minute
)

// karpenterWatch knows whether the API server serves Karpenter's resources. It asks discovery, which every client may
// read, so the scheduler needs no further permission. It is safe for concurrent use.
type karpenterWatch struct {
	server    discovery.ServerResourcesInterface
	installed atomic.Bool
}

// watchKarpenter returns at once, and asks until the context ends. Karpenter counts as installed until the API server
// has answered: a cost that is missing does less harm than one that keeps Karpenter's nodes alive.
func watchKarpenter(ctx context.Context, server discovery.ServerResourcesInterface) *karpenterWatch {
	watch := &karpenterWatch{server: server}
	watch.installed.Store(true)
	go func() {
		for {
			pause := discoverInterval
			if !watch.refresh(ctx) {
				pause = time.Second
			}
			select {
			case <-ctx.Done():
				return
			case <-time.After(pause):
			}
		}
	}()
	return watch
}

// refresh returns whether the API server has answered. Otherwise the last answer stands.
func (w *karpenterWatch) refresh(ctx context.Context) bool {
	_, err := w.server.ServerResourcesForGroupVersion(karpenterAPI)
	if err != nil && !apierrors.IsNotFound(err) {
		klog.FromContext(ctx).V(2).Info("Cannot tell whether Karpenter is installed", "plugin", Name, "err", err)
		return false
	}
	w.installed.Store(err == nil)
	return true
}
