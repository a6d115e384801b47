// SPDX-License-Identifier: Apache-2.0

// Package e2epod stands in for three functions of upstream's end-to-end framework, which takes minutes to compile.
package e2epod

import (
	"context"
	"time"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"

	"tightfit.dev/plugins/test/conformance/suite/util"
)

const interval, patience = 100 * time.Millisecond, 5 * time.Minute

// WaitForPodCondition waits until done returns true or an error.
func WaitForPodCondition(ctx context.Context, client kubernetes.Interface, namespace, name, _ string, timeout time.Duration,
	done func(*v1.Pod) (bool, error)) error {
	return wait.PollUntilContextTimeout(ctx, interval, timeout, true, func(ctx context.Context) (bool, error) {
		pod, err := client.CoreV1().Pods(namespace).Get(ctx, name, metav1.GetOptions{})
		if err != nil {
			return false, err
		}
		return done(pod)
	})
}

// WaitForPodScheduled waits until the pod has a node.
func WaitForPodScheduled(ctx context.Context, client kubernetes.Interface, namespace, name string) error {
	return wait.PollUntilContextTimeout(ctx, interval, patience, true, util.PodScheduled(client, namespace, name))
}

// WaitForPodNameUnschedulableInNamespace waits until the scheduler reports that no node fits.
func WaitForPodNameUnschedulableInNamespace(ctx context.Context, client kubernetes.Interface, name, namespace string) error {
	return wait.PollUntilContextTimeout(ctx, interval, patience, true, util.PodUnschedulable(client, namespace, name))
}
