// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"math"

	"tightfit.dev/plugins/internal/release"
)

// The causes of a logged difference of scores, as far as the amounts show them.
const (
	// A sum of requests below 0 has wrapped before either plugin got it. If a wrapped sum is not below 0, it
	// cannot be detected.
	sumsWrapped = "a sum of requests has wrapped: neither score is right"
	// NodeResourcesFit multiplies amounts by 100.
	productsWrap = "NodeResourcesFit's products wrap: TightFit's score is exact"
	noOverflow   = "none"
)

// overflow returns the cause of an overflow of 64 bits for a node and a pod. From 1.38 on, upstream's sums saturate
// and its products are exact.
func overflow(allocatable, allocated, podRequest []int64) string {
	if release.Since138 {
		return noOverflow
	}
	const most = math.MaxInt64 / 100
	result := noOverflow
	for i := range allocatable {
		if allocatable[i] < 0 || allocated[i] < 0 || podRequest[i] < 0 {
			return sumsWrapped
		}
		if allocatable[i] > most || allocated[i] > most-min(podRequest[i], most) || podRequest[i] > most {
			result = productsWrap
		}
	}
	return result
}
