// SPDX-License-Identifier: Apache-2.0

// Command otherpodsbench places pods behind Services with upstream's framework, once with the in-tree
// PodTopologySpread and InterPodAffinity and once with ours, in turns, checks that both choose the same nodes, and
// prints the CPU time of a scheduling cycle and the scheduler's memory. bench/otherpods.sh builds and runs it.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"

	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/interpodaffinity"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/podtopologyspread"

	"tightfit.dev/plugins/otherpods"
	"tightfit.dev/plugins/test/benchcluster"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/timing"
)

var ours = []upstream.Replacement{
	{InTree: podtopologyspread.Name, Name: otherpods.SpreadName, New: otherpods.NewSpread},
	{InTree: interpodaffinity.Name, Name: otherpods.AffinityName, New: otherpods.NewAffinity},
}

// gates are the largest ratios.
type gates struct {
	Growth float64 `json:"growth"` // of a cycle's time with the most pods to that with the fewest
	Memory float64 `json:"memory"` // to that with the in-tree plugins
}

// cost is the median of many cycles, so that it does not depend on whether the collector runs in a few of them.
type cost struct{ microseconds, megabytes float64 }

func costOf(placed *upstream.Placed) cost {
	var times []float64
	for _, used := range placed.Used {
		times = append(times, float64(used.Nanoseconds())/1e3)
	}
	return cost{timing.Median(times), float64(placed.Heap) / 1e6}
}

func median(rounds []cost) cost {
	var times, sizes []float64
	for _, round := range rounds {
		times, sizes = append(times, round.microseconds), append(sizes, round.megabytes)
	}
	return cost{timing.Median(times), timing.Median(sizes)}
}

// compare places the pending pods in turns.
func compare(s *scene.Scene, rounds int) (inTree, replaced cost, err error) {
	var both [2][]cost
	for range rounds {
		theirs, err := upstream.Place(s)
		if err != nil {
			return cost{}, cost{}, err
		}
		own, err := upstream.Place(s, ours...)
		if err != nil {
			return cost{}, cost{}, err
		}
		if !slices.Equal(own.Nodes, theirs.Nodes) {
			return cost{}, cost{}, errors.New("the pods go to other nodes than with the in-tree plugins")
		}
		both[0], both[1] = append(both[0], costOf(theirs)), append(both[1], costOf(own))
	}
	return median(both[0]), median(both[1]), nil
}

func run() error {
	nodes := flag.Int("nodes", 5000, "nodes of the cluster")
	templates := flag.Int("templates", 10, "kinds of pods, each behind a Service of its own")
	pods := flag.String("pods", "10000,50000,150000", "pods that already run")
	more := flag.Int("more", 200, "pods to place")
	rounds := flag.Int("rounds", 3, "rounds of both")
	gatesFile := flag.String("gates", "", "file with the gates")
	flag.Parse()
	var limit gates
	if err := errors.Join(timing.ReadGates(*gatesFile, "otherpods", &limit), upstream.Quiet()); err != nil {
		return err
	}
	var missed []error
	var fewest cost
	for i, text := range strings.Split(*pods, ",") {
		var count int
		if _, err := fmt.Sscan(text, &count); err != nil || count < 0 {
			return fmt.Errorf("-pods: %q is not a number of pods", text)
		}
		s := benchcluster.New(*nodes, *templates, count+*more)
		s.Config = benchcluster.Configuration(0)
		s.Pods, s.Pending = s.Pending[:count], s.Pending[count:]
		for i, pod := range s.Pods {
			pod.Spec.NodeName = s.Nodes[i%*nodes].Name
		}
		inTree, replaced, err := compare(s, *rounds)
		if err != nil {
			return err
		}
		if i == 0 {
			fewest = replaced
		}
		growth, memory := replaced.microseconds/fewest.microseconds, replaced.megabytes/inTree.megabytes
		fmt.Printf("%d nodes, %6d pods: a cycle takes %6.0f µs in-tree, %5.0f µs with ours: %5.1f times less, %.2f times the first line's; memory %4.0f MB and %4.0f MB: %.2f times\n",
			*nodes, count, inTree.microseconds, replaced.microseconds, inTree.microseconds/replaced.microseconds, growth, inTree.megabytes, replaced.megabytes, memory)
		if growth > limit.Growth {
			missed = append(missed, fmt.Errorf("MISSED with %d pods: at most %g times the time of a cycle with the fewest pods", count, limit.Growth))
		}
		if memory > limit.Memory {
			missed = append(missed, fmt.Errorf("MISSED with %d pods: at most %g times the memory", count, limit.Memory))
		}
	}
	return errors.Join(missed...)
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
