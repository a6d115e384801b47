// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"fmt"
	"math/rand/v2"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/interpodaffinity"
	st "k8s.io/kubernetes/pkg/scheduler/testing"
)

func podWithTerms(random *rand.Rand, node string) *v1.Pod {
	terms := func(count int) (made []v1.PodAffinityTerm) {
		for range count {
			made = append(made, v1.PodAffinityTerm{
				TopologyKey:       []string{v1.LabelHostname, v1.LabelTopologyZone}[random.IntN(4)/3],
				LabelSelector:     &metav1.LabelSelector{MatchLabels: map[string]string{"app": fmt.Sprint(random.IntN(3))}},
				NamespaceSelector: []*metav1.LabelSelector{nil, nil, {}, {MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "a", Operator: "DoesNotExist"}}}}[random.IntN(4)]})
		}
		return made
	}
	name := fmt.Sprint(random.Uint64())
	pod := st.MakePod().Name(name).UID(name).Namespace(fmt.Sprint(random.IntN(2))).Label("app", fmt.Sprint(random.IntN(3))).Node(node).Obj()
	pod.Spec.Affinity = &v1.Affinity{
		PodAffinity:     &v1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms(random.IntN(4) / 3)},
		PodAntiAffinity: &v1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms(random.IntN(3))}}
	return pod
}

// Filter gives the in-tree plugin's status, also while preemption removes pods from a node and adds others.
func TestHostnameTermsEqualUpstream(t *testing.T) {
	answers := map[string]int{} // while Filter checked the hostname itself
	for seed := range uint64(600) {
		random := rand.New(rand.NewPCG(seed, 0))
		var nodes []*v1.Node
		var pods []*v1.Pod
		hosts := 6 - random.IntN(5)/4
		for i := range 6 {
			nodes = append(nodes, st.MakeNode().Name(fmt.Sprint(i)).Label(v1.LabelHostname, fmt.Sprint(i%hosts)).Label(v1.LabelTopologyZone, fmt.Sprint(i/2)).Obj())
			pods = append(pods, podWithTerms(random, fmt.Sprint(i)), podWithTerms(random, fmt.Sprint(i)))
		}
		handle, infos := newHandle(t, pods, nodes)
		ours, _ := newAffinity(t.Context(), nil, handle, plfeature.Features{})
		theirs, _ := interpodaffinity.New(t.Context(), &config.InterPodAffinityArgs{}, handle, plfeature.Features{})
		pod := podWithTerms(random, "")
		added, _ := framework.NewPodInfo(podWithTerms(random, ""))
		got, isOwn := filterWhilePreempting(t, ours.(inTree), pod, added, infos)
		if want, _ := filterWhilePreempting(t, theirs.(inTree), pod, added, infos); fmt.Sprintf("%q", got) != fmt.Sprintf("%q", want) {
			t.Fatalf("seed %d: got %q, want %q", seed, got, want)
		}
		for _, answer := range got {
			if isOwn {
				answers[answer]++
			}
		}
		if err := ours.(plugin).Close(); err != nil {
			t.Fatal(err)
		}
	}
	if len(answers) != 4 {
		t.Errorf("got the answers %v, want success and all three reasons", answers)
	}
}

func filterWhilePreempting(t *testing.T, p inTree, pod *v1.Pod, added fwk.PodInfo, nodes []fwk.NodeInfo) (answers []string, isOwn bool) {
	prepared := framework.NewCycleState()
	if _, status := p.PreFilter(t.Context(), prepared, pod, nodes); !status.IsSuccess() {
		return []string{status.Code().String()}, false
	}
	for _, whole := range nodes {
		state, node := prepared.Clone(), whole.Snapshot()
		filter := func() {
			status := p.Filter(t.Context(), state, pod, node)
			answers = append(answers, status.Code().String()+status.Message())
		}
		filter()
		for _, victim := range whole.GetPods() {
			if err := node.RemovePod(klog.Background(), victim.GetPod()); err != nil {
				t.Fatal(err)
			}
			p.PreFilterExtensions().RemovePod(t.Context(), state, pod, victim, node)
			filter()
		}
		for _, other := range []fwk.PodInfo{added, whole.GetPods()[0]} {
			node.AddPodInfo(other)
			p.PreFilterExtensions().AddPod(t.Context(), state, pod, other, node)
			filter()
		}
	}
	_, err := prepared.Read(hostnameKey)
	return answers, err == nil
}
