// SPDX-License-Identifier: Apache-2.0

// Package release has the Kubernetes release that this program is built from.
package release

import (
	"fmt"
	"slices"
	"sync"

	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/component-base/version"

	"tightfit.dev/plugins/internal/capi"
)

// TestedMinors are those with whose code the plugins have been compared. Each has a module file.
var TestedMinors = []string{"1.35", "1.36", "1.37", "1.38"}

// Minor is that of the linked kube-scheduler, such as "1.37". Only tests change it.
var Minor = version.DefaultKubeBinaryVersion

// Since138 reports whether the linked code has the rules that came with 1.38. Emulation does not change it.
const Since138 = version.DefaultKubeBinaryVersion >= "1.38"

// Tested reports whether Minor is one of TestedMinors. Another one may compile and yet have other rules, so the
// plugins leave all that they can to upstream's code.
func Tested() bool { return slices.Contains(TestedMinors, Minor) }

// Linked is the release of the linked kube-scheduler, or the library's newest if that is older. It returns an error
// if the library knows no such release.
var Linked = sync.OnceValues(func() (capi.Semantics, error) { return semanticsOf(version.DefaultKubeBinaryVersion) })

func semanticsOf(minor string) (semantics capi.Semantics, err error) {
	for v := utilversion.MustParse(minor); v.Minor() > 0; v = v.SubtractMinor(1) {
		if semantics, err = capi.ParseSemantics("k8s-" + v.String()); err == nil {
			return semantics, nil
		}
	}
	return 0, fmt.Errorf("the library does not know Kubernetes %s: %w", minor, err)
}
