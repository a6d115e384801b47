// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"context"
	"fmt"
	"path/filepath"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
)

// contender is a scheduler with a file of the folder configs.
type contender struct {
	name, file string
	ours       bool
}

// The last one stays up with Keep.
var contenders = []contender{
	{"kube-scheduler, default", "examples/policies/default.yaml", false},
	{"kube-scheduler, MostAllocated", "examples/policies/most-allocated-gpus.yaml", false},
	{"kube-scheduler, zones only", "examples/policies/zones-only.yaml", false},
	{"tightfit-scheduler, pack-gpus", "examples/policies/one-setting.yaml", true},
}

// packing is what a contender made of the pods.
type packing struct {
	nodesUsed        int // by the workloads
	largePodsPending int
	onOneNode        int // workloads that the failure of one node would take down
	quorums          int // StatefulSets that would lose their majority with one node
}

// showGain lets each contender place the same workloads on nodes in one zone, and in three.
func (d *demo) showGain(ctx context.Context) error {
	packings := make([][2]packing, len(contenders))
	for k, c := range contenders {
		for i, zones := range []int{1, 3} {
			packed, err := d.pack(ctx, c, zones, d.Keep && i == 1 && k == len(contenders)-1)
			if err != nil {
				return fmt.Errorf("%s: %w", c.name, err)
			}
			packings[k][i] = packed
		}
	}
	d.progress.end()
	d.printGain(packings)
	return nil
}

// pack places all pods. With keep, the scheduler and all objects stay.
func (d *demo) pack(ctx context.Context, c contender, zones int, keep bool) (packing, error) {
	d.progress.begin("%s: placing workloads", c.name)
	binary := d.InTree
	if c.ours {
		binary = d.Scheduler
	}
	process, err := d.start(ctx, binary, filepath.Join(d.Configs, c.file))
	if err != nil {
		return packing{}, err
	}
	if keep {
		d.kept = process
	} else {
		defer process.stop()
	}
	if err := d.createInference(ctx, zones); err != nil {
		return packing{}, err
	}
	pods, err := d.client.CoreV1().Pods(namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return packing{}, err
	}
	if keep {
		return packingOf(pods.Items), nil
	}
	return packingOf(pods.Items), d.clearInference(ctx)
}

func packingOf(pods []v1.Pod) (made packing) {
	used, byOwner := sets.New[string](), map[string][]string{}
	stateful := map[string]bool{}
	for _, pod := range pods {
		if owner := metav1.GetControllerOf(&pod); owner != nil {
			used.Insert(pod.Spec.NodeName)
			stateful[owner.Name] = owner.Kind == "StatefulSet"
			byOwner[owner.Name] = append(byOwner[owner.Name], pod.Spec.NodeName)
		} else if !bound(pod) {
			made.largePodsPending++
		}
	}
	for owner, nodes := range byOwner {
		onNode, most := map[string]int{}, 0
		for _, node := range nodes {
			onNode[node]++
			most = max(most, onNode[node])
		}
		if most == len(nodes) {
			made.onOneNode++
		}
		if stateful[owner] && 2*most >= len(nodes) {
			made.quorums++
		}
	}
	made.nodesUsed = used.Len()
	return made
}

func (s screen) printGain(packings [][2]packing) {
	const row = "   %-29s %7v %11v %11v %9v\n"
	fmt.Fprintf(s, "\n5. What a policy gains: %d Deployments and %d StatefulSets on %d nodes with\n   8 GPUs each, and then %d pods that need a whole node\n",
		len(replicasOfDeployments), len(replicasOfStatefulSets), gpuNodes, largePods)
	for k, zones := range []string{"in one zone", "in three zones"} {
		fmt.Fprintf(s, "\n"+row, "", "nodes", "large pods", "lost", "lost")
		fmt.Fprintf(s, row, zones, "used", "Pending", "workloads", "quorums")
		for i, c := range contenders {
			p := packings[i][k]
			fmt.Fprintf(s, row, c.name, p.nodesUsed, p.largePodsPending, p.onOneNode, p.quorums)
		}
	}
	fmt.Fprint(s, `
   A workload or a quorum counts as lost if the failure of one node can end it.
   Our scheduler has one setting, "policy: pack-gpus". "zones only" is
   MostAllocated with default spreading over zones alone. This is one run each.
   docs/results.md has more workloads and stronger rivals.
`)
}
