// SPDX-License-Identifier: Apache-2.0

package capi

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// TestArchiveTakesThePlaceOfTheSources checks that no source is compiled with the tag. Otherwise the linker
// would use the compiled one and ignore the archive.
func TestArchiveTakesThePlaceOfTheSources(t *testing.T) {
	for tags, want := range map[string]string{"": "[core.cpp]", "tightfit_archive": "[]"} {
		out, err := exec.Command("go", "list", "-tags", tags, "-f", "{{.CXXFiles}}", ".").CombinedOutput()
		if got := strings.TrimSpace(string(out)); err != nil || got != want {
			t.Errorf("tags %q: %s compiled, want %s (%v)", tags, got, want, err)
		}
	}
}

// TestErrorWithoutCgo: Go switches cgo off by itself where it finds no C compiler and where it compiles for
// another processor. Then the error must say what is missing.
func TestErrorWithoutCgo(t *testing.T) {
	for _, processor := range []string{"amd64", "arm64"} {
		command := exec.Command("go", "build", ".")
		command.Env = append(os.Environ(), "CGO_ENABLED=0", "GOARCH="+processor)
		out, err := command.CombinedOutput()
		if err == nil || !strings.Contains(string(out), "needs_CGO_ENABLED_1") {
			t.Errorf("%s: %v, want an error that names CGO_ENABLED:\n%s", processor, err, out)
		}
	}
}
