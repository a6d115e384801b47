// SPDX-License-Identifier: Apache-2.0

// Command cyclebench places pods with upstream's framework, and with the native cycle in the same profile, in turns.
// It prints the CPU time of a scheduling cycle: on the cluster in a file, or on uniform clusters, and then also the
// memory that a process with the cluster has.
// bench/cycle.sh builds and runs it.
package main

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"tightfit.dev/plugins/cycle"
	"tightfit.dev/plugins/test/benchcluster"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/timing"
)

// scheduler is a way to choose nodes.
type scheduler struct {
	name       string
	percentage int // of the nodes to score, 0 for upstream's sample
	native     bool
}

var schedulers = []scheduler{{"sample", 0, false}, {"all nodes", 100, false}, {"native", 0, true}}

// engine is in no in-tree plugin's place: the configuration enables it.
var engine = upstream.Replacement{Name: cycle.Name, New: cycle.New}

func (s scheduler) place(cluster *scene.Scene) (*upstream.Placed, error) {
	with := *cluster
	with.Config = benchcluster.Configuration(s.percentage)
	var replacements []upstream.Replacement
	if s.native {
		with.Config = []byte(strings.TrimSuffix(string(with.Config), "}") + `, "profiles": [{"plugins": {"preFilter": {"enabled": [{"name": "` + cycle.Name + `"}]}}}]}`)
		replacements = append(replacements, engine)
	}
	placed, err := upstream.Place(&with, replacements...)
	if err == nil && slices.Contains(placed.Nodes, "") {
		err = fmt.Errorf("%s: a pod found no node", s.name)
	}
	return placed, err
}

// options are the cluster.
type options struct {
	nodes, templates, more, queue, rounds int
	services                              bool
}

func (o options) cluster(pods int) *scene.Scene {
	s := benchcluster.New(o.nodes, o.templates, pods+o.more)
	s.Pods, s.Pending = s.Pending[:pods], s.Pending[pods:]
	for i, pod := range s.Pods {
		pod.Spec.NodeName = s.Nodes[i%o.nodes].Name
	}
	if !o.services {
		s.Services = nil
	}
	return s
}

// cycles prints the median of each scheduler's rounds.
func (o options) cycles(pods int) error {
	cluster, times := o.cluster(pods), make([][]float64, len(schedulers))
	for range o.rounds {
		for i, s := range schedulers {
			placed, err := s.place(cluster)
			if err != nil {
				return err
			}
			used := time.Duration(0)
			for _, cycle := range placed.Used[1:] { // in the first one, plugins copy the cluster
				used += cycle
			}
			times[i] = append(times[i], float64(used.Microseconds())/float64(len(placed.Used)-1))
		}
	}
	kind := "plain"
	if o.services {
		kind = "behind Services"
	}
	native := timing.Median(times[2])
	fmt.Printf("| %d | %s | %.0f µs | %.1f | %.1f |\n", pods, kind, native, timing.Median(timing.Ratios(times[0], times[2])), timing.Median(timing.Ratios(times[1], times[2])))
	return nil
}

// memory starts this program again for each scheduler, and compares. The engine remembers what it found for each kind
// of pod, so pods of most templates are placed. For upstream the cluster has no Services, with which that would take an
// hour.
func (o options) memory(pods int) error {
	var used [2]int
	more := min(pods, 2*o.templates)
	for i, s := range []scheduler{schedulers[0], schedulers[2]} {
		out, err := exec.Command(os.Args[0], "-one", s.name, "-services="+strconv.FormatBool(s.native), "-pods", strconv.Itoa(pods-more),
			"-nodes", strconv.Itoa(o.nodes), "-templates", strconv.Itoa(o.templates), "-more", strconv.Itoa(more)).Output()
		if err != nil {
			return fmt.Errorf("%s: %w", s.name, err)
		}
		if used[i], err = strconv.Atoi(string(bytes.TrimSpace(out))); err != nil {
			return err
		}
	}
	fmt.Printf("memory with %d nodes and %d pods of %d templates: %d MiB, native %d MiB: %+.1f %%\n", o.nodes, pods, o.templates, used[0]>>20, used[1]>>20, 100*(float64(used[1])/float64(used[0])-1))
	return nil
}

func run() error {
	var o options
	flag.IntVar(&o.nodes, "nodes", 5000, "nodes of the cluster")
	flag.IntVar(&o.templates, "templates", 10, "kinds of pods, each behind a Service of its own")
	flag.IntVar(&o.more, "more", 100, "pods to place")
	flag.IntVar(&o.rounds, "rounds", 3, "rounds of all schedulers")
	file := flag.String("cluster", "", "a file of bench/make_cluster.py, instead of uniform clusters")
	flag.IntVar(&o.queue, "queue", 300, "with -cluster: pods to place")
	list := flag.String("pods", "10000,50000,150000", "pods that already run")
	flag.BoolVar(&o.services, "services", true, "with -one: there are Services")
	one := flag.String("one", "", "print the memory in bytes with this scheduler alone")
	flag.Parse()
	if err := upstream.Quiet(); err != nil {
		return err
	}
	if o.rounds < 1 || o.queue < 2 {
		return errors.New("-rounds must be at least 1, and -queue at least 2")
	}
	if *file != "" {
		return o.realistic(*file)
	}
	var counts []int
	for text := range strings.SplitSeq(*list, ",") {
		count, err := strconv.Atoi(text)
		if err != nil || count < 0 {
			return fmt.Errorf("-pods: %q is not a number of pods", text)
		}
		counts = append(counts, count)
	}
	if i := slices.IndexFunc(schedulers, func(s scheduler) bool { return s.name == *one }); i >= 0 {
		placed, err := schedulers[i].place(o.cluster(counts[0]))
		if err == nil {
			fmt.Println(placed.Memory)
		}
		return err
	}
	fmt.Println("| running pods | new pods | native cycle | times less than with the sample | than with all nodes |\n|---|---|---|---|---|")
	for _, o.services = range []bool{false, true} {
		for _, count := range counts {
			if err := o.cycles(count); err != nil {
				return err
			}
		}
	}
	for _, o.templates = range []int{o.templates, o.nodes} {
		if err := o.memory(slices.Max(counts)); err != nil {
			return err
		}
	}
	return nil
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "cyclebench:", err)
		os.Exit(1)
	}
}
