// SPDX-License-Identifier: Apache-2.0

// Package minors compares the module files with each other and with the versions that the documentation and the
// command line name.
package minors

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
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
	if !slices.Equal(release.TestedMinors, want) {
		t.Errorf("release.TestedMinors is %v, the module files are for %v", release.TestedMinors, want)
	}
}

func text(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// The table must have the versions that tightfit version prints, and exactly the releases that can be built.
func TestTheTableNamesTheModuleFiles(t *testing.T) {
	builds := map[string]string{}
	for _, name := range names(t) {
		m := read(t, name)
		builds[m.version("k8s.io/kubernetes")] = fmt.Sprintf("`%s` | %s", name, strings.TrimPrefix(semver.MajorMinor("v"+m.Go), "v"))
	}
	var want []string
	for _, found := range regexp.MustCompile(`"v((1\.\d+)\.[^"]+)"`).FindAllStringSubmatch(text(t, "src/cli/upstream_versions.hpp"), -1) {
		want = append(want, fmt.Sprintf("| `k8s-%s` | %s | %s |", found[2], found[1], cmp.Or(builds[found[1]], "none | -")))
		delete(builds, found[1])
	}
	if len(builds) > 0 {
		t.Errorf("src/cli/upstream_versions.hpp lacks %v", builds)
	}
	if got := regexp.MustCompile("(?m)^\\| `k8s-1\\..*$").FindAllString(text(t, "docs/exactness.md"), -1); !slices.Equal(got, want) {
		t.Errorf("docs/exactness.md has\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestANewerPatchIsNoticed(t *testing.T) {
	var linked []string
	for _, name := range names(t) {
		linked = append(linked, "v"+read(t, name).version("k8s.io/kubernetes"))
	}
	for name, test := range map[string]struct {
		served []string
		passes bool
	}{
		"older patches and newer minors": {append([]string{semver.MajorMinor(linked[0]) + ".0-alpha.1", "v1.99.0"}, linked...), true},
		"a newer patch":                  {append([]string{semver.MajorMinor(linked[1]) + ".100"}, linked...), false},
		"a minor that is not listed":     {linked[1:], false},
	} {
		t.Run(name, func(t *testing.T) {
			command := exec.Command("bash", filepath.Join(root, "plugins/test/patches.sh"))
			command.Env = append(os.Environ(), "GOPROXY="+proxyWith(t, test.served), "GOSUMDB=off", "GOMODCACHE="+t.TempDir(),
				"GOTOOLCHAIN=local")
			out, err := command.CombinedOutput()
			if (err == nil) != test.passes || strings.Count(string(out), "is the newest") < len(linked)-1 {
				t.Errorf("ended with %v:\n%s", err, out)
			}
		})
	}
}

// proxyWith returns the address of a module proxy that lists these versions of Kubernetes.
func proxyWith(t *testing.T, versions []string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer := "module k8s.io/kubernetes\n"
		if file := path.Base(r.URL.Path); file == "list" {
			answer = strings.Join(versions, "\n")
		} else if version, isInfo := strings.CutSuffix(file, ".info"); isInfo {
			answer = fmt.Sprintf(`{"Version": %q}`, version)
		}
		_, _ = fmt.Fprint(w, answer) // the client reports it
	}))
	t.Cleanup(server.Close)
	return server.URL
}
