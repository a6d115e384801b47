// SPDX-License-Identifier: Apache-2.0

package dropin

import (
	"math"

	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	"k8s.io/utils/ptr"

	"tightfit.dev/plugins/internal/pluginset"
	"tightfit.dev/plugins/internal/policies"
	"tightfit.dev/plugins/tightfit"
)

// WithTightFit gives a scheduler TightFit, TightFitReplicas and the ready-made policies. It takes the place of Install and
// of app.WithPlugin(tightfit.Name, tightfit.New):
//
//	command := app.NewSchedulerCommand(dropin.WithTightFit())
//
// Like Install, it changes kube-scheduler's scheme for the whole process, so call it once. The option fails if the
// registry has one of the two plugins already.
func WithTightFit() func(runtime.Registry) error {
	Install()
	install(RewriteReplicas)
	return func(registry runtime.Registry) error {
		return registry.Merge(runtime.Registry{tightfit.Name: tightfit.New, tightfit.ReplicasName: tightfit.NewReplicas})
	}
}

// RewriteReplicas returns a copy of a profile, which kube-scheduler's defaulting has completed. If TightFit scores with
// protectReplicas, TightFitReplicas scores too, with 100 times its weight and at least 2000. A profile that enables or
// disables TightFitReplicas by name comes back unchanged. It is safe for concurrent use.
func RewriteReplicas(in *configv1.KubeSchedulerProfile) *configv1.KubeSchedulerProfile {
	out := in.DeepCopy()
	plugins := out.Plugins
	if plugins == nil || !policies.SettingsOf(*out).ProtectReplicas ||
		mentions(&configv1.KubeSchedulerProfile{Plugins: plugins}, tightfit.ReplicasName) {
		return out
	}
	scoring := plugins.Score.Enabled
	if pluginset.Index(scoring, tightfit.Name) < 0 && !pluginset.Disables(plugins.Score, tightfit.Name) {
		scoring = plugins.MultiPoint.Enabled
	}
	if i := pluginset.Index(scoring, tightfit.Name); i >= 0 {
		weight := min(max(100*int64(ptr.Deref(scoring[i].Weight, 1)), 2000), math.MaxInt32)
		plugins.PreScore.Enabled = append(plugins.PreScore.Enabled, configv1.Plugin{Name: tightfit.ReplicasName})
		plugins.Score.Enabled = append(plugins.Score.Enabled, configv1.Plugin{Name: tightfit.ReplicasName, Weight: new(int32(weight))})
	}
	return out
}
