// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"bytes"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"
)

func TestPolicyJSONIsEqualForEqualPolicies(t *testing.T) {
	policy := func(text string) []byte {
		loaded, err := Load(&runtime.Unknown{Raw: []byte(text)})
		if err != nil {
			t.Fatal(err)
		}
		defer loaded.Close()
		return loaded.PolicyJSON
	}
	defaults, least, most := policy(`{}`), policy(`{"scoringStrategy": {"type": "LeastAllocated"}}`), policy(`{"scoringStrategy": {"type": "MostAllocated"}}`)
	if !bytes.Equal(defaults, least) || bytes.Equal(defaults, most) {
		t.Errorf("defaults %s\nLeastAllocated %s\nMostAllocated %s", defaults, least, most)
	}
}
