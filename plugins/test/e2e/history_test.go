// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"tightfit.dev/plugins/internal/controlplane"
	"tightfit.dev/plugins/internal/controlplane/controllers"
)

// --trace finds in kubectl's own watch the pods that ran, and what they requested.
func TestWatchOfKubectlIsAHistory(t *testing.T) {
	const nodes, waves, inWave = 4, 3, 80
	// This server ends each watch after 3 to 6 seconds, and not after 30 to 60 minutes.
	liveClusterWith(t, controlplane.Options{Priorities: true, Flags: []string{"--min-request-timeout=3"}},
		controllers.Options{StartDelay: 50 * time.Millisecond, StopDelay: 50 * time.Millisecond})
	useKubectl(t)
	for i := range nodes {
		n := node(fmt.Sprint("node-", i), quantities("cpu", "16", "memory", "64Gi"))
		n.Labels["eks.amazonaws.com/nodegroup"] = "ci"
		must(t, createNode(t.Context(), n))
	}
	awaitNodes(t, start(t, inTree, configuration("")), nodes)
	createDeployment(t, "web", 2, quantities("cpu", "500m"), nil)
	awaitHealthy(t, 2)
	command := recordCommand(t)
	files := []string{recordPods(t, command), recordPods(t, strings.Replace(command, " --output-watch-events", "", 1))}
	awaitRecorded(t, files, "web-", v1.PodRunning, 2)

	// kubectl fails meanwhile, and the loop has to go on.
	must(t, plane.RestartAPIServer(t.Context(), func() { time.Sleep(2 * time.Second) }))

	var milliCPU, memory int64
	for wave := range waves {
		prefix := fmt.Sprint("job-", wave, "-")
		jobs := times(inWave, prefix, func(name string) *v1.Pod {
			size := 1 + int64(name[len(name)-1])%4
			milliCPU, memory = milliCPU+100*size, memory+size<<27
			job := pod(name, quantities("cpu", fmt.Sprint(100*size, "m"), "memory", fmt.Sprint(128*size, "Mi")))
			job.Spec.RestartPolicy = v1.RestartPolicyNever
			return job
		})
		inAnyOrder(t, jobs, createPod)
		awaitHealthy(t, 2+inWave)
		// No recording can have a job that comes and goes between two watches.
		awaitRecorded(t, files, prefix, v1.PodRunning, inWave)
		inAnyOrder(t, jobs, finishJob)
		awaitRecorded(t, files, prefix, v1.PodSucceeded, inWave)
		inAnyOrder(t, jobs, func(ctx context.Context, job *v1.Pod) error {
			return client.CoreV1().Pods(namespace).Delete(ctx, job.Name, metav1.DeleteOptions{})
		})
		awaitHealthy(t, 2)
	}
	createDeployment(t, "last", 1, quantities("cpu", "100m"), nil)
	awaitRecorded(t, files, "last-", v1.PodRunning, 1)

	for _, file := range files {
		out, err := exec.CommandContext(t.Context(), commandLine(t), "simulate", "--trace", file, "--orders", "1", "-o", "json").Output()
		if err != nil {
			t.Fatalf("tightfit simulate: %v %s", err, stderrOf(err))
		}
		type history struct {
			Jobs        int64
			CPU, Memory struct{ Value int64 }
		}
		var answer struct{ Forecast struct{ History history } }
		must(t, json.Unmarshal(out, &answer))
		if got := answer.Forecast.History; got.Jobs != waves*inWave || got.CPU.Value != milliCPU || got.Memory.Value != memory {
			t.Errorf("%s: got %+v, want %d jobs with %d milli-CPU and %d bytes", file, got, waves*inWave, milliCPU, memory)
		}
	}
}

// recordCommand is the command that suggest prints. The step docs checks that the page shows the same.
func recordCommand(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("../../../docs/save.md")
	must(t, err)
	command := regexp.MustCompile(`(.*\\\n)*.* >> day\.json`).Find(page)
	if command == nil {
		t.Fatal("the page has no command that writes day.json")
	}
	return string(command)
}

// recordPods runs the command until the test ends, and returns its file.
func recordPods(t *testing.T, command string) string {
	t.Helper()
	shell := exec.CommandContext(t.Context(), "sh", "-c", command)
	shell.Dir, shell.Stderr = t.TempDir(), t.Output()
	shell.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	shell.Cancel = func() error { return syscall.Kill(-shell.Process.Pid, syscall.SIGKILL) }
	path := filepath.Join(shell.Dir, "day.json")
	must(t, os.WriteFile(path, nil, 0o600))
	must(t, shell.Start())
	t.Cleanup(func() { _ = shell.Wait() }) // it is killed
	return path
}

// awaitRecorded returns when each file has shown so many pods with this prefix in this phase.
func awaitRecorded(t *testing.T, files []string, prefix string, phase v1.PodPhase, count int) {
	t.Helper()
	type recorded struct {
		Object   *recorded // of an event
		Metadata struct{ Name string }
		Status   struct{ Phase v1.PodPhase }
	}
	for _, file := range files {
		seen, offset := map[string]bool{}, int64(0)
		eventually(t, fmt.Sprintf("%s has %d pods %s* that are %s", file, count, prefix, phase), func(context.Context) (bool, error) {
			text, err := os.Open(file)
			if err != nil {
				return false, err
			}
			defer text.Close()
			begin := offset
			// The last object may be incomplete. The next poll begins with it.
			for objects := json.NewDecoder(io.NewSectionReader(text, begin, math.MaxInt64-begin)); ; offset = begin + objects.InputOffset() {
				var each recorded
				if err := objects.Decode(&each); errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
					return len(seen) == count, nil
				} else if _, isNoPod := errors.AsType[*json.UnmarshalTypeError](err); err != nil && !isNoPod {
					return false, err
				}
				if p := cmp.Or(each.Object, &each); strings.HasPrefix(p.Metadata.Name, prefix) && p.Status.Phase == phase {
					seen[p.Metadata.Name] = true
				}
			}
		})
	}
}

func finishJob(ctx context.Context, job *v1.Pod) error {
	status := fmt.Appendf(nil, `{"status": {"phase": "Succeeded", "containerStatuses": [{"name": %q, "state": {"terminated": {"exitCode": 0, "finishedAt": %q}}}]}}`,
		job.Spec.Containers[0].Name, time.Now().UTC().Format(time.RFC3339))
	_, err := client.CoreV1().Pods(namespace).Patch(ctx, job.Name, types.MergePatchType, status, metav1.PatchOptions{}, "status")
	return err
}
