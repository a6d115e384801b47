// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	autoscaling "k8s.io/api/autoscaling/v2"
	coordination "k8s.io/api/coordination/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
)

func TestProofThatBuiltinIsOff(t *testing.T) {
	const off = "--controllers=*,-horizontal-pod-autoscaler-controller"
	type flags map[string]string // by node
	for name, c := range map[string]struct {
		pods   flags
		leader string
		want   bool
	}{
		"managed control plane": {nil, "a", false},
		"default":               {flags{"a": ""}, "a", false},
		"kubeadm":               {flags{"a": "--controllers=*,bootstrapsigner,tokencleaner"}, "a", false},
		"off":                   {flags{"a": off, "b": off}, "b", true},
		"old name":              {flags{"a": "--controllers *,-horizontalpodautoscaling"}, "a", true},
		"repeated flag":         {flags{"a": "--controllers=*,tokencleaner " + off}, "a", true},
		"not listed":            {flags{"a": "--controllers=deployment"}, "a", true},
		"enabled first":         {flags{"a": "--controllers=horizontalpodautoscaling " + off}, "a", false},
		"variable":              {flags{"a": "--controllers=$(LIST)"}, "a", false},
		"standby has it on":     {flags{"a": off, "b": ""}, "a", false},
		"leader has no pod":     {flags{"a1": off}, "a", false},
		"node has a domain":     {flags{"a.internal": off}, "a", true},
		"no leader":             {flags{"a": off}, "", false},
	} {
		holder := c.leader + "_1234"
		objects := []runtime.Object{&coordination.Lease{
			ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: builtinManager},
			Spec:       coordination.LeaseSpec{HolderIdentity: &holder},
		}}
		for node, words := range c.pods {
			objects = append(objects, &v1.Pod{
				ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: builtinManager + "-" + node, Labels: map[string]string{"component": builtinManager}},
				Spec:       v1.PodSpec{NodeName: node, Containers: []v1.Container{{Command: strings.Fields(builtinManager + " " + words)}}},
				Status:     v1.PodStatus{Phase: v1.PodRunning},
			})
		}
		detector := builtinDetector{client: fake.NewClientset(objects...)}
		if err := detector.proveOff(t.Context()); (err == nil) != c.want {
			t.Errorf("%s: %v, expected proof: %v", name, err, c.want)
		}
	}
}

// The built-in controller samples at other moments, so it may have seen a peak that we have not.
func TestTakeoverFromBuiltinHoldsOneWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const name = "web-0000"
		w := steady(1) // its metric asks for fewer than its 10 replicas
		syncer := w.syncer(t.Context())
		space := w.stored[name].Namespace
		syncer.Known(space, name)
		defer syncer.Drop(space, name)
		replicasAfter := func(span time.Duration, withheld string) int32 {
			syncer.Withhold = func(*autoscaling.HorizontalPodAutoscaler) string { return withheld }
			for range span / period {
				if err := syncer.Sync(t.Context(), w.stored[name]); err != nil {
					t.Fatal(err)
				}
				time.Sleep(period)
			}
			return w.workloads[name].replicas
		}
		replicasAfter(2*window, withheldOther)
		if got := replicasAfter(window, ""); got != 10 {
			t.Errorf("%d replicas within the window", got)
		}
		if got := replicasAfter(2*period, ""); got >= 10 {
			t.Errorf("%d replicas after the window", got)
		}
	})
}
