// SPDX-License-Identifier: Apache-2.0

package scheduler

import "testing"

func TestServedMinor(t *testing.T) {
	for text, want := range map[string]string{
		`{"major": "1", "minor": "37", "emulationMajor": "1", "emulationMinor": "35", "gitVersion": "v1.37.2"}`: "1.35",
		`{"major": "1", "minor": "34+"}`:  "1.34",
		`{"gitVersion": "v1.36.1+k3s1"}`:  "1.36",
		`{"gitVersion": "v0.0.0-master"}`: "",
		`{}`:                              "",
		`<html>`:                          "",
	} {
		got, err := servedMinor([]byte(text))
		if (err != nil) != (want == "") || err == nil && got.String() != want {
			t.Errorf("%s: got %v, %v, want %q", text, got, err, want)
		}
	}
}
