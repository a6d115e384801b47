// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/test/built"
)

// TestCompareJob: the API server takes the Job that compares in parts, the restricted standard lets its
// pods in, and what its containers would run makes parts that become the answer of one run, byte by byte.
//
//tightfit:e2e-long
func TestCompareJob(t *testing.T) {
	applyObjects(t, filepath.Join(root, "configs/deploy/compare-job.yaml"))
	job, err := client.BatchV1().Jobs(namespace).Get(t.Context(), "compare", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	restricted(t, &v1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "compare"}, Spec: job.Spec.Template.Spec})

	input := t.TempDir()
	examples := filepath.Join(root, "configs/examples/compare")
	copyFile(t, filepath.Join(examples, "today.yaml"), filepath.Join(input, "today.yaml"))
	copyFile(t, filepath.Join(root, "configs/scheduler/pack.yaml"), filepath.Join(input, "pack.yaml"))
	packFile(t, filepath.Join(examples, "cluster.json"), filepath.Join(input, "cluster.json.gz"))
	tightfit := commandLine(t)
	run := func(args ...string) []byte {
		command := exec.CommandContext(t.Context(), tightfit, args...)
		command.Dir = input // where the container's volume is
		out, err := command.Output()
		if err != nil {
			t.Fatalf("%v: %v: %s", args, err, stderrOf(err))
		}
		return out
	}

	args := job.Spec.Template.Spec.Containers[0].Args
	shard := slices.Index(args, "--shard")
	whole := args[:shard]
	merged := slices.Clone(whole)
	for index := range int(*job.Spec.Completions) {
		own := slices.Clone(args)
		own[shard+1] = strings.ReplaceAll(own[shard+1], "$(JOB_COMPLETION_INDEX)", strconv.Itoa(index))
		part := fmt.Sprintf("part-%d.json", index)
		if err := os.WriteFile(filepath.Join(input, part), run(own...), 0o600); err != nil {
			t.Fatal(err)
		}
		merged = append(merged, "--merge", part)
	}
	for _, format := range []string{"json", "html"} {
		if !bytes.Equal(run(slices.Concat(merged, []string{"-o", format})...), run(slices.Concat(whole, []string{"-o", format})...)) {
			t.Errorf("-o %s: the parts make another answer than one run", format)
		}
	}
}

var commandLine = built.CommandLine

func copyFile(t *testing.T, from, to string) {
	t.Helper()
	text, err := os.ReadFile(from)
	if err == nil {
		err = os.WriteFile(to, text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// packFile is copyFile through gzip.
func packFile(t *testing.T, from, to string) {
	t.Helper()
	text, err := os.ReadFile(from)
	if err != nil {
		t.Fatal(err)
	}
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	if _, err := writer.Write(text); err != nil {
		t.Fatal(err)
	}
	if err := writer.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(to, packed.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
}
