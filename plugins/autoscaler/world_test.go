// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"math"
	"slices"
	"sync"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes/fake"
	autoscalingclient "k8s.io/client-go/kubernetes/typed/autoscaling/v2"
	autoscalinglisters "k8s.io/client-go/listers/autoscaling/v2"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/scale"
	clienttesting "k8s.io/client-go/testing"
	"k8s.io/client-go/tools/cache"
)

// shop is the namespace of everything in a world.
const shop = "shop"

var deployments = schema.GroupResource{Group: "apps", Resource: "deployments"}

// world is a cluster without servers: workloads whose pods follow their replicas, and the APIs that a controller
// of autoscalers uses. What happens in it depends only on the time and on what the controller does.
type world struct {
	mu        sync.Mutex
	round     int
	version   int
	workloads map[string]*workload
	names     map[string][]string // of the workloads, by namespace
	stored    map[string]*autoscaling.HorizontalPodAutoscaler
	events    map[string][]string // by autoscaler, since the last snapshot
	requests  map[string]int      // by API
	flaky     bool                // some requests fail

	changes     changes
	autoscalers cache.SharedIndexInformer
	pods        cache.SharedIndexInformer
}

// changes are those of the autoscalers. They go on when the informer's watch ends.
type changes chan watch.Event

func (c changes) ResultChan() <-chan watch.Event { return c }
func (c changes) Stop()                          {}

type workload struct {
	name     string
	space    string // its namespace; "" for shop
	replicas int32
	status   int32
	pods     []*v1.Pod
	made     int
	changes  int
}

func (of *workload) namespace() string {
	if of.space == "" {
		return shop
	}
	return of.space
}

func newWorld() *world {
	w := &world{
		workloads: map[string]*workload{}, names: map[string][]string{}, stored: map[string]*autoscaling.HorizontalPodAutoscaler{},
		events: map[string][]string{}, requests: map[string]int{}, changes: make(changes, 100_000),
	}
	source := &cache.ListWatch{
		ListFunc: func(metav1.ListOptions) (runtime.Object, error) {
			w.mu.Lock()
			defer w.mu.Unlock()
			list := &autoscaling.HorizontalPodAutoscalerList{ListMeta: metav1.ListMeta{ResourceVersion: fmt.Sprint(w.version)}}
			for _, name := range sortedKeys(w.stored) {
				list.Items = append(list.Items, *w.stored[name].DeepCopy())
			}
			return list, nil
		},
		WatchFunc: func(metav1.ListOptions) (watch.Interface, error) { return w.changes, nil },
	}
	indexers := cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc}
	w.autoscalers = cache.NewSharedIndexInformer(withoutWatchList{source}, &autoscaling.HorizontalPodAutoscaler{}, 0, indexers)
	w.pods = cache.NewSharedIndexInformer(source, &v1.Pod{}, 0, indexers)
	return w
}

// withoutWatchList makes the informer list before it watches.
type withoutWatchList struct{ *cache.ListWatch }

func (withoutWatchList) IsWatchListSemanticsUnSupported() bool { return true }

func sortedKeys[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for key := range m {
		keys = append(keys, key)
	}
	slices.Sort(keys)
	return keys
}

// chance is true in one of n cases, which depend only on what is asked.
func chance(n int, what ...any) bool { return hash(what...)%uint64(n) == 0 }

func hash(what ...any) uint64 {
	sum := fnv.New64a()
	fmt.Fprint(sum, what...)
	value := sum.Sum64()
	return value ^ value>>29
}

// demand is between 0 and 1, in waves with some noise.
func (w *world) demand(name string) float64 {
	phase := float64(hash(name)%64) / 10
	noise := float64(hash(name, w.round)%100) / 500
	return math.Max(0, 0.5+0.5*math.Sin(phase+float64(w.round)/7)+noise-0.1)
}

func (w *world) add(of *workload, autoscaler *autoscaling.HorizontalPodAutoscaler) {
	w.workloads[of.name] = of
	w.names[of.namespace()] = append(w.names[of.namespace()], of.name)
	w.settle(of, time.Now().Add(-time.Hour))
	w.store(autoscaler)
}

// store stores the object as the API server does, with times in whole seconds.
func (w *world) store(autoscaler *autoscaling.HorizontalPodAutoscaler) *autoscaling.HorizontalPodAutoscaler {
	w.version++
	text, err := json.Marshal(autoscaler)
	if err != nil {
		panic(err)
	}
	stored := &autoscaling.HorizontalPodAutoscaler{}
	if err := json.Unmarshal(text, stored); err != nil {
		panic(err)
	}
	stored.ResourceVersion = fmt.Sprint(w.version)
	w.stored[stored.Name] = stored
	return stored.DeepCopy()
}

// change changes the spec of an autoscaler.
func (w *world) change(name string, edit func(*autoscaling.HorizontalPodAutoscalerSpec)) {
	autoscaler := w.stored[name].DeepCopy()
	edit(&autoscaler.Spec)
	autoscaler.Generation++
	w.changes <- watch.Event{Type: watch.Modified, Object: w.store(autoscaler)}
}

// settle lets the pods follow the replicas: new ones take a while to become ready, and one more round until they
// are sampled; old ones end slowly.
func (w *world) settle(of *workload, now time.Time) {
	index := w.pods.GetIndexer()
	remaining := of.pods[:0]
	for _, pod := range of.pods {
		if pod.DeletionTimestamp == nil {
			remaining = append(remaining, pod)
		} else if err := index.Delete(pod); err != nil {
			panic(err)
		}
	}
	of.pods = remaining
	update := func(pod *v1.Pod) *v1.Pod {
		copied := pod.DeepCopy() // those in the cache do not change
		if err := index.Update(copied); err != nil {
			panic(err)
		}
		return copied
	}
	for i, pod := range of.pods {
		ready := &pod.Status.Conditions[0]
		becomesReady := ready.Status == v1.ConditionFalse && !chance(4, pod.Name, w.round)
		fails := ready.Status == v1.ConditionTrue && chance(60, "fails", pod.Name, w.round)
		if !becomesReady && !fails && pod.Status.Phase == v1.PodRunning {
			continue
		}
		pod = pod.DeepCopy()
		pod.Status.Phase = v1.PodRunning
		ready = &pod.Status.Conditions[0]
		if becomesReady || fails {
			ready.Status = map[bool]v1.ConditionStatus{true: v1.ConditionTrue, false: v1.ConditionFalse}[becomesReady]
			ready.LastTransitionTime = metav1.NewTime(now.Truncate(time.Second))
		}
		if chance(150, "ends", pod.Name, w.round) {
			pod.Status.Phase = v1.PodFailed
		}
		of.pods[i] = update(pod)
	}
	for len(of.pods) > int(of.replicas) {
		last := len(of.pods) - 1
		if chance(2, of.name, w.round) {
			pod := of.pods[last].DeepCopy()
			pod.DeletionTimestamp = &metav1.Time{Time: now}
			of.pods[last] = update(pod)
			break
		}
		if err := index.Delete(of.pods[last]); err != nil {
			panic(err)
		}
		of.pods = of.pods[:last]
	}
	for len(of.pods) < int(of.replicas) {
		of.made++
		of.pods = append(of.pods, update(newPod(of, now, w.round == 0)))
	}
	of.status = int32(len(of.pods))
}

func newPod(of *workload, now time.Time, ready bool) *v1.Pod {
	at := metav1.NewTime(now.Truncate(time.Second))
	container := func(name, cpu, memory string) v1.Container {
		return v1.Container{Name: name, Resources: v1.ResourceRequirements{Requests: v1.ResourceList{
			v1.ResourceCPU: resource.MustParse(cpu), v1.ResourceMemory: resource.MustParse(memory)}}}
	}
	pod := &v1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: of.namespace(), Name: fmt.Sprintf("%s-%d", of.name, of.made), Labels: map[string]string{"app": of.name, "tier": "web"}},
		Spec:       v1.PodSpec{Containers: []v1.Container{container("app", "400m", "256Mi"), container("proxy", "100m", "64Mi")}},
		Status: v1.PodStatus{Phase: v1.PodPending, StartTime: &at,
			Conditions: []v1.PodCondition{{Type: v1.PodReady, Status: v1.ConditionFalse, LastTransitionTime: at}}},
	}
	if ready {
		pod.Status.Phase, pod.Status.Conditions[0].Status = v1.PodRunning, v1.ConditionTrue
	}
	if chance(300, "no request", pod.Name) {
		delete(pod.Spec.Containers[1].Resources.Requests, v1.ResourceCPU)
	}
	if since138 {
		addRequestsOf138(pod, of.name)
	}
	return pod
}

// next begins the next round: pods follow, and demand changes.
func (w *world) next() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.round++
	for _, name := range sortedKeys(w.workloads) {
		w.settle(w.workloads[name], time.Now())
	}
}

func (w *world) count(api string) { w.requests[api]++ }

// The scale subresource.

func (w *world) Scales(string) scale.ScaleInterface { return scalesOf{world: w} }

type scalesOf struct {
	scale.ScaleInterface
	world *world
}

func (s scalesOf) Get(_ context.Context, resource schema.GroupResource, name string, _ metav1.GetOptions) (*autoscalingv1.Scale, error) {
	if name == "web-003" {
		time.Sleep(time.Millisecond) // of two for the same pods, the controllers refuse the one that comes second
	}
	s.world.mu.Lock()
	defer s.world.mu.Unlock()
	s.world.count("scales")
	if s.world.flaky && chance(90, "scale", name, s.world.round) {
		return nil, errors.NewNotFound(resource, name)
	}
	return s.world.scale(resource, name)
}

func (w *world) scale(resource schema.GroupResource, name string) (*autoscalingv1.Scale, error) {
	of := w.workloads[name]
	if of == nil {
		return nil, errors.NewNotFound(resource, name)
	}
	selector := "app=" + name
	if w.flaky && hash(name)%97 == 0 {
		selector = "app in (web-003," + name + ")" // two autoscalers for the same pods
	}
	return &autoscalingv1.Scale{
		ObjectMeta: metav1.ObjectMeta{Namespace: of.namespace(), Name: name, ResourceVersion: fmt.Sprint(of.changes)},
		Spec:       autoscalingv1.ScaleSpec{Replicas: of.replicas},
		Status:     autoscalingv1.ScaleStatus{Replicas: of.status, Selector: selector},
	}, nil
}

func (s scalesOf) Update(_ context.Context, resource schema.GroupResource, given *autoscalingv1.Scale, _ metav1.UpdateOptions) (*autoscalingv1.Scale, error) {
	s.world.mu.Lock()
	defer s.world.mu.Unlock()
	s.world.count("scale writes")
	of := s.world.workloads[given.Name]
	if s.world.flaky && chance(40, "forbidden", given.Name, s.world.round) {
		return nil, errors.NewForbidden(resource, given.Name, fmt.Errorf("not now"))
	}
	if s.world.flaky && chance(9, "changed", given.Name, s.world.round, of.changes) && given.ResourceVersion == fmt.Sprint(of.changes) {
		of.changes++ // someone else was faster
		return nil, errors.NewConflict(resource, given.Name, fmt.Errorf("it has changed"))
	}
	if given.ResourceVersion != fmt.Sprint(of.changes) {
		return nil, errors.NewConflict(resource, given.Name, fmt.Errorf("it has changed"))
	}
	of.changes++
	of.replicas = given.Spec.Replicas
	return s.world.scale(resource, given.Name)
}

// The autoscalers.

func (w *world) HorizontalPodAutoscalers(string) autoscalingclient.HorizontalPodAutoscalerInterface {
	return autoscalersOf{world: w}
}

type autoscalersOf struct {
	autoscalingclient.HorizontalPodAutoscalerInterface
	world *world
}

func (a autoscalersOf) UpdateStatus(_ context.Context, given *autoscaling.HorizontalPodAutoscaler, _ metav1.UpdateOptions) (*autoscaling.HorizontalPodAutoscaler, error) {
	w := a.world
	w.mu.Lock()
	defer w.mu.Unlock()
	w.count("status writes")
	stored := w.stored[given.Name]
	if stored == nil {
		return nil, errors.NewNotFound(autoscaling.Resource("horizontalpodautoscalers"), given.Name)
	}
	if stored.ResourceVersion != given.ResourceVersion {
		return nil, errors.NewConflict(autoscaling.Resource("horizontalpodautoscalers"), given.Name, fmt.Errorf("it has changed"))
	}
	if w.flaky && chance(80, "status", given.Name, w.round) {
		return nil, errors.NewInternalError(fmt.Errorf("no quorum"))
	}
	updated := stored.DeepCopy()
	updated.Status = given.Status
	written := w.store(updated)
	w.changes <- watch.Event{Type: watch.Modified, Object: written.DeepCopy()}
	return written, nil
}

func (w *world) Informer() cache.SharedIndexInformer { return w.autoscalers }

func (w *world) Lister() autoscalinglisters.HorizontalPodAutoscalerLister {
	return autoscalinglisters.NewHorizontalPodAutoscalerLister(w.autoscalers.GetIndexer())
}

// podCache is the pods' informer, which the world fills itself.
type podCache struct{ *world }

func (p podCache) Informer() cache.SharedIndexInformer { return filled{p.pods} }
func (p podCache) Lister() corelisters.PodLister {
	return corelisters.NewPodLister(p.pods.GetIndexer())
}

type filled struct{ cache.SharedIndexInformer }

func (filled) HasSynced() bool { return true }

// eventClient keeps the types and reasons of events by autoscaler.
func (w *world) eventClient() *fake.Clientset {
	client := &fake.Clientset{}
	created := map[string]*v1.Event{}
	client.AddReactor("*", "events", func(action clienttesting.Action) (bool, runtime.Object, error) {
		w.mu.Lock()
		defer w.mu.Unlock()
		event := &v1.Event{}
		switch given := action.(type) {
		case clienttesting.CreateAction:
			event = given.GetObject().(*v1.Event).DeepCopy()
			created[event.Name] = event           // for events that are combined
			event.Name = fmt.Sprint(len(created)) // those of the same time would have the same name
			created[event.Name] = event
		case clienttesting.PatchAction: // it has happened again
			if event = created[given.GetName()]; event == nil {
				return true, nil, errors.NewNotFound(v1.Resource("events"), given.GetName())
			}
		}
		w.events[event.InvolvedObject.Name] = append(w.events[event.InvolvedObject.Name], event.Type+" "+event.Reason)
		return true, event, nil
	})
	return client
}

func (w *world) mapper() meta.RESTMapper {
	mapper := meta.NewDefaultRESTMapper([]schema.GroupVersion{{Group: "apps", Version: "v1"}})
	mapper.Add(schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}, meta.RESTScopeNamespace)
	return mapper
}

func selectorOf(text string) labels.Selector {
	selector, err := labels.Parse(text)
	if err != nil {
		panic(err)
	}
	return selector
}
