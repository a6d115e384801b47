// SPDX-License-Identifier: Apache-2.0

package helm

import (
	"fmt"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
)

func TestLeaseAndItsRole(t *testing.T) {
	for values, want := range map[string]string{
		"":                         "own/tightfit-scheduler",
		"lease: kube-scheduler":    "own/kube-scheduler",
		"config: {profiles: [{}]}": "kube-system/kube-scheduler",
		"config: {profiles: null}": "kube-system/kube-scheduler",
		"config: {profiles: [{schedulerName: a}, {schedulerName: default-scheduler}]}":          "kube-system/kube-scheduler",
		"config: {leaderElection: {resourceName: a, resourceNamespace: b}}":                     "b/a",
		"args: [--leader-elect-resource-namespace=b]":                                           "b/tightfit-scheduler",
		"{args: [--leader-elect-resource-name=c], config: {leaderElection: {resourceName: a}}}": "own/c",
		"{args: [--leader-elect-resource-namespace=kube-system], config: {profiles: [{}]}}":     "kube-system/kube-scheduler",
	} {
		text, err := renderIn("own", values)
		if err != nil {
			t.Fatal(err)
		}
		namespace, name, _ := strings.Cut(want, "/")
		all, role := objects(t, text), "tightfit-scheduler-lease"
		if namespace != "own" {
			role = "tightfit-scheduler.own-lease"
		}
		if !strings.Contains(text, "resourceName: "+name+"\n      resourceNamespace: "+namespace+"\n") ||
			!strings.Contains(text, "resourceNames: ["+name+"]") ||
			all["Role "+role].GetNamespace() != namespace || all["RoleBinding "+role].GetNamespace() != namespace {
			t.Errorf("%s: want the Lease %s:\n%s", values, want, text)
		}
	}
}

func TestOneReplicaNeedsNoLeader(t *testing.T) {
	for values, want := range map[string]struct{ elects, stopsFirst bool }{
		"{replicas: 1}": {elects: true},
		"{replicas: 1, config: {leaderElection: {leaderElect: false}}}":            {stopsFirst: true},
		"{replicas: 1, args: [--leader-elect=false]}":                              {stopsFirst: true},
		"{replicas: 1, args: [--leader-elect=false], config: {profiles: [{}]}}":    {},
		"{args: [--leader-elect], config: {leaderElection: {leaderElect: false}}}": {elects: true},
	} {
		text := mustRender(t, values)
		objects(t, text)
		if !strings.Contains(text, fmt.Sprint("leaderElect: ", want.elects)) || strings.Contains(text, "maxSurge: 0") != want.stopsFirst {
			t.Errorf("%s: want %+v:\n%s", values, want, text)
		}
	}
}

func TestValuesThatTurnThingsOff(t *testing.T) {
	for _, test := range []struct{ text, with, without string }{
		{"PodDisruptionBudget", "", "podDisruptionBudget: false"},
		{"PodDisruptionBudget", "{replicas: 1, config: {profiles: [{}]}}", "replicas: 1"},
		{"percentageOfNodesToScore: 100", "", "config: {profiles: [{}]}"},
		{"percentageOfNodesToScore: 100", "", "config: {percentageOfNodesToScore: 0}"},
		{"topologyKey", "affinity: {nodeAffinity: {}}", "affinity: {podAntiAffinity: {}}"},
		{"- --tightfit-replace-spread-and-affinity=false", "replaceSpreadAndAffinity: false", ""},
	} {
		if !strings.Contains(mustRender(t, test.with), test.text) || strings.Contains(mustRender(t, test.without), test.text) {
			t.Errorf("want %s with %q and not with %q", test.text, test.with, test.without)
		}
	}
}

func TestAcceptedClusters(t *testing.T) {
	loaded, err := loader.Load(chart)
	if err != nil {
		t.Fatal(err)
	}
	for version, want := range map[string]bool{"v1.33.9": false, "v1.34.0-eks-1": true, "v1.37.2": true} {
		if chartutil.IsCompatibleRange(loaded.Metadata.KubeVersion, version) != want {
			t.Errorf("%s: want accepted = %v", version, want)
		}
	}
}
