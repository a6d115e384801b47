// SPDX-License-Identifier: Apache-2.0

// Package scheduler is kube-scheduler's command with TightFit, for your own scheduler.
//
//	func main() {
//		os.Exit(cli.Run(scheduler.NewCommand(app.WithPlugin(mine.Name, mine.New))))
//	}
//
// If you need only a part of it, use the packages tightfit (the plugin), dropin and preflight.
package scheduler

import (
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	cliflag "k8s.io/component-base/cli/flag"
	_ "k8s.io/component-base/logs/json/register"          // the JSON log format
	_ "k8s.io/component-base/metrics/prometheus/clientgo" // client-go's metrics
	_ "k8s.io/component-base/metrics/prometheus/version"  // kubernetes_build_info
	"k8s.io/component-base/term"
	"k8s.io/kubernetes/cmd/kube-scheduler/app"
	"k8s.io/kubernetes/pkg/scheduler/framework/runtime"

	"tightfit.dev/plugins/cycle"
	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/deletioncost"
	"tightfit.dev/plugins/dropin"
	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/otherpods"
	"tightfit.dev/plugins/preflight"
	"tightfit.dev/plugins/tightfit"
)

// NewCommand is app.NewSchedulerCommand with six plugins more and these additions: TightFit scores instead of
// NodeResourcesFit, two plugins take the place of PodTopologySpread and InterPodAffinity, and with --tightfit-cycle one
// chooses the nodes (see package dropin); the --config file is checked before anything starts (see preflight.Check),
// TightFit's flags are available, and --version also prints its version. If the API server has an older minor, the
// scheduler emulates it; if that server comes up only later, the process executes itself again with --emulated-version.
//
// It changes kube-scheduler's defaulting for the whole process: call it once. If the configuration is
// refused, the command ends the process with status 1.
func NewCommand(options ...app.Option) *cobra.Command {
	withTightFit := dropin.WithTightFit()
	dropin.InstallOtherPods()
	dropin.InstallCycle()
	options = append([]app.Option{withTightFit,
		app.WithPlugin(otherpods.SpreadName, otherpods.NewSpread), app.WithPlugin(otherpods.AffinityName, otherpods.NewAffinity),
		app.WithPlugin(cycle.Name, cycle.New), app.WithPlugin(deletioncost.Name, deletioncost.New)}, options...)
	command := app.NewSchedulerCommand(options...)
	addFlags(command)
	checkFirst(command, pluginNames(options))
	return command
}

// pluginNames are the plugins that the options register. An option that fails will do so again when the
// command runs, and be reported there.
func pluginNames(options []app.Option) []string {
	registry := runtime.Registry{}
	for _, option := range options {
		_ = option(registry)
	}
	return slices.Collect(maps.Keys(registry))
}

// addFlags adds our flags to the command, in a separate section below kube-scheduler's.
func addFlags(command *cobra.Command) {
	var sections cliflag.NamedFlagSets
	ours := sections.FlagSet("tightfit")
	cycleargs.AddFlags(ours)
	dropin.AddFlags(ours)
	tightfit.AddFlags(ours)
	command.Flags().AddFlagSet(ours)
	columns, _, _ := term.TerminalSize(os.Stdout)
	print := func(w io.Writer) { cliflag.PrintSections(w, sections, columns) }
	usage, help := command.UsageFunc(), command.HelpFunc()
	command.SetUsageFunc(func(c *cobra.Command) error {
		err := usage(c)
		print(c.OutOrStderr())
		return err
	})
	command.SetHelpFunc(func(c *cobra.Command, args []string) {
		help(c, args)
		print(c.OutOrStdout())
	})
}

// checkFirst makes the command check the configuration file before kube-scheduler does anything except
// setting the emulated version and the feature gates,
// which some of the checks depend on. It also makes --version print our version before kube-scheduler's.
func checkFirst(command *cobra.Command, plugins []string) {
	next := command.PersistentPreRunE
	command.PersistentPreRunE = func(c *cobra.Command, args []string) error {
		switch c.Flag("version").Value.String() {
		case "true":
			fmt.Fprintln(c.OutOrStdout(), version())
			return next(c, args)
		case "raw":
			return next(c, args)
		}
		if err := capi.CheckABI(); err != nil {
			return err
		}
		server := apiServerOf(c.Flags())
		if err := server.match(c, func() error { return next(c, args) }); err != nil {
			return err
		}
		options := preflight.Options{Plugins: plugins}
		// In kube-scheduler, only the flags for leader election override values in the file.
		c.Flags().Visit(func(f *pflag.Flag) {
			if strings.HasPrefix(f.Name, "leader-elect") {
				options.Overridden = []string{"leaderElection"}
			}
		})
		if file := c.Flag("config").Value.String(); file != "" && !preflight.Check(file, c.ErrOrStderr(), options) {
			os.Exit(1)
		}
		logger := startLogger(c)
		announce(logger)
		server.report(c, logger)
		return nil
	}
}
