// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"encoding/json"
	"slices"
	"testing"
)

func TestAvoidNodesIsWrittenAsItWasRead(t *testing.T) {
	const text = `{"kind":"TightFitArgs","apiVersion":"tightfit.dev/v1alpha1","scarceResources":[{"name":"a.io/b"},{"name":"a.io/c","avoidNodes":true}]}`
	args, err := DecodeOwn([]byte(text))
	if err != nil || !slices.Equal(args.AvoidNodes, []string{"a.io/c"}) {
		t.Fatal(args, err)
	}
	if written, err := json.Marshal(args.DeepCopy().Written()); string(written) != text {
		t.Errorf("got %s, %v", written, err)
	}
	if args.ScarceResources = nil; args.Validate(nil) == nil {
		t.Error("AvoidNodes may name a resource that is not scarce")
	}
}

func TestEmbeddingStructKeepsItsFields(t *testing.T) {
	written, err := json.Marshal(&struct {
		TightFitArgs
		Team string `json:"team"`
	}{TightFitArgs{IgnoreAbsentResources: true}, "ml"})
	if string(written) != `{"ignoreAbsentResources":true,"team":"ml"}` {
		t.Errorf("got %s, %v", written, err)
	}
}
