// SPDX-License-Identifier: Apache-2.0

package cycle

import (
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/kubernetes/pkg/scheduler/framework"

	"tightfit.dev/plugins/cycleargs"
	"tightfit.dev/plugins/internal/release"
)

// The library keeps what it has read of a nomination. Each way of ending one must free the room for the very next pod.
func TestEndedNominationFreesTheRoom(t *testing.T) {
	for name, end := range map[string]func(*testing.T, *scene, *native, *v1.Pod){
		"tried": func(t *testing.T, s *scene, _ *native, later *v1.Pod) { s.left(t.Context(), later) },
		"placed elsewhere": func(_ *testing.T, _ *scene, plugin *native, later *v1.Pod) {
			plugin.engine.AddPod(9, 0, &framework.PodInfo{Pod: later})
			plugin.engine.RemovePod(9)
		},
		"deleted before any handler has run": func(t *testing.T, s *scene, _ *native, later *v1.Pod) {
			if err := s.informers.Core().V1().Pods().Informer().GetStore().Delete(later); err != nil {
				t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			var plugin *native
			s := newScheduler(t, cycleargs.Native, keeping(&plugin))
			resident := pod("resident", "2")
			resident.Spec.NodeName = "half-full"
			s.create(t, node("empty"), node("half-full"), resident)
			reserve(t, s, "later", "3500m", "empty", 10)
			s.run(t)
			nominated := release.NominatedPods(s.Profiles[v1.DefaultSchedulerName], "empty")
			if len(nominated) == 0 {
				t.Skip("this release of Kubernetes keeps no room for pods with gates")
			}
			s.settle(t)
			eventually(t, "the room is kept", func() bool { return s.left(t.Context(), pod("next", "1")) == "half-full" })
			end(t, s, plugin, nominated[0].GetPod())
			s.SchedulingQueue.DeleteNominatedPodIfExists(nominated[0].GetPod())
			if got := s.left(t.Context(), pod("next", "1")); got != "empty" {
				t.Errorf("the next pod goes to %q", got)
			}
		})
	}
}
