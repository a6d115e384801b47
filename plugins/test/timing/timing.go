// SPDX-License-Identifier: Apache-2.0

// Package timing has the measuring functions of the benchmarks.
package timing

import (
	"slices"
	"syscall"
	"time"
)

// CPU returns the CPU time of the process so far, including garbage collection.
func CPU() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// Ratios returns the ratio of each round.
func Ratios(over, under []float64) []float64 {
	r := make([]float64, len(over))
	for i := range over {
		r[i] = over[i] / under[i]
	}
	return r
}

// Median returns the median; of an even number of values, the mean of the middle two.
func Median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}
