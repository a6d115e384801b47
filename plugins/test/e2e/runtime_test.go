// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
)

// containerRuntime starts a process for each pod of the chart, and reports the pod as Ready when its probe passes.
// It pulls images only from its own registry. The in-tree scheduler stands in for Kubernetes' image of the cluster's
// version. Pods with any other image never become Ready.
type containerRuntime struct {
	t        *testing.T
	registry string // HOST:PORT; "" for none
	stock    string
	mu       sync.Mutex
	running  map[types.UID]*scheduler
}

func startContainerRuntime(t *testing.T, registry string) *containerRuntime {
	t.Helper()
	version, err := client.Discovery().ServerVersion()
	must(t, err)
	r := &containerRuntime{t: t, registry: registry, stock: "registry.k8s.io/kube-scheduler:" + version.GitVersion, running: map[types.UID]*scheduler{}}
	var all sync.WaitGroup
	t.Cleanup(all.Wait)
	stops := map[types.UID]context.CancelFunc{}
	all.Go(func() {
		wait.UntilWithContext(t.Context(), func(ctx context.Context) {
			list, err := client.CoreV1().Pods("").List(ctx, metav1.ListOptions{LabelSelector: "tightfit.dev/scheduler,app.kubernetes.io/name"})
			if err != nil {
				return
			}
			for uid, stop := range stops {
				if !slices.ContainsFunc(list.Items, func(p v1.Pod) bool { return p.UID == uid }) {
					stop()
				}
			}
			for _, p := range list.Items {
				if p.Status.Phase != v1.PodRunning || stops[p.UID] != nil {
					continue
				}
				own, stop := context.WithCancel(ctx)
				stops[p.UID] = stop
				number := len(stops)
				all.Go(func() {
					if err := r.run(own, &p, number); err != nil && own.Err() == nil {
						t.Errorf("pod %s: %v", p.Name, err)
					}
				})
			}
		}, 100*time.Millisecond)
	})
	return r
}

// sum adds up a metric of all replicas.
func (r *containerRuntime) sum(name string, labels ...string) (total float64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, replica := range r.running {
		total += replica.metrics(r.t).sum(name, labels...)
	}
	return total
}

// run returns when ctx ends, or when the process does.
func (r *containerRuntime) run(ctx context.Context, p *v1.Pod, number int) error {
	container := p.Spec.Containers[0]
	isOurs := r.registry != "" && strings.HasPrefix(container.Image, r.registry+"/")
	if !isOurs && container.Image != r.stock {
		return nil
	}
	root := r.t.TempDir()
	if err := mountVolumes(ctx, p, root); err != nil {
		return err
	}
	prepare := stockProcess
	if isOurs {
		prepare = imageProcess
	}
	process, err := prepare(ctx, p, root)
	if err != nil {
		return err
	}
	// All pods share this machine's network.
	port := freePort(r.t)
	process.Args = append(process.Args, "--bind-address=127.0.0.1", fmt.Sprint("--secure-port=", port),
		"--authorization-always-allow-paths="+strings.Join(servedPaths, ","))
	process.Cancel = func() error { return process.Process.Signal(syscall.SIGTERM) }
	process.WaitDelay = 10 * time.Second
	replica := &scheduler{url: fmt.Sprint("https://127.0.0.1:", port),
		http: &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}}
	probing, stopProbing := context.WithCancel(ctx)
	var probe sync.WaitGroup
	probe.Go(func() { r.probe(probing, p, replica, number) })
	log, err := process.CombinedOutput()
	stopProbing()
	probe.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.running, p.UID)
	// Without a garbage collector, the pods of a release that is gone stay, and lose their Lease.
	if strings.Contains(string(log), "Leaderelection lost") {
		return nil
	}
	return fmt.Errorf("%s has ended: %w\n%s", process, err, log)
}

func (r *containerRuntime) probe(ctx context.Context, p *v1.Pod, replica *scheduler, number int) {
	// An EndpointSlice lists only pods with an address. Nothing connects to it.
	status := fmt.Appendf(nil, `{"status": {"podIP": "192.0.2.%d", "conditions": [{"type": "Ready", "status": "True"}]}}`, number)
	_ = wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		if _, err := replica.get(ctx, p.Spec.Containers[0].ReadinessProbe.HTTPGet.Path); err != nil {
			return false, nil
		}
		r.mu.Lock()
		r.running[p.UID] = replica
		r.mu.Unlock()
		_, err := client.CoreV1().Pods(p.Namespace).Patch(ctx, p.Name, types.StrategicMergePatchType, status, metav1.PatchOptions{}, "status")
		return err == nil, nil
	})
}

const accountFolder = "var/run/secrets/kubernetes.io/serviceaccount"

// mountVolumes writes the pod's configuration and the files of its service account below root.
func mountVolumes(ctx context.Context, p *v1.Pod, root string) error {
	token, err := client.CoreV1().ServiceAccounts(p.Namespace).CreateToken(ctx, p.Spec.ServiceAccountName, &authenticationv1.TokenRequest{}, metav1.CreateOptions{})
	if err != nil {
		return err
	}
	files := map[string]string{accountFolder + "/token": token.Status.Token, accountFolder + "/ca.crt": string(plane.RestConfig().CAData)}
	for _, item := range p.Spec.Volumes[0].DownwardAPI.Items {
		files[filepath.Join(p.Spec.Containers[0].VolumeMounts[0].MountPath, item.Path)] = p.Annotations[strings.Split(item.FieldRef.FieldPath, "'")[1]]
	}
	err = os.Chmod(root, 0o755)
	for name, text := range files {
		path := filepath.Join(root, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644))
	}
	return err
}

// stockProcess needs this machine's libraries, so it gets the paths of its files instead of a root of its own.
func stockProcess(ctx context.Context, p *v1.Pod, root string) (*exec.Cmd, error) {
	container := p.Spec.Containers[0]
	if !slices.Equal(container.Command, []string{"kube-scheduler"}) {
		return nil, fmt.Errorf("Kubernetes' image has no command %q", container.Command) //nolint:staticcheck // It is a name.
	}
	config, access := filepath.Join(root, strings.TrimPrefix(container.Args[0], "--config=")), filepath.Join(root, "kubeconfig")
	text, err := os.ReadFile(config)
	err = errors.Join(err, os.WriteFile(config, fmt.Appendf(text, "\nclientConnection: {kubeconfig: %q}\n", access), 0o600),
		os.WriteFile(access, fmt.Appendf(nil, `{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: c}}],
  clusters: [{name: c, cluster: {server: %q, certificate-authority: %[2]s/ca.crt}}], users: [{name: c, user: {tokenFile: %[2]s/token}}]}`,
			plane.RestConfig().Host, accountFolder), 0o600))
	process := exec.CommandContext(ctx, inTree, append([]string{"--config=" + config}, container.Args[1:]...)...)
	process.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	return process, err
}

// imageProcess pulls the image, unpacks it into root, and runs its entry point there as the pod's user.
func imageProcess(ctx context.Context, p *v1.Pod, root string) (*exec.Cmd, error) {
	container := p.Spec.Containers[0]
	tools, err := buildTools()
	if err != nil {
		return nil, err
	}
	pull := exec.CommandContext(ctx, "bash", "-euco", "pipefail", `"$0" export "$1" - | tar -x -C "$2" && "$0" config "$1"`,
		filepath.Join(tools, "crane"), container.Image, root)
	text, err := pull.Output()
	if err != nil {
		return nil, fmt.Errorf("pulling %s: %w: %s", container.Image, err, stderrOf(err))
	}
	var image struct {
		Config struct{ Entrypoint, Env []string }
	}
	server, err := url.Parse(plane.RestConfig().Host)
	if err := errors.Join(err, json.Unmarshal(text, &image)); err != nil {
		return nil, err
	}
	process := exec.CommandContext(ctx, image.Config.Entrypoint[0], container.Args...)
	process.Dir = "/"
	process.Env = append(image.Config.Env, "KUBERNETES_SERVICE_HOST="+server.Hostname(), "KUBERNETES_SERVICE_PORT="+server.Port())
	user, group := *p.Spec.SecurityContext.RunAsUser, *p.Spec.SecurityContext.RunAsGroup
	process.SysProcAttr = &syscall.SysProcAttr{Chroot: root, Pdeathsig: syscall.SIGKILL}
	if os.Getuid() == 0 {
		process.SysProcAttr.Credential = &syscall.Credential{Uid: uint32(user), Gid: uint32(group)}
	} else {
		process.SysProcAttr.Cloneflags = syscall.CLONE_NEWUSER
		process.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{ContainerID: int(user), HostID: os.Getuid(), Size: 1}}
		process.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{ContainerID: int(group), HostID: os.Getgid(), Size: 1}}
	}
	return process, nil
}
