// SPDX-License-Identifier: Apache-2.0

package dropin

import (
	"os"
	"strings"
	"testing"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/tools/events"
	"k8s.io/klog/v2"
	"k8s.io/klog/v2/ktesting"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	schedv1 "k8s.io/kubernetes/pkg/scheduler/apis/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	schedprofile "k8s.io/kubernetes/pkg/scheduler/profile"
	st "k8s.io/kubernetes/pkg/scheduler/testing"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/tightfit"
)

// startedBy makes a scheduler as a main would, and begins two cycles. It returns the weights and the log.
func startedBy(t *testing.T, main func(runtime.Registry) error, text string) (map[string]int32, string, error) {
	t.Helper()
	// TestMain has called Install, on which the other tests rely.
	installed = nil
	scheme.Scheme.AddTypeDefaultingFunc(&configv1.KubeSchedulerConfiguration{}, func(object any) {
		schedv1.SetObjectDefaults_KubeSchedulerConfiguration(object.(*configv1.KubeSchedulerConfiguration))
	})
	defer func() {
		installed = nil
		Install()
	}()
	registry := runtime.Registry{}
	if err := main(registry); err != nil {
		t.Fatal(err)
	}
	object, _, err := scheme.Codecs.UniversalDecoder().Decode([]byte(text), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	logger := ktesting.NewLogger(ktesting.NopTL{}, ktesting.NewConfig(ktesting.BufferLogs(true), ktesting.Verbosity(0)))
	ctx, client := klog.NewContext(t.Context(), logger), fake.NewClientset()
	recorders := schedprofile.NewRecorderFactory(events.NewBroadcaster(&events.EventSinkImpl{Interface: client.EventsV1()}))
	s, err := scheduler.New(ctx, client, informers.NewSharedInformerFactory(client, 0), nil, recorders,
		scheduler.WithProfiles(object.(*config.KubeSchedulerConfiguration).Profiles...), scheduler.WithFrameworkOutOfTreeRegistry(registry))
	if err != nil {
		return nil, "", err
	}
	running, weights := s.Profiles["default-scheduler"], map[string]int32{}
	for _, plugin := range running.ListPlugins().Score.Enabled {
		weights[plugin.Name] = plugin.Weight
	}
	for range 2 {
		state, pod := framework.NewCycleState(), st.MakePod().Obj()
		running.RunPreFilterPlugins(ctx, state, pod)
		if status := running.RunPreScorePlugins(ctx, state, pod, nil); !status.IsSuccess() {
			t.Fatal(status)
		}
	}
	return weights, logger.GetSink().(ktesting.Underlier).GetBuffer().String(), s.Profiles.Close()
}

func TestEveryKindOfMainStartsWithThePolicies(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile("../../configs/" + name + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	alone := func(r runtime.Registry) error { return r.Register(tightfit.Name, tightfit.New) }
	withInstall := func(r runtime.Registry) error { Install(); return alone(r) }
	whole := func(r runtime.Registry) error { return WithTightFit()(r) }
	named := read("examples/policies/one-setting")
	for _, text := range []string{named, read("policies/pack-gpus"), read("policies/pack-gpus-spread-cpu"), read("policies/best-fit")} {
		for i, test := range []struct {
			main   func(runtime.Registry) error
			second int32
			hints  int
		}{{alone, 0, 1}, {withInstall, 0, 1}, {whole, 2000, 0}} {
			if i == 0 && text == named {
				continue // Nothing of ours reads that file.
			}
			weights, log, err := startedBy(t, test.main, text)
			if err != nil || weights[tightfit.Name] != 20 || weights["TaintToleration"] != 300 || weights["NodeResourcesFit"] != 0 ||
				weights[tightfit.ReplicasName] != test.second || strings.Count(log, "dropin.WithTightFit()") != test.hints {
				t.Errorf("main %d: %v, %v, %q with\n%s", i, err, weights, log, text)
			}
		}
	}
	if _, _, err := startedBy(t, alone, named+"    plugins: {score: {enabled: [{name: TightFit}]}}"); err == nil || !strings.Contains(err.Error(), "dropin.Install") {
		t.Errorf("a policy that nothing expands: %v", err)
	}
	if _, _, err := startedBy(t, withInstall, strings.Replace(named, "pack-gpus", "pack", 1)); err == nil {
		t.Error("a scheduler starts with an unknown policy")
	}
}

func TestNativeCycleGetsAvoidNodesOfTypedArguments(t *testing.T) {
	entry := configv1.PluginConfig{Name: tightfit.Name}
	entry.Args.Object = &fitargs.TightFitArgs{ScarceResources: []configv1.ResourceSpec{{Name: "a.io/b"}}, AvoidNodes: []string{"a.io/b"}}
	profile := RewriteCycle(&configv1.KubeSchedulerProfile{Plugins: &configv1.Plugins{}, PluginConfig: []configv1.PluginConfig{entry}}, cycleargs.Native)
	if got := string(profile.PluginConfig[1].Args.Raw); !strings.Contains(got, `{"name":"a.io/b","avoidNodes":true}`) {
		t.Errorf("the cycle gets %s", got)
	}
}
