// SPDX-License-Identifier: Apache-2.0

package hook

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/kubernetes/pkg/scheduler"
)

// NodesFirst returns a transport that calls await before it creates a pod, if it has changed a node since the last
// pod. Many cases assume that the scheduler sees nodes and pods in the order of the requests. Each kind has its own
// watch, so a busy machine breaks that order.
func NodesFirst(next http.RoundTripper, await func()) http.RoundTripper {
	return &nodesFirst{next: next, await: await}
}

type nodesFirst struct {
	next    http.RoundTripper
	await   func()
	changed atomic.Bool
}

func (n *nodesFirst) RoundTrip(request *http.Request) (*http.Response, error) {
	switch path := request.URL.Path; {
	case request.Method != http.MethodGet && strings.HasPrefix(path, "/api/v1/nodes"):
		defer n.changed.Store(true)
	case request.Method == http.MethodPost && strings.HasSuffix(path, "/pods") && n.changed.Swap(false):
		n.await()
	}
	return n.next.RoundTrip(request)
}

// AwaitNodes returns when the scheduler's cache has the latest version of every node. It returns at once if the
// scheduler does not watch nodes. After an error or a timeout, the case's own checks decide.
func AwaitNodes(ctx context.Context, client kubernetes.Interface, factory informers.SharedInformerFactory, sched *scheduler.Scheduler) {
	if ctx == nil || sched == nil || !factory.Core().V1().Nodes().Informer().HasSynced() {
		return
	}
	_ = wait.PollUntilContextTimeout(ctx, 5*time.Millisecond, 10*time.Second, true, func(ctx context.Context) (bool, error) {
		nodes, err := client.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
		if err != nil {
			return false, err
		}
		cached := sched.Cache.Dump().Nodes
		return !slices.ContainsFunc(nodes.Items, func(node v1.Node) bool {
			known := cached[node.Name].Node()
			return known == nil || known.ResourceVersion != node.ResourceVersion
		}), nil
	})
}
