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
	{"tightfit-scheduler, pack-gpus", "policies/pack-gpus.yaml", true},
}

// packing is what a contender made of the pods.
type packing struct {
	nodesUsed        int // by the Deployments
	largePodsPending int
	onOneNode        int // Deployments that the failure of one node would take down
}

// showGain lets each contender place the same Deployments on nodes in one zone, and in three.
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
	d.progress.begin("%s: placing Deployments", c.name)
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
	for _, pod := range pods {
		if owner := metav1.GetControllerOf(&pod); owner != nil {
			used.Insert(pod.Spec.NodeName)
			byOwner[owner.Name] = append(byOwner[owner.Name], pod.Spec.NodeName)
		} else if !bound(pod) {
			made.largePodsPending++
		}
	}
	for _, nodes := range byOwner {
		if sets.New(nodes...).Len() == 1 {
			made.onOneNode++
		}
	}
	made.nodesUsed = used.Len()
	return made
}

func (s screen) printGain(packings [][2]packing) {
	const row = "   %-29s %7v %7v %6v %9v %7v %6v\n"
	fmt.Fprintf(s, "\n5. What a policy gains: %d Deployments on %d nodes with 8 GPUs each,\n   and then %d pods that need a whole node\n\n",
		len(replicasOfDeployments), gpuNodes, largePods)
	fmt.Fprintf(s, "%55s%25s\n", "in one zone", "in three zones")
	fmt.Fprintf(s, row, "", "nodes", "large", "on one", "nodes", "large", "on one")
	fmt.Fprintf(s, row, "", "used", "Pending", "node", "used", "Pending", "node")
	for i, c := range contenders {
		one, three := packings[i][0], packings[i][1]
		fmt.Fprintf(s, row, c.name, one.nodesUsed, one.largePodsPending, one.onOneNode, three.nodesUsed, three.largePodsPending, three.onOneNode)
	}
	fmt.Fprint(s, `
   "on one node" counts the Deployments that one node's failure takes down.
   "zones only" is MostAllocated with default spreading over zones alone. Where
   there are several zones, it does about as well as pack-gpus. This is one run
   each. docs/results.md has more workloads and more rivals.
`)
}
