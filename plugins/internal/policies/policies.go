// SPDX-License-Identifier: Apache-2.0

// Package policies replaces `policy` in TightFitArgs by the settings that it stands for. The library does the work, so that
// a scheduler and the command line read a file alike.
package policies

import (
	"encoding/json"
	"slices"

	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/library"
	"tightfit.dev/plugins/tightfit"
)

// Settings are the fields of TightFitArgs that concern the whole profile. The plugin checks their types.
type Settings struct {
	Policy          any  `json:"policy"`
	ProtectReplicas bool `json:"protectReplicas"`
}

// SettingsOf reads them from the profile's entry for TightFit. It is safe for concurrent use.
func SettingsOf(profile configv1.KubeSchedulerProfile) (settings Settings) {
	if i := slices.IndexFunc(profile.PluginConfig, func(c configv1.PluginConfig) bool { return c.Name == tightfit.Name }); i >= 0 {
		text, _ := profile.PluginConfig[i].Args.MarshalJSON()
		_ = json.Unmarshal(text, &settings)
	}
	return settings
}

func namesPolicy(profile configv1.KubeSchedulerProfile) bool {
	policy := SettingsOf(profile).Policy
	return policy != nil && policy != ""
}

// Expand changes a configuration that kube-scheduler's defaulting has not completed yet. Where it cannot expand a policy,
// it enables TightFit, whose factory then stops the scheduler. Otherwise the profile would silently get the defaults.
func Expand(configuration *configv1.KubeSchedulerConfiguration) error {
	if !slices.ContainsFunc(configuration.Profiles, namesPolicy) {
		return nil
	}
	err := expand(configuration)
	for i, profile := range configuration.Profiles {
		if namesPolicy(profile) {
			configuration.Profiles[i].Plugins = &configv1.Plugins{Score: configv1.PluginSet{Enabled: []configv1.Plugin{{Name: tightfit.Name}}}}
		}
	}
	return err
}

// AddTexts gives typed TightFitArgs their text, without which json.Marshal would leave out avoidNodes.
func AddTexts(entries []configv1.PluginConfig) {
	for i, entry := range entries {
		if typed, _ := entry.Args.Object.(*fitargs.TightFitArgs); typed != nil && len(typed.AvoidNodes) > 0 {
			entries[i].Args.Raw, _ = json.Marshal(typed.Written()) // Every value of this type has a text.
		}
	}
}

func expand(configuration *configv1.KubeSchedulerConfiguration) error {
	for _, profile := range configuration.Profiles {
		AddTexts(profile.PluginConfig)
	}
	text, err := json.Marshal(configuration)
	if err != nil {
		return err
	}
	if text, err = library.Expand(string(text)); err != nil {
		return err
	}
	var expanded configv1.KubeSchedulerConfiguration
	if err := json.Unmarshal(text, &expanded); err != nil {
		return err
	}
	if err := expanded.DecodeNestedObjects(scheme.Codecs.UniversalDeserializer()); err != nil {
		return err
	}
	configuration.Profiles = expanded.Profiles
	return nil
}
