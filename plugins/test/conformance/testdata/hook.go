// SPDX-License-Identifier: Apache-2.0

// Package hook has the functions that build.sh makes upstream's tests call.
package hook

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"maps"
	"os"
	"strings"
	"sync"

	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/server"
	"k8s.io/component-base/metrics/legacyregistry"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/cmd/kube-apiserver/app/options"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	plugins "k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	"k8s.io/kubernetes/pkg/scheduler/metrics"
	"k8s.io/kubernetes/test/utils"

	"tightfit.dev/plugins/cycle"
	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/dropin"
	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/shadow"
	"tightfit.dev/plugins/otherpods"
	"tightfit.dev/plugins/tightfit"
)

// WithoutDefaultSpreading is a configuration in which kube-scheduler can batch pods.
const WithoutDefaultSpreading = `profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultingType: List}}]}]`

var (
	mode  = flag.String("tightfit.mode", "stock", "stock, drop-in or native")
	fault = flag.Bool("tightfit.fault", false, "make our code spread where the profile says to pack")
	ours  = plugins.Registry{}

	// PrivateKey returns one key for all API servers.
	PrivateKey = sync.OnceValues(utils.NewPrivateKey)
)

// Install sets up all schedulers of the process for the mode.
func Install() error {
	if *mode == "stock" {
		return nil
	}
	dropin.Install()
	dropin.InstallOtherPods()
	dropin.InstallCycle()
	ours = plugins.Registry{
		tightfit.Name: tightfit.New, cycle.Name: cycle.New,
		otherpods.SpreadName: otherpods.NewSpread, otherpods.AffinityName: otherpods.NewAffinity,
	}
	decider := tightfit.Name
	if *mode == "native" {
		decider = cycle.Name
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		cycleargs.AddFlags(flags)
		if err := flags.Set("tightfit-cycle", "native"); err != nil {
			return err
		}
	}
	if *fault {
		ours[decider] = withFault(ours[decider])
	}
	return shadow.Set(shadow.Options{Fraction: 1, LogLimit: 10})
}

func withFault(factory plugins.PluginFactory) plugins.PluginFactory {
	return func(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
		wrong := args.DeepCopyObject()
		switch wrong := wrong.(type) {
		case *config.NodeResourcesFitArgs:
			wrong.ScoringStrategy.Type = config.LeastAllocated
		case *runtime.Unknown:
			wrong.Raw = bytes.ReplaceAll(wrong.Raw, []byte(config.MostAllocated), []byte(config.LeastAllocated))
		}
		return factory(ctx, wrong, handle)
	}
}

// Register adds our plugins to a registry.
func Register(registry plugins.Registry) error { return registry.Merge(ours) }

// With returns a registry of our plugins and those of a test.
func With(theirs plugins.Registry) plugins.Registry {
	all := maps.Clone(ours)
	maps.Copy(all, theirs)
	return all
}

// Options registers our plugins for a test that brings no registry.
func Options(theirs []scheduler.Option) []scheduler.Option {
	return append([]scheduler.Option{scheduler.WithFrameworkOutOfTreeRegistry(ours)}, theirs...)
}

// ResetEventMetric resets the one metric that the queueing tests read.
func ResetEventMetric() { metrics.EventHandlingLatency.Reset() }

// StartEtcd starts an etcd on a Unix socket in the temporary folder, which check.py makes for this process alone.
func StartEtcd() (stop func(), err error) {
	etcd, err := controlplane.StartEtcd(context.Background(), os.TempDir())
	if err != nil {
		return nil, err
	}
	return etcd.Close, os.Setenv("KUBE_INTEGRATION_ETCD_URL", "unix://"+etcd.Clients[0].Addr().String())
}

// TrimOptions turns off what an API server does not need when its only client is an administrator.
func TrimOptions(o *options.ServerRunOptions) {
	o.Authorization.Modes = []string{"Node"}
	o.Features.EnablePriorityAndFairness = false
	o.Etcd.EnableWatchCache = false
	o.Etcd.StorageConfig.CountMetricPollPeriod = 0
	o.SecureServing.ServerCert.FixtureDirectory = os.TempDir()
}

// TrimConfig does the same for what has no option.
func TrimConfig(c *server.Config) {
	c.SkipOpenAPIInstallation = true
	c.DisabledPostStartHooks.Insert("priority-and-fairness-config-producer")
}

// WriteCounters writes a JSON object with the sum of each counter of ours and of the scheduler, and with the native
// cycle's fallbacks by reason.
func WriteCounters(file string) error {
	families, err := legacyregistry.DefaultGatherer.Gather()
	if err != nil {
		return err
	}
	sums := map[string]int{}
	for _, family := range families {
		name := strings.TrimSuffix(strings.TrimPrefix(family.GetName(), "tightfit_"), "_total")
		for _, metric := range family.GetMetric() {
			count := int(metric.GetCounter().GetValue())
			sums[name] += count
			if name == "cycle_fallbacks" {
				sums["reason "+metric.GetLabel()[0].GetValue()] += count
			}
		}
	}
	text, err := json.Marshal(sums)
	if err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o600)
}
