// SPDX-License-Identifier: Apache-2.0

package helm

import (
	"reflect"
	"strings"
	"testing"
)

func TestRoutingNeedsTheAPI(t *testing.T) {
	const (
		stable = "admissionregistration.k8s.io/v1"
		beta   = stable + "beta1"
		kind   = "/MutatingAdmissionPolicy"
	)
	for _, test := range []struct {
		version string
		kinds   []string
		want    string
	}{
		{"v1.36.1-eks-1", []string{"v1/Pod", stable + kind, beta + kind}, stable},
		{"v1.34.3", []string{"v1/Pod", stable, beta + kind}, beta},
		{"v1.35.0", []string{"v1/Pod", stable, beta}, ""},
		{"v1.37.0", []string{"v1/Pod", stable}, ""},
		{"v1.36.0-gke.1", nil, stable},
		{"v1.35.0", nil, ""},
	} {
		files, err := release{namespace: "own", values: "routing: {pods: all}", version: test.version, kinds: test.kinds}.render()
		if test.want == "" {
			if err == nil || !strings.Contains(err.Error(), "Kyverno") || strings.Contains(err.Error(), "\n") {
				t.Errorf("%+v: %v, want one line that names Kyverno", test, err)
			}
		} else if strings.Count(files["routing.yaml"], "apiVersion: "+test.want+"\n") != 2 {
			t.Errorf("%+v: %v\n%s", test, err, files["routing.yaml"])
		}
	}
}

// Turning routing off must not restart the replicas, which still have pods to place.
func TestRoutingOnlyAddsObjects(t *testing.T) {
	off, on := objects(t, mustRender(t, "")), objects(t, mustRender(t, "routing: {pods: all}"))
	for _, kind := range []string{"MutatingAdmissionPolicy", "MutatingAdmissionPolicyBinding", "Service"} {
		if on[kind+" tightfit-scheduler"] == nil {
			t.Errorf("no %s", kind)
		}
		delete(on, kind+" tightfit-scheduler")
	}
	// The command line reads the routing from further keys of the ConfigMap.
	data, _ := on["ConfigMap tightfit-scheduler-config"].Object["data"].(map[string]any)
	if data["routing.pods"] != "all" || data["routing.schedulerName"] != "tightfit" {
		t.Errorf("the ConfigMap does not tell the routing: %v", data)
	}
	for key := range data {
		if strings.HasPrefix(key, "routing.") {
			delete(data, key)
		}
	}
	if !reflect.DeepEqual(on, off) {
		t.Errorf("with routing %v, without %v", on, off)
	}
}

func TestBadRouting(t *testing.T) {
	wantRefused(t, map[string]string{
		"routing: {pods: off}":                             "routing",
		"{routing: {pods: all}, config: {profiles: [{}]}}": "without routing",
		`routing: {pods: resources, resources: ['a"]']}`:   "resources",
	})
}

// Only the question whether a replica is Ready is asked in another way.
func TestKyvernoPolicyHasTheSameRules(t *testing.T) {
	theirs, _ := parsed(t, textOf(t, "../../configs/deploy/kyverno-routing.yaml"))["spec"].(map[string]any)
	ours, _ := objects(t, mustRender(t, "routing: {pods: all}"))["MutatingAdmissionPolicy tightfit-scheduler"].Object["spec"].(map[string]any)
	for _, spec := range []map[string]any{theirs, ours} {
		conditions, _ := spec["matchConditions"].([]any)
		spec["matchConditions"] = conditions[:len(conditions)-1]
	}
	for _, field := range []string{"failurePolicy", "matchConstraints", "matchConditions", "mutations"} {
		if !reflect.DeepEqual(theirs[field], ours[field]) {
			t.Errorf("%s: the guide has %v, the chart %v", field, theirs[field], ours[field])
		}
	}
}
