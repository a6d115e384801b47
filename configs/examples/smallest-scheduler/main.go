// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"

	"k8s.io/component-base/cli"
	"tightfit.dev/plugins/scheduler"
)

func main() { os.Exit(cli.Run(scheduler.NewCommand( /* your other plugins */ ))) }
