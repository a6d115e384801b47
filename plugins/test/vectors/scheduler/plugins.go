// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"fmt"
	"maps"
	"slices"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/test/vectors/vector"
)

const (
	fit      = "NodeResourcesFit"
	balanced = "NodeResourcesBalancedAllocation"
)

// amounts are the inputs of a scorer without its plugin.
type amounts struct {
	T                  string
	Req, Alloc, Cap, W []int64
	Shape              [][2]int32
}

func recordScorer(row vector.Object, upstream Upstream) {
	in := vector.As[amounts](row)
	var resources []config.ResourceSpec
	for i, weight := range in.W {
		resources = append(resources, config.ResourceSpec{Name: fmt.Sprint("r", i), Weight: weight})
	}
	var shape []config.UtilizationShapePoint
	for _, point := range in.Shape {
		shape = append(shape, config.UtilizationShapePoint{Utilization: point[0], Score: point[1]})
	}
	row["want"] = upstream.Scorer(in.T, resources, shape)(in.Req, nil, in.Cap)
	vector.Mark(row, "neg", slices.Min(in.Req) < 0 || slices.Min(in.Cap) < 0)
}

func recordBalanced(row vector.Object, upstream Upstream) {
	if row["pod"] != nil {
		recordPlugin(row, balanced, upstream.Score)
		return
	}
	in := vector.As[amounts](row)
	score, with, without := upstream.Balance(in.Req, in.Alloc, in.Cap)
	row["want"] = vector.Object{"score": score, "with": with, "without": without}
}

func recordPlugin(row vector.Object, plugin string, run func(runtime.Object, *v1.Pod, fwk.NodeInfo) vector.Object) {
	in := vector.As[struct {
		Args vector.Object
		Pod  *v1.Pod
		Pods []*v1.Pod
		Node v1.ResourceList
	}](row)
	before := vector.JSON(in)
	args := vector.Object{"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": plugin + "Args"}
	maps.Copy(args, in.Args)
	node := framework.NewNodeInfo(in.Pods...)
	node.SetNode(&v1.Node{Status: v1.NodeStatus{Allocatable: in.Node}})
	row["want"] = run(vector.Must(runtime.Decode(scheme.Codecs.UniversalDecoder(), vector.JSON(args))), in.Pod, node)
	vector.Mark(row, "mutated", !vector.Same(before, in))
}
