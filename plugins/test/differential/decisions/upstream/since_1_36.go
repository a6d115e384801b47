// SPDX-License-Identifier: Apache-2.0

//go:build !kubernetes_1_35

package upstream

import (
	v1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

type eventRecorder = events.EventRecorderLogger

func (r *run) enqueue(pod *v1.Pod) { r.scheduler.SchedulingQueue.Add(r.ctx, pod) }

// toSchedule is the pod as SchedulePod takes it.
func toSchedule(info *framework.QueuedPodInfo) *framework.QueuedPodInfo { return info }
