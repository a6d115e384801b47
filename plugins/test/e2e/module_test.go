// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const (
	// All users download the module. It misses the goal by the sources of the native cycle, of the autoscaler and
	// of its own tests. Beyond the bound it has a folder that Go does not need.
	moduleGoal = 1_500_000
	maxModule  = 2_100_000
	root       = "../../.."
)

// TestSchedulerOfAnotherModule builds a scheduler in a module that has only the example of
// docs/embed.md and a proxy with our module. The scheduler has its own plugin and places pods as the
// in-tree scheduler does. A vendored copy of our module is complete.
//
//tightfit:e2e-long
func TestSchedulerOfAnotherModule(t *testing.T) {
	proxy, version := publish(t)
	dir, bin := t.TempDir(), t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(root, "configs/examples/scheduler"))); err != nil {
		t.Fatal(err)
	}
	golang := func(args ...string) string {
		t.Helper()
		command := exec.CommandContext(t.Context(), "go", args...)
		command.Dir = dir
		command.Env = append(os.Environ(), quickCompiler(t), "GOWORK=off", "GONOSUMDB=tightfit.dev", "GOPROXY=file://"+proxy+","+goEnv(t, "GOPROXY"),
			// With tests/run.sh's flags its compiled packages of Kubernetes are used, also for the vendored
			// copies. -modcacherw allows removing the module cache.
			"GOFLAGS="+os.Getenv("GOFLAGS")+" -modcacherw")
		out, err := command.CombinedOutput()
		if err != nil {
			t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return string(out)
	}
	ownVet, err := filepath.Abs(filepath.Join(root, "tests/support/own-vet.sh"))
	if err != nil {
		t.Fatal(err)
	}
	golang("mod", "init", "example.com/scheduler")
	golang("get", "tightfit.dev/plugins/scheduler@"+version)
	golang("vet", "-vettool="+ownVet, "./...")
	own := filepath.Join(bin, "own")
	golang("build", "-o", own)
	golang("test", "-vet=off", "./...")
	golang("mod", "vendor")
	// The copies differ from the module's files only in what may be missing, so the rest needs no compiler.
	golang("list", "-mod=vendor", "-deps", ".")
	wantAllIncluded(t, filepath.Join(dir, "vendor/tightfit.dev"))
	const scorer = "tightfit.dev/plugins/internal/capi"
	golang("build", "-mod=vendor", scorer)

	t.Run("an edited source is compiled again", func(t *testing.T) {
		compiles := func() bool {
			return strings.Contains(golang("build", "-n", "-mod=vendor", scorer), "core.cpp")
		}
		if compiles() {
			t.Error("the sources are compiled again without a change")
		}
		header := filepath.Join(dir, "vendor/tightfit.dev/src/lib/base/version.hpp")
		text, err := os.ReadFile(header)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(header, append(text, '\n'), 0o600); err != nil {
			t.Fatal(err)
		}
		if !compiles() {
			t.Error("an edited header is not noticed")
		}
	})
	t.Run("libraries", func(t *testing.T) { wantNoSecondRuntime(t, own) })
	t.Run("bad configuration", func(t *testing.T) {
		file := writeFile(t, "scheduler.yaml", fileHeader+`profiles:
- plugins: {filter: {enabled: [{name: Reserved}, {name: Reservd}]}}
`)
		wantRefusal(t, file, `^:4:\d+: profiles\[0\]\.plugins\.filter\.enabled\[1\]\.name: .*"Reserved"`, own, "--config", file)
		file = writeFile(t, "scheduler.yaml", strategy("{type: Most, resources: [{name: cpu, weight: 101}], typ: 1}"))
		for _, says := range []string{`^:6:\d+: .*\.type: .*"Most"`, `^:6:\d+: .*\.weight: .*101`, `^:6:\d+: .*\.typ: unknown field`} {
			wantRefusal(t, file, says, own, "--config", file)
		}
	})
	t.Run("bindings", func(t *testing.T) {
		const settings = "parallelism: 1\npercentageOfNodesToScore: 100\n"
		profile := fitProfile(strategies["MostAllocated"])
		withPlugin := strings.Replace(profile, "[{", "[{plugins: {filter: {enabled: [{name: Reserved}]}}, ", 1)
		var want, got map[string]string
		t.Run("in-tree", func(t *testing.T) {
			want = mixedBindings(t, start(t, inTree, configuration(settings+profile)), parallelPods)
		})
		t.Run("the module's", func(t *testing.T) {
			s := start(t, own, configuration(settings+withPlugin), "--tightfit-shadow-fraction=1")
			got = mixedBindings(t, s, parallelPods)
			wantAgreement(t, s.metrics(t))
			if s.metrics(t).sum("scheduler_plugin_evaluation_total", "plugin", "Reserved") == 0 {
				t.Error("the module's own plugin was not asked")
			}
		})
		for pod, node := range want {
			if got[pod] != node {
				t.Errorf("%s is on %s, in-tree on %s", pod, got[pod], node)
			}
		}
	})
}

// TestStepsOfThePage runs the commands of docs/embed.md exactly as written, in an empty folder.
//
//tightfit:e2e-long
func TestStepsOfThePage(t *testing.T) {
	steps := "set -e\n" + strings.Join(scripts(t, "docs/embed.md"), "")
	clone, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	command := exec.CommandContext(t.Context(), "bash", "-c", steps+"go list -m all | wc -l\n")
	command.Dir = t.TempDir()
	command.Env = append(os.Environ(), "GOWORK=off", "TIGHTFIT="+clone, quickCompiler(t))
	out, err := command.CombinedOutput()
	if err != nil || !regexp.MustCompile(`(?m)^tightfit .*, Kubernetes v1\.`).Match(out) {
		t.Errorf("%v:\n%s", err, out)
	}
}

// publish makes a folder that serves this tree's module as a proxy. The version is unique, because Go caches
// each version that it has seen.
func publish(t *testing.T) (proxy, version string) {
	t.Helper()
	proxy = t.TempDir()
	version = fmt.Sprintf("v0.0.0-test.%x", sha256.Sum256([]byte(proxy)))[:30]
	if out, err := exec.CommandContext(t.Context(), "go", "run", "../moduleproxy", version, proxy).CombinedOutput(); err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	info, err := os.Stat(filepath.Join(proxy, "tightfit.dev/@v", version+".zip"))
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("the module's archive has %d bytes, and the goal is %d", info.Size(), moduleGoal)
	if info.Size() > maxModule {
		t.Errorf("the module's archive has %d bytes, want at most %d", info.Size(), maxModule)
	}
	cache := goEnv(t, "GOMODCACHE")
	t.Cleanup(func() {
		os.RemoveAll(filepath.Join(cache, "tightfit.dev@"+version))
		kept, _ := filepath.Glob(filepath.Join(cache, "cache/download/tightfit.dev/@v", version+".*"))
		for _, file := range kept {
			os.Remove(file)
		}
	})
	return proxy, version
}

// wantAllIncluded checks that every file is there that the C++ files of the Go packages include.
func wantAllIncluded(t *testing.T, module string) {
	t.Helper()
	arguments := []string{"-std=c++20", "-M", "-I", filepath.Join(module, "src"), "-I", filepath.Join(module, "src/lib"),
		"-I", filepath.Join(module, "include")}
	sources := 0
	err := filepath.WalkDir(filepath.Join(module, "plugins"), func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, ".cpp") {
			arguments = append(arguments, path)
			sources++
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	if sources < 8 {
		t.Errorf("%d C++ files in Go packages, want those of the scorer, its kernels and the cycle", sources)
	}
	if out, err := exec.CommandContext(t.Context(), "c++", arguments...).CombinedOutput(); err != nil {
		t.Errorf("%v:\n%s", err, out)
	}
}

// quickCompiler is a setting for executables whose speed does not matter.
func quickCompiler(t *testing.T) string {
	t.Helper()
	path, err := filepath.Abs("testdata/quick-c++.sh")
	if err != nil {
		t.Fatal(err)
	}
	return "CXX=" + path
}

func goEnv(t *testing.T, name string) string {
	t.Helper()
	value, err := exec.CommandContext(t.Context(), "go", "env", name).Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(value))
}
