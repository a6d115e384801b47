// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"fmt"
	"maps"
	"slices"

	"github.com/agnivade/levenshtein"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	frameworkplugins "k8s.io/kubernetes/pkg/scheduler/framework/plugins"

	"tightfit.dev/plugins/internal/pluginset"
	"tightfit.dev/plugins/internal/policies"
	"tightfit.dev/plugins/tightfit"
)

// missingPlugins finds the enabled plugins that this scheduler does not have. Only its own registry can tell.
func missingPlugins(text []byte, d document, known []string) []finding {
	var found []finding
	for i, profile := range profiles(text) {
		for _, point := range pluginset.All(profile.Plugins) {
			for j, plugin := range point.Enabled {
				if !slices.Contains(known, plugin.Name) {
					field := fmt.Sprintf("profiles[%d].plugins.%s.enabled[%d].name", i, point.Name, j)
					found = append(found, finding{at: d.find(field), field: field,
						message: fmt.Sprintf("there is no plugin %q; did you mean %q?", plugin.Name, nearest(known, plugin.Name))})
				}
			}
		}
	}
	return found
}

// profiles are the profiles as written, with the settings of their named policies. kube-scheduler's decoder would add
// defaults, which have no position in the text.
func profiles(text []byte) []configv1.KubeSchedulerProfile {
	object, _, err := scheme.Codecs.UniversalDeserializer().Decode(text, nil, nil)
	if err != nil {
		return nil
	}
	configuration, ok := object.(*configv1.KubeSchedulerConfiguration)
	if !ok {
		return nil
	}
	_ = policies.Expand(configuration) // startupErrors reports an unknown name, with its position.
	return configuration.Profiles
}

// knownPlugins are the names of all plugins that a scheduler with these of its own has.
func knownPlugins(own []string) []string {
	known := slices.Collect(maps.Keys(frameworkplugins.NewInTreeRegistry()))
	known = append(append(known, tightfit.Name), own...)
	slices.Sort(known)
	return slices.Compact(known)
}

// nearest is the most similar name in known.
func nearest(known []string, name string) string {
	return slices.MinFunc(known, func(a, b string) int {
		return levenshtein.ComputeDistance(name, a) - levenshtein.ComputeDistance(name, b)
	})
}
