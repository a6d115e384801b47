// SPDX-License-Identifier: Apache-2.0

package dropin

import (
	"github.com/spf13/pflag"
	"k8s.io/klog/v2"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	schedv1 "k8s.io/kubernetes/pkg/scheduler/apis/config/v1"

	"tightfit.dev/plugins/internal/policies"
)

// Install adds Rewrite of every profile to the end of kube-scheduler's own defaulting of a
// KubeSchedulerConfiguration, both for --config and for the built-in default. Before that defaulting, it replaces
// `policy` in TightFitArgs by the settings of that policy.
//
// It changes kube-scheduler's scheme for the whole process: call it once, before anything reads a
// configuration, which includes app.NewSchedulerCommand. Every scheduler of the process needs
// TightFit in its registry from then on.
func Install() { install(Rewrite) }

// InstallOtherPods does the same with RewriteOtherPods. Every scheduler of the process needs
// TightFitPodTopologySpread and TightFitInterPodAffinity in its registry from then on.
// It has no effect while ReplacesOtherPods is false.
func InstallOtherPods() {
	install(func(in *configv1.KubeSchedulerProfile) *configv1.KubeSchedulerProfile {
		if !ReplacesOtherPods() {
			return in
		}
		return RewriteOtherPods(in)
	})
}

var replacesOtherPods = true

// ReplacesOtherPods is the value of the flag of AddFlags. Do not call it while flags are being parsed.
func ReplacesOtherPods() bool { return replacesOtherPods }

// AddFlags registers the flag that turns InstallOtherPods off, for the whole process.
func AddFlags(flags *pflag.FlagSet) {
	flags.BoolVar(&replacesOtherPods, "tightfit-replace-spread-and-affinity", true,
		"Run TightFitPodTopologySpread and TightFitInterPodAffinity in place of PodTopologySpread and InterPodAffinity. The answers are the same, but metrics and logs have these plugin names. false keeps the in-tree plugins.")
}

type rewrite func(*configv1.KubeSchedulerProfile) *configv1.KubeSchedulerProfile

var installed []rewrite

func install(added rewrite) {
	installed = append(installed, added)
	scheme.Scheme.AddTypeDefaultingFunc(&configv1.KubeSchedulerConfiguration{}, func(object any) {
		configuration := object.(*configv1.KubeSchedulerConfiguration)
		if err := policies.Expand(configuration); err != nil {
			klog.ErrorS(err, "The policy in TightFitArgs cannot be expanded")
		}
		schedv1.SetObjectDefaults_KubeSchedulerConfiguration(configuration)
		for i := range configuration.Profiles {
			for _, rewrite := range installed {
				configuration.Profiles[i] = *rewrite(&configuration.Profiles[i])
			}
		}
	})
}
