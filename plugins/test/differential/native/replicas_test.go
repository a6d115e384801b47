// SPDX-License-Identifier: Apache-2.0

package native

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	configv1 "k8s.io/kube-scheduler/config/v1"
	st "k8s.io/kubernetes/pkg/scheduler/testing"
	"sigs.k8s.io/yaml"

	"tightfit.dev/plugins/dropin"
	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/policies"
	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/differential/counter"
	"tightfit.dev/plugins/test/differential/decisions/decision"
	simulator "tightfit.dev/plugins/test/differential/decisions/engine"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/long"
	"tightfit.dev/plugins/tightfit"
)

func TestReplicaLimitsAgreeEverywhere(t *testing.T) {
	long.Test(t)
	agreeEverywhere(t, sceneWithReplicas, func(random *rand.Rand, policy string) string {
		text, err := os.ReadFile("../../../../configs/policies/former/" + policy + "-0.3.yaml")
		if err != nil {
			t.Fatal(err)
		}
		return strings.Replace(string(text), "maxPercent: 50", "maxPercent: "+pick(random, "50", "50", "34", "1"), 1)
	})
}

func TestReplicaRuleAgreesEverywhere(t *testing.T) {
	long.Test(t)
	seen := agreeEverywhere(t, sceneWithReplicas, func(random *rand.Rand, policy string) string {
		plugins := pick(random, "", "", "", "", "score: {disabled: [{name: TightFitReplicas}]}",
			"score: {enabled: [{name: TightFitReplicas, weight: 7}]}", "multiPoint: {enabled: [{name: TightFit, weight: 30}]}")
		args := pick(random, "", "", "", "", "ignoreAbsentResources: false", "protectReplicas: false, replicaLimits: [{topologyKey: kubernetes.io/hostname, maxPercent: 50}]")
		return fmt.Sprintf("apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles: [{plugins: {%s}, pluginConfig: "+
			"[{name: TightFit, args: {apiVersion: tightfit.dev/v1alpha1, kind: TightFitArgs, policy: %s, %s}}]}]", plugins, policy, args)
	})
	if seen[changedBy+tightfit.ReplicasName] < 2_000 {
		t.Errorf("the second plugin changes too few scores\n%s", seen)
	}
}

const changedBy = "decisions in which other nodes change a score of "

// asRun is the configuration that dropin.WithTightFit makes of the written one. That call would change the whole process.
func asRun(written []byte) ([]byte, error) {
	var config configv1.KubeSchedulerConfiguration
	if err := errors.Join(json.Unmarshal(written, &config), policies.Expand(&config)); err != nil {
		return nil, err
	}
	config.Profiles[0] = *dropin.RewriteReplicas(&config.Profiles[0])
	return json.Marshal(config)
}

// agreeEverywhere runs the plugins in upstream's scheduler. The simulator must give every node the same scores, and so
// must the native cycle, while pods and nodes come and go.
func agreeEverywhere(t *testing.T, draw func(*rand.Rand) *scene.Scene, configure func(random *rand.Rand, policy string) string) counter.Counter {
	const wanted, limited = 10_000, changedBy + "NodeResourcesFit"
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	upstream.Set(t, false)
	simulated, err := simulator.Open(built.Decisions(t))
	must(err)
	seen := counter.Counter{}
	for seed := *seedFlag; seen[limited] < wanted; seed++ {
		if seen["decisions"] > 10*wanted {
			t.Fatalf("the limits change too few scores\n%s", seen)
		}
		random := rand.New(rand.NewPCG(seed, 0))
		s := draw(random)
		s.Config, err = yaml.YAMLToJSON([]byte(configure(random, pick(random, "pack-gpus", "pack-gpus-spread-cpu", "best-fit"))))
		must(err)
		bySimulator, err := simulated.Decide(s)
		must(err)
		s.Config, err = asRun(s.Config)
		must(err)

		byPlugin, err := upstream.Decide(s)
		must(err)
		upstream.Replacement{InTree: "NodeResourcesFit", Name: tightfit.Name}.Restore(byPlugin.Decisions)
		for i, want := range byPlugin.Decisions {
			if difference := decision.Difference(bySimulator[i], want); difference != "" {
				t.Fatalf("-tightfit.seed=%d: the simulator's decision %d: %s", seed, i, difference)
			}
			for _, scores := range bySimulator[i].Scores {
				if !slices.Equal(scores.Raw, scores.Norm) {
					seen[changedBy+scores.Plugin]++
				}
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
	return seen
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
		if random.IntN(4) == 0 {
			node.Taints([]v1.Taint{{Key: "special", Effect: pick(random, v1.TaintEffectPreferNoSchedule, v1.TaintEffectNoSchedule)}})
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
		switch kind := pick(random, "ReplicaSet", "ReplicaSet", "ReplicaSet", "StatefulSet", "Service", "Service", "none"); kind {
		case "ReplicaSet":
			s.ReplicaSets = append(s.ReplicaSets, &appsv1.ReplicaSet{ObjectMeta: meta, Spec: appsv1.ReplicaSetSpec{Selector: selector}})
			pod.OwnerReference(meta.Name, appsv1.SchemeGroupVersion.WithKind(kind)).OwnerReferences[0].UID = "owner"
		case "StatefulSet":
			s.StatefulSets = append(s.StatefulSets, &appsv1.StatefulSet{ObjectMeta: meta, Spec: appsv1.StatefulSetSpec{Selector: selector}})
			pod.OwnerReference(meta.Name, appsv1.SchemeGroupVersion.WithKind(kind)).OwnerReferences[0].UID = "owner"
		case "Service":
			s.Services = append(s.Services, &v1.Service{ObjectMeta: meta, Spec: v1.ServiceSpec{Selector: selector.MatchLabels}})
			if owner := pick(random, "", "", "Cluster", "PD", "RayCluster", "EtcdCluster", "PyTorchJob", "DaemonSet", "Service"); owner != "" {
				pod.OwnerReference(meta.Name, v1.SchemeGroupVersion.WithKind(owner)).OwnerReferences[0].UID = "owner"
			}
		}
		addTraits(random, pod, selector)
		if random.IntN(10) == 0 {
			pod.SpreadConstraint(1, v1.LabelTopologyZone, v1.ScheduleAnyway, selector, nil, nil, nil, nil)
		}
		templates = append(templates, pod.Res(limits).Obj())
	}
	for i := range 100 {
		name := fmt.Sprint("pod-", i)
		pod := (&st.PodWrapper{Pod: *pick(random, templates...).DeepCopy()}).Name(name).UID(name)
		switch hash := pick(random, "a1", "a1", "b2"); {
		case fitargs.OwnerKind(&pod.Pod) == "PD":
			pod.OwnerReferences[0].Name = name
		case fitargs.OwnerKind(&pod.Pod) == "ReplicaSet" && pod.Obj().Namespace == "team-0":
			pod.Label(appsv1.DefaultDeploymentUniqueLabelKey, hash).OwnerReferences[0].Name += "-" + hash
		}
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

// addTraits gives the pod some of the fields that the replica rule reads.
func addTraits(random *rand.Rand, pod *st.PodWrapper, own *metav1.LabelSelector) {
	terms := func() []v1.WeightedPodAffinityTerm {
		return []v1.WeightedPodAffinityTerm{{Weight: 1, PodAffinityTerm: v1.PodAffinityTerm{
			LabelSelector: pick(random, own, own, own, &metav1.LabelSelector{MatchLabels: map[string]string{"app": "app-0"}}),
			Namespaces:    pick(random, nil, nil, []string{pod.Obj().Namespace}, []string{"team-0", "team-1"}),
			TopologyKey:   pick(random, v1.LabelHostname, v1.LabelHostname, v1.LabelHostname, v1.LabelTopologyZone, "rack")}}}
	}
	affinity := &v1.Affinity{}
	pod.Spec.Affinity = affinity
	if random.IntN(2) == 0 {
		affinity.PodAntiAffinity = &v1.PodAntiAffinity{PreferredDuringSchedulingIgnoredDuringExecution: terms()}
	}
	switch random.IntN(14) {
	case 0:
		affinity.PodAffinity = &v1.PodAffinity{PreferredDuringSchedulingIgnoredDuringExecution: terms()}
	case 1:
		affinity.NodeAffinity = &v1.NodeAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []v1.PreferredSchedulingTerm{{Weight: 1,
			Preference: v1.NodeSelectorTerm{MatchExpressions: []v1.NodeSelectorRequirement{{Key: v1.LabelTopologyZone, Operator: v1.NodeSelectorOpExists}}}}}}
	case 2:
		pod.SpreadConstraint(1, v1.LabelHostname, v1.ScheduleAnyway, own, nil, nil, nil, nil)
	case 3:
		pod.Spec.RestartPolicy = pick(random, v1.RestartPolicyNever, v1.RestartPolicyOnFailure)
	case 4:
		pod.Annotation("leaderworkerset.sigs.k8s.io/size", pick(random, "1", "4"))
	case 5, 6:
		pod.Toleration("special")
	case 7, 8, 9:
		pod.Label("ray.io/serve", "true")
	}
}
