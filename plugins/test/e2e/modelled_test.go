// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/kubernetes/pkg/kubeapiserver/options"
)

// The table of docs/modelled.md has every admission plugin that is on by default, and every field of a pod's spec.
func TestModelledListIsClosed(t *testing.T) {
	page, err := os.ReadFile(filepath.Join(root, "docs/modelled.md"))
	must(t, err)
	listed := map[string]int{}
	row := regexp.MustCompile(`(?m)^\| (.+) \| (?:modelled|no effect|caveat) \| .+ \|$`)
	for _, cells := range row.FindAllStringSubmatch(string(page), -1) {
		for name := range strings.SplitSeq(cells[1], ", ") {
			listed[name]++
		}
	}

	var names []string
	off := options.DefaultOffAdmissionPlugins()
	for _, plugin := range options.AllOrderedPlugins {
		if !off.Has(plugin) {
			names = append(names, plugin)
		}
	}
	if len(names) == 0 {
		t.Error("no admission plugin is on by default")
	}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[v1.PodSpec]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		names = append(names, "`"+name+"`")
	}
	for _, name := range names {
		if listed[name] != 1 {
			t.Errorf("%s is in %d rows of the table, want 1", name, listed[name])
		}
	}
}

// The pods with which Pod Security admission tests itself, for each level and version, get the same verdicts here:
// as they are, and from a redacted snapshot.
func TestPodSecurityEqualsUpstream(t *testing.T) {
	module, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "k8s.io/pod-security-admission").Output()
	must(t, err)
	fixtures, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(module)), "test/testdata/*/v1.*/*/*.yaml"))
	must(t, err)
	const aNode = `{apiVersion: v1, kind: Node, metadata: {name: one}, status: {allocatable: {cpu: "1", memory: 1Gi, pods: "1"}}}`
	documents := []string{aNode}
	spaces := map[string]bool{}
	var judged []string
	for _, fixture := range fixtures {
		text, err := os.ReadFile(fixture)
		must(t, err)
		parts := strings.Split(fixture, string(filepath.Separator))
		level, version, fails := parts[len(parts)-4], parts[len(parts)-3], parts[len(parts)-2] == "fail"
		if fails && strings.Contains(string(text), "  annotations:\n") { // deprecated, and not read
			continue
		}
		space := level + "-" + strings.ReplaceAll(version, ".", "-")
		if !spaces[space] {
			spaces[space] = true
			documents = append(documents, fmt.Sprintf("{apiVersion: v1, kind: Namespace, metadata: {name: %s, labels: "+
				"{pod-security.kubernetes.io/enforce: %s, pod-security.kubernetes.io/enforce-version: %s}}}", space, level, version))
		}
		name := regexp.MustCompile(`(?m)^  name: .*$`).FindString(string(text))
		documents = append(documents, strings.Replace(string(text), name, fmt.Sprintf("  name: pod%d\n  namespace: %s", len(judged), space), 1))
		judged = append(judged, fixture)
	}
	if len(judged) < 1000 {
		t.Fatalf("only %d pods were found", len(judged))
	}

	tightfit := func(words ...string) string {
		out, err := exec.CommandContext(t.Context(), commandLine(t), words...).Output()
		if err != nil {
			t.Fatalf("tightfit %v: %v %s", words, err, stderrOf(err))
		}
		return string(out)
	}
	plain := writeFile(t, "pods.yaml", strings.Join(documents, "\n---\n"))
	for _, input := range []string{plain, writeFile(t, "redacted.json", tightfit("snapshot", "--redact", "-f", plain))} {
		rows, err := csv.NewReader(strings.NewReader(tightfit("simulate", "--semantics=k8s-1.38", "--no-headers", "-o", "csv", "-f", input))).ReadAll()
		must(t, err)
		if len(rows) != len(judged) {
			t.Fatalf("%s: %d of %d pods are judged", input, len(rows), len(judged))
		}
		for i, row := range rows {
			reason := row[len(row)-1]
			if strings.Contains(reason, "violates PodSecurity") != (filepath.Base(filepath.Dir(judged[i])) == "fail") {
				t.Errorf("%s, in %s: %q", judged[i], filepath.Base(input), reason)
			}
		}
	}
}
