// SPDX-License-Identifier: Apache-2.0

package services

import (
	"fmt"
	"math/rand/v2"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/informers"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/helper"
)

// While Services come, change and go, each pod gets the default selector that upstream finds among all of them.
func TestDefaultSelectorIsUpstreams(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	informer := informers.NewSharedInformerFactory(nil, 0).Core().V1().Services()
	NewIndex(informer)
	index := NewIndex(informer) // as a second profile does
	store := informer.Informer().GetStore()
	some := func(count int) map[string]string {
		all := map[string]string{}
		for range count {
			all[[]string{"app", "name", "tier", "a", "app.kubernetes.io/instance"}[random.IntN(5)]] = []string{"", "x", "y", "z"}[random.IntN(4)]
		}
		return all
	}
	meta := func() metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: fmt.Sprint("team-", random.IntN(2)), Name: fmt.Sprint("name-", random.IntN(12))}
	}
	selected := 0
	for range 5000 {
		change := store.Update
		if random.IntN(4) == 0 {
			change = store.Delete
		}
		if err := change(&v1.Service{ObjectMeta: meta(), Spec: v1.ServiceSpec{Selector: some(random.IntN(4))}}); err != nil {
			t.Fatal(err)
		}
		pod := &v1.Pod{ObjectMeta: meta()}
		pod.Labels = some(random.IntN(8))
		want := helper.DefaultSelector(pod, informer.Lister(), nil, nil, nil)
		if got := helper.DefaultSelector(pod, index.For(pod), nil, nil, nil); got.String() != want.String() {
			t.Fatalf("labels %v: got %q, want %q", pod.Labels, got, want)
		}
		listed, err := index.For(pod).Services(pod.Namespace).List(labels.Everything())
		if err != nil || (len(listed) == 0) != want.Empty() {
			t.Fatalf("labels %v: %d Services are listed for the selector %q: %v", pod.Labels, len(listed), want, err)
		}
		selected += min(len(listed), 1)
	}
	if selected < 1000 {
		t.Errorf("only %d pods had a Service", selected)
	}
}
