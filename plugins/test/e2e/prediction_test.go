// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/differential/decisions/engine"
	"tightfit.dev/plugins/test/differential/decisions/scene"
)

const (
	predictedNodes = 300
	predictedPods  = 2000
)

// inListedOrder makes a scheduler read the existing nodes and pods in the order of the API server's lists
// when it starts. From 1.35 on it streams them by default, and then has them in the order of a Go map.
const inListedOrder = "--feature-gates=WatchListClient=false"

// TestEveryBindingIsPredicted asks the library where pods will go while no scheduler runs, and then lets the
// in-tree one place them. With one thread and a known order its decisions are determined; everything else has
// its default.
func TestEveryBindingIsPredicted(t *testing.T) {
	emptyAfter(t)
	inOrder(t, times(predictedNodes, "node", predictedNode), createNode)
	for _, name := range predictedServices {
		service := &v1.Service{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: v1.ServiceSpec{
			Selector: map[string]string{"app": name}, Ports: []v1.ServicePort{{Port: 80, TargetPort: intstr.FromInt32(8080)}}}}
		if _, err := client.CoreV1().Services(namespace).Create(t.Context(), service, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := client.CoreV1().Services(namespace).Delete(context.WithoutCancel(t.Context()), name, metav1.DeleteOptions{}); err != nil {
				t.Error(err)
			}
		})
	}
	inOrder(t, times(predictedPods, "pod", predictedPod), createPod)
	config := configuration("parallelism: 1")
	predicted := predict(t, dump(t), config)

	start(t, inTree, config, inListedOrder)
	different := 0
	for pod, node := range bindings(t, predictedPods) {
		if predicted[pod] != node {
			if different++; different <= 5 {
				t.Errorf("%s is on %s, predicted %q", pod, node, predicted[pod])
			}
		}
	}
	if different > 0 {
		t.Errorf("%d of %d bindings were not predicted", different, predictedPods)
	}
}

// dump returns the cluster as a user would save it.
func dump(t *testing.T) *scene.Scene {
	t.Helper()
	cluster := &scene.Scene{}
	nodes, err := client.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	cluster.Nodes = pointers(nodes.Items)
	namespaces, err := client.CoreV1().Namespaces().List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	cluster.Namespaces = pointers(namespaces.Items)
	services, err := client.CoreV1().Services("").List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	cluster.Services = pointers(services.Items)
	pods, err := client.CoreV1().Pods("").List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	cluster.Pending = pointers(pods.Items)
	return cluster
}

func pointers[T any](items []T) []*T {
	all := make([]*T, len(items))
	for i := range items {
		all[i] = &items[i]
	}
	return all
}

// predict returns the node that each pod will get, by pod name.
func predict(t *testing.T, cluster *scene.Scene, config string) map[string]string {
	t.Helper()
	cluster.Config = []byte(config)
	library, err := engine.Open(built.Decisions(t))
	if err != nil {
		t.Fatal(err)
	}
	decisions, err := library.Decide(cluster)
	if err != nil {
		t.Fatal(err)
	}
	predicted := map[string]string{}
	for _, d := range decisions {
		if d.Winner == "" {
			t.Fatalf("%s will wait (%s), and when it is tried again is left to chance", d.Pod, d.Message)
		}
		predicted[d.Pod[len(namespace)+1:]] = d.Winner
	}
	return predicted
}

var predictedServices = []string{"web", "db"}

// predictedNode returns a node of one of several kinds: tainted, reserved, large or small, in four zones.
func predictedNode(name string) *v1.Node {
	number := numberIn(name)
	one := node(name, quantities("cpu", []string{"8", "16", "31850m"}[number%3], "memory", []string{"32Gi", "62471904Ki"}[number%2]))
	one.Labels[v1.LabelTopologyZone] = fmt.Sprint("zone-", number%4)
	switch number % 10 {
	case 3:
		one.Spec.Taints = []v1.Taint{{Key: "dedicated", Value: "db", Effect: v1.TaintEffectNoSchedule}}
	case 5:
		one.Spec.Taints = []v1.Taint{{Key: "spot", Effect: v1.TaintEffectPreferNoSchedule}}
	case 7:
		one.Labels["disktype"] = "ssd"
	case 9:
		one.Spec.Unschedulable = number%20 == 9
	}
	return one
}

// predictedPod returns a replica of one of eight apps. There is always a node for it.
func predictedPod(name string) *v1.Pod {
	number := numberIn(name)
	one := pod(name, quantities("cpu", []string{"100m", "250m", "700m"}[number%3], "memory", []string{"200Mi", "1Gi", "1500M", "0"}[number%4]))
	app := []string{"web", "db", "cache", "agent", "batch", "mail", "queue", "search"}[number/7%8]
	one.Labels = map[string]string{"app": app}
	alike := &metav1.LabelSelector{MatchLabels: one.Labels}
	term := func(key string) v1.PodAffinityTerm { return v1.PodAffinityTerm{TopologyKey: key, LabelSelector: alike} }
	switch app {
	case "db":
		one.Spec.Tolerations = []v1.Toleration{{Key: "dedicated", Operator: v1.TolerationOpExists}}
		one.Spec.TopologySpreadConstraints = []v1.TopologySpreadConstraint{{MaxSkew: 2, TopologyKey: v1.LabelTopologyZone,
			WhenUnsatisfiable: v1.DoNotSchedule, LabelSelector: alike, MinDomains: ptr.To[int32](4)}}
	case "cache":
		one.Spec.Affinity = &v1.Affinity{PodAntiAffinity: &v1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []v1.PodAffinityTerm{term(v1.LabelHostname)}}}
	case "agent":
		one.Spec.Containers[0].Ports = []v1.ContainerPort{{ContainerPort: 9100, HostPort: 9100}}
	case "mail":
		one.Spec.Affinity = &v1.Affinity{PodAffinity: &v1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []v1.PodAffinityTerm{term(v1.LabelTopologyZone)}}}
	case "queue":
		one.Spec.Affinity = &v1.Affinity{
			PodAntiAffinity: &v1.PodAntiAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []v1.WeightedPodAffinityTerm{{Weight: 60, PodAffinityTerm: term(v1.LabelHostname)}}},
			NodeAffinity: &v1.NodeAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []v1.PreferredSchedulingTerm{{Weight: 10, Preference: v1.NodeSelectorTerm{
				MatchExpressions: []v1.NodeSelectorRequirement{{Key: "disktype", Operator: v1.NodeSelectorOpIn, Values: []string{"ssd"}}}}}}},
		}
	case "search":
		one.Spec.TopologySpreadConstraints = []v1.TopologySpreadConstraint{{MaxSkew: 1, TopologyKey: v1.LabelHostname, WhenUnsatisfiable: v1.ScheduleAnyway, LabelSelector: alike}}
	}
	return one
}

// numberIn returns the number at the end of a name from times.
func numberIn(name string) (number int) {
	if _, err := fmt.Sscanf(name[len(name)-4:], "%d", &number); err != nil {
		panic(err)
	}
	return number
}
