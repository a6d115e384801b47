// SPDX-License-Identifier: Apache-2.0

package suite

import (
	"flag"
	"log"
	"testing"

	"tightfit.dev/plugins/test/conformance/suite/framework"
	"tightfit.dev/plugins/test/conformance/suite/hook"
)

var chosenPackage = flag.String("tightfit.package", "", "the package whose tests run")

// TestMain keeps upstream's check for leaked goroutines, which is part of EtcdMain.
func TestMain(m *testing.M) {
	framework.EtcdMain(func() int {
		if err := hook.Install(); err != nil {
			log.Fatal(err)
		}
		status := m.Run()
		if err := hook.WriteCounters("counters.json"); err != nil {
			log.Fatal(err)
		}
		return status
	})
}
