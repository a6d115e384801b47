// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"errors"

	v1 "k8s.io/api/core/v1"

	"tightfit.dev/plugins/internal/library"
)

// ErrNeedsCluster is the error of [Scorer.Score] and [Scorer.Explain] if one node is not enough to know its score. That is so
// with the policies pack-gpus and best-fit, and never with kube-scheduler's own strategies.
var ErrNeedsCluster = errors.New("the scores depend on the cluster's largest nodes: call ForCluster, or use a Table")

// A Scorer is the filter and the score of NodeResourcesFit, or of TightFit, in one profile. Get it from [Load], [LoadFile] or
// [Default]. It never changes.
//
// Its methods take the pods that are on the node already as running. Their Spec.NodeName is not looked at.
type Scorer struct {
	scorer  *library.Scorer
	objects *converter
}

// Warnings returns sentences about a configuration whose answers may mislead: [Check] finds a mistake in it, or a scheduler
// would consider something that a Scorer does not see. [Strict] refuses only the first kind.
func (s *Scorer) Warnings() []string { return s.scorer.Warnings() }

// ForCluster returns a scorer for the cluster that has these nodes. One node of each size is enough. Only two parts of
// TightFitArgs need this: BestFit without a largestNode, and ignoreAbsentResources.
// Without this call, Score and Explain then return [ErrNeedsCluster], and a [Table] takes its own nodes for the cluster.
func (s *Scorer) ForCluster(nodes ...*v1.Node) (*Scorer, error) {
	if len(nodes) == 0 {
		return nil, errors.New("a cluster needs at least one node")
	}
	handles := make([]*library.Node, len(nodes))
	for i, node := range nodes {
		made, err := s.objects.node(node, false)
		if err != nil {
			return nil, err
		}
		handles[i] = made
	}
	scorer, err := s.scorer.ForCluster(handles)
	if err != nil {
		return nil, err
	}
	return &Scorer{scorer: scorer, objects: s.objects}, nil
}

// Score returns the node's score for the pod. The score means something only if the pod fits: kube-scheduler scores no other
// node, and MostAllocated would give an overfull node 100.
func (s *Scorer) Score(pod *v1.Pod, node *v1.Node, running ...*v1.Pod) (int64, error) {
	if s.LeftOut()&LargestNodes != 0 {
		return 0, ErrNeedsCluster
	}
	p, n, err := s.convert(pod, node, running)
	if err != nil {
		return 0, err
	}
	return s.scorer.Score(p, n)
}

// Fits reports whether the node has enough of every resource that the pod requests, scored or not. The resources in the
// profile's ignoredResources and ignoredResourceGroups always fit. [Scorer.Explain] says what a node lacks.
func (s *Scorer) Fits(pod *v1.Pod, node *v1.Node, running ...*v1.Pod) (bool, error) {
	p, n, err := s.convert(pod, node, running)
	if err != nil {
		return false, err
	}
	insufficient, err := s.scorer.Filter(p, n)
	return err == nil && len(insufficient) == 0, err
}

// Explain returns what the node lacks for the pod, and the arithmetic of its score.
func (s *Scorer) Explain(pod *v1.Pod, node *v1.Node, running ...*v1.Pod) (Explanation, error) {
	if s.LeftOut()&LargestNodes != 0 {
		return Explanation{}, ErrNeedsCluster
	}
	p, n, err := s.convert(pod, node, running)
	if err != nil {
		return Explanation{}, err
	}
	return explain(s.scorer, p, n, nil)
}

// Request returns how much of a resource must be free on a node for the whole pod. It does not include the defaults of scoring.
// Every pod needs one of the resource "pods".
func (s *Scorer) Request(pod *v1.Pod, resource v1.ResourceName) (int64, error) {
	p, err := s.objects.newPod(pod)
	if err != nil {
		return 0, err
	}
	if resource == v1.ResourcePods {
		return 1, nil
	}
	if amount := p.Request(string(resource)); amount != 0 {
		return amount, nil
	}
	return 0, library.CheckName(string(resource))
}

func (s *Scorer) convert(pod *v1.Pod, node *v1.Node, running []*v1.Pod) (*library.Pod, *library.Node, error) {
	p, err := s.objects.newPod(pod)
	if err != nil {
		return nil, nil, err
	}
	empty, err := s.objects.node(node, false)
	if err != nil || len(running) == 0 {
		return p, empty, err
	}
	pods := make([]*library.Pod, len(running))
	for i, each := range running {
		if pods[i], err = s.objects.runningPod(each); err != nil {
			return nil, nil, err
		}
	}
	n, err := empty.Copy()
	if err == nil {
		err = addPods(n, pods)
	}
	return p, n, err
}

func addPods(node *library.Node, pods []*library.Pod) (err error) {
	for i := 0; err == nil && i < len(pods); i++ {
		err = node.Add(pods[i])
	}
	return err
}
