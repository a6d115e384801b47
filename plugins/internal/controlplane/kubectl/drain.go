// SPDX-License-Identifier: Apache-2.0

package kubectl

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/kubectl/pkg/drain"
)

// Drainer has the options of `kubectl drain --ignore-daemonsets --timeout TIMEOUT`, which applies to each node,
// except that it retries a refused eviction sooner. Its fields are kubectl's other flags.
func Drainer(ctx context.Context, client kubernetes.Interface, timeout time.Duration) *drain.Helper {
	return &drain.Helper{Ctx: ctx, Client: client, Timeout: timeout, IgnoreAllDaemonSets: true, GracePeriodSeconds: -1,
		EvictErrorRetryDelay: 100 * time.Millisecond, Out: io.Discard, ErrOut: io.Discard}
}

// Drain is one `kubectl drain NODE...`: it cordons all nodes, then drains one after another, and goes on after a
// node that fails. The error names each such node.
func Drain(drainer *drain.Helper, nodes ...string) error {
	for _, name := range nodes {
		node, err := drainer.Client.CoreV1().Nodes().Get(drainer.Ctx, name, metav1.GetOptions{})
		if err == nil {
			err = drain.RunCordonOrUncordon(drainer, node, true)
		}
		if err != nil {
			return fmt.Errorf("cordon %s: %w", name, err)
		}
	}
	var failures []error
	for _, name := range nodes {
		if err := drain.RunNodeDrain(drainer, name); err != nil {
			failures = append(failures, fmt.Errorf("drain %s: %w", name, err))
		}
	}
	return errors.Join(failures...)
}
