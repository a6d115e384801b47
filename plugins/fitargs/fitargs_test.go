// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/diff"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"

	"tightfit.dev/plugins/internal/capi/handletest"
	"tightfit.dev/plugins/internal/release"
)

func TestMain(m *testing.M) {
	handletest.Exit(m.Run(), 0)
}

func raw(text string) runtime.Object { return &runtime.Unknown{Raw: []byte(text)} }

func load(t *testing.T, object runtime.Object) (*Loaded, error) {
	t.Helper()
	loaded, err := Load(object)
	if err == nil {
		t.Cleanup(loaded.Close)
	}
	return loaded, err
}

func least(resources ...config.ResourceSpec) *config.NodeResourcesFitArgs {
	return &config.NodeResourcesFitArgs{
		ScoringStrategy: &config.ScoringStrategy{Type: config.LeastAllocated, Resources: resources},
	}
}

func cpu(weight int64) config.ResourceSpec { return config.ResourceSpec{Name: "cpu", Weight: weight} }
func memory(weight int64) config.ResourceSpec {
	return config.ResourceSpec{Name: "memory", Weight: weight}
}

func ratio() *config.NodeResourcesFitArgs {
	return &config.NodeResourcesFitArgs{
		IgnoredResources:      []string{"example.com/licence"},
		IgnoredResourceGroups: []string{"example.org"},
		ScoringStrategy: &config.ScoringStrategy{
			Type:      config.RequestedToCapacityRatio,
			Resources: []config.ResourceSpec{{Name: "example.com/gpu", Weight: 5}, cpu(3), cpu(3)},
			RequestedToCapacityRatio: &config.RequestedToCapacityRatioParam{
				Shape: []config.UtilizationShapePoint{{Utilization: 0, Score: 0}, {Utilization: 70, Score: 10}, {Utilization: 100, Score: 4}},
			},
		},
	}
}

const ratioJSON = `{"ignoredResources":["example.com/licence"],"ignoredResourceGroups":["example.org"],
 "scoringStrategy":{"type":"RequestedToCapacityRatio",
  "resources":[{"name":"example.com/gpu","weight":5},{"name":"cpu","weight":3},{"name":"cpu","weight":3}],
  "requestedToCapacityRatio":{"shape":[{"utilization":0},{"utilization":70,"score":10},{"utilization":100,"score":4}]}}}`

func TestLoad(t *testing.T) {
	typed := &configv1.NodeResourcesFitArgs{}
	if err := json.Unmarshal([]byte(ratioJSON), typed); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		name   string
		object runtime.Object
		want   *config.NodeResourcesFitArgs
	}{
		{"nil", nil, least(cpu(1), memory(1))},
		{"no text", raw(""), least(cpu(1), memory(1))},
		{"null", raw(" null"), least(cpu(1), memory(1))},
		{"empty object", raw("{}"), least(cpu(1), memory(1))},
		{"empty v1", &configv1.NodeResourcesFitArgs{}, least(cpu(1), memory(1))},
		{"default weights", raw(`{"scoringStrategy":{"type":"LeastAllocated","resources":[{"name":"cpu"},{"name":"memory","weight":0}]}}`), least(cpu(1), memory(1))},
		{"default resources", raw(`{"scoringStrategy":{"type":"LeastAllocated"}}`), least(cpu(1), memory(1))},
		{"kind", raw(`{"apiVersion":"kubescheduler.config.k8s.io/v1","kind":"NodeResourcesFitArgs"}`), least(cpu(1), memory(1))},
		{"internal", least(cpu(2)), least(cpu(2))},
		{"ratio as text", raw(ratioJSON), ratio()},
		{"ratio as v1", typed, ratio()},
		{"ratio as internal", ratio(), ratio()},
	} {
		t.Run(test.name, func(t *testing.T) {
			loaded, err := load(t, test.object)
			if err != nil {
				t.Fatal(err)
			}
			if !equality.Semantic.DeepEqual(loaded.Args, test.want) {
				t.Error(diff.Diff(loaded.Args, test.want))
			}
			if loaded.Policy.ResourceCount() != len(test.want.ScoringStrategy.Resources) {
				t.Errorf("the policy has %d resources", loaded.Policy.ResourceCount())
			}
			text, err := loaded.Policy.JSON()
			if err != nil {
				t.Fatal(err)
			}
			// The library's policy must equal the arguments, except for ignored resources, which it does not
			// use.
			scored := test.want.DeepCopy()
			scored.IgnoredResources, scored.IgnoredResourceGroups = nil, nil
			if back, err := Decode(raw(string(text))); err != nil || !equality.Semantic.DeepEqual(back, scored) {
				t.Errorf("policy %s, want %+v (%v)", text, scored.ScoringStrategy, err)
			}
		})
	}
}

func TestNoResourcesHaveNoPolicy(t *testing.T) {
	loaded, err := load(t, least())
	if err != nil || loaded.Policy != nil {
		t.Errorf("got %+v, %v", loaded, err)
	}
}

func TestLoadKeepsItsInput(t *testing.T) {
	v1 := &configv1.NodeResourcesFitArgs{}
	if _, err := load(t, v1); err != nil || v1.ScoringStrategy != nil {
		t.Errorf("defaults were written to the caller's object: %+v, %v", v1, err)
	}
}

// Errors about raw arguments are upstream's and name the field. Package preflight adds the position.
func TestRawErrorsNameTheField(t *testing.T) {
	for _, test := range []struct{ name, text, field string }{
		{"not JSON", `{"scoringStrategy":`, ""},
		{"unknown field", `{"scoringStrategy":{"typ":"LeastAllocated"}}`, "scoringStrategy.typ"},
		{"wrong case", `{"ScoringStrategy":{"type":"LeastAllocated"}}`, "ScoringStrategy"},
		{"duplicate", `{"scoringStrategy":{"type":"LeastAllocated","type":"LeastAllocated"}}`, "type"},
		{"strategy", `{"scoringStrategy":{"type":"Least"}}`, "scoringStrategy.type"},
		{"no strategy", `{"scoringStrategy":{}}`, "scoringStrategy.type"},
		{"weight 101", `{"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu","weight":101}]}}`, "scoringStrategy.resources[0].weight"},
		{"weight -1", `{"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu","weight":-1}]}}`, "scoringStrategy.resources[0].weight"},
		{"weight text", `{"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu","weight":"3"}]}}`, "weight"},
		{"weight of a huge exponent", `{"scoringStrategy":{"type":"MostAllocated","resources":[{"name":"cpu","weight":1e2147483648}]}}`, "1e2147483648"},
		{"no shape", `{"scoringStrategy":{"type":"RequestedToCapacityRatio","requestedToCapacityRatio":{}}}`, "requestedToCapacityRatio.shape"},
		{"shape order", `{"scoringStrategy":{"type":"RequestedToCapacityRatio","requestedToCapacityRatio":{"shape":[{"utilization":5},{"utilization":5}]}}}`, "shape[1].utilization"},
		{"shape unasked", `{"scoringStrategy":{"type":"MostAllocated","requestedToCapacityRatio":{}}}`, "requestedToCapacityRatio"},
		{"group", `{"ignoredResourceGroups":["a/b"]}`, "ignoredResourceGroups[0]"},
		{"other kind", `{"kind":"NodeAffinityArgs"}`, "NodeAffinityArgs"},
		{"other version", `{"apiVersion":"kubescheduler.config.k8s.io/v1beta3"}`, "v1beta3"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if release.Minor == "1.35" && strings.HasPrefix(test.field, "requestedToCapacityRatio") {
				test.field = "scoringStrategy.shape"
			}
			_, err := load(t, raw(test.text))
			if err == nil || !strings.Contains(err.Error(), test.field) {
				t.Errorf("got %v, want %q in it", err, test.field)
			}
		})
	}
}

// Callers of NodeResourcesFit's factory get a list of errors, and so do ours.
func TestTypedErrorsAreUpstreams(t *testing.T) {
	for _, bad := range []*config.NodeResourcesFitArgs{
		{},
		least(cpu(0)),
		least(cpu(101), memory(-1)),
		{ScoringStrategy: &config.ScoringStrategy{Type: "Least", Resources: []config.ResourceSpec{cpu(1)}}},
		{ScoringStrategy: &config.ScoringStrategy{Type: config.RequestedToCapacityRatio, Resources: []config.ResourceSpec{cpu(1)}}},
	} {
		_, err := load(t, bad)
		if _, list := err.(utilerrors.Aggregate); !list {
			t.Errorf("%+v: got a %T, %[2]v", bad.ScoringStrategy, err)
		}
	}
}

func TestOtherObjectsAreRefused(t *testing.T) {
	for _, bad := range []runtime.Object{
		&config.NodeAffinityArgs{},
		&runtime.Unknown{ContentType: runtime.ContentTypeYAML, Raw: []byte("{}")},
		raw("[]"),
		raw("7"),
	} {
		if _, err := load(t, bad); err == nil {
			t.Errorf("%T was accepted", bad)
		}
	}
}

// More resources than the library can score are an error, not a crash.
func TestTooManyResources(t *testing.T) {
	_, err := load(t, least(slices.Repeat([]config.ResourceSpec{cpu(1)}, 1025)...))
	if err == nil || !strings.Contains(err.Error(), "the tightfit library refuses") {
		t.Errorf("got %v", err)
	}
}
