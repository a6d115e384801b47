// SPDX-License-Identifier: Apache-2.0

// Package helm renders the chart as Helm does. It is a separate module, so that ours does not depend on Helm.
package helm

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/lint"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"
)

const (
	deploy = "../../configs/deploy"
	chart  = deploy + "/chart"
	base   = deploy + "/second-scheduler"
)

// render returns the chart's documents, by template and in its order, as `helm template tightfit-scheduler -n
// kube-system` with these values prints them.
func render(values string) (string, error) { return renderIn("kube-system", values) }

func renderIn(namespace, values string) (string, error) {
	files, err := release{namespace: namespace, values: values}.render()
	return files.documents(), err
}

// objects reads documents, strictly if client-go knows their kind.
func objects(t *testing.T, text string) map[string]*unstructured.Unstructured {
	t.Helper()
	found := map[string]*unstructured.Unstructured{}
	for _, document := range strings.Split(text, "---\n")[1:] {
		object := &unstructured.Unstructured{}
		if err := yaml.UnmarshalStrict([]byte(document), &object.Object); err != nil {
			t.Fatalf("%v:\n%s", err, document)
		}
		if typed, err := scheme.Scheme.New(object.GroupVersionKind()); err == nil {
			if err := yaml.UnmarshalStrict([]byte(document), typed); err != nil {
				t.Errorf("%v:\n%s", err, document)
			}
		}
		found[object.GetKind()+" "+object.GetName()] = object
	}
	return found
}

func mustRender(t *testing.T, values string) string {
	t.Helper()
	text, err := render(values)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// TestKustomizeBase checks that the base equals the chart with its default values. UPDATE=1 writes it.
func TestKustomizeBase(t *testing.T) {
	const made = "# Generated from configs/deploy/chart by `UPDATE=1 go test` in tests/helm: do not edit.\n"
	var rest strings.Builder
	files := map[string]string{}
	for _, document := range strings.SplitAfter(mustRender(t, ""), "\n---\n") {
		document = strings.TrimSuffix(strings.TrimPrefix(document, "---\n"), "---\n")
		var config v1.ConfigMap
		if err := yaml.Unmarshal([]byte(document), &config); err != nil {
			t.Fatal(err)
		}
		if config.Kind == "ConfigMap" {
			files["scheduler-config.yaml"] = made + config.Data["scheduler-config.yaml"]
			continue
		}
		rest.WriteString("---\n" + document)
	}
	files["scheduler.yaml"] = made + strings.TrimPrefix(rest.String(), "---\n")
	for name, want := range files {
		// kustomize puts a hash of the content in the ConfigMap's name. So each revision has its own file, as
		// by the annotation in the chart.
		want = regexp.MustCompile(`(?m)^      annotations:\n(        .*\n)+`).ReplaceAllString(want, "")
		want = regexp.MustCompile(`downwardAPI:\n(            .*\n)+`).ReplaceAllString(want, "configMap:\n            name: tightfit-scheduler-config\n")
		wantGenerated(t, filepath.Join(base, name), want)
	}
}

func TestSwitches(t *testing.T) {
	plain := objects(t, mustRender(t, ""))
	all := objects(t, mustRender(t, "serviceMonitor: {enabled: true, labels: {release: prometheus}}\ndashboard: {enabled: true}\n"+
		"args: [--tightfit-shadow-fraction=0.01]\nimage: {repository: registry.example.com/scheduler, tag: mine}\n"))
	for _, name := range []string{"Service tightfit-scheduler", "ServiceMonitor tightfit-scheduler", "ConfigMap tightfit-scheduler-dashboard"} {
		if plain[name] != nil || all[name] == nil {
			t.Errorf("%s: want it where it is switched on alone", name)
		}
	}
	if len(all) != len(plain)+3 {
		t.Errorf("%d objects, want %d", len(all), len(plain)+3)
	}
	containers, _, _ := unstructured.NestedSlice(all["Deployment tightfit-scheduler"].Object, "spec", "template", "spec", "containers")
	container := containers[0].(map[string]any)
	if container["image"] != "registry.example.com/scheduler:mine" || len(container["args"].([]any)) != 2 {
		t.Errorf("unexpected container: %v", container)
	}
}

func TestBadValues(t *testing.T) {
	for _, values := range []string{"replica: 2", "replicas: two", "config: {profiles: []}", "args: [verbose]",
		"serviceMonitor: {interval: often}", "image: {repository: ''}", "lease: kube-scheduler", "routing: {pods: resources, daemonSets: true}",
		"{lease: mine, config: {profiles: [{}]}}", "config: {leaderElection: {leaderElect: false}}",
		"{config: {profiles: [{}], leaderElection: {resourceNamespace: ops}}}", "args: [--leader-elect=false]",
		"args: [--leader-elect-resource-name]", "args: [--leader_elect=0]",
		"{replicas: 3, args: [--leader-elect, --leader-elect=False]}", "args: [--leader-elect-resource-name=kube-scheduler]"} {
		if _, err := render(values); err == nil {
			t.Errorf("%s is not refused", values)
		}
	}
}

func TestLint(t *testing.T) {
	for _, message := range lint.All(chart, nil, "kube-system", true).Messages {
		if !strings.Contains(message.Error(), "icon is recommended") {
			t.Error(message)
		}
	}
}
