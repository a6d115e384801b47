// SPDX-License-Identifier: Apache-2.0

package scoring_test

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/scoring"
)

func policy(name string) *scoring.Scorer {
	return must(scoring.LoadFile("../../configs/policies/"+name+".yaml", scoring.Strict()))
}

// best-fit depends on the largest node, which comes and goes here.
func TestTableEqualsSingleScoresWhileItChanges(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	scorer := policy("best-fit")
	nodes, pods := map[string]*v1.Node{"first": newNode("first", "4", "8Gi")}, map[string]*v1.Pod{}
	table := must(scorer.NewTable(slices.Collect(maps.Values(nodes)), nil))
	for step := range 600 {
		name, pod := fmt.Sprint(random.IntN(9)), newPod(fmt.Sprint(1+random.IntN(4)), "3Gi")
		pod.Name, pod.Spec.NodeName = fmt.Sprint(random.IntN(30)), name
		var err error
		switch random.IntN(9) {
		case 0, 1:
			nodes[name] = newNode(name, fmt.Sprint(4<<random.IntN(5)), "32Gi")
			err = table.SetNode(nodes[name])
		case 2:
			if table.RemoveNode(name) != (nodes[name] != nil) {
				t.Fatalf("step %d: wrong answer of RemoveNode", step)
			}
			delete(nodes, name)
		case 3:
			if table.RemovePod("", pod.Name) != (pods[pod.Name] != nil) {
				t.Fatalf("step %d: wrong answer of RemovePod", step)
			}
			delete(pods, pod.Name)
		case 4:
			former := table
			table = must(former.Clone())
			err = errors.Join(former.SetPod(pod), former.AddPod(pod, "first"))
		case 5:
			pod.Status.Phase = v1.PodSucceeded
			fallthrough
		default:
			pods[pod.Name], err = pod, table.SetPod(pod)
		}
		running := map[string][]*v1.Pod{}
		for _, each := range pods {
			running[each.Spec.NodeName] = append(running[each.Spec.NodeName], each)
		}
		single := must(scorer.ForCluster(slices.Collect(maps.Values(nodes))...))
		var want []scoring.NodeScore
		for _, name := range slices.Sorted(maps.Keys(nodes)) {
			if e := must(single.Explain(pod, nodes[name], running[name]...)); e.Fits {
				want = append(want, scoring.NodeScore{Name: name, Score: e.Score})
			}
		}
		slices.SortStableFunc(want, func(a, b scoring.NodeScore) int { return cmp.Compare(b.Score, a.Score) })
		if got := must(table.Rank(pod, -1)); err != nil || !slices.Equal(got, want) {
			t.Fatalf("step %d: got %v and %v, want %v", step, got, err, want)
		}
	}
}

func TestReplicasStayApart(t *testing.T) {
	var nodes []*v1.Node
	for _, name := range []string{"a1", "a2", "b1"} {
		nodes = append(nodes, newNode(name, "8", "32Gi"))
		nodes[len(nodes)-1].Labels = map[string]string{v1.LabelTopologyZone: name[:1]}
	}
	pod := newPod("1", "4Gi")
	pod.Spec.NodeName = "a1"
	table := must(policy("best-fit").NewTable(nodes, []*v1.Pod{pod}))
	ranked := must(table.RankReplica(pod, 2, map[string]int{"a1": 1}))
	if must(table.Best(pod)).Name != "a1" || len(ranked) != 2 || ranked[0].Name != "b1" || ranked[1].Name != "a2" {
		t.Errorf("got %v", ranked)
	}
}

func TestWhatAPodSays(t *testing.T) {
	scorer, node := policy("pack-jobs"), newNode("a", "8", "32Gi")
	replica := newPod("8", "1Gi")
	replica.OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", Controller: new(true)}}
	replica.Spec.Containers[0].Resources.Limits = v1.ResourceList{"nvidia.com/gpu": resource.MustParse("2")}
	if must(scorer.Request(replica, "nvidia.com/gpu")) != 2 {
		t.Error("a limit does not stand for the request")
	}
	if must(scorer.Explain(replica, node)).PodRule < 0 || must(scorer.Explain(newPod("8", "1Gi"), node)).PodRule >= 0 {
		t.Error("the owner does not choose the rule")
	}
	for phase, fits := range map[v1.PodPhase]bool{v1.PodRunning: false, v1.PodSucceeded: true, v1.PodFailed: true} {
		if replica.Status.Phase = phase; must(scorer.Fits(newPod("1", "1Gi"), node, replica)) != fits {
			t.Errorf("a pod in the phase %s counts wrongly", phase)
		}
	}
}

func TestBadObjectsNameTheirField(t *testing.T) {
	scorer, node := must(scoring.Default()), newNode("a", "8", "32Gi")
	misspelt := newPod("1", "1")
	misspelt.Name, misspelt.Spec.Containers[0].Resources.Requests["CPU"] = "web", resource.MustParse("1")
	for want, pod := range map[string]*v1.Pod{
		"the pod is nil":         nil,
		"pod: spec.containers: ": {},
		"pod: spec.containers[0].resources.requests[memory]: ":  newPod("1", "-1"),
		"pod web: spec.containers[0].resources.requests[CPU]: ": misspelt,
	} {
		_, err := scorer.Score(pod, node)
		if refused, ok := errors.AsType[*scoring.Error](err); !ok || !strings.HasPrefix(refused.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
	table := must(scorer.NewTable([]*v1.Node{node}, nil))
	if err := table.AddPod(newPod("1", "1"), "b"); !errors.Is(err, scoring.ErrNodeNotFound) {
		t.Errorf("got %v", err)
	}
	if _, err := policy("pack-gpus").Score(newPod("1", "1"), node); !errors.Is(err, scoring.ErrNeedsCluster) {
		t.Errorf("got %v", err)
	}
	if _, err := scorer.NewTable([]*v1.Node{node, node}, nil); err == nil {
		t.Error("a node was accepted twice")
	}
}

func TestGoroutinesShareATable(t *testing.T) {
	table := must(policy("best-fit").NewTable(nil, nil))
	var group sync.WaitGroup
	for worker := range 4 {
		group.Go(func() {
			name := fmt.Sprint(worker)
			for i := range 300 {
				pod := newPod("1", fmt.Sprint(1+worker*300+i, "Mi"))
				pod.Name, pod.Spec.NodeName = name, name
				added := errors.Join(table.SetNode(newNode(name, fmt.Sprint(8+i%3), "32Gi")), table.SetPod(pod))
				_, err := table.Best(pod)
				if err := errors.Join(added, err); err != nil || !table.RemovePod("", name) || !table.RemoveNode(name) {
					t.Error(err)
				}
				if i%50 == 0 {
					runtime.GC()
				}
			}
		})
	}
	if group.Wait(); len(table.NodeNames()) != 0 {
		t.Errorf("got the nodes %v", table.NodeNames())
	}
}

func TestNothingOfKubernetesIsImported(t *testing.T) {
	imports := string(must(exec.Command("go", "list", "-deps", ".").Output()))
	if strings.Contains(imports, "k8s.io/kubernetes") || !strings.Contains(imports, "k8s.io/api/core/v1") {
		t.Errorf("the package imports:\n%s", imports)
	}
}

func TestThePackageCommentIsAnExample(t *testing.T) {
	examples := string(must(os.ReadFile("example_test.go")))
	for line := range strings.Lines(string(must(os.ReadFile("doc.go")))) {
		if code, isCode := strings.CutPrefix(line, "//\t"); isCode && !strings.Contains(examples, code) {
			t.Errorf("no example has the line %s", code)
		}
	}
}

// The bindings agree with each other in plugins/test/bindings. These are the right answers.
func TestWhichPodsAreReplicas(t *testing.T) {
	for name, change := range map[string]func(placed, next *v1.Pod){
		"a replica":         func(_, _ *v1.Pod) {},
		"terminating":       func(placed, _ *v1.Pod) { placed.DeletionTimestamp = &metav1.Time{} },
		"another namespace": func(placed, _ *v1.Pod) { placed.Namespace = "shop" },
		"another owner":     func(placed, _ *v1.Pod) { placed.OwnerReferences[0].Name = "cache" },
		"a worker":          func(_, next *v1.Pod) { next.Spec.RestartPolicy = v1.RestartPolicyNever },
		"a group":           func(_, next *v1.Pod) { next.Annotations = map[string]string{"leaderworkerset.sigs.k8s.io/size": "2"} },
	} {
		next := newPod("1", "4Gi")
		next.OwnerReferences = []metav1.OwnerReference{{Kind: "StatefulSet", Name: "db", Controller: new(true)}}
		placed := next.DeepCopy()
		placed.Spec.NodeName = "used"
		change(placed, next)
		table := must(policy("pack-gpus").NewTable([]*v1.Node{newNode("empty", "8", "32Gi"), newNode("used", "8", "32Gi")}, []*v1.Pod{placed}))
		if got := must(table.Best(next)).Name; (got == "empty") != (name == "a replica") {
			t.Errorf("%s: got the node %s", name, got)
		}
	}
}
