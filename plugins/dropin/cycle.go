// SPDX-License-Identifier: Apache-2.0

package dropin

import (
	"encoding/json"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/klog/v2"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/utils/ptr"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/policies"
)

// InstallCycle does the same as Install with RewriteCycle, in the mode that the flag --tightfit-cycle has when a
// configuration is read. Call it after the others, because it copies the arguments of all plugins. Every
// scheduler of the process needs TightFitCycle in its registry, unless the mode is off.
func InstallCycle() {
	install(func(in *configv1.KubeSchedulerProfile) *configv1.KubeSchedulerProfile {
		return RewriteCycle(in, cycleargs.Chosen())
	})
}

// RewriteCycle returns a copy of a profile, which kube-scheduler's defaulting has completed, with TightFitCycle in
// this mode, or in that of the plugin's arguments if it has some. If the profile names the plugin at an extension
// point, only its arguments change.
func RewriteCycle(in *configv1.KubeSchedulerProfile, mode cycleargs.Mode) *configv1.KubeSchedulerProfile {
	out := in.DeepCopy()
	isOwn := func(c configv1.PluginConfig) bool { return c.Name == cycleargs.Name }
	if i := slices.IndexFunc(out.PluginConfig, isOwn); i >= 0 {
		args, err := cycleargs.Read(out.PluginConfig[i].Args.Raw)
		if err != nil {
			// The plugin's factory says so only if the profile names the plugin at an extension point.
			klog.ErrorS(err, "The entry in pluginConfig is ignored", "plugin", cycleargs.Name, "profile", ptr.Deref(out.SchedulerName, ""))
			return out
		}
		mode = args.Mode
	}
	if out.Plugins == nil || mode == cycleargs.Off {
		return out
	}
	out.PluginConfig = slices.DeleteFunc(out.PluginConfig, isOwn)
	if !mentions(out, cycleargs.Name) {
		place(out.Plugins, mode)
	}
	policies.AddTexts(out.PluginConfig)
	text, err := json.Marshal(cycleargs.Args{Mode: mode, PluginConfig: out.PluginConfig})
	if err != nil {
		return in.DeepCopy()
	}
	out.PluginConfig = append(out.PluginConfig, configv1.PluginConfig{Name: cycleargs.Name, Args: runtime.RawExtension{Raw: text}})
	return out
}

// place enables the plugin at its extension points.
func place(plugins *configv1.Plugins, mode cycleargs.Mode) {
	own := configv1.Plugin{Name: cycleargs.Name}
	plugins.MultiPoint.Enabled = append(plugins.MultiPoint.Enabled, own)
	// One that both a point and multiPoint enable comes before the others: before preemption, and before the one that binds.
	plugins.PostFilter.Enabled = append([]configv1.Plugin{own}, plugins.PostFilter.Enabled...)
	// The comparison must see the devices as they were before DynamicResources reserves some for the pod.
	plugins.Reserve.Enabled = append([]configv1.Plugin{own}, plugins.Reserve.Enabled...)
	if mode != cycleargs.Native {
		return
	}
	plugins.Bind.Enabled = append([]configv1.Plugin{own}, plugins.Bind.Enabled...)
	plugins.PostBind.Enabled = append([]configv1.Plugin{own}, plugins.PostBind.Enabled...)
	// A plugin that only the point enables comes after those of multiPoint: PreFilter needs what the others store.
	plugins.PreFilter.Disabled = append(plugins.PreFilter.Disabled, own)
	plugins.PreFilter.Enabled = append(plugins.PreFilter.Enabled, own)
}
