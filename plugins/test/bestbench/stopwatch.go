// SPDX-License-Identifier: Apache-2.0

package main

import (
	"runtime"

	"tightfit.dev/plugins/test/timing"
)

// stopwatch has the microseconds of CPU time for one call of each side, in each round.
type stopwatch map[string][]float64

func (s stopwatch) add(what string, calls int, run func()) {
	runtime.GC()
	runtime.GC() // Meanwhile the cleanups of the first collection end, which would count for this side.
	start := timing.CPU()
	run()
	s[what] = append(s[what], float64(timing.CPU()-start)/1e3/float64(calls))
}

func (s stopwatch) repeat(what string, calls int, once func()) {
	s.add(what, calls, func() {
		for range calls {
			once()
		}
	})
}

func (s stopwatch) ratio(over, under string) float64 {
	return timing.Median(timing.Ratios(s[over], s[under]))
}
