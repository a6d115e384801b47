// SPDX-License-Identifier: Apache-2.0

package api_test

import (
	"archive/zip"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/long"
)

// answers has a pattern for what each example prints.
var answers = map[string]string{
	"score_two_nodes.c":           `^{"score":60,.*\n{"score":69,`,
	"library/score_two_nodes.cpp": `60\s+69`,
	"library/score_by_name.c":     `fits, and the node scores 43`,
	"library/place_pods.cpp":      `small, which scores 50.\n.*large, which scores 24.\n.*large, which scores 50`,
	"library/rank_manifests.cpp":  `node-2 69\nnode-1 60`,
	"library/config_test.cpp":     `PASSED  \] 1 test`,
	"go-library/main.go":          `60\n69`,
	"scheduler/main.go":           `protectReplicas: true`,
	"smallest-scheduler/main.go":  `protectReplicas: true`,
}

// output runs a command in the folder of today's examples of the library.
func output(t *testing.T, words ...string) string {
	t.Helper()
	command := exec.Command(words[0], words[1:]...)
	command.Dir = "../../../configs/examples/library"
	text, err := command.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", strings.Join(words, " "), err, text)
	}
	return string(text)
}

func compile(t *testing.T, source string) string {
	t.Helper()
	program := filepath.Join(t.TempDir(), "example")
	if path.Ext(source) == ".go" {
		files, err := filepath.Glob(filepath.Dir(source) + "/*.go")
		check(t, err)
		output(t, append([]string{"go", "build", "-o", program}, files...)...)
		return program
	}
	output(t, "cc", "-I../../../include", source, built.File(t, "libtightfit.a", "tightfit"),
		"-lyaml", "-lgtest_main", "-lgtest", "-lstdc++", "-lm", "-o", program)
	return program
}

func tryExample(t *testing.T, name, source, text string) {
	t.Helper()
	command := []string{compile(t, source)}
	if name == "score_two_nodes.c" {
		command = append(command, "../resource-bin-packing.yaml")
	} else if strings.Contains(name, "scheduler") {
		command = append(command, "--config=../../policies/pack-gpus.yaml", "--write-config-to=/dev/stdout", "--secure-port=0", "--master=http://127.0.0.1:1")
	}
	if got := output(t, command...); answers[name] == "" || !regexp.MustCompile(answers[name]).MatchString(got) {
		t.Errorf("got %s, want %q", got, answers[name])
	}
	if !strings.Contains(text, "tightfit_policy_resource_name") {
		return
	}
	// This example takes any policy. These are the files that it loaded at ae20b9c6.
	for policy := range strings.FieldsSeq("best-fit headroom-80 least-allocated most-allocated pack-gpus pack-nodes pack-nodes-scale-in requested-to-capacity-ratio") {
		if got := output(t, command[0], "../../policies/"+policy+".yaml"); strings.Count(got, `{"score":`) != 2 {
			t.Errorf("%s: got %s", policy, got)
		}
	}
}

func TestReleasedExamplesRunOnTodaysFiles(t *testing.T) {
	long.Test(t)
	releases, err := filepath.Glob("testdata/*.zip")
	check(t, err)
	tried := map[string]bool{}
	for _, release := range releases {
		archive, err := zip.OpenReader("testdata/examples/" + filepath.Base(release))
		check(t, err)
		folder := t.TempDir()
		check(t, os.CopyFS(folder, archive))
		for _, entry := range archive.File {
			name := strings.TrimPrefix(entry.Name, "configs/examples/")
			if !strings.HasPrefix(path.Ext(name), ".c") && path.Base(name) != "main.go" {
				continue
			}
			text, err := fs.ReadFile(archive, entry.Name)
			check(t, err)
			if !tried[string(text)] {
				tried[string(text)] = true
				t.Run(filepath.Base(release)+"/"+name, func(t *testing.T) { tryExample(t, name, filepath.Join(folder, entry.Name), string(text)) })
			}
		}
		check(t, archive.Close())
	}
	if len(tried) < len(answers) {
		t.Errorf("found only %d examples", len(tried))
	}
}
