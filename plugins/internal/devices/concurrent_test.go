// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"slices"
	"sync"
	"testing"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/test/twins"
)

// The plugins of several profiles share a counter, and open and close it while others count.
func TestConcurrentUsers(t *testing.T) {
	c, _ := open(t)
	c.allocate("gpu-0")
	classes := []fitargs.DeviceClass{{Name: twins.Driver, Resource: twins.GPU}}
	var group sync.WaitGroup
	for range 4 {
		group.Go(func() {
			for round := range 50 {
				counter := Open(c, classes)
				counted, last := counter.Counts(t.Context(), round%2 == 0), counter.Last()
				counter.Close()
				if got := counted.Of("a"); !slices.Equal(got, []Amount{{Total: 4000, Used: 1000}}) || counted.Differ(last, "a") {
					t.Errorf("counted %v and then %v, want 1 of 4 in use", got, last.Of("a"))
					return
				}
			}
		})
	}
	group.Wait()
}
