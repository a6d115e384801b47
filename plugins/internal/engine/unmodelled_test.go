// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/release"
)

func TestSelectorsThatDependOnThePatchRelease(t *testing.T) {
	defer func(linked string) { release.Minor = linked }(release.Minor)
	e := &Engine{objects: &objects{}}
	for _, test := range []struct{ minor, selector, want string }{
		{"1.35", "!env", "namespace_selector"}, {"1.36", "env notin (a)", "namespace_selector"},
		{"1.36", "!env,team", ""}, {"1.36", "", ""}, {"1.37", "!env", ""},
	} {
		selector, err := metav1.ParseToLabelSelector(test.selector)
		if err != nil {
			t.Fatal(err)
		}
		release.Minor = test.minor
		if got := e.Unmodelled(&v1.Pod{Spec: v1.PodSpec{Affinity: &v1.Affinity{PodAntiAffinity: &v1.PodAntiAffinity{
			RequiredDuringSchedulingIgnoredDuringExecution: []v1.PodAffinityTerm{{NamespaceSelector: selector}}}}}}); got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}
