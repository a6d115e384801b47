// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/library"
)

// Parts is a set of the parts of TightFitArgs, with one bit for each. kube-scheduler's own strategies have none of them.
type Parts uint32

// A [Table] can apply these parts, but the score of a single node cannot.
const (
	LargestNodes Parts = library.LargestNodes // BestFit without largestNode, and ignoreAbsentResources
	Replicas     Parts = library.Replicas     // protectReplicas and replicaLimits
	AvoidNodes   Parts = library.AvoidNodes
)

// No method applies these parts, because the package sees no taints, affinities, Jobs or ResourceClaims.
const (
	PodPreferences   Parts = library.PodPreferences // a replica's own spread constraints and affinities
	UnusableNodes    Parts = library.UnusableNodes  // ignoreUnusableNodes
	ScarceNodeLabels Parts = library.ScarceNodeLabels
	DeviceClasses    Parts = library.DeviceClasses
	PackDomains      Parts = library.PackDomains
)

// LeftOut returns the parts of the configuration that [Scorer.Score] and [Scorer.Explain] do not apply.
func (s *Scorer) LeftOut() Parts { return Parts(s.scorer.LeftOut()) }

// LeftOut returns the parts of the configuration that [Table.Best] and [Table.Rank] do not apply for this pod. If they
// include [Replicas], the table cannot find the pod's replicas, so pass them to [Table.RankReplica].
func (t *Table) LeftOut(pod *v1.Pod) (parts Parts, err error) {
	err = t.read(pod, func(p *library.Pod) error {
		parts = Parts(t.columns.LeftOut(p))
		return nil
	})
	return parts, err
}
