// SPDX-License-Identifier: Apache-2.0

package native

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	st "k8s.io/kubernetes/pkg/scheduler/testing"
	"sigs.k8s.io/yaml"

	"tightfit.dev/plugins/test/differential/counter"
	"tightfit.dev/plugins/test/differential/decisions/decision"
	simulator "tightfit.dev/plugins/test/differential/decisions/engine"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/tightfit"
)

// The plugin runs in upstream's scheduler with our policies. The simulator must give every node the same scores, and so
// must the native cycle, while pods and nodes come and go.
func TestReplicaLimitsAgreeEverywhere(t *testing.T) {
	const wanted, limited = 10_000, "decisions in which the limits change a score"
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	upstream.Set(t, false)
	simulated, err := simulator.Open("../../../../build/release/libdecisions.so")
	must(err)
	seen := counter.Counter{}
	for seed := *seedFlag; seen[limited] < wanted; seed++ {
		if seen["decisions"] > 10*wanted {
			t.Fatalf("the limits change too few scores\n%s", seen)
		}
		random := rand.New(rand.NewPCG(seed, 0))
		s := sceneWithReplicas(random)
		text, err := os.ReadFile("../../../../configs/policies/" + pick(random, "pack-gpus", "pack-gpus-spread-cpu", "best-fit") + ".yaml")
		must(err)
		s.Config, err = yaml.YAMLToJSON([]byte(strings.Replace(string(text), "maxPercent: 50", "maxPercent: "+pick(random, "50", "50", "34", "1"), 1)))
		must(err)

		byPlugin, err := upstream.Decide(s)
		must(err)
		upstream.Replacement{InTree: "NodeResourcesFit", Name: tightfit.Name}.Restore(byPlugin.Decisions)
		bySimulator, err := simulated.Decide(s)
		must(err)
		for i, want := range byPlugin.Decisions {
			if difference := decision.Difference(bySimulator[i], want); difference != "" {
				t.Fatalf("-tightfit.seed=%d: the simulator's decision %d: %s", seed, i, difference)
			}
			if slices.ContainsFunc(bySimulator[i].Scores, func(s decision.Scores) bool { return s.Plugin == "NodeResourcesFit" && !slices.Equal(s.Raw, s.Norm) }) {
				seen[limited]++
			}
		}

		live, err := upstream.Open(s)
		must(err)
		before := seen["decisions"]
		err = compareProfile(live, live.Profiles[0], s.Nodes, random, seen)
		live.Close()
		if err != nil || seen["decisions"]-before != len(s.Pending) {
			t.Fatalf("-tightfit.seed=%d: the native cycle: %v\n%s", seed, err, seen)
		}
	}
	t.Logf("0 differences\n%s", seen)
}

func pick[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }

func sceneWithReplicas(random *rand.Rand) *scene.Scene {
	const model = "nvidia.com/gpu.product"
	s := &scene.Scene{}
	devices := []v1.ResourceName{"", "nvidia.com/gpu", "nvidia.com/mig-1g.10gb", "amd.com/gpu", "nvidia.com/gpu.shared"}[:1+random.IntN(5)]
	zones := random.IntN(5)
	for i := range pick(random, 3, 8, 12, 20, 40) {
		name := fmt.Sprint("node-", i)
		has := map[v1.ResourceName]string{"cpu": fmt.Sprint(16 + random.IntN(100)), "memory": pick(random, "64Gi", "256Gi"), "pods": "110"}
		node := st.MakeNode().Name(name).Label(v1.LabelHostname, pick(random, name, name, name, "localhost"))
		if device := pick(random, devices...); device != "" {
			has[device] = pick(random, "4", "8", "14", "56")
			node.Label(model, pick(random, "a", "b"))
		}
		if zone := random.IntN(zones + 1); zone > 0 {
			node.Label(v1.LabelTopologyZone, fmt.Sprint(zone))
		}
		s.Nodes = append(s.Nodes, node.Capacity(has).Obj())
	}
	var templates []*v1.Pod
	for i := range 20 {
		meta := metav1.ObjectMeta{Name: fmt.Sprint("app-", i/2), Namespace: fmt.Sprint("team-", i%2)}
		selector := &metav1.LabelSelector{MatchLabels: map[string]string{"app": meta.Name}}
		limits := map[v1.ResourceName]string{"cpu": pick(random, "500m", "2", "4"), "memory": pick(random, "1Gi", "6Gi")}
		pod := st.MakePod().Namespace(meta.Namespace).Labels(selector.MatchLabels)
		if device := pick(random, devices...); device != "" {
			limits[device] = "1"
			pod.NodeSelector(pick(random, nil, nil, map[string]string{model: "a"}))
		}
		switch kind := pick(random, "ReplicaSet", "ReplicaSet", "ReplicaSet", "StatefulSet", "Service", "none"); kind {
		case "ReplicaSet":
			s.ReplicaSets = append(s.ReplicaSets, &appsv1.ReplicaSet{ObjectMeta: meta, Spec: appsv1.ReplicaSetSpec{Selector: selector}})
			pod.OwnerReference(meta.Name, appsv1.SchemeGroupVersion.WithKind(kind)).OwnerReferences[0].UID = "owner"
		case "StatefulSet":
			s.StatefulSets = append(s.StatefulSets, &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{Selector: selector}})
			pod.OwnerReference(meta.Name, appsv1.SchemeGroupVersion.WithKind(kind)).OwnerReferences[0].UID = "owner"
		case "Service":
			s.Services = append(s.Services, &v1.Service{ObjectMeta: meta, Spec: v1.ServiceSpec{Selector: selector.MatchLabels}})
		}
		if random.IntN(10) == 0 {
			pod.SpreadConstraint(1, v1.LabelTopologyZone, v1.ScheduleAnyway, selector, nil, nil, nil, nil)
		}
		templates = append(templates, pod.Res(limits).Obj())
	}
	for i := range 100 {
		name := fmt.Sprint("pod-", i)
		pod := (&st.PodWrapper{Pod: *pick(random, templates...).DeepCopy()}).Name(name).UID(name)
		if i >= 30 {
			s.Pending = append(s.Pending, pod.Obj())
			continue
		}
		if random.IntN(8) == 0 {
			pod.Terminating()
		}
		s.Pods = append(s.Pods, pod.Node(pick(random, s.Nodes...).Name).Obj())
	}
	return s
}
