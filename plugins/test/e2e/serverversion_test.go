// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
)

// Until 1.35 BalancedAllocation prefers the node that is most balanced with the pod, and since 1.36 the one that the
// pod improves most.
func TestCommandLineUsesTheServersRelease(t *testing.T) {
	olderCluster(t, "1.34")
	useKubectl(t)
	for name, used := range map[string]v1.ResourceList{
		"balanced": quantities("cpu", "3", "memory", "3G"),
		"lopsided": quantities("cpu", "500m", "memory", "5500M"),
	} {
		must(t, createNode(t.Context(), node(name, quantities("cpu", "10", "memory", "10G"))))
		resident := pod("on-"+name, used)
		resident.Spec.NodeName = name
		must(t, createPod(t.Context(), resident))
	}
	must(t, createPod(t.Context(), pod("next", quantities("cpu", "1", "memory", "100M"))))
	tightfit := commandLine(t)
	snapshot := writeFile(t, "snapshot.json", output(t, tightfit, "snapshot"))
	for _, test := range []struct {
		want  string
		flags []string
	}{
		{"balanced", nil},
		{"balanced", []string{"-f", snapshot}},
		{"lopsided", []string{"--semantics", "1.37"}},
		{"lopsided", []string{"--semantics", "1.37", "-f", snapshot}},
	} {
		if got := output(t, tightfit, append([]string{"explain", "next"}, test.flags...)...); !strings.Contains(got, "would go to "+test.want) {
			t.Errorf("%v: want %s:\n%s", test.flags, test.want, got)
		}
	}
}
