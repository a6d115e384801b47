// SPDX-License-Identifier: Apache-2.0

package scoring_test

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tightfit.dev/plugins/internal/golden"
	"tightfit.dev/plugins/scoring"
	"tightfit.dev/plugins/test/built"
)

var mutations = flag.Int("tightfit.mutations", 3, "how many changed copies of each configuration are compared")

// forms are the ways in which a configuration is saved or wrapped.
func forms(text string) []string {
	indented := "    " + strings.ReplaceAll(text, "\n", "\n    ")
	return []string{
		text,
		"\uFEFF" + strings.ReplaceAll(text, "\n", "\r\n"),
		"apiVersion: v1\nkind: ConfigMap\ndata:\n  scheduler.yaml: |\n" + indented + "\nmetadata: {name: é}\n",
		"kind: Values\nscheduler:\n- config:\n" + indented + "\n- other: 1\n",
		string(must(json.Marshal(map[string]any{"kind": "ConfigMap", "data": map[string]string{"config": text}}))),
	}
}

func mutated(text string, random *rand.Rand) string {
	pieces := []string{"", " ", "\n", "\n  ", "- ", ": ", "#", "'", `"`, "[", "]", "{", "}", ",", "x", "0", "&a ", "*a", "!!str ", "~"}
	at := random.IntN(len(text) + 1)
	return strings.ToValidUTF8(text[:at]+pieces[random.IntN(len(pieces))]+text[min(at+random.IntN(3), len(text)):], "")
}

// validated returns the errors of `tightfit validate` for each text.
func validated(t *testing.T, texts []string) (all [][]scoring.Finding) {
	t.Helper()
	command := exec.Command(built.CommandLine(t), "validate", "-o", "json")
	command.Dir = t.TempDir()
	for i, text := range texts {
		name := fmt.Sprint(i, ".yaml")
		command.Args = append(command.Args, must(name, os.WriteFile(filepath.Join(command.Dir, name), []byte(text), 0o600)))
	}
	var answer struct {
		Files []struct {
			Problems []struct {
				scoring.Finding
				Level string
			}
		}
	}
	if output, err := command.Output(); json.Unmarshal(output, &answer) != nil || len(answer.Files) != len(texts) {
		t.Fatalf("tightfit validate has judged %d of %d files: %v", len(answer.Files), len(texts), err)
	}
	for _, file := range answer.Files {
		var found []scoring.Finding
		for _, p := range file.Problems {
			if p.Level == "error" {
				found = append(found, p.Finding)
			}
		}
		all = append(all, found)
	}
	return all
}

// The command parses with libyaml and nlohmann_json, and this package with Go's parsers.
func TestErrorsAreThoseOfValidate(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var texts []string
	for _, text := range golden.Configurations(t) {
		all := forms(text)
		texts = append(texts, all...)
		for range *mutations {
			texts = append(texts, mutated(all[random.IntN(len(all))], random))
		}
	}
	texts = slices.DeleteFunc(texts, func(text string) bool { return text == "" })
	same := func(a, b scoring.Finding) bool {
		// Each parser has its own words for a syntax error, and Go's tell no column.
		if a.Rule == "syntax" {
			return a.Rule == b.Rule
		}
		b.Message = strings.Replace(b.Message, "use --plugin", "pass its name as one of your own plugins", 1)
		return a == b
	}
	for i, want := range validated(t, texts) {
		got := slices.DeleteFunc(scoring.Check([]byte(texts[i])), func(f scoring.Finding) bool { return f.Warning })
		// In a flow mapping, libyaml refuses "key:," as syntax. Go's parser reads it, and must then refuse the key.
		if len(got) > 0 && len(want) == 1 && strings.HasPrefix(want[0].Message, "not YAML: found unexpected ':'") {
			continue
		}
		if !slices.EqualFunc(got, want, same) {
			t.Errorf("got %v\nwant %v\nfor %q", got, want, texts[i])
		}
	}
	t.Logf("%d texts, each judged by both", len(texts))
}

const header = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"

func TestMistakesLoadWithAWarningUnlessStrict(t *testing.T) {
	for _, text := range []string{
		"profiles: [{plugins: {score: {enabled: [{name: NodeResourcesFitt}]}}}]",
		"profiles: [{plugins: {score: {enabled: [{name: NodeResourcesMostAllocated}]}}}]",
		"leaderElection: {leaseDuration: 30s, renewDeadline: 20s, retryPeriod: 18s}",
		"profiles: [{pluginConfig: [{name: NodeResourceFit}]}]",
		"profiles: [{pluginConfig: [{name: TightFit}]}]",
		"profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated, resources: [{name: CPU}]}}}]}]",
	} {
		for _, form := range forms(header + text) {
			if warnings := must(scoring.Load([]byte(form))).Warnings(); len(warnings) != 1 {
				t.Errorf("got the warnings %q for %s", warnings, form)
			}
		}
		if _, err := scoring.Load([]byte(header+text), scoring.Strict()); err == nil || !strings.HasPrefix(err.Error(), "3:") {
			t.Errorf("got %v for %s", err, text)
		}
	}
}

func TestStrictKnowsOwnPluginsAndComments(t *testing.T) {
	for _, text := range []string{
		"profiles: [{plugins: {score: {enabled: [{name: Reserved}]}}}]",
		"profiles: [{pluginConfig: [{name: TightFit}]}] # tightfit: ignore unused-args -- for later",
	} {
		if _, err := scoring.Load([]byte(header+text), scoring.Strict(), scoring.OwnPlugins("Reserved")); err != nil {
			t.Error(err)
		}
	}
}

func TestRefusedTexts(t *testing.T) {
	for text, want := range map[string]string{
		"":                                      "kind",
		header + "profiles:\n\t- a: 1\n":        "4:1: not YAML",
		header + "profiles:\n  - a: 1\n b: 2\n": "5:1: not YAML",
		"{\n\"kind\": 1,\n}":                    "3:1: not JSON",
		strings.Repeat("#", 1<<20+1):            "longer than 1 MiB",
		strings.Repeat("[", 300) + strings.Repeat("]", 300):           "nested deeper",
		header + "profiles: [{schedulerName: a}, {schedulerName: b}]": `expected one of "a", "b"`,
	} {
		if _, err := scoring.Load([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
