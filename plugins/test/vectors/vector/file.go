// SPDX-License-Identifier: Apache-2.0

// Package vector reads the inputs of recorded vectors, or draws new ones, and writes them with upstream's results.
package vector

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"testing/synctest"

	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/component-base/featuregate"
	featuregatetesting "k8s.io/component-base/featuregate/testing"

	"tightfit.dev/plugins/test/differential/testcluster"
)

// Random is the source of new inputs.
type Random = *testcluster.Random

// Pick returns one of the choices.
func Pick[T any](r Random, choices ...T) T { return choices[r.IntN(len(choices))] }

// File is the generator of one file of JSON lines.
type File struct {
	Name string // below tests/golden/data
	// Record adds upstream's results to a row that has only inputs. It panics on a malformed row.
	Record func(row Object)
	// Draw returns random inputs. It is nil if each case of the file was written for a rule.
	Draw func(r Random, id int) Object
	// VirtualTime lets Record run with a clock that moves only while it sleeps.
	VirtualTime bool
}

// Inputs reads the file in a folder and drops all results, so that none can be carried over.
func (f File) Inputs(t *testing.T, folder string) (rows []Object) {
	text, err := os.ReadFile(filepath.Join(folder, f.Name))
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(text) {
		if err := json.Unmarshal(line, &struct{}{}); err != nil {
			t.Fatalf("%s:%d: %v", f.Name, len(rows)+1, err)
		}
		row := As[Object](json.RawMessage(line))
		for _, name := range []string{"want", "want138", "mutated", "neg", "expect", "expectOther", "platformDependent", "double"} {
			delete(row, name)
		}
		steps, _ := row["steps"].([]any)
		for _, step := range steps {
			delete(step.(Object), "expect")
		}
		rows = append(rows, row)
	}
	return rows
}

// RandomInputs returns the same rows for the same seed.
func (f File) RandomInputs(seed uint64, count int) (rows []Object) {
	r := testcluster.NewRandom(seed).WithEdges()
	for id := range count {
		rows = append(rows, As[Object](f.Draw(r, id)))
	}
	return rows
}

// Write records the rows and writes the file if all succeed. It sets feature gates, so nothing may run beside it.
func (f File) Write(t *testing.T, rows []Object, folder string) {
	var text []byte
	for i, row := range rows {
		record := func(t *testing.T) {
			defer func() {
				if problem := recover(); problem != nil {
					t.Errorf("%s:%d: %v", f.Name, i+1, problem)
				}
			}()
			f.Record(row)
		}
		if !t.Run(strconv.Itoa(i+1), func(t *testing.T) {
			for gate, on := range As[map[featuregate.Feature]bool](row["featureGates"]) {
				featuregatetesting.SetFeatureGateDuringTest(t, utilfeature.DefaultFeatureGate, gate, on)
			}
			if f.VirtualTime {
				synctest.Test(t, record)
			} else {
				record(t)
			}
		}) {
			return
		}
		text = append(append(text, JSON(row)...), '\n')
	}
	path := filepath.Join(folder, f.Name)
	Check(os.MkdirAll(filepath.Dir(path), 0o755))
	Check(os.WriteFile(path, text, 0o644))
}
