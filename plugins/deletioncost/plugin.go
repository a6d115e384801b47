// SPDX-License-Identifier: Apache-2.0

// Package deletioncost has the plugin TightFitDeletionCost, which makes a ReplicaSet that shrinks delete pods from the
// youngest nodes first. The API server copies the annotations of a Binding to the pod, so the plugin sets
// controller.kubernetes.io/pod-deletion-cost in the request that binds the pod.
//
// Enable it at the extension point Bind, right before DefaultBinder, which binds all pods that get no cost.
package deletioncost

import (
	"context"
	"fmt"
	"strconv"
	"sync"

	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/cache"
	"k8s.io/component-base/metrics"
	"k8s.io/component-base/metrics/legacyregistry"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
)

// Name is the plugin's name in the registry and in configurations.
const Name = "TightFitDeletionCost"

// The values of the metric's label.
const (
	resultSet       = "set"
	resultHasCost   = "has_cost"
	resultKarpenter = "karpenter"
	resultError     = "error"
)

var (
	results = metrics.NewCounterVec(&metrics.CounterOpts{
		Namespace: "tightfit", Name: "deletion_costs_total", StabilityLevel: metrics.ALPHA,
		Help: "Bindings of pods of ReplicaSets, by whether they set a pod-deletion-cost, or why not.",
	}, []string{"result"})
	registerMetrics = sync.OnceFunc(func() {
		legacyregistry.MustRegister(results)
		for _, result := range []string{resultSet, resultHasCost, resultKarpenter, resultError} {
			results.WithLabelValues(result)
		}
	})
)

// New is the plugin's factory, for app.WithPlugin(deletioncost.Name, deletioncost.New). It takes no arguments.
func New(ctx context.Context, _ runtime.Object, handle fwk.Handle) (fwk.Plugin, error) {
	if handle == nil {
		return nil, fmt.Errorf("%s needs the handle of a scheduler", Name)
	}
	known, err := newLedger(handle.SharedInformerFactory())
	if err != nil {
		return nil, fmt.Errorf("%s: %w", Name, err)
	}
	registerMetrics()
	return &plugin{handle: handle, ledger: known, karpenter: watchKarpenter(ctx, handle.ClientSet().Discovery())}, nil
}

type plugin struct {
	handle    fwk.Handle
	ledger    *ledger
	karpenter *karpenterWatch
}

var _ fwk.BindPlugin = &plugin{}

// Name is TightFitDeletionCost.
func (p *plugin) Name() string { return Name }

// Bind binds the pod with a cost, or leaves it to the next plugin. It never fails.
func (p *plugin) Bind(ctx context.Context, _ fwk.CycleState, pod *v1.Pod, node string) *fwk.Status {
	if replicaSetOf(pod) == "" {
		return fwk.NewStatus(fwk.Skip)
	}
	result, err := p.bind(ctx, pod, node)
	if err != nil {
		result = resultError
		klog.FromContext(ctx).Error(err, "The pod gets no deletion cost", "plugin", Name, "pod", klog.KObj(pod), "node", node)
	}
	if result != "" {
		results.WithLabelValues(result).Inc()
	}
	if result == resultSet {
		return nil
	}
	return fwk.NewStatus(fwk.Skip)
}

// bind returns no result for a pod that cannot be bound any more.
func (p *plugin) bind(ctx context.Context, pod *v1.Pod, node string) (result string, err error) {
	if p.karpenter.installed.Load() || p.ledger.hasKarpenter() {
		return resultKarpenter, nil
	}
	latest, err := p.ledger.pod(cache.MetaObjectToName(pod))
	if err == nil {
		result, err = p.try(ctx, pod, latest, node)
	}
	if apierrors.IsConflict(err) { // the pod has changed, and the informer is behind
		if latest, err = p.handle.ClientSet().CoreV1().Pods(pod.Namespace).Get(ctx, pod.Name, metav1.GetOptions{}); err == nil {
			result, err = p.try(ctx, pod, latest, node)
		}
	}
	if apierrors.IsNotFound(err) { // the pod or its node has been deleted
		return "", nil
	}
	return result, err
}

// try binds the pod only if it is still as in latest, so that it overwrites no cost that has just been set.
func (p *plugin) try(ctx context.Context, pod, latest *v1.Pod, node string) (result string, err error) {
	if latest.UID != pod.UID || latest.Spec.NodeName != "" || latest.DeletionTimestamp != nil {
		return "", nil
	}
	if _, has := latest.Annotations[v1.PodDeletionCost]; has {
		return resultHasCost, nil
	}
	cost, err := p.ledger.promise(pod, node)
	if err != nil {
		return "", err
	}
	err = p.send(ctx, &v1.Binding{
		ObjectMeta: metav1.ObjectMeta{Namespace: pod.Namespace, Name: pod.Name, UID: pod.UID, ResourceVersion: latest.ResourceVersion,
			Annotations: map[string]string{v1.PodDeletionCost: strconv.Itoa(int(cost))}},
		Target: v1.ObjectReference{Kind: "Node", Name: node},
	})
	if err != nil {
		p.ledger.withdraw(pod)
		return "", err
	}
	return resultSet, nil
}

func (p *plugin) send(ctx context.Context, binding *v1.Binding) error {
	// With the feature gate SchedulerAsyncAPICalls, the scheduler keeps the requests for a pod in order.
	queue := p.handle.APICacher()
	if queue == nil {
		return p.handle.ClientSet().CoreV1().Pods(binding.Namespace).Bind(ctx, binding, metav1.CreateOptions{})
	}
	done, err := queue.BindPod(binding)
	if err != nil {
		return err
	}
	return queue.WaitOnFinish(ctx, done)
}
