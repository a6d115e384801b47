// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"slices"
	"testing"
)

func TestGatesAreKnownByTheirWholeName(t *testing.T) {
	type features struct{ EnableDRAAdminAccess, EnableDRAAdminAccessForAll, EnableDRAPreemption, EnableVolumeNovelty bool }
	want := []string{"feature gate DRAAdminAccessForAll", "feature gate DRAPreemption"}
	if got := differingFeatures(features{true, true, true, false}, features{}); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
