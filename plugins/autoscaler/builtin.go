// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/klog/v2"
)

// builtinDetector looks for proof that the built-in controller is off. Its silence is none: with steady metrics it
// writes nothing for hours, and then scales at the same moment as we do.
type builtinDetector struct {
	client kubernetes.Interface
	off    atomic.Bool
	logged string // the last result, so that only changes are logged
}

// start checks once before it returns, and then once in a period until the context ends.
func (d *builtinDetector) start(ctx context.Context, period time.Duration) {
	d.check(ctx)
	go func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(period):
				d.check(ctx)
			}
		}
	}()
}

// guard withholds every decision without the proof, and asks `next` with it.
func (d *builtinDetector) guard(next func(*autoscaling.HorizontalPodAutoscaler) string) func(*autoscaling.HorizontalPodAutoscaler) string {
	return func(hpa *autoscaling.HorizontalPodAutoscaler) string {
		if !d.off.Load() {
			return withheldOther
		}
		return next(hpa)
	}
}

func (d *builtinDetector) check(ctx context.Context) {
	err := d.proveOff(ctx)
	d.off.Store(err == nil)
	result := fmt.Sprint(err)
	if result == d.logged || ctx.Err() != nil {
		return
	}
	d.logged = result
	if err == nil {
		klog.InfoS("Taking over: every kube-controller-manager has its autoscaler turned off")
	} else {
		klog.ErrorS(err, "Not scaling: the built-in controller may be running. If you know that it is off, pass --take-over")
	}
}

// proveOff returns what is missing for the proof, or nil.
func (d *builtinDetector) proveOff(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	pods, err := d.client.CoreV1().Pods(metav1.NamespaceSystem).List(ctx, metav1.ListOptions{LabelSelector: "component=" + builtinManager})
	if err != nil {
		return err
	}
	if len(pods.Items) == 0 {
		return errors.New("kube-system has no pod with the label component=" + builtinManager)
	}
	for i := range pods.Items {
		if pod := &pods.Items[i]; !slices.ContainsFunc(pod.Spec.Containers, disablesAutoscaler) {
			return fmt.Errorf("pod %s does not turn it off with --controllers", pod.Name)
		}
	}
	// The leader may be a process that has no pod, or whose mirror pod is missing.
	lease, err := d.client.CoordinationV1().Leases(metav1.NamespaceSystem).Get(ctx, builtinManager, metav1.GetOptions{})
	if err != nil {
		return err
	}
	var host string
	if holder := lease.Spec.HolderIdentity; holder != nil {
		host, _, _ = strings.Cut(strings.ToLower(*holder), "_")
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		onHost := host != "" && strings.HasPrefix(pod.Spec.NodeName+".", host+".") // a node's name may add the domain
		if pod.Status.Phase == v1.PodRunning && (onHost || pod.Name == host) {
			return nil
		}
	}
	return fmt.Errorf("the Lease %s is held by %q, which is none of its running pods", builtinManager, host)
}

// disablesAutoscaler reads --controllers as kube-controller-manager does: repeated flags add up, and the first entry
// that names a controller decides.
func disablesAutoscaler(container v1.Container) bool {
	var entries []string
	words := slices.Concat(container.Command, container.Args)
	for i, word := range words {
		list, given := strings.CutPrefix(word, "--controllers=")
		if word == "--controllers" && i+1 < len(words) {
			list, given = words[i+1], true
		}
		if !given {
			continue
		}
		if strings.ContainsAny(list, `$"'`) {
			return false // what the process gets is not known
		}
		entries = append(entries, strings.Split(list, ",")...)
	}
	for _, entry := range entries {
		if name, off := strings.CutPrefix(entry, "-"); name == "horizontal-pod-autoscaler-controller" || name == "horizontalpodautoscaling" {
			return off
		}
	}
	return len(entries) > 0 && !slices.Contains(entries, "*")
}
