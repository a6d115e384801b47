// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"tightfit.dev/plugins/internal/controlplane/controllers"
	"tightfit.dev/plugins/test/timing"
)

var (
	leaderPods   = flag.Int("tightfit.leader-pods", 12_000, "TestNewLeader leaves out clusters with more pods")
	leaderRounds = flag.Int("tightfit.leader-rounds", 1, "its rounds in each cluster")
	leaderGates  = flag.String("tightfit.leader-gates", "", "a file whose gate the largest cluster must meet")
)

const placedByLeader = 500

// leaders is what a scheduler took to begin, round by round.
type leaders struct {
	seconds, cpuSeconds []float64 // from the start of the process to its first binding
	fillSeconds         []float64 // of the engine for the first pod
	mebibytes           []float64 // the peak of resident memory
}

// TestNewLeader starts the native cycle and the in-tree scheduler in clusters of several sizes, and lets them place some
// more pods. Our peak of memory must be within what the chart requests for that clusterSize. bench/leader.sh runs it
// with the largest cluster, too.
//
//tightfit:e2e-long
func TestNewLeader(t *testing.T) {
	// Deleting so many pods would take longer than the test.
	liveCluster(t, controllers.Options{StartDelay: time.Hour})
	type size struct {
		Nodes   int               `json:"nodes"`
		Pods    int               `json:"pods"`
		Request resource.Quantity `json:"request"`
	}
	var sizes []size
	must(t, yaml.UnmarshalStrict([]byte(textOf(t, "testdata/memory-requests.yaml")), &sizes))
	sizes = slices.DeleteFunc(sizes, func(s size) bool { return s.Pods > *leaderPods })
	largest := sizes[len(sizes)-1]
	nodes, pods := times(largest.Nodes, "node", describedNode), times(largest.Pods-placedByLeader, "running", describedPod)
	hasNodes, hasPods := 0, 0
	var ratios []float64
	for _, size := range sizes {
		inAnyOrder(t, nodes[hasNodes:size.Nodes], createNode)
		running := pods[hasPods : size.Pods-placedByLeader]
		for i, p := range running {
			on(nodes[i%size.Nodes].Name, p)
		}
		inAnyOrder(t, running, createPod)
		hasNodes, hasPods = size.Nodes, size.Pods-placedByLeader

		var own, stock leaders
		for range *leaderRounds {
			own.add(t, ours, "--tightfit-cycle=native")
			stock.add(t, inTree)
		}
		ratios = timing.Ratios(own.seconds, stock.seconds)
		t.Logf("| %d | %d | %s | %s | %s | %s | %s | %s | %s |", size.Nodes, size.Pods, withSpread("%.1f", own.seconds), withSpread("%.2f", ratios),
			withSpread("%.2f", timing.Ratios(own.cpuSeconds, stock.cpuSeconds)), withSpread("%.2f", own.fillSeconds),
			withSpread("%.0f", own.mebibytes), withSpread("%.0f", stock.mebibytes), &size.Request)
		if slices.Max(own.mebibytes) > float64(size.Request.Value()>>20) {
			t.Errorf("%d nodes, %d pods: more memory than the chart requests", size.Nodes, size.Pods)
		}
	}
	if *leaderGates != "" {
		var gates struct {
			FirstBinding float64 `json:"first_binding"`
		}
		if must(t, timing.ReadGates(*leaderGates, "leader", &gates)); timing.IsAbove(ratios, gates.FirstBinding) {
			t.Errorf("the first binding takes over %v times as long as the in-tree scheduler's", gates.FirstBinding)
		}
	}
	stored, err := client.CoreV1().Pods(namespace).Get(t.Context(), pods[0].Name, metav1.GetOptions{})
	must(t, err)
	stored.ManagedFields = nil
	text, err := json.Marshal(stored)
	must(t, err)
	t.Logf("a pod has %d bytes of JSON", len(text))
}

// add starts a scheduler while one pod waits, and then gives it the others.
func (l *leaders) add(t *testing.T, executable string, flags ...string) {
	waiting := times(placedByLeader, "new", describedPod)
	must(t, createPod(t.Context(), waiting[0]))
	begin := time.Now()
	s := start(t, executable, configuration(""), flags...)
	eventually(t, "the first pod is bound", func(ctx context.Context) (bool, error) {
		p, err := client.CoreV1().Pods(namespace).Get(ctx, waiting[0].Name, metav1.GetOptions{})
		return err == nil && p.Spec.NodeName != "", err
	})
	l.seconds, l.cpuSeconds = append(l.seconds, time.Since(begin).Seconds()), append(l.cpuSeconds, cpuTime(t, s.pid).Seconds())
	l.fillSeconds = append(l.fillSeconds, s.metrics(t).sum("tightfit_cycle_seconds_total"))
	inAnyOrder(t, waiting[1:], createPod)
	eventually(t, "the new pods are bound", func(context.Context) (bool, error) {
		return s.metrics(t).sum("scheduler_schedule_attempts_total", "result", "scheduled") == placedByLeader, nil
	})
	status := textOf(t, fmt.Sprintf("/proc/%d/status", s.pid))
	peak := resource.MustParse(regexp.MustCompile(`VmHWM:\s*(\d+) kB`).FindStringSubmatch(status)[1] + "Ki")
	l.mebibytes = append(l.mebibytes, float64(peak.Value()>>20))
	s.stop()
	deletePods(t, "batch=new")
}

// describedNode has as many labels and images as a node in a cloud.
func describedNode(name string) *v1.Node {
	n := node(name, quantities("cpu", "64", "memory", "256Gi"))
	for i := range 25 {
		n.Labels[fmt.Sprint("example.com/label-", i)] = "a-usual-value"
	}
	for i := range 50 {
		image := fmt.Sprint("registry.example.com/team/image-", i)
		n.Status.Images = append(n.Status.Images, v1.ContainerImage{Names: []string{image + ":1.0", image + "@sha256:" + strings.Repeat("0", 64)}, SizeBytes: 1 << 27})
	}
	return n
}

// describedPod has a sidecar, labels, annotations, variables and volumes.
func describedPod(name string) *v1.Pod {
	p := pod(name, quantities("cpu", "100m", "memory", "256Mi"))
	batch, _, _ := strings.Cut(name, "-")
	p.Labels, p.Annotations = map[string]string{"batch": batch}, map[string]string{}
	container := &p.Spec.Containers[0]
	for i := range 5 {
		key := fmt.Sprint("item-", i)
		p.Labels["example.com/"+key], p.Annotations["example.com/"+key] = "a-usual-value", strings.Repeat("x", 64)
		p.Spec.Volumes = append(p.Spec.Volumes, v1.Volume{Name: key, VolumeSource: v1.VolumeSource{Secret: &v1.SecretVolumeSource{SecretName: key}}})
		container.VolumeMounts = append(container.VolumeMounts, v1.VolumeMount{Name: key, MountPath: "/etc/" + key})
	}
	for i := range 20 {
		container.Env = append(container.Env, v1.EnvVar{Name: fmt.Sprint("SOME_VARIABLE_", i), Value: strings.Repeat("x", 32)})
	}
	sidecar := container.DeepCopy()
	sidecar.Name = "sidecar"
	p.Spec.Containers = append(p.Spec.Containers, *sidecar)
	return p
}
