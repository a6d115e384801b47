// SPDX-License-Identifier: Apache-2.0

package timing

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestGatesAreBoundsAndNotGoals(t *testing.T) {
	path := filepath.Join(t.TempDir(), "gates.json")
	text := `{"some": [{"nodes": 100000, "ratio": {"goal": 1, "bound": 1.5}}, {"nodes": 1, "ratio": 2}]}`
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	type gate struct {
		Nodes int
		Ratio float64
	}
	var got []gate
	err := ReadGates(path, "some", &got)
	if want := []gate{{100000, 1.5}, {1, 2}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v and %v, want %v", got, err, want)
	}
	if err := ReadGates(path, "some", new([]struct{ Nodes, Ration float64 })); err == nil {
		t.Error("a gate that nothing reads is accepted")
	}
}
