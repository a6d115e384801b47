// SPDX-License-Identifier: Apache-2.0

package main

import (
	"errors"
	"fmt"

	"tightfit.dev/plugins/test/timing"
)

// rounds has a sample of each side for each round.
type rounds [][sides]sample

func throughput(s sample) float64 { return s.throughput }
func scoreMs(s sample) float64    { return s.scoreMs }
func cpuMs(s sample) float64      { return s.cpuMs }

func (made rounds) of(by side, figure func(sample) float64) (values []float64) {
	for _, round := range made {
		values = append(values, figure(round[by]))
	}
	return values
}

// ratios are those of a side to the in-tree scheduler, each taken within a round.
func (made rounds) ratios(by side, figure func(sample) float64) []float64 {
	return timing.Ratios(made.of(by, figure), made.of(inTree, figure))
}

// gates are ratios to the in-tree scheduler.
type gates struct {
	Throughput float64 `json:"throughput"` // the least of our default build
	Services   float64 `json:"services"`   // the same, for thousands of pods of a Service
	ScoreTime  float64 `json:"score_time"` // the most of our default build
	NativeCPU  float64 `json:"native_cpu"` // the most of the native cycle
	// Gains replace NativeCPU for the workloads that the manual cites.
	Gains []struct {
		Test      string  `json:"test"`
		Nodes     int     `json:"nodes"`
		NativeCPU float64 `json:"native_cpu"`
	} `json:"gains"`
}

func (g gates) verdict(w workload, made rounds) error {
	var missed []error
	for _, gain := range g.Gains {
		if gain.Test == w.test && gain.Nodes == w.nodes {
			g.NativeCPU = gain.NativeCPU
		}
	}
	if w.services {
		g.Throughput = g.Services
	}
	if timing.IsBelow(made.ratios(byDefault, throughput), g.Throughput) {
		missed = append(missed, fmt.Errorf("throughput at least %g", g.Throughput))
	}
	if w.scores && timing.IsAbove(made.ratios(byDefault, scoreMs), g.ScoreTime) {
		missed = append(missed, fmt.Errorf("Score time at most %g", g.ScoreTime))
	}
	if timing.IsAbove(made.ratios(native, cpuMs), g.NativeCPU) {
		missed = append(missed, fmt.Errorf("CPU time of the native cycle at most %g", g.NativeCPU))
	}
	return errors.Join(missed...)
}
