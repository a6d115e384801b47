// SPDX-License-Identifier: Apache-2.0

// Package golden reads recorded answers of upstream for tests.
package golden

import (
	"bufio"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
)

// Read decodes the lines of a file of tests/golden/data; its README says what they are.
func Read[T any](t *testing.T, name string, want int) []T {
	t.Helper()
	file, err := os.Open(filepath.Join(Root(t), "tests/golden/data", name))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var rows []T
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		var row T
		if err := json.Unmarshal(lines.Bytes(), &row); err != nil {
			t.Fatalf("%s: %v", lines.Text(), err)
		}
		rows = append(rows, row)
	}
	if err := lines.Err(); err != nil || len(rows) != want {
		t.Fatalf("%s: %d rows, want %d, and %v", name, len(rows), want, err)
	}
	return rows
}
