// SPDX-License-Identifier: Apache-2.0

// Package long keeps `go test -short` short.
package long

import "testing"

// Test marks a test that takes ten seconds or more, and skips it with -short. tests/run.sh never passes that flag.
func Test(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("this test takes too long for -short")
	}
}
