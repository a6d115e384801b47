// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"math/rand/v2"
	"slices"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"tightfit.dev/plugins/test/differential/decisions/scene"
)

// readRealistic reads a cluster of bench/make_cluster.py, and lets a third of its running pods wait as well. The
// waiting pods are shuffled, then sorted as the queue sorts them, so that the first ones are a fair sample.
func readRealistic(path string) (*scene.Scene, error) {
	s, err := scene.ReadList(path)
	if err != nil {
		return nil, err
	}
	random := rand.New(rand.NewPCG(1, 2))
	s.Pods = slices.DeleteFunc(s.Pods, func(pod *v1.Pod) bool {
		if owner := metav1.GetControllerOf(pod); owner == nil || owner.Kind == "DaemonSet" || random.IntN(3) != 0 {
			return false
		}
		pod.Spec.NodeName, pod.Status = "", v1.PodStatus{Phase: v1.PodPending}
		s.Pending = append(s.Pending, pod)
		return true
	})
	random.Shuffle(len(s.Pending), func(i, j int) { s.Pending[i], s.Pending[j] = s.Pending[j], s.Pending[i] })
	slices.SortStableFunc(s.Pending, func(a, b *v1.Pod) int {
		return cmp.Compare(ptr.Deref(b.Spec.Priority, 0), ptr.Deref(a.Spec.Priority, 0))
	})
	for _, pod := range s.Pending {
		pod.Spec.SchedulerName = v1.DefaultSchedulerName
	}
	return s, nil
}
