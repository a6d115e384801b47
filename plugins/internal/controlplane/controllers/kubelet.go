// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"context"
	"time"

	v1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	coreinformers "k8s.io/client-go/informers/core/v1"
	"k8s.io/client-go/kubernetes"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	podutil "k8s.io/kubernetes/pkg/api/v1/pod"
)

// kubelet reports bound pods as Running and confirms the deletion of Terminating ones. It admits every pod.
type kubelet struct {
	Options
	client kubernetes.Interface
	pods   corelisters.PodLister
	queue  workqueue.TypedRateLimitingInterface[transition]
}

// transition is the start or the end of a pod. It has the UID because a StatefulSet reuses names.
type transition struct {
	cache.ObjectName
	uid  types.UID
	stop bool
}

func newKubelet(client kubernetes.Interface, pods coreinformers.PodInformer, options Options) (*kubelet, error) {
	k := &kubelet{options, client, pods.Lister(),
		workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedItemBasedRateLimiter[transition]())}
	_, err := pods.Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: k.observe, UpdateFunc: func(_, object any) { k.observe(object) },
	})
	return k, err
}

func (k *kubelet) observe(object any) {
	switch pod := object.(*v1.Pod); {
	case pod.Spec.NodeName == "":
	case pod.DeletionTimestamp != nil:
		k.queue.AddAfter(transition{cache.MetaObjectToName(pod), pod.UID, true}, k.StopDelay+sleepBeforeStop(pod))
	case pod.Status.Phase == v1.PodPending && (k.NeverStarts == nil || !k.NeverStarts(pod)):
		k.queue.AddAfter(transition{cache.MetaObjectToName(pod), pod.UID, false}, k.StartDelay)
	}
}

func sleepBeforeStop(pod *v1.Pod) time.Duration {
	if hooks := pod.Spec.Containers[0].Lifecycle; hooks != nil && hooks.PreStop != nil && hooks.PreStop.Sleep != nil {
		return time.Duration(hooks.PreStop.Sleep.Seconds) * time.Second
	}
	return 0
}

func (k *kubelet) start(ctx context.Context) {
	context.AfterFunc(ctx, k.queue.ShutDown)
	for range workers {
		go func() {
			for next, ended := k.queue.Get(); !ended; next, ended = k.queue.Get() {
				if err := k.apply(ctx, next); err != nil && !apierrors.IsNotFound(err) {
					k.queue.AddRateLimited(next)
				} else {
					k.queue.Forget(next)
				}
				k.queue.Done(next)
			}
		}()
	}
}

func (k *kubelet) apply(ctx context.Context, next transition) error {
	pod, err := k.pods.Pods(next.Namespace).Get(next.Name)
	if err != nil || pod.UID != next.uid {
		return err
	}
	pods := k.client.CoreV1().Pods(pod.Namespace)
	if next.stop {
		now := metav1.NewDeleteOptions(0)
		now.Preconditions = metav1.NewUIDPreconditions(string(pod.UID))
		return pods.Delete(ctx, pod.Name, *now)
	}
	if pod.Status.Phase != v1.PodPending || pod.DeletionTimestamp != nil {
		return nil
	}
	ready := v1.ConditionTrue
	if k.Ready != nil && !k.Ready(pod) {
		ready = v1.ConditionFalse
	}
	pod = pod.DeepCopy()
	now := metav1.Now()
	pod.Status.Phase, pod.Status.StartTime = v1.PodRunning, &now
	for _, condition := range []v1.PodCondition{
		{Type: v1.PodInitialized, Status: v1.ConditionTrue}, {Type: v1.ContainersReady, Status: ready}, {Type: v1.PodReady, Status: ready},
	} {
		podutil.UpdatePodCondition(&pod.Status, &condition)
	}
	_, err = pods.UpdateStatus(ctx, pod, metav1.UpdateOptions{})
	return err
}
