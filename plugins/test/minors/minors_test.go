// SPDX-License-Identifier: Apache-2.0

// Package minors compares the module files with each other and with the documentation.
package minors

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/mod/semver"

	"tightfit.dev/plugins/internal/release"
)

const root = "../../.."

// modfile is the output of go mod edit -json.
type modfile struct {
	Go      string
	Require []module
	Replace []struct{ Old, New module }
}

type module struct{ Path, Version string }

func read(t *testing.T, name string) modfile {
	t.Helper()
	text, err := exec.Command("go", "mod", "edit", "-json", filepath.Join(root, name)).Output()
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	var m modfile
	if err := json.Unmarshal(text, &m); err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return m
}

func (m modfile) version(path string) string {
	for _, r := range m.Require {
		if r.Path == path {
			return strings.TrimPrefix(r.Version, "v")
		}
	}
	return ""
}

// minor is that of its Kubernetes, such as "1.37".
func (m modfile) minor() string {
	return strings.TrimPrefix(semver.MajorMinor("v"+m.version("k8s.io/kubernetes")), "v")
}

// names returns all module files, that of the newest Kubernetes first.
func names(t *testing.T) []string {
	t.Helper()
	others, err := filepath.Glob(filepath.Join(root, "plugins/kubernetes-*.mod"))
	if err != nil || len(others) == 0 {
		t.Fatalf("no module file of another minor: %v", err)
	}
	all := []string{"go.mod"}
	for _, other := range others {
		all = append(all, "plugins/"+filepath.Base(other))
	}
	slices.SortFunc(all, func(a, b string) int { return semver.Compare("v"+read(t, b).minor(), "v"+read(t, a).minor()) })
	return all
}

func TestEachModuleFileIsOfOneRelease(t *testing.T) {
	for _, name := range names(t) {
		m := read(t, name)
		kubernetes := m.version("k8s.io/kubernetes")
		if name != "go.mod" && name != "plugins/kubernetes-"+m.minor()+".mod" {
			t.Errorf("%s is of Kubernetes %s", name, kubernetes)
		}
		staging := "v0" + strings.TrimPrefix(kubernetes, "1")
		if len(m.Replace) == 0 {
			t.Errorf("%s replaces nothing", name)
		}
		for _, r := range m.Replace {
			if r.New.Version != staging || r.New.Path != r.Old.Path {
				t.Errorf("%s: %s is replaced with %s %s, want %s", name, r.Old.Path, r.New.Path, r.New.Version, staging)
			}
		}
	}
}

func TestTestedMinorsHaveModuleFiles(t *testing.T) {
	var want []string
	for _, name := range slices.Backward(names(t)) {
		want = append(want, read(t, name).minor())
	}
	// The newest minor has its module file while it is being compared.
	if !slices.Equal(release.TestedMinors, want) && !slices.Equal(release.TestedMinors, want[:len(want)-1]) {
		t.Errorf("release.TestedMinors is %v, the module files are for %v", release.TestedMinors, want)
	}
}

// The README's table must have exactly the releases that can be built.
func TestTheTableNamesTheModuleFiles(t *testing.T) {
	var want []string
	for _, name := range names(t) {
		m := read(t, name)
		goMinor := strings.Join(strings.Split(m.Go, ".")[:2], ".")
		want = append(want, fmt.Sprintf("| %s | `%s` | %s | %s |",
			m.version("k8s.io/kubernetes"), name, m.version("go.etcd.io/etcd/server/v3"), goMinor))
	}
	text, err := os.ReadFile(filepath.Join(root, "plugins/README.md"))
	if err != nil {
		t.Fatal(err)
	}
	row := regexp.MustCompile("(?m)^\\|.*\\| `[^`]*\\.mod` \\|.*$")
	if got := row.FindAllString(string(text), -1); !slices.Equal(got, want) {
		t.Errorf("plugins/README.md has\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}
