// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
)

// longestWait ends a wait among pods that come and go for ever, so that the later tests still run.
const longestWait = 5 * patience

var errNoProgress = errors.New("gave up, because the cluster's pods make no progress")

// podProgress changes when a pod is created, bound, started or removed.
type podProgress struct {
	all, bound, started int
	newest              int64
}

// progressOfPods is zero if the API server does not answer.
func progressOfPods(ctx context.Context) (progress podProgress) {
	list, err := client.CoreV1().Pods("").List(ctx, metav1.ListOptions{})
	if err != nil {
		return progress
	}
	for _, p := range list.Items {
		progress.all++
		progress.newest = max(progress.newest, p.CreationTimestamp.Unix())
		if p.Spec.NodeName != "" {
			progress.bound++
		}
		if p.Status.Phase != v1.PodPending {
			progress.started++
		}
	}
	return progress
}

// pollPatiently polls until the condition holds. It waits longer than `patience` while there is progress, because a
// busy machine is no fault. It asks for the progress so seldom that the benchmarks are not disturbed.
func pollPatiently(ctx context.Context, every time.Duration, progress func(context.Context) podProgress, condition wait.ConditionWithContextFunc) error {
	var before *podProgress
	asked := time.Now()
	return wait.PollUntilContextTimeout(ctx, every, longestWait, true, func(ctx context.Context) (bool, error) {
		if done, err := condition(ctx); done || err != nil || time.Since(asked) < patience/2 {
			return done, err
		}
		now := progress(ctx)
		if before != nil && *before == now {
			return false, errNoProgress
		}
		before, asked = &now, time.Now()
		return false, nil
	})
}

func TestWaitLastsWhileThereIsProgress(t *testing.T) {
	for _, test := range []struct {
		step         int
		needs, takes time.Duration
		want         error
	}{
		{0, 3 * patience, patience, errNoProgress},
		{1, 3 * patience, 3 * patience, nil},
		{1, 2 * longestWait, longestWait, context.DeadlineExceeded},
	} {
		synctest.Test(t, func(t *testing.T) {
			began, progress := time.Now(), podProgress{}
			err := pollPatiently(t.Context(), time.Second, func(context.Context) podProgress {
				progress.bound += test.step
				return progress
			}, func(context.Context) (bool, error) { return time.Since(began) >= test.needs, nil })
			if took := time.Since(began); !errors.Is(err, test.want) || took != test.takes {
				t.Errorf("%+v: got %v after %v", test, err, took)
			}
		})
	}
}
