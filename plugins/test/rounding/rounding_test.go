// SPDX-License-Identifier: Apache-2.0

package rounding

import (
	"math"
	"os"
	"regexp"
	"slices"
	"testing"
)

func TestFlagsAreThoseOfTheScheduler(t *testing.T) {
	flags := func(file string) []string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return regexp.MustCompile(`(?m)^#cgo .*`).FindAllString(string(text), -1)
	}
	if got, want := flags("rounding.go"), flags("../../internal/schedule/schedule.go"); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// balance is BalancedAllocation's score for three or more resources, with a given way to add up squares.
func balance(requested []int64, allocatable int64, addSquare func(sum, x float64) float64) int64 {
	n, total, squares := float64(len(requested)), 0.0, 0.0
	for _, amount := range requested {
		total += float64(amount) / float64(allocatable)
	}
	for _, amount := range requested {
		squares = addSquare(squares, float64(amount)/float64(allocatable)-total/n)
	}
	return int64((1 - math.Sqrt(squares/n)) * 100)
}

// Round amounts put many scores on the edge between two integers, where the last bit decides.
func TestBalancedAllocation(t *testing.T) {
	const size, steps = 25, 26
	allocatable, sensitive := []int64{size, size, size, size}, 0
	for i := range int64(steps * steps * steps * steps) {
		requested := []int64{i % steps, i / steps % steps, i / steps / steps % steps, i / steps / steps / steps}
		want := balance(requested, size, func(sum, x float64) float64 { return sum + x*x })
		if got := balancedUse(requested, allocatable); got != want {
			t.Fatalf("%v of %d: got %d, Go has %d", requested, size, got, want)
		}
		if balance(requested, size, func(sum, x float64) float64 { return math.FMA(x, x, sum) }) !=
			balance(requested, size, func(sum, x float64) float64 { return sum + float64(x*x) }) {
			sensitive++
		}
	}
	if t.Logf("%d scores depend on fusing", sensitive); sensitive == 0 {
		t.Error("these cases cannot tell the two roundings apart")
	}
}

func TestTopologySpread(t *testing.T) {
	for domains := range 200_000 {
		weight := math.Log(float64(domains + 2))
		if got := log(float64(domains + 2)); got != weight {
			t.Fatalf("weight of %d domains: got %x, Go has %x", domains, got, weight)
		}
		pods, skew := float64(domains%113), float64(domains%7)
		if got, want := multiplyAdd(pods, weight, skew), pods*weight+skew; got != want {
			t.Fatalf("%v * %v + %v: got %x, Go has %x", pods, weight, skew, got, want)
		}
	}
}
