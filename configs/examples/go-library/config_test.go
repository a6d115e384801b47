// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"

	"tightfit.dev/plugins/scoring"
)

func TestOurSchedulerStarts(t *testing.T) {
	_, err := scoring.LoadFile("../library/bin-packing.yaml", scoring.Strict(), scoring.KubernetesVersion("1.36"))
	if err != nil {
		t.Fatal(err)
	}
}
