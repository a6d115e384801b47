// SPDX-License-Identifier: Apache-2.0

package deletioncost

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	fakediscovery "k8s.io/client-go/discovery/fake"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/utils/ptr"
)

// cluster is a scheduler whose informers see only what a test gives them, and an API server that checks the
// resourceVersion of a binding.
type cluster struct {
	fwk.Handle
	t         *testing.T
	client    *fake.Clientset
	factory   informers.SharedInformerFactory
	plugin    *plugin
	queue     fwk.APICacher
	refusal   error
	discovery fakediscovery.FakeDiscovery
	mu        sync.Mutex
	costs     map[string]string // of the bindings that were accepted
}

// ownDiscovery keeps the requests that the plugin makes in the background out of those that the tests count.
// The type of the discovery client differs between the minors.
type ownDiscovery[Client any] struct {
	kubernetes.Interface
	client Client
}

func (o ownDiscovery[Client]) Discovery() Client { return o.client }

func withDiscovery[Client any](rest kubernetes.Interface, client Client) ownDiscovery[Client] {
	return ownDiscovery[Client]{rest, client}
}

func (c *cluster) ClientSet() kubernetes.Interface {
	return withDiscovery(c.client, fake.NewClientset().Discovery())
}

func (c *cluster) SharedInformerFactory() informers.SharedInformerFactory { return c.factory }
func (c *cluster) APICacher() fwk.APICacher                               { return c.queue }

var oldNode, youngNode = newNode("old", "a", 1_790_000_000), newNode("young", "a", 1_790_003_600)

func newCluster(t *testing.T) *cluster {
	t.Helper()
	c := &cluster{t: t, client: fake.NewClientset(), costs: map[string]string{}}
	c.factory = informers.NewSharedInformerFactory(c.client, 0)
	c.client.PrependReactor("create", "pods", func(action clienttesting.Action) (bool, runtime.Object, error) {
		return true, nil, c.accept(action.(clienttesting.CreateAction).GetObject().(*v1.Binding))
	})
	for range 2 { // profiles share the informers
		made, err := New(t.Context(), nil, c)
		c.must(err)
		c.plugin = made.(*plugin)
	}
	// The test asks discovery itself, and so knows when the answer is there.
	c.plugin.karpenter = &karpenterWatch{server: &c.discovery}
	c.discovery.Fake = &clienttesting.Fake{}
	c.must(c.plugin.ledger.nodes.Add(oldNode))
	c.must(c.plugin.ledger.nodes.Add(youngNode))
	return c
}

var podResource = v1.SchemeGroupVersion.WithResource("pods")

func (c *cluster) accept(binding *v1.Binding) error {
	stored, err := c.client.Tracker().Get(podResource, binding.Namespace, binding.Name)
	if err != nil || c.refusal != nil {
		return errors.Join(err, c.refusal)
	}
	if binding.ResourceVersion != "" && binding.ResourceVersion != stored.(*v1.Pod).ResourceVersion {
		return apierrors.NewConflict(podResource.GroupResource(), binding.Name, errors.New("changed"))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.costs[binding.Name] = binding.Annotations[v1.PodDeletionCost]
	return nil
}

func (c *cluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *cluster) add(name string, changes ...func(*v1.Pod)) *v1.Pod {
	c.t.Helper()
	pod := &v1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, UID: types.UID(name), ResourceVersion: "1",
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", UID: "web", Controller: ptr.To(true)}}}}
	for _, change := range changes {
		change(pod)
	}
	c.must(c.client.Tracker().Add(pod))
	c.must(c.plugin.ledger.pods.Add(pod))
	return pod
}

// changeUnseen changes a pod in the API server only.
func (c *cluster) changeUnseen(pod *v1.Pod, change func(*v1.Pod)) {
	c.t.Helper()
	pod = pod.DeepCopy()
	pod.ResourceVersion = "2"
	change(pod)
	c.must(c.client.Tracker().Update(podResource, pod, pod.Namespace))
}

func (c *cluster) wantCost(pod *v1.Pod, node string, want int32) {
	c.t.Helper()
	if status := c.plugin.Bind(c.t.Context(), nil, pod, node); !status.IsSuccess() || c.costs[pod.Name] != strconv.Itoa(int(want)) {
		c.t.Errorf("%s: %v with the cost %q, want %d", pod.Name, status, c.costs[pod.Name], want)
	}
}

func (c *cluster) wantSkipped(pod *v1.Pod, node string) {
	c.t.Helper()
	status := c.plugin.Bind(c.t.Context(), nil, pod, node)
	if _, bound := c.costs[pod.Name]; !status.IsSkip() || bound {
		c.t.Errorf("%s: %v, bound: %t", pod.Name, status, bound)
	}
}

func withCost(cost string) func(*v1.Pod) {
	return func(pod *v1.Pod) { pod.Annotations = map[string]string{v1.PodDeletionCost: cost} }
}

func onNode(name string) func(*v1.Pod) { return func(pod *v1.Pod) { pod.Spec.NodeName = name } }

func TestBindingsCountBeforeTheInformerHasThem(t *testing.T) {
	c := newCluster(t)
	c.wantCost(c.add("a"), "old", on(oldNode).cost)
	c.wantCost(c.add("b"), "young", on(youngNode).cost)
	c.wantCost(c.add("c"), "old", on(youngNode).cost-1)
	if requests := len(c.client.Actions()); requests != 3 {
		t.Errorf("%d requests for 3 pods", requests)
	}
}

func TestOnlyLiveSiblingsCount(t *testing.T) {
	c := newCluster(t)
	c.add("terminating", onNode("old"), func(pod *v1.Pod) { pod.DeletionTimestamp = ptr.To(metav1.Now()) })
	c.add("of-another-set", onNode("old"), func(pod *v1.Pod) { pod.OwnerReferences[0].UID = "api" })
	c.add("on-a-lost-node", onNode("lost"))
	c.add("pending")
	c.add("sibling", onNode("young"), withCost("-1999999000"))
	c.wantCost(c.add("a"), "old", on(oldNode).cost)
	c.wantCost(c.add("b"), "old", -1999999001)
}

func TestCostsOfOthersStay(t *testing.T) {
	c := newCluster(t)
	c.wantSkipped(c.add("from-the-template", withCost("0")), "old")
	late := c.add("late")
	c.changeUnseen(late, withCost("5"))
	c.wantSkipped(late, "old")
	// Another change does not keep a pod from its cost.
	changed := c.add("changed")
	c.changeUnseen(changed, func(*v1.Pod) {})
	c.wantCost(changed, "old", on(oldNode).cost)
}

func TestOtherPodsAreLeftAlone(t *testing.T) {
	c := newCluster(t)
	c.wantSkipped(c.add("bare", func(pod *v1.Pod) { pod.OwnerReferences = nil }), "old")
	c.wantSkipped(c.add("stateful", func(pod *v1.Pod) { pod.OwnerReferences[0].Kind = "StatefulSet" }), "old")
	c.wantSkipped(c.add("resized", onNode("old")), "old")
	if requests := c.client.Actions(); len(requests) > 0 {
		t.Errorf("requests: %v", requests)
	}
}

func TestOffWithKarpenter(t *testing.T) {
	c := newCluster(t)
	node := newNode("elsewhere", "a", 0)
	node.Labels[nodePoolLabel] = "default"
	c.must(c.plugin.ledger.nodes.Add(node))
	c.wantSkipped(c.add("a"), "old")
	c.must(c.plugin.ledger.nodes.Delete(node))
	c.wantCost(c.add("b"), "old", on(oldNode).cost)
}

func TestOffWhileKarpenterHasNoNode(t *testing.T) {
	c := newCluster(t)
	c.discovery.Resources = []*metav1.APIResourceList{{GroupVersion: karpenterAPI}}
	c.plugin.karpenter.refresh(t.Context())
	c.wantSkipped(c.add("a"), "old")

	c.discovery.Resources = nil
	failure := errors.New("no answer")
	c.discovery.PrependReactor("get", "resource", func(clienttesting.Action) (bool, runtime.Object, error) {
		return failure != nil, nil, failure
	})
	if c.plugin.karpenter.refresh(t.Context()) {
		t.Error("a failure counts as an answer")
	}
	c.wantSkipped(c.add("b"), "old")

	failure = nil
	c.plugin.karpenter.refresh(t.Context())
	c.wantCost(c.add("c"), "old", on(oldNode).cost)
}

func TestWatchFindsThatKarpenterIsAbsent(t *testing.T) {
	watch := watchKarpenter(t.Context(), fake.NewClientset().Discovery())
	err := wait.PollUntilContextTimeout(t.Context(), time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		return !watch.installed.Load(), nil
	})
	if err != nil {
		t.Error("Karpenter still counts as installed")
	}
}

func TestFailuresLeaveThePodToTheNextPlugin(t *testing.T) {
	c := newCluster(t)
	c.wantSkipped(c.add("a"), "unknown")
	unseen := c.add("b")
	c.must(c.plugin.ledger.pods.Delete(unseen))
	c.wantSkipped(unseen, "old")
	c.refusal = errors.New("a webhook denies the annotation")
	c.wantSkipped(c.add("c"), "old")
	c.refusal = nil
	c.wantCost(c.add("d"), "old", on(oldNode).cost) // c is not taken to be there
}

func TestMemoryFollowsTheBindingsInFlight(t *testing.T) {
	c := newCluster(t)
	for i := range 100 {
		pod := c.add(fmt.Sprint(i), func(pod *v1.Pod) { pod.OwnerReferences[0].UID = pod.UID })
		c.wantCost(pod, "old", on(oldNode).cost)
		if seen := pod.DeepCopy(); i%2 == 0 {
			seen.Spec.NodeName = "old"
			c.must(c.plugin.ledger.pods.Update(seen))
		} else {
			c.must(c.plugin.ledger.pods.Delete(seen))
		}
	}
	if kept := len(c.plugin.ledger.binding); kept != 1 {
		t.Errorf("%d bindings are kept, want the last one", kept)
	}
}

type queue struct {
	fwk.APICacher
	accept func(*v1.Binding) error
}

func (q queue) BindPod(binding *v1.Binding) (<-chan error, error) {
	done := make(chan error, 1)
	done <- q.accept(binding)
	return done, nil
}

func (queue) WaitOnFinish(_ context.Context, done <-chan error) error { return <-done }

func TestAsyncAPICalls(t *testing.T) {
	c := newCluster(t)
	c.queue = queue{accept: c.accept}
	c.wantCost(c.add("a"), "old", on(oldNode).cost)
	c.refusal = errors.New("refused")
	c.wantSkipped(c.add("b"), "old")
	if requests := c.client.Actions(); len(requests) > 0 {
		t.Errorf("requests past the queue: %v", requests)
	}
}
