// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	configv1 "k8s.io/kube-scheduler/config/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	frameworkruntime "k8s.io/kubernetes/pkg/scheduler/framework/runtime"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/pluginset"
)

// keeping is a registry that tells of the plugin, and gives it one place for bindings.
func keeping(made **native) frameworkruntime.Registry {
	return frameworkruntime.Registry{Name: func(ctx context.Context, args runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
		plugin, err := New(ctx, args, handle)
		if err == nil {
			*made = plugin.(*native)
			(*made).binds = newBinds(1)
		}
		return plugin, err
	}}
}

// Whatever an extension point enables or disables, a binding that has ended holds no place.
func TestNoListThrottlesBindings(t *testing.T) {
	const byHand = `multiPoint: {enabled: [{name: TightFitCycle}]}, bind: {enabled: [{name: TightFitCycle}]}`
	needed := map[string]string{"queueSort": "{name: PrioritySort}", "bind": "{name: DefaultBinder}", "multiPoint": "{name: PrioritySort}, {name: DefaultBinder}"}
	isBounded := map[string]bool{byHand: true, `bind: {disabled: [{name: "*"}], enabled: [{name: TightFitCycle}, {name: DefaultBinder}]}`: false}
	for _, point := range pluginset.All(&configv1.Plugins{}) {
		without := func(name string) string {
			return fmt.Sprintf("%s: {disabled: [{name: %q}], enabled: [%s]}", point.Name, name, needed[point.Name])
		}
		isBounded[without("*")] = true
		for _, name := range []string{"*", Name} {
			if point.Name != "multiPoint" && point.Name != "bind" {
				isBounded[byHand+", "+without(name)] = point.Name != "reserve" && point.Name != "postBind"
			}
		}
	}
	for plugins, want := range isBounded {
		t.Run(plugins, func(t *testing.T) {
			var plugin *native
			profile := newSchedulerWith(t, "profiles: [{plugins: {"+plugins+"}}]", cycleargs.Native, keeping(&plugin)).Profiles[v1.DefaultSchedulerName]
			for _, end := range []func(context.Context, fwk.CycleState, *v1.Pod, string){profile.RunPostBindPlugins, profile.RunReservePluginsUnreserve} {
				state, p := framework.NewCycleState(), pod("a", "1")
				profile.RunBindPlugins(t.Context(), state, p, "node")
				if got := len(plugin.places) == 1; got != want {
					t.Errorf("the binding counts: %v, want %v", got, want)
				}
				if end(t.Context(), state, p, "node"); len(plugin.places) != 0 {
					t.Fatal("the binding has ended, and still holds its place")
				}
			}
		})
	}
}

// kube-scheduler reuses a ranking only for pods that every plugin signs.
func TestPodsThatFallBackAreSigned(t *testing.T) {
	var plugin *native
	newScheduler(t, cycleargs.Native, keeping(&plugin))
	isSigned := func(p *v1.Pod) bool {
		plugin.mu.Lock() // signing must not wait for a cycle
		defer plugin.mu.Unlock()
		_, status := plugin.SignPod(t.Context(), p)
		return status.IsSuccess()
	}
	plain, withDisk := pod("plain", "1"), pod("disk", "1")
	withDisk.Spec.Volumes = []v1.Volume{{VolumeSource: v1.VolumeSource{ISCSI: &v1.ISCSIVolumeSource{}}}}
	if isSigned(plain) || !isSigned(withDisk) {
		t.Error("only the pod that falls back must be signed")
	}
	if err := plugin.Close(); err != nil || !isSigned(plain) {
		t.Errorf("without the library every pod must be signed: %v", err)
	}
}
