// SPDX-License-Identifier: Apache-2.0

// Command simulatebench places the pods of one cluster with tightfit simulate and with upstream's
// framework, checks that both choose the same nodes, and prints CPU time per pod: of the command all
// but what reading the same file takes, of upstream its scheduling cycles alone. It exits 1 where
// nodes differ or a gate of bench/gates.json is missed, 2 on wrong arguments. bench/simulate.sh
// builds and runs it.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"tightfit.dev/plugins/test/benchcluster"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/test/differential/decisions/upstream"
	"tightfit.dev/plugins/test/timing"
)

type gates struct {
	All    float64 `json:"of_all"`    // times less than upstream, at least, with all nodes scored
	Sample float64 `json:"of_sample"` // the same beside upstream's default sample
}

type bench struct {
	tightfit string
	cluster  string // the file
	scene    *scene.Scene
	missed   bool
	gates    gates
}

// run gives what the command prints and the CPU time that it takes.
func (b *bench) run(arguments ...string) ([]byte, time.Duration, error) {
	command := exec.Command(b.tightfit, append(arguments, "-f", b.cluster)...)
	command.Stderr = os.Stderr
	out, err := command.Output()
	if err != nil {
		return nil, 0, fmt.Errorf("%s: %w", command, err)
	}
	return out, command.ProcessState.UserTime() + command.ProcessState.SystemTime(), nil
}

// check has upstream place the first pods and compares where they go.
func (b *bench) check(config string, pods int) (time.Duration, error) {
	out, _, err := b.run("simulate", "-c", config, "-o", "json")
	if err != nil {
		return 0, err
	}
	var simulation struct {
		Pods []struct{ Pod, Node string }
	}
	if err := json.Unmarshal(out, &simulation); err != nil {
		return 0, err
	}
	first := *b.scene
	first.Pending = first.Pending[:min(pods, len(first.Pending))]
	placed, err := upstream.Place(&first)
	if err != nil {
		return 0, err
	}
	ours := map[string]string{}
	for _, pod := range simulation.Pods {
		ours[pod.Pod] = pod.Node
	}
	used := time.Duration(0)
	for i, node := range placed.Nodes {
		used += placed.Used[i]
		pod := first.Pending[i]
		name := pod.Namespace + "/" + pod.Name
		// Upstream tries each pod once here. A pod that spreads may fit later, once its siblings have nodes.
		if ours[name] != node && (node != "" || len(pod.Spec.TopologySpreadConstraints) == 0) {
			return 0, fmt.Errorf("%s goes to %q, with upstream's framework to %q", name, ours[name], node)
		}
	}
	return used / time.Duration(len(placed.Nodes)), nil
}

// measure gives the CPU time of simulate per pod, all but reading. Other programs only ever add to
// it, so the least of each counts.
func (b *bench) measure(config string, rounds int) (time.Duration, error) {
	least := [2]time.Duration{math.MaxInt64, math.MaxInt64}
	for range rounds {
		for i, arguments := range [][]string{{"simulate", "-c", config}, {"nodes", "-o", "name"}} {
			_, used, err := b.run(arguments...)
			if err != nil {
				return 0, err
			}
			least[i] = min(least[i], used)
		}
	}
	return (least[0] - least[1]) / time.Duration(len(b.scene.Pending)), nil
}

func (b *bench) gate(name string, met bool) string {
	if met {
		return ""
	}
	b.missed = true
	return "  MISSED: " + name
}

func (b *bench) compare(folder string, upstreamPods, rounds int) error {
	for _, percentage := range []int{100, 0} {
		// Upstream's side has no preemption.
		b.scene.Config = fmt.Appendf(nil, `{"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration", "percentageOfNodesToScore": %d,
			"profiles": [{"plugins": {"multiPoint": {"disabled": [{"name": "DefaultPreemption"}]}}}]}`, percentage)
		config := filepath.Join(folder, "config.json")
		if err := os.WriteFile(config, b.scene.Config, 0o600); err != nil {
			return err
		}
		theirs, err := b.check(config, upstreamPods)
		if err != nil {
			return err
		}
		ours, err := b.measure(config, rounds)
		if err != nil {
			return err
		}
		name, least := "every node scored", b.gates.All
		if percentage == 0 {
			name, least = "upstream's default sample", b.gates.Sample
		}
		ratio := float64(theirs) / float64(ours)
		fmt.Printf("%-26s upstream %8.1f µs a pod, tightfit %5.1f µs: %5.0f times less%s\n", name, float64(theirs)/1e3, float64(ours)/1e3, ratio,
			b.gate(fmt.Sprintf("%.0f times", least), ratio >= least))
	}
	return nil
}

// write makes a file for the command line of a cluster.
func write(s *scene.Scene, folder string) (string, error) {
	text, err := s.List()
	if err != nil {
		return "", err
	}
	file := filepath.Join(folder, "cluster.json")
	return file, os.WriteFile(file, text, 0o600)
}

func run() error {
	cluster := flag.String("cluster", "", "a file of bench/make_cluster.py; without it, a cluster of few templates")
	nodes := flag.Int("nodes", 5000, "without --cluster: nodes")
	templates := flag.Int("templates", 100, "without --cluster: kinds of pods")
	pods := flag.Int("pods", 40_000, "without --cluster: pods that tightfit places")
	upstreamPods := flag.Int("upstream-pods", 200, "how many of them upstream places")
	rounds := flag.Int("rounds", 5, "rounds of tightfit")
	program := flag.String("tightfit", "build/release/bin/tightfit", "the command line")
	gatesFile := flag.String("gates", "bench/gates.json", "file with the gates")
	flag.Parse()
	if flag.NArg() > 0 || min(*nodes, *templates, *pods, *upstreamPods, *rounds) < 1 {
		flag.Usage()
		os.Exit(2)
	}
	var gates gates
	folder, err := os.MkdirTemp("", "simulatebench-")
	defer os.RemoveAll(folder)
	if err := errors.Join(err, timing.ReadGates(*gatesFile, "simulate", &gates), upstream.Quiet()); err != nil {
		return err
	}
	b := &bench{tightfit: *program, gates: gates}
	if *cluster == "" {
		b.scene = benchcluster.New(*nodes, *templates, *pods)
	} else if b.scene, err = readRealistic(*cluster); err != nil {
		return err
	}
	if b.cluster, err = write(b.scene, folder); err != nil {
		return err
	}
	fmt.Printf("%d nodes, %d running and %d waiting pods, %d Services; CPU time\n", len(b.scene.Nodes), len(b.scene.Pods), len(b.scene.Pending), len(b.scene.Services))
	if err := b.compare(folder, *upstreamPods, *rounds); err != nil {
		return err
	}
	if b.missed {
		return errors.New("a gate is missed")
	}
	return nil
}

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}
