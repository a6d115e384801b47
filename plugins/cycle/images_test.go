// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"context"
	"fmt"
	"testing"
	"time"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/shadow"
)

// imageScene is a running scheduler in shadow mode with three empty nodes.
func imageScene(t *testing.T) *scene {
	s := newScheduler(t, cycleargs.Shadow)
	s.create(t, node("node-0"), node("node-1"), node("other"))
	s.run(t)
	return s
}

// report sets the size of a node's only image, 0 for none, and waits until the scheduler's cache has it.
func (s *scene) report(t *testing.T, name string, megabytes int64) {
	t.Helper()
	changed := node(name)
	if megabytes > 0 {
		changed.Status.Images = []v1.ContainerImage{{Names: []string{"app:1"}, SizeBytes: megabytes << 20}}
	}
	if err := s.client.Tracker().Update(v1.SchemeGroupVersion.WithResource("nodes"), changed, ""); err != nil {
		t.Fatal(err)
	}
	if err := wait.PollUntilContextTimeout(t.Context(), time.Millisecond, time.Minute, true, func(context.Context) (bool, error) {
		return len(s.Cache.Dump().Nodes[name].Node().Status.Images) == len(changed.Status.Images), nil
	}); err != nil {
		t.Fatal(err)
	}
}

// place schedules a pod with that image, on a given node or any, and demands that the comparison finds no mismatch.
func (s *scene) place(t *testing.T, on string) (node string) {
	t.Helper()
	p := pod(fmt.Sprint("pod-", s.requests.Load()), "200m")
	p.Spec.Containers[0].Image = "app:1"
	if on != "" {
		p.Spec.NodeSelector = map[string]string{v1.LabelHostname: on}
	}
	if counted(t, shadow.Mismatches.WithLabelValues(Name), func() {
		s.create(t, p)
		node = s.bound(t)[p.Name]
	}) != 0 {
		t.Errorf("%s is a mismatch", p.Name)
	}
	return node
}

// kube-scheduler still believes that node-0 is the only one with the image, and so prefers the fuller node-1.
func TestOutdatedImageCountsAreCounted(t *testing.T) {
	s := imageScene(t)
	s.report(t, "node-0", 900)
	s.place(t, "node-1")
	s.report(t, "node-1", 900)
	var bound string
	if got := counted(t, imageDifferences.WithLabelValues(effectNode), func() { bound = s.place(t, "") }); got != 1 || bound != "node-1" {
		t.Errorf("%v differences, bound to %s; want 1 and node-1", got, bound)
	}
}

func TestImageSizesAreThoseOfTheCache(t *testing.T) {
	for _, order := range [][2]string{{"node-0", "node-1"}, {"node-1", "node-0"}} {
		s := imageScene(t)
		s.report(t, order[0], 300)
		s.report(t, order[1], 900)
		s.place(t, "")
		// Between two cycles the image goes, and comes back in another size.
		s.report(t, order[0], 0)
		s.report(t, order[1], 0)
		s.report(t, order[0], 600)
		s.place(t, "")
	}
}
