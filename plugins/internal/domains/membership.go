// SPDX-License-Identifier: Apache-2.0

// Package domains collects the facts that the library's rule for packDomains decides by.
// src/schedule/plugins/domain_facts.cpp does the same for the simulator and the native cycle, and gives the reasons.
// All functions are safe for concurrent use.
package domains

import (
	"math"
	"strconv"
	"strings"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"tightfit.dev/plugins/internal/replicas"
)

const groupKeyLabel = "leaderworkerset.sigs.k8s.io/group-key"

// Membership is a pod's place among pods that work together.
type Membership struct {
	Group   string // It is unique in the pod's namespace.
	Size    int32  // 0: unknown
	Created int64  // seconds since 1970
}

// MembershipOf returns false for a pod that has no group, or is alone in it. jobs may be nil.
func MembershipOf(pod *v1.Pod, jobs *Jobs) (member Membership, counts bool) {
	key, hasKey := pod.Labels[groupKeyLabel]
	switch name, owner := pod.Annotations[replicas.GroupAnnotation], metav1.GetControllerOfNoCopy(pod); {
	case name != "":
		member.Group, member.Size = "group/"+name, sizeIn(pod.Annotations[replicas.GroupSizeAnnotation])
	case hasKey && replicas.IsGroupMember(pod):
		member.Group, member.Size = "LeaderWorkerSet/"+key, sizeIn(pod.Annotations[replicas.SetSizeAnnotation])
	case owner != nil && owner.Kind == "Job" && owner.APIVersion == "batch/v1":
		member.Group, member.Size = "Job/"+owner.Name, jobs.size(pod.Namespace, owner)
	default:
		return member, false
	}
	if member.Created = pod.CreationTimestamp.Unix(); pod.CreationTimestamp.IsZero() {
		member.Created = math.MaxInt64
	}
	return member, member.Size != 1
}

func sizeIn(text string) int32 {
	size, err := strconv.ParseInt(text, 10, 32)
	if err != nil || size < 0 || strings.HasPrefix(text, "+") {
		return 0
	}
	return int32(size)
}
