// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"slices"
	"strings"

	"tightfit.dev/plugins/internal/library"
	"tightfit.dev/plugins/internal/release"
)

// startupErrors asks the library what kube-scheduler refuses after its validation, when it creates the plugins, the extenders
// and the leader election. Upstream's code for that needs a cluster. The earlier stages depend on feature gates, which the
// library does not see.
func startupErrors(text []byte, known []string, reported []finding) []finding {
	semantics, err := release.Linked()
	if err != nil || !release.Tested() {
		return nil
	}
	// If the library fails, kube-scheduler still finds these errors by itself.
	problems, _ := library.Validate(string(text), library.Options{Semantics: semantics, Plugins: known})
	var found []finding
	for _, p := range problems {
		// The plugins' own code has checked their arguments, but only the library knows the policies.
		isNew := (!strings.Contains(p.Field, ".pluginConfig[") || strings.HasSuffix(p.Field, ".args.policy")) &&
			!slices.ContainsFunc(reported, func(f finding) bool { return within(f.field, p.Field) })
		if p.Stage == "plugin-init" && isNew {
			found = append(found, finding{at: position{p.Line, p.Column}, field: p.Field, message: p.Message, validation: true})
		}
	}
	return found
}
