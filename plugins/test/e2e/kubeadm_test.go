// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/yaml"
)

const etcKubernetes = "/etc/kubernetes"

// kubeadmHost is a folder that stands for /etc/kubernetes of a control plane node.
func kubeadmHost(t *testing.T) string {
	t.Helper()
	host := t.TempDir()
	must(t, os.Mkdir(host+"/manifests", 0o700))
	copyFile(t, "testdata/kubeadm-scheduler.yaml", host+"/manifests/kube-scheduler.yaml")
	copyFile(t, changedKubeconfig(t, func(_ *api.Cluster, user *api.AuthInfo) { user.Impersonate = "system:kube-scheduler" }), host+"/scheduler.conf")
	return host
}

// startStaticPod runs an executable as the kubelet would run the host's static pod: with its flags, and with only the
// files that it mounts.
func startStaticPod(t *testing.T, executable, host string) *scheduler {
	t.Helper()
	manifests, err := filepath.Glob(host + "/manifests/*")
	if err != nil || len(manifests) != 1 {
		t.Fatalf("the kubelet would run all of %v (%v)", manifests, err)
	}
	var static v1.Pod
	must(t, yaml.UnmarshalStrict([]byte(textOf(t, manifests[0])), &static))
	inside := strings.NewReplacer(etcKubernetes, t.TempDir())
	container := static.Spec.Containers[0]
	for _, mount := range container.VolumeMounts {
		volume := static.Spec.Volumes[slices.IndexFunc(static.Spec.Volumes, func(v v1.Volume) bool { return v.Name == mount.Name })]
		source := strings.Replace(volume.HostPath.Path, etcKubernetes, host, 1)
		must(t, filepath.WalkDir(source, func(path string, entry os.DirEntry, err error) error {
			if err != nil {
				return err
			}
			target := inside.Replace(mount.MountPath) + strings.TrimPrefix(path, source)
			if entry.IsDir() {
				return os.MkdirAll(target, 0o700)
			}
			return os.WriteFile(target, []byte(inside.Replace(strings.ReplaceAll(textOf(t, path), host, etcKubernetes))), 0o600)
		}))
	}
	var flags []string
	for _, flag := range container.Command[1:] {
		flags = append(flags, inside.Replace(flag))
	}
	return startWithFlags(t, executable, flags...)
}

func textOf(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	must(t, err)
	return string(text)
}

// scripts returns the blocks of shell commands in a page that name a test of this package as the one that runs them.
func scripts(t *testing.T, page string) (blocks []string) {
	t.Helper()
	for _, match := range regexp.MustCompile("(?s)run by [^\n]*plugins/test/e2e/[^\n]*\n *```sh\n(.*?)```").FindAllStringSubmatch(textOf(t, filepath.Join(root, page)), -1) {
		blocks = append(blocks, match[1])
	}
	return blocks
}

// followPage runs the block of shell commands in a page that has the keyword, after replacements (old, new, ...).
func followPage(t *testing.T, page, keyword string, replacements ...string) {
	t.Helper()
	useKubectl(t)
	for _, block := range scripts(t, page) {
		if strings.Contains(block, keyword) {
			shell := exec.CommandContext(t.Context(), "bash", "-euc", strings.NewReplacer(replacements...).Replace(block))
			shell.Dir = root
			if out, err := shell.CombinedOutput(); err != nil {
				t.Fatalf("%s: %v:\n%s", page, err, out)
			}
			return
		}
	}
	t.Fatalf("%s has no commands with %q", page, keyword)
}

// nodesUsed lets a scheduler bind four small pods in a cluster of four nodes, stops it, and empties the cluster.
func nodesUsed(t *testing.T, s *scheduler, schedulerName string) int {
	t.Helper()
	defer empty(t)
	defer s.stop()
	inOrder(t, times(4, "node", func(name string) *v1.Node { return node(name, quantities("cpu", "8", "memory", "8Gi")) }), createNode)
	awaitNodes(t, s, 4)
	inOrder(t, times(4, "pod", func(name string) *v1.Pod {
		p := pod(name, quantities("cpu", "1", "memory", "1Gi"))
		p.Spec.SchedulerName = schedulerName
		return p
	}), createPod)
	return len(perNode(bindings(t, 4)))
}

func TestRollOutGuideOnKubeadm(t *testing.T) {
	const guide = "docs/deploy.md"
	host := kubeadmHost(t)
	followPage(t, guide, "clientConnection", etcKubernetes, host)
	for _, executable := range []string{inTree, ours} {
		if used := nodesUsed(t, startStaticPod(t, executable, host), ""); used != 1 {
			t.Errorf("%s uses %d nodes with the packing configuration, want 1", executable, used)
		}
	}
	followPage(t, guide, "# roll back", etcKubernetes, host)
	if used := nodesUsed(t, startStaticPod(t, inTree, host), ""); used != 4 {
		t.Errorf("%d nodes are used after the rollback, want 4", used)
	}
}

func TestSecondChangeOnKubeadm(t *testing.T) {
	const guide = "docs/deploy.md"
	host := kubeadmHost(t)
	manifest, config := host+"/manifests/kube-scheduler.yaml", host+"/scheduler/config.yaml"
	followPage(t, guide, "clientConnection", etcKubernetes, host)
	firstManifest, firstConfig := textOf(t, manifest), textOf(t, config)
	followPage(t, guide, "clientConnection", etcKubernetes, host, "configs/scheduler/pack.yaml", "configs/examples/compare/today.yaml")
	if second := textOf(t, manifest); second == firstManifest || strings.Count(second, "name: scheduler-config") != 2 {
		t.Errorf("the kubelet restarts only a changed pod, and only with one volume and one mount:\n%s", second)
	}
	if used := nodesUsed(t, startStaticPod(t, inTree, host), ""); used != 4 {
		t.Errorf("%d nodes are used with the second configuration, want 4", used)
	}
	followPage(t, guide, "# roll back", etcKubernetes, host)
	if textOf(t, manifest) != firstManifest || textOf(t, config) != firstConfig {
		t.Error("the rollback does not restore the first change")
	}
}

func TestIgnoredKubeconfigIsExplained(t *testing.T) {
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	t.Setenv("KUBERNETES_MASTER", "")
	if log := failedStart(t, "--kubeconfig", kubeconfig, "--config", root+"/configs/scheduler/pack.yaml"); !strings.Contains(log, "set clientConnection.kubeconfig") {
		t.Errorf("the log names no remedy:\n%s", log)
	}
}
