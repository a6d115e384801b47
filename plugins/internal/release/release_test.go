// SPDX-License-Identifier: Apache-2.0

package release

import (
	"strings"
	"testing"

	"k8s.io/component-base/version"
)

func TestLinkedIsTheReleaseOfTheScheduler(t *testing.T) {
	linked, err := Linked()
	if err != nil {
		t.Fatal(err)
	}
	if got := strings.TrimPrefix(linked.String(), "k8s-"); got != version.DefaultKubeBinaryVersion {
		t.Errorf("got %s, want %s", got, version.DefaultKubeBinaryVersion)
	}
}

func TestNewerMinorGetsTheNewestRules(t *testing.T) {
	if got, err := semanticsOf("1.99"); err != nil || got.String() < "k8s-1.38" {
		t.Errorf("1.99: got %v, %v", got, err)
	}
	if got, err := semanticsOf("1.20"); err == nil {
		t.Errorf("1.20: got %v, want an error", got)
	}
}
