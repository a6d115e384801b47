// SPDX-License-Identifier: Apache-2.0

package timing

import "testing"

func TestMedianFavoursNoRound(t *testing.T) {
	for want, values := range map[float64][]float64{7: {7}, 173: {201, 145}, 2: {9, 1, 2}, 2.5: {4, 1, 3, 2}} {
		if got := Median(values); got != want {
			t.Errorf("Median(%v) = %v, want %v", values, got, want)
		}
	}
}
