// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"
	"time"

	v1 "k8s.io/api/core/v1"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"

	"tightfit.dev/plugins/internal/devices"
)

// longestSearch bounds how long one pod's claims hold up the queue. After that time no further node is searched, and
// no node is searched for longer. Upstream's own filter waits longer by default, and then has the last word.
const longestSearch = time.Second

// fillingBatch is how many nodes are searched at least for a kind of claims that has come before, so that the cache fills.
const fillingBatch = 16

// searcher has what a profile needs to search nodes for devices.
type searcher struct {
	judge    *devices.Judge // nil: pods with claims are not modelled
	parallel fwk.Parallelizer
	timeout  time.Duration // for one node
}

// newSearcher needs NodeAffinity too, whose filter in the engine applies the selector.
func newSearcher(c Config, args *config.DynamicResourcesArgs, manager fwk.SharedDRAManager) searcher {
	for _, plugin := range []string{names.DynamicResources, names.NodeAffinity} {
		if manager == nil || !has(c.Plugins.PreFilter, plugin) || !has(c.Plugins.Filter, plugin) {
			return searcher{}
		}
	}
	made := searcher{devices.NewJudge(manager), c.Handle.Parallelizer(), longestSearch}
	if limit := args.FilterTimeout; limit != nil && limit.Duration > 0 {
		made.timeout = min(made.timeout, limit.Duration)
	}
	return made
}

// reach says which of the nodes that pass the other filters need an answer about devices.
type reach int

const (
	allNodes  reach = iota
	bestNodes       // enough of them to find the best one
)

// search finds the nodes where one pod's claims fit. A search that fails can take exponential time in a node's free
// devices, so it looks at as few nodes as it can.
type search struct {
	*Engine
	pod      *v1.Pod
	own      *devices.Claims
	isNew    bool     // no earlier pod had such claims
	answers  []answer // by node; they are kept for the next pod with such claims
	deadline time.Time
}

// run returns ErrClaims if an answer that it needs cannot be had.
func (s *search) run(ctx context.Context, searched reach) error {
	open, err := s.candidates()
	if err != nil || len(open) == 0 {
		return err
	}
	s.deadline = time.Now().Add(longestSearch)
	batch := fillingBatch
	if s.isNew {
		batch = 1
	}
	// The order costs a pass over all nodes, which pays only if it can save enough searches.
	if searched == bestNodes && len(open) > batch+len(s.nodes)/200 {
		scores, err := s.scoresWithoutDevices(open)
		if err != nil {
			return err
		}
		if scores != nil {
			return s.judgeBestFirst(ctx, open, scores, batch)
		}
	}
	return s.judge(ctx, open)
}

// candidates returns the nodes that have no answer and pass the other filters, sorted.
func (s *search) candidates() (open []uint32, err error) {
	for number, node := range s.nodes {
		if node != nil && (s.answers[number] == notSearched || s.answers[number] == failed) {
			open = append(open, uint32(number))
		}
	}
	if len(open) == 0 {
		return nil, nil
	}
	s.write(s.pod, claimed{})
	if open, err = s.filter(open); err == nil && slices.ContainsFunc(open, func(number uint32) bool { return s.answers[number] == failed }) {
		err = ErrClaims
	}
	return open, err
}

// scoresWithoutDevices scores the nodes as if the claims fitted on all. It returns nil if the order of the nodes
// depends on where they do fit.
func (s *search) scoresWithoutDevices(open []uint32) ([]int64, error) {
	mayFit := func(number int) bool {
		_, isOpen := slices.BinarySearch(open, uint32(number))
		return isOpen || s.answers[number] == fitting
	}
	var added claimed
	if isSameShare := s.countClaimed(s.pod, mayFit, &added) == nil; !isSameShare {
		return nil, nil
	}
	s.write(s.pod, added)
	scores, keepsOrder, err := s.score(1)
	if !keepsOrder {
		scores = nil
	}
	return scores, err
}

// judgeBestFirst stops when no open node can beat one where the claims fit.
func (s *search) judgeBestFirst(ctx context.Context, open []uint32, scores []int64, batch int) error {
	slices.SortFunc(open, func(a, b uint32) int { return cmp.Compare(scores[b], scores[a]) })
	for ; batch < len(open); batch *= 2 {
		if err := s.judge(ctx, open[:batch]); err != nil {
			return err
		}
		open = open[batch:]
		for number, score := range scores {
			if s.answers[number] == fitting && score >= scores[open[0]] {
				return nil
			}
		}
	}
	return s.judge(ctx, open)
}

// judge searches these nodes in parallel, as upstream's filter does.
func (s *search) judge(ctx context.Context, nodes []uint32) error {
	var hasFailed atomic.Bool
	judgeOne := func(i int) {
		if hasFailed.Load() || time.Now().After(s.deadline) {
			hasFailed.Store(true)
			return
		}
		limited, cancel := context.WithTimeout(ctx, s.claims.timeout)
		defer cancel()
		switch fits, err := s.claims.judge.Fits(limited, s.own, s.nodes[nodes[i]]); {
		case ctx.Err() != nil: // a cancelled cycle says nothing about the node
		case err != nil:
			s.answers[nodes[i]] = failed
			hasFailed.Store(true)
		case fits:
			s.answers[nodes[i]] = fitting
		default:
			s.answers[nodes[i]] = notFitting
		}
	}
	if len(nodes) == 1 { // this is the usual case, and a new goroutine would first have to grow its stack
		judgeOne(0)
	} else {
		s.claims.parallel.Until(ctx, len(nodes), judgeOne, names.DynamicResources)
	}
	if hasFailed.Load() || ctx.Err() != nil {
		return ErrClaims
	}
	return nil
}
