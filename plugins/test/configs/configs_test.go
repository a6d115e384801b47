// SPDX-License-Identifier: Apache-2.0

// Package configs reads every YAML file under configs/ as its user would.
package configs

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/serializer/json"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/cmd/kube-scheduler/app/options"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/validation"
	strictyaml "sigs.k8s.io/yaml"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/loader"
	"tightfit.dev/plugins/internal/release"
)

const root = "../../../configs"

func TestEveryFile(t *testing.T) {
	kinds := map[string]int{}
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name, err := filepath.Rel(root, path)
		if err != nil {
			return err
		}
		// tests/docs, tests/helm, tests/install, plugins/autoscaler and plugins/test/e2e read these.
		if name == "deploy/chart" || name == "deploy/kubeadm-config" || name == "release" || name == "examples/autoscaler" ||
			name == "examples/managed" {
			return filepath.SkipDir
		}
		// What the examples of `tightfit suggest` have written.
		if entry.IsDir() && strings.HasPrefix(entry.Name(), "tightfit-suggestion") {
			return filepath.SkipDir
		}
		if filepath.Ext(path) != ".yaml" {
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		t.Run(name, func(t *testing.T) {
			switch {
			case name == "examples/broken.yaml":
				kinds["broken"]++
				testBroken(t, path, text)
			case bytes.Contains(text, []byte("\nkind: KubeSchedulerConfiguration\n")):
				kinds["configurations"]++
				testConfiguration(t, path, text)
			case strings.HasPrefix(name, "policies/"), name == "examples/library/headroom.yaml":
				kinds["policies"]++
				testPolicy(t, text, "")
			case filepath.Base(name) == "kustomization.yaml":
				kinds["kustomizations"]++
				testKustomization(t, path, text)
			case strings.HasPrefix(name, "examples/keda/"):
				kinds["KEDA's"]++
				testCustomResource(t, text)
			case name == "examples/descheduler.yaml", name == "deploy/kyverno-routing.yaml": // their fields belong to other projects
				if _, err := strictyaml.YAMLToJSONStrict(text); err != nil {
					t.Error(err)
				}
			case strings.HasPrefix(name, "examples/ci/"):
				kinds["pipelines"]++
				testPipeline(t, text)
			case strings.HasPrefix(name, "deploy/"), strings.HasPrefix(name, "examples/hpa/"),
				strings.HasPrefix(name, "examples/compare/"), strings.HasPrefix(name, "examples/shop/"),
				name == "examples/devices.yaml", name == "examples/library/two-nodes.yaml":
				kinds["manifests"]++
				testManifests(t, text)
			default:
				t.Error("this test does not know what the file is")
			}
		})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []string{"broken", "policies", "configurations", "kustomizations", "manifests", "KEDA's", "pipelines"} {
		if kinds[kind] == 0 {
			t.Errorf("no %s found", kind)
		}
	}
}

// testConfiguration checks that kube-scheduler and the library accept the file, and that each of its profiles
// scores through the library, as NodeResourcesFit or as TightFit.
func testConfiguration(t *testing.T, path string, text []byte) {
	config, err := options.LoadConfigFromFile(klog.Background(), path)
	if err != nil {
		t.Fatal(err)
	}
	if err := validation.ValidateKubeSchedulerConfiguration(config); err != nil {
		t.Error(err)
	}
	findings, err := loader.ConfigCheck(linked(t), text)
	if err != nil {
		t.Fatal(err)
	}
	for _, finding := range findings {
		t.Errorf("%d:%d: %s: %s", finding.Line, finding.Column, finding.Field, finding.Message)
	}
	if bytes.Contains(text, []byte("name: TightFit")) {
		return // only the plugin reads these, not the library: the end-to-end tests run such a file
	}
	for _, profile := range config.Profiles {
		testPolicy(t, text, profile.SchedulerName)
	}
}

func testPolicy(t *testing.T, text []byte, profile string) {
	policy, err := loader.NewPolicy(linked(t), text, profile)
	if err != nil {
		t.Fatal(err)
	}
	policy.Close()
}

func testBroken(t *testing.T, path string, text []byte) {
	findings, err := loader.ConfigCheck(linked(t), text)
	if err != nil || len(findings) < 2 {
		t.Errorf("findings %v, error %v", findings, err)
	}
	if _, err := options.LoadConfigFromFile(klog.Background(), path); err == nil {
		t.Error("kube-scheduler takes the file")
	}
}

// testManifests decodes every object of the file into its Kubernetes type, strictly.
func testManifests(t *testing.T, text []byte) {
	strict := json.NewSerializerWithOptions(json.DefaultMetaFactory, scheme.Scheme, scheme.Scheme,
		json.SerializerOptions{Yaml: true, Strict: true})
	documents := yaml.NewDocumentDecoder(io.NopCloser(bytes.NewReader(text)))
	defer documents.Close()
	buffer := make([]byte, len(text)+1)
	for count := 0; ; count++ {
		n, err := documents.Read(buffer)
		if errors.Is(err, io.EOF) && count > 0 {
			return
		}
		if err != nil {
			t.Fatal(err)
		}
		if _, _, err := strict.Decode(buffer[:n], nil, nil); err != nil {
			t.Errorf("document %d: %v", count+1, err)
		}
	}
}

// testPipeline checks a CI pipeline that validates the scheduler's configurations.
func testPipeline(t *testing.T, text []byte) {
	if err := strictyaml.UnmarshalStrict(text, &map[string]any{}); err != nil {
		t.Error(err)
	}
	if !bytes.Contains(text, []byte("tightfit validate --strict")) {
		t.Error("validates nothing")
	}
}

// testCustomResource checks that it is a complete object. Its fields belong to those who define the kind.
func testCustomResource(t *testing.T, text []byte) {
	var object struct {
		APIVersion string         `json:"apiVersion"`
		Kind       string         `json:"kind"`
		Metadata   map[string]any `json:"metadata"`
		Spec       map[string]any `json:"spec"`
	}
	if err := strictyaml.UnmarshalStrict(text, &object); err != nil {
		t.Fatal(err)
	}
	if object.APIVersion == "" || object.Kind == "" || object.Metadata["name"] == nil || len(object.Spec) == 0 {
		t.Errorf("not a whole object: %+v", object)
	}
}

// testKustomization checks that it names every manifest in its folder, and no others.
func testKustomization(t *testing.T, path string, text []byte) {
	var kustomization struct {
		APIVersion string   `json:"apiVersion"`
		Kind       string   `json:"kind"`
		Resources  []string `json:"resources"`
		Generators []struct {
			Files []string `json:"files"`
		} `json:"configMapGenerator"`
	}
	if err := strictyaml.Unmarshal(text, &kustomization); err != nil {
		t.Fatal(err)
	}
	named := kustomization.Resources
	for _, generator := range kustomization.Generators {
		named = append(named, generator.Files...)
	}
	files, err := filepath.Glob(filepath.Join(filepath.Dir(path), "*.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	if len(named) != len(files)-1 {
		t.Errorf("names %v of %v", named, files)
	}
	for _, name := range named {
		if _, err := os.Stat(filepath.Join(filepath.Dir(path), name)); err != nil {
			t.Error(err)
		}
	}
}

func linked(t *testing.T) capi.Semantics {
	t.Helper()
	semantics, err := release.Linked()
	if err != nil {
		t.Fatal(err)
	}
	return semantics
}
