// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestKilledSchedulerLosesNothing kills schedulers in the middle of their work; the next one finishes it.
//
//tightfit:e2e-long
func TestKilledSchedulerLosesNothing(t *testing.T) { withEachChoice(t, killedScheduler) }

func killedScheduler(t *testing.T, by choice) {
	emptyAfter(t)
	since := bindingsSince(t)
	roomForFullPods(t)
	pods := times(fullPods, "pod", equalPod)
	inAnyOrder(t, pods[:firstHalf], createPod)
	config := paced(faultPace, noElection, faultConfig)
	for _, least := range []int{5, 25, 45} {
		s := start(t, ours, config, by.flags...)
		awaitBound(t, least)
		s.kill()
	}
	inAnyOrder(t, pods[firstHalf:], createPod)
	s := start(t, ours, config, by.flags...)
	wantAllBoundOnce(t, since, false)
	by.want(t, s.metrics(t))
}

// wantAllBoundOnce waits until every pod of these tests is bound, and checks that each was bound
// once (see wantBoundOnce), and that every node is exactly full.
func wantAllBoundOnce(t *testing.T, since func() (map[string][]bindRequest, error), mayRepeat bool) {
	t.Helper()
	bound := bindings(t, fullPods)
	wantFull(t, bound)
	wantBoundOnce(t, since, bound, mayRepeat)
}

// TestRestartedAPIServer stops the API server while pods wait, until the scheduler has noticed.
//
//tightfit:e2e-long
func TestRestartedAPIServer(t *testing.T) { withEachChoice(t, restartedAPIServer) }

func restartedAPIServer(t *testing.T, by choice) {
	emptyAfter(t)
	since := bindingsSince(t)
	roomForFullPods(t)
	pods := times(fullPods, "pod", equalPod)
	inAnyOrder(t, pods[:firstHalf], createPod)
	s := start(t, ours, paced(faultPace, noElection, faultConfig), by.flags...)
	awaitBound(t, 5)
	if err := plane.RestartAPIServer(t.Context(), func() {
		eventually(t, "the scheduler misses the API server", func(context.Context) (bool, error) {
			return s.metrics(t).sum("rest_client_requests_total", "code", "<error>") > 0, nil
		})
	}); err != nil {
		t.Fatal(err)
	}
	inAnyOrder(t, pods[firstHalf:], createPod)
	wantAllBoundOnce(t, since, true)
	by.want(t, s.metrics(t))
}

// TestKilledLeaderIsReplaced kills the leader of two schedulers. The other one has decided nothing before,
// and then does the rest.
//
//tightfit:e2e-long
func TestKilledLeaderIsReplaced(t *testing.T) { withEachChoice(t, killedLeader) }

func killedLeader(t *testing.T, by choice) {
	emptyAfter(t)
	since := bindingsSince(t)
	const lease = "tightfit-e2e"
	t.Cleanup(func() {
		if err := client.CoordinationV1().Leases(namespace).Delete(context.WithoutCancel(t.Context()), lease, metav1.DeleteOptions{}); err != nil {
			t.Error(err)
		}
	})
	// The lease is long enough for a slow machine to renew it in time.
	config := paced(faultPace, "{leaderElect: true, resourceNamespace: "+namespace+", resourceName: "+lease+
		", leaseDuration: 6s, renewDeadline: 5s, retryPeriod: 500ms}", faultConfig)
	leads := func(s *scheduler) bool {
		return s.metrics(t).sum("leader_election_master_status") == 1
	}
	leader := start(t, ours, config, by.flags...)
	eventually(t, "the first scheduler leads", func(context.Context) (bool, error) { return leads(leader), nil })
	standby := start(t, ours, config, by.flags...)
	roomForFullPods(t)
	pods := times(fullPods, "pod", equalPod)
	inAnyOrder(t, pods[:firstHalf], createPod)
	awaitBound(t, 5)
	if attempts := standby.metrics(t).sum("scheduler_schedule_attempts_total"); attempts != 0 || leads(standby) {
		t.Errorf("the second scheduler made %v attempts beside the leader", attempts)
	}
	leader.kill()
	inAnyOrder(t, pods[firstHalf:], createPod)
	wantAllBoundOnce(t, since, false)
	by.want(t, standby.metrics(t))
	if !leads(standby) {
		t.Error("the second scheduler does not lead")
	}
}
