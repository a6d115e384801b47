// SPDX-License-Identifier: Apache-2.0

// Command apifields writes the tables by which the command line finds misspelt fields and values:
//
//	go run ./plugins/test/apifields
//
// It reads the Go types of every minor that has a module file. They cannot be linked into one program, so it
// parses their source, which it gets from the module proxy. src/lib/manifest/api_types.cpp describes the format.
package main

import (
	"archive/zip"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const tableFolder = "src/lib/manifest/"

// The custom resources, in the releases whose rules the command line follows.
var otherModules = []string{"sigs.k8s.io/karpenter@v1.15.2", "github.com/kedacore/keda/v2@v2.21.0", "github.com/argoproj/argo-rollouts@v1.10.2"}

const deviceKinds = "DeviceClass DeviceTaintRule ResourceClaim ResourceClaimTemplate ResourceSlice"

// The kinds that the command line reads, the preferred version first. Autoscalers have a loader of their own.
var groups = []struct{ apiVersion, pkg, kinds string }{
	{"v1", "k8s.io/api/core/v1", "LimitRange Namespace Node PersistentVolumeClaim Pod ResourceQuota Service"},
	{"apps/v1", "k8s.io/api/apps/v1", "DaemonSet Deployment ReplicaSet StatefulSet"},
	{"batch/v1", "k8s.io/api/batch/v1", "CronJob Job"},
	{"node.k8s.io/v1", "k8s.io/api/node/v1", "RuntimeClass"},
	{"policy/v1", "k8s.io/api/policy/v1", "PodDisruptionBudget"},
	{"scheduling.k8s.io/v1", "k8s.io/api/scheduling/v1", "PriorityClass"},
	{"v1", "k8s.io/api/core/v1", "PersistentVolume ReplicationController"},
	{"storage.k8s.io/v1", "k8s.io/api/storage/v1", "CSIDriver CSINode CSIStorageCapacity StorageClass VolumeAttachment"},
	{"resource.k8s.io/v1", "k8s.io/api/resource/v1", deviceKinds},
	{"resource.k8s.io/v1beta2", "k8s.io/api/resource/v1beta2", deviceKinds},
	{"resource.k8s.io/v1beta1", "k8s.io/api/resource/v1beta1", "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice"},
	{"resource.k8s.io/v1alpha3", "k8s.io/api/resource/v1alpha3", "DeviceTaintRule"},
	{"karpenter.sh/v1", "sigs.k8s.io/karpenter/pkg/apis/v1", "NodePool"},
	{"keda.sh/v1alpha1", "github.com/kedacore/keda/v2/apis/keda/v1alpha1", "ScaledObject"},
	{"argoproj.io/v1alpha1", "github.com/argoproj/argo-rollouts/pkg/apis/rollouts/v1alpha1", "Rollout"},
}

func main() {
	if err := write("."); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func write(root string) error {
	files, err := generate(root)
	if err != nil {
		return err
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(root, name), []byte(text), 0o600); err != nil {
			return err
		}
	}
	return nil
}

// generate returns the tables by their paths below the root of the repository.
func generate(root string) (map[string]string, error) {
	versions, err := apiVersions(root)
	if err != nil {
		return nil, err
	}
	all := types{}
	for i, version := range versions {
		modules := []string{"k8s.io/api@" + version, "k8s.io/apimachinery@" + version}
		if i == len(versions)-1 {
			modules = append(modules, otherModules...)
		}
		if err := addRelease(all, modules); err != nil {
			return nil, err
		}
	}
	return tables(all, versions)
}

func addRelease(all types, modules []string) (err error) {
	source := release{modules: map[string]fs.FS{}, packages: map[string]*goPackage{}, all: all, seen: map[string]bool{}}
	for _, module := range modules {
		archive, failed := download(module)
		if failed != nil {
			return failed
		}
		defer func() { err = errors.Join(err, archive.Close()) }()
		path, _, _ := strings.Cut(module, "@")
		if source.modules[path], err = fs.Sub(archive, module); err != nil {
			return err
		}
	}
	for _, group := range groups {
		for kind := range strings.FieldsSeq(group.kinds) {
			source.named(group.pkg, kind)
		}
	}
	return source.err
}

// apiVersions returns the versions of k8s.io/api in the module files, the oldest first.
func apiVersions(root string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(root, "plugins/kubernetes-*.mod"))
	if err != nil {
		return nil, err
	}
	required := regexp.MustCompile(`(?m)^\tk8s\.io/api (v\S+)$`)
	var versions []string
	for _, file := range append(files, filepath.Join(root, "go.mod")) {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		found := required.FindSubmatch(text)
		if found == nil {
			return nil, fmt.Errorf("%s does not require k8s.io/api", file)
		}
		versions = append(versions, string(found[1]))
	}
	slices.SortFunc(versions, func(a, b string) int { return cmp.Compare(minorOf(a), minorOf(b)) })
	return versions, nil
}

// minorOf returns "1.37" for "v0.37.3".
func minorOf(version string) string { return "1." + strings.Split(version, ".")[1] }

func download(module string) (*zip.ReadCloser, error) {
	command := exec.Command("go", "mod", "download", "-json", module)
	command.Dir = os.TempDir() // outside of our module, so that go.sum does not change
	command.Env = append(os.Environ(), "GOFLAGS=")
	// For a module that needs a newer Go to compile, go fails after it has fetched and verified the source.
	text, failed := command.Output()
	var result struct{ Zip, Sum, Error string }
	if err := json.Unmarshal(text, &result); err != nil || result.Sum == "" {
		return nil, errors.Join(fmt.Errorf("go mod download %s: %s", module, result.Error), failed, err)
	}
	return zip.OpenReader(result.Zip)
}
