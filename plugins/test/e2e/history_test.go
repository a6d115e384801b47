// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"tightfit.dev/plugins/internal/controlplane/controllers"
)

// --trace finds in kubectl's own watch the pods that ran, and what they requested.
func TestWatchOfKubectlIsAHistory(t *testing.T) {
	const nodes, waves, inWave = 4, 3, 80
	liveCluster(t, controllers.Options{StartDelay: 50 * time.Millisecond, StopDelay: 50 * time.Millisecond})
	useKubectl(t)
	for i := range nodes {
		n := node(fmt.Sprint("node-", i), quantities("cpu", "16", "memory", "64Gi"))
		n.Labels["eks.amazonaws.com/nodegroup"] = "ci"
		must(t, createNode(t.Context(), n))
	}
	awaitNodes(t, start(t, inTree, configuration("")), nodes)
	createDeployment(t, "web", 2, quantities("cpu", "500m"), nil)
	awaitHealthy(t, 2)
	folder := t.TempDir()
	withEvents := recordPods(t, filepath.Join(folder, "events.json"), "kubectl get pods -A --watch --output-watch-events -o json")
	plain := recordPods(t, filepath.Join(folder, "plain.json"), "kubectl get pods -A --watch -o json")

	var milliCPU, memory int64
	for wave := range waves {
		jobs := times(inWave, fmt.Sprint("job-", wave, "-"), func(name string) *v1.Pod {
			size := 1 + int64(name[len(name)-1])%4
			milliCPU, memory = milliCPU+100*size, memory+size<<27
			job := pod(name, quantities("cpu", fmt.Sprint(100*size, "m"), "memory", fmt.Sprint(128*size, "Mi")))
			job.Spec.RestartPolicy = v1.RestartPolicyNever
			return job
		})
		inAnyOrder(t, jobs, createPod)
		awaitHealthy(t, 2+inWave)
		inAnyOrder(t, jobs, finishAndDelete)
		awaitHealthy(t, 2)
	}
	createDeployment(t, "last", 1, quantities("cpu", "100m"), nil)

	for _, file := range []string{withEvents, plain} {
		awaitText(t, file, `"last-`)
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

// recordPods runs the command until the test ends, and returns the file once the watch has listed the pods.
func recordPods(t *testing.T, path, command string) string {
	t.Helper()
	file, err := os.Create(path)
	must(t, err)
	words := strings.Fields(command)
	watch := exec.CommandContext(t.Context(), words[0], words[1:]...)
	watch.Stdout = file
	must(t, watch.Start())
	t.Cleanup(func() {
		_ = watch.Wait() // it is killed
		must(t, file.Close())
	})
	awaitText(t, path, `"web-`)
	return path
}

func awaitText(t *testing.T, path, text string) {
	t.Helper()
	must(t, wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		content, err := os.ReadFile(path)
		return strings.Contains(string(content), text), err
	}))
}

func finishAndDelete(ctx context.Context, job *v1.Pod) error {
	pods := client.CoreV1().Pods("default")
	status := fmt.Appendf(nil, `{"status": {"phase": "Succeeded", "containerStatuses": [{"name": %q, "state": {"terminated": {"exitCode": 0, "finishedAt": %q}}}]}}`,
		job.Spec.Containers[0].Name, time.Now().UTC().Format(time.RFC3339))
	if _, err := pods.Patch(ctx, job.Name, types.MergePatchType, status, metav1.PatchOptions{}, "status"); err != nil {
		return err
	}
	return pods.Delete(ctx, job.Name, metav1.DeleteOptions{})
}
