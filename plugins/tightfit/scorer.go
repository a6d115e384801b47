// SPDX-License-Identifier: Apache-2.0

package tightfit

import (
	"errors"
	"sync"

	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/capi"
)

// errClosed is the error of scoring after the scheduler has closed the plugin. The scheduler does not wait
// for a running scheduling cycle before it closes its plugins.
var errClosed = errors.New("the plugin is closed")

// scorer owns the library's objects for one profile. Any number of goroutines may call its methods, even
// while it is being closed.
type scorer struct {
	resources resources
	sizes     sizes

	mu         sync.RWMutex // held for reading while one node is scored or explained, for writing to close or to change the policy
	closed     bool
	configured *capi.Policy
	policy     *capi.Policy // the configured one, or its copy for the cluster
	mirror     mirror       // scores batches, under a lock of its own
}

func newScorer(policy *capi.Policy, r resources) *scorer {
	return &scorer{resources: r, configured: policy, policy: policy, mirror: mirror{resources: r, policy: policy}}
}

// node scores one node as it is now.
func (s *scorer) node(node fwk.NodeInfo, podRequest []int64, devices deviceCounts) (uint8, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.closed {
		return 0, errClosed
	}
	var onStack [2][16]int64 // enough for all usual configurations
	allocatable, allocated := onStack[0][:0], onStack[1][:0]
	if n := len(s.resources); n <= len(onStack[0]) {
		allocatable, allocated = onStack[0][:n], onStack[1][:n]
	} else {
		allocatable, allocated = make([]int64, n), make([]int64, n)
	}
	s.resources.readAny(node, allocatable, allocated)
	devices.add(node, allocatable, allocated)
	return s.policy.ScoreNode(allocatable, allocated, podRequest)
}

// explain is the library's explanation of a node's score, as JSON.
func (s *scorer) explain(allocatable, allocated, podRequest []int64) (string, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.closed {
		return "", errClosed
	}
	text, err := s.policy.ExplainNode(allocatable, allocated, podRequest)
	return string(text), err
}

// setLargest adapts the policy to a cluster whose largest nodes have these amounts.
func (s *scorer) setLargest(largest []int64, ignoreAbsent bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return nil // NodeResourcesFit scores from now on.
	}
	policy, err := s.configured.ForCluster(largest, ignoreAbsent)
	if err != nil {
		return err
	}
	s.mirror.mu.Lock()
	defer s.mirror.mu.Unlock()
	if s.policy != s.configured {
		s.policy.Close()
	}
	s.policy, s.mirror.policy = policy, policy
	return nil
}

// close frees the library's objects once no call is running.
func (s *scorer) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	s.mirror.close() // first: it waits for a batch, which uses the policy
	s.policy.Close()
	s.configured.Close()
}
