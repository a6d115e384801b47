// SPDX-License-Identifier: Apache-2.0

//go:build !kubernetes_1_35 && !kubernetes_1_36

// Package devices compares the command line's CEL subset and device allocator with upstream's.
package devices

import (
	"encoding/json"
	"flag"
	"math/rand/v2"
	"testing"
	"time"

	resourceapi "k8s.io/api/resource/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-base/version"

	"tightfit.dev/plugins/test/built"
	"tightfit.dev/plugins/test/differential/asker"
)

var (
	seedFlag = flag.Uint64("tightfit.seed", 1, "seed of the random cases; 0 takes the clock")
)

// answer is what tests/differential/device_answers.cpp prints.
type answer struct {
	Classes map[string]string
	Sure    bool
	Nodes   []outcome
}

type outcome struct {
	Verdict string
	Claims  [][]string
}

// start returns a function that asks tightfit about a list of objects.
func start(t *testing.T) func(objects []any) (answer, string) {
	program, err := asker.Start(built.File(t, "device_answers", "device_answers"), "k8s-"+version.DefaultKubeBinaryVersion)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = program.Close() })
	return func(objects []any) (answer, string) {
		text, err := json.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": objects})
		if err != nil {
			t.Fatal(err)
		}
		lines, err := program.Ask([]string{string(text)}, 1)
		if err != nil {
			t.Fatal(err)
		}
		var got answer
		if err := json.Unmarshal([]byte(lines[0]), &got); err != nil {
			t.Fatal(err)
		}
		return got, string(text)
	}
}

type random struct{ *rand.Rand }

func newRandom(t *testing.T) random {
	seed := *seedFlag
	if seed == 0 {
		seed = uint64(time.Now().UnixNano())
	}
	t.Logf("reproduce with -args -tightfit.seed=%d", seed)
	return random{rand.New(rand.NewPCG(seed, 0))}
}

func (r random) oneIn(n int) bool { return r.IntN(n) == 0 }

func pick[T any](r random, values ...T) T { return values[r.IntN(len(values))] }

func typeOf(kind string) metav1.TypeMeta {
	return metav1.TypeMeta{APIVersion: "resource.k8s.io/v1", Kind: kind}
}

func selectors(expressions ...string) (all []resourceapi.DeviceSelector) {
	for _, expression := range expressions {
		all = append(all, resourceapi.DeviceSelector{CEL: &resourceapi.CELDeviceSelector{Expression: expression}})
	}
	return all
}

func deviceClass(name string, expressions ...string) *resourceapi.DeviceClass {
	return &resourceapi.DeviceClass{
		TypeMeta: typeOf("DeviceClass"), ObjectMeta: metav1.ObjectMeta{Name: name},
		Spec: resourceapi.DeviceClassSpec{Selectors: selectors(expressions...)},
	}
}

func percent(part, whole int) float64 { return 100 * float64(part) / float64(whole) }
