// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const own = `"apiVersion":"tightfit.dev/v1alpha1","kind":"TightFitArgs"`

// Arguments of NodeResourcesFit mean the same in TightFitArgs, and are recognised as upstream's.
func TestOwnArgumentsAreASuperset(t *testing.T) {
	for _, text := range []string{"{}", `{"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu"},{"name":"a.b/c","weight":7}]}}`, ratioJSON} {
		theirs, err := load(t, raw(text))
		if err != nil {
			t.Fatal(err)
		}
		ours, err := load(t, raw(strings.Replace(strings.Replace(text, "{", "{"+own+",", 1), ",}", "}", 1)))
		if err != nil {
			t.Fatal(err)
		}
		want, _ := theirs.Policy.JSON()
		if got, err := ours.Policy.JSON(); err != nil || string(got) != string(want) {
			t.Errorf("got %s (%v), want %s", got, err, want)
		}
		if !ours.Upstreams || !equality.Semantic.DeepEqual(ours.Args.ScoringStrategy, theirs.Args.ScoringStrategy) {
			t.Errorf("%s: upstream's are %t, %+v", text, ours.Upstreams, ours.Args.ScoringStrategy)
		}
	}
}

func TestOwnArguments(t *testing.T) {
	loaded, err := load(t, raw(`{`+own+`,"scarceResources":[{"name":"nvidia.com/gpu"}],
		"rules":[{"requests":"nvidia.com/*","scoringStrategy":{"type":"BestFit","resources":[
			{"name":"cpu","largestNode":96},{"name":"nvidia.com/*","type":"Pairing","weight":2}]}}]}`))
	if err != nil {
		t.Fatal(err)
	}
	rule := loaded.Rules[0]
	want := []Resource{{Name: "cpu", Unrequested: true}, {Name: "nvidia.com/*", Pattern: true, Unrequested: true},
		{Name: "nvidia.com/gpu", Scarce: true, Unrequested: true}, {Name: "cpu"}, {Name: "memory"}}
	if !slices.Equal(rule.Resources, want) || rule.Upstreams || rule.Policy.ResourceCount() != len(want) {
		t.Errorf("got %+v, want %+v", rule, want)
	}
	text, err := rule.Policy.JSON()
	if want := `{"largestNode":"96000m","name":"cpu","type":"BestFit","weight":1}`; err != nil || !strings.Contains(string(text), want) {
		t.Errorf("got %s (%v), want %s in it", text, err, want)
	}
	if n := loaded.Policy.ResourceCount(); n != 3 {
		t.Errorf("%d resources for all other pods", n)
	}
}

// The C++ loader is tested with the same table.
func TestOwnArgumentsAreRefusedByField(t *testing.T) {
	table, err := os.ReadFile("../../tests/unit/config/tightfit_args_cases.tsv")
	if err != nil {
		t.Fatal(err)
	}
	count := 0
	for row := range strings.Lines(string(table)) {
		if strings.HasPrefix(row, "#") {
			continue
		}
		count++
		refused, members, _ := strings.Cut(row, "\t")
		_, err := load(t, raw("{"+own+","+members+"}"))
		if (err == nil) != (refused == "-") || err != nil && !strings.Contains(err.Error(), refused) {
			t.Errorf("%s: got %v, want %s", members, err, refused)
		}
	}
	if count < 30 {
		t.Errorf("only %d cases", count)
	}
	if _, err := load(t, raw(`{"kind":"TightFitArgs"}`)); err == nil {
		t.Error("accepted without a version")
	}
}

func TestLargestNodeInItsUnit(t *testing.T) {
	for _, test := range []struct {
		quantity, name string
		want           int64
	}{
		{"96", "cpu", 96_000}, {"1500m", "cpu", 1500}, {"1500m", "a.b/c", 2}, {"1Gi", "memory", 1 << 30},
		{"1e30", "memory", math.MaxInt64}, {"1e18", "cpu", math.MaxInt64}, {"9223372036854775807", "memory", math.MaxInt64},
	} {
		quantity := resource.MustParse(test.quantity)
		if got := amount(&quantity, test.name); got != test.want {
			t.Errorf("%s of %s: got %d, want %d", test.quantity, test.name, got, test.want)
		}
	}
}

func TestRulesAreForPods(t *testing.T) {
	pod := &v1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "ml-one", Annotations: map[string]string{StrategyAnnotation: "pack"}}}
	requests := v1.ResourceList{"cpu": resource.MustParse("1"), "nvidia.com/gpu": resource.MustParse("1"), "amd.com/gpu": resource.MustParse("0")}
	for choice, want := range map[PodChoice]bool{
		{Requests: "nvidia.com/gpu"}: true,
		{Requests: "nvidia.com/*"}:   true,
		{Requests: "nvidia.com/g"}:   false,
		{Requests: "amd.com/gpu"}:    false,
		{Namespace: "ml-*"}:          true,
		{Namespace: "ml"}:            false,
		{Annotation: "pack"}:         true,
		{Annotation: "spread"}:       false,
		{Annotation: "pack", Namespace: "ml-one", Requests: "nvidia.com/*"}: true,
		{Annotation: "pack", Namespace: "web"}:                              false,
	} {
		if got := choice.IsFor(pod, requests); got != want {
			t.Errorf("%+v: got %t", choice, got)
		}
	}
}
