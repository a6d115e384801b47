// SPDX-License-Identifier: Apache-2.0

// Package yaml compares YAML libraries with the one that kube-scheduler uses.
package yaml

import (
	"bytes"
	"encoding/json"
	"flag"
	"reflect"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/differential/asker"
	"tightfit.dev/plugins/test/differential/testconfig"
	"tightfit.dev/plugins/test/long"
)

var (
	texts    = flag.Int("tightfit.yaml", 10000, "texts to read")
	seedFlag = flag.Uint64("tightfit.seed", 1, "seed of the random texts; 0 takes the clock")
)

// refused stands for a text that a library refuses.
const refused = "error"

// TestYAMLLibraries counts configurations with changed bytes that libyaml and yaml-cpp accept, refuse or read
// differently from kube-scheduler. Only the library, which adds checks to libyaml, must never read one differently.
func TestYAMLLibraries(t *testing.T) {
	long.Test(t)
	seed := *seedFlag
	if seed == 0 {
		seed = uint64(time.Now().UnixNano())
	}
	random := testconfig.NewRandom(seed)
	reader, err := asker.Start(built.File(t, "yaml_reader", "yaml_reader"))
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	libraries := []string{"the library", "libyaml", "yaml-cpp"}
	type count struct{ refuses, takes, misreads int }
	counts := make([]count, len(libraries))
	examples := make([]string, len(libraries))
	for done := 0; done < *texts; {
		text := random.Bytes(random.Document())
		if trimmed := bytes.TrimSpace(text); len(trimmed) == 0 || trimmed[0] == '{' {
			continue // nothing, or JSON
		}
		done++
		answers, err := reader.Ask([]string{string(text)}, len(libraries))
		if err != nil {
			t.Fatal(err)
		}
		want := upstream(text)
		for i, answer := range answers {
			got := value(answer)
			switch {
			case reflect.DeepEqual(got, want):
				continue
			case got == refused:
				counts[i].refuses++
				continue // docs/exactness.md lists what the library refuses
			case want == refused:
				counts[i].takes++
			default:
				counts[i].misreads++
			}
			examples[i] = string(text)
		}
	}
	for i, library := range libraries {
		t.Logf("%s: of %d texts %d refused that kube-scheduler takes, %d taken that it refuses, %d read otherwise",
			library, *texts, counts[i].refuses, counts[i].takes, counts[i].misreads)
	}
	if counts[0].takes+counts[0].misreads > 0 {
		t.Errorf("the library differs (seed %d), the last time on\n%s", seed, examples[0])
	}
}

// The file of docs/adr/0001-libraries.md lacks a closing quote.
func TestOnlyYAMLCppAcceptsAnOpenQuote(t *testing.T) {
	const text = `profiles:
  - schedulerName: "packer
    pluginConfig:
      - name: NodeResourcesFit
        args: {scoringStrategy: {type: MostAllocated}}
`
	reader, err := asker.Start(built.File(t, "yaml_reader", "yaml_reader"))
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	const misread = `{"profiles":[{"schedulerName":"packer pluginConfig: - name: NodeResourcesFit args: {scoringStrategy: {type: MostAllocated}} "}]}`
	answers, err := reader.Ask([]string{text}, 3)
	if err != nil || upstream([]byte(text)) != refused || !reflect.DeepEqual(answers, []string{refused, refused, misread}) {
		t.Errorf("kube-scheduler reads %v, and our readers %q (%v)", upstream([]byte(text)), answers, err)
	}
}

// upstream reads the text as kube-scheduler does.
func upstream(text []byte) any {
	read, err := yaml.YAMLToJSON(text)
	if err != nil {
		return refused
	}
	return value(string(read))
}

func value(text string) any {
	if text == refused {
		return refused
	}
	var v any
	if err := json.Unmarshal([]byte(text), &v); err != nil {
		return refused
	}
	return v
}
