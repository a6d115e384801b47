// SPDX-License-Identifier: Apache-2.0

// Package upstream decides pods with kube-scheduler's own code and records how.
package upstream

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	"github.com/go-logr/logr"
	v1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/events"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/validation"
	internalcache "k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/runtime"
	testclock "k8s.io/utils/clock/testing"

	"tightfit.dev/plugins/test/differential/decisions/decision"
	"tightfit.dev/plugins/test/differential/decisions/scene"
	"tightfit.dev/plugins/tightfit"
)

// ErrRefused is the error for a scene that no cluster could have.
var ErrRefused = errors.New("refused")

// Answer has the decisions for the pending pods.
type Answer struct {
	Decisions []decision.Decision // in the order of the queue
	// Random is true if the next decision would depend on the order of a Go map. The decisions end before
	// that one.
	Random bool
}

// run is a scheduler that only Decide drives.
type run struct {
	ctx       context.Context
	scheduler *scheduler.Scheduler
	snapshot  *internalcache.Snapshot
	recorder  *recorder
	budgets   []*policyv1.PodDisruptionBudget
	started   int64 // pods
}

// firstStart is when the first pod starts that has been placed, in seconds since 1970. tests/differential/
// decisions.cpp has the same.
const firstStart = 1_900_000_000

// Decide places the pending pods of a scene one after another, with one thread. Every pod has one turn. What
// preemption would do is recorded but not done.
//
// Replacements take the place of in-tree plugins.
func Decide(s *scene.Scene, replacements ...Replacement) (*Answer, error) {
	ctx, cancel := context.WithCancel(klog.NewContext(context.Background(), logr.Discard()))
	defer cancel()
	r, err := start(ctx, s, replacements...)
	if err != nil {
		return nil, err
	}
	defer r.scheduler.Profiles.Close()
	answer := &Answer{}
	for range r.scheduler.SchedulingQueue.PodsInActiveQ() {
		next, random, err := r.turn()
		if err != nil {
			return nil, err
		}
		if random {
			answer.Random = true
			break
		}
		answer.Decisions = append(answer.Decisions, next)
	}
	return answer, nil
}

func start(ctx context.Context, s *scene.Scene, replacements ...Replacement) (*run, error) {
	profiles, percentage, err := load(s.Config)
	if err != nil {
		return nil, fmt.Errorf("%w: configuration: %w", ErrRefused, err)
	}
	registry := runtime.Registry{tightfit.Name: tightfit.New, tightfit.ReplicasName: tightfit.NewReplicas} // Only a scene that enables them runs them.
	for _, replacement := range replacements {
		replacement.apply(profiles)
		registry[replacement.Name] = replacement.New
	}
	client, err := kubernetes.NewForConfig(&rest.Config{}) // never asked: no informer runs
	if err != nil {
		return nil, err
	}
	factory := newInformerFactory(client)
	clock := testclock.NewFakeClock(time.Now())
	r := &run{ctx: ctx}
	recorder := func(string) eventRecorder { return &events.FakeRecorder{} }
	r.scheduler, err = scheduler.New(ctx, client, factory, nil, recorder,
		scheduler.WithProfiles(profiles...), scheduler.WithPercentageOfNodesToScore(percentage),
		scheduler.WithParallelism(1), scheduler.WithClock(clock), scheduler.WithFrameworkOutOfTreeRegistry(registry))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrRefused, err)
	}
	r.snapshot = *(**internalcache.Snapshot)(r.field("nodeInfoSnapshot").Addr().UnsafePointer())
	return r, r.fill(s, factory, clock)
}

// load reads a configuration as kube-scheduler does.
func load(text []byte) ([]config.KubeSchedulerProfile, *int32, error) {
	object, _, err := scheme.Codecs.UniversalDecoder().Decode(text, nil, nil)
	if err != nil {
		return nil, nil, err
	}
	loaded, ok := object.(*config.KubeSchedulerConfiguration)
	if !ok {
		return nil, nil, fmt.Errorf("a %T", object)
	}
	loaded.APIVersion = "kubescheduler.config.k8s.io/v1"
	if err := validation.ValidateKubeSchedulerConfiguration(loaded); err != nil {
		return nil, nil, err
	}
	return loaded.Profiles, loaded.PercentageOfNodesToScore, nil
}

// fill passes all objects to the scheduler, in order, as its event handlers would.
func (r *run) fill(s *scene.Scene, factory informers.SharedInformerFactory, clock *testclock.FakeClock) error {
	logger := klog.FromContext(r.ctx)
	core, apps, storage := factory.Core().V1(), factory.Apps().V1(), factory.Storage().V1()
	if err := errors.Join(
		index(core.Namespaces().Informer(), s.Namespaces), index(core.Services().Informer(), s.Services),
		index(core.ReplicationControllers().Informer(), s.ReplicationControllers),
		index(apps.ReplicaSets().Informer(), s.ReplicaSets), index(apps.StatefulSets().Informer(), s.StatefulSets),
		index(core.PersistentVolumeClaims().Informer(), s.Claims), index(core.PersistentVolumes().Informer(), s.Volumes),
		index(storage.StorageClasses().Informer(), s.StorageClasses), index(storage.CSINodes().Informer(), s.CSINodes),
		index(storage.CSIDrivers().Informer(), s.CSIDrivers), index(storage.CSIStorageCapacities().Informer(), s.StorageCapacities),
		index(storage.VolumeAttachments().Informer(), s.Attachments),
	); err != nil {
		return err
	}
	r.keepBudgets(s.DisruptionBudgets)
	for _, node := range s.Nodes {
		stored, err := storedNode(node)
		if err != nil {
			return fmt.Errorf("%w: %w", ErrRefused, err)
		}
		r.scheduler.Cache.AddNode(logger, stored)
	}
	for _, pod := range append(s.Pods[:len(s.Pods):len(s.Pods)], s.Pending...) {
		stored, err := storedPod(pod)
		switch {
		case err != nil:
			return fmt.Errorf("%w: %w", ErrRefused, err)
		case stored.Status.Phase == v1.PodSucceeded || stored.Status.Phase == v1.PodFailed: // the informer leaves them out
		case stored.Spec.NodeName != "":
			err = r.scheduler.Cache.AddPod(logger, stored)
		case r.scheduler.Profiles.HandlesSchedulerName(stored.Spec.SchedulerName):
			err = core.Pods().Informer().GetIndexer().Add(stored) // or it would not be nominated
			r.enqueue(stored)
			clock.Step(time.Second)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func index[T object](informer cache.SharedIndexInformer, objects []T) error {
	for _, object := range objects {
		if object.GetName() == "" {
			return fmt.Errorf("%w: a %T without a name", ErrRefused, object)
		}
		if err := informer.GetIndexer().Add(defaulted(object)); err != nil {
			return err
		}
	}
	return nil
}

// turn gives the next pod its turn and keeps it on the node it gets.
func (r *run) turn() (next decision.Decision, random bool, err error) {
	logger := klog.FromContext(r.ctx)
	info, err := nextPod(logger, r.scheduler)
	if err != nil {
		return next, false, err
	}
	pod := info.Pod
	if err := r.scheduler.Cache.UpdateSnapshot(logger, r.snapshot); err != nil {
		return next, false, err
	}
	r.recorder = newRecorder(r.scheduler.Profiles[pod.Spec.SchedulerName])
	state := framework.NewCycleState()
	startIndex := r.startIndex()
	result, failure := r.scheduler.SchedulePod(r.ctx, r.recorder, state, toSchedule(info))
	next = r.decision(pod, result, failure)
	next.Start, next.Next = startIndex, r.startIndex()
	var fit *framework.FitError
	if errors.As(failure, &fit) {
		walk := r.recorder.visits
		if next.Nominated != nil {
			walk = walk[1:]
		}
		if next.Victims, next.Preempted, err = r.preemption(state, pod, walk, fit); err != nil {
			return next, false, err
		}
	}
	if r.recorder.dependsOnMapOrder(next) {
		return next, true, nil
	}
	if failure == nil {
		assumed := pod.DeepCopy()
		assumed.Spec.NodeName = result.SuggestedHost
		r.started++
		assumed.Status.StartTime = &metav1.Time{Time: time.Unix(firstStart+r.started, 0)}
		if err = r.scheduler.Cache.AssumePod(logger, assumed); err == nil {
			err = r.recorder.RunReservePluginsReserve(r.ctx, state, assumed, result.SuggestedHost).AsError()
		}
	}
	r.scheduler.SchedulingQueue.DeleteNominatedPodIfExists(pod)
	r.scheduler.SchedulingQueue.Done(pod.UID)
	return next, false, err
}

// startIndex is the index in the list of nodes where the next search begins. Only a private field has it.
func (r *run) startIndex() int {
	const name = "nextStartNodeIndex"
	if algorithm := r.field("algorithm"); algorithm.IsValid() { // from 1.38 on
		return int(algorithm.Elem().FieldByName(name).Int())
	}
	return int(r.field(name).Int())
}

// field returns a private field of the scheduler.
func (r *run) field(name string) reflect.Value {
	return reflect.ValueOf(r.scheduler).Elem().FieldByName(name)
}

func (r *run) decision(pod *v1.Pod, result scheduler.ScheduleResult, failure error) decision.Decision {
	d := decision.Decision{
		Pod: pod.Namespace + "/" + pod.Name, Result: decision.Scheduled, Winner: result.SuggestedHost,
		EvaluatedNodes: result.EvaluatedNodes, FeasibleNodes: result.FeasibleNodes,
	}
	var fit *framework.FitError
	switch {
	case errors.As(failure, &fit):
		d.Result, d.Message, d.EvaluatedNodes = decision.Unschedulable, fit.Error(), fit.Diagnosis.NodeToStatus.Len()
	case errors.Is(failure, scheduler.ErrNoNodesAvailable):
		d.Result, d.Message = decision.NoNodes, failure.Error()
	case failure != nil:
		d.Result, d.Message = decision.Error, failure.Error()
	}
	visits := r.recorder.visits
	if _, err := r.snapshot.Get(pod.Status.NominatedNodeName); err == nil && len(visits) > 0 {
		nominated := rejection(visits[0].status, visits[0].node)
		d.Nominated, visits = &nominated, visits[1:]
	}
	if r.recorder.refused != nil {
		refused := rejection(r.recorder.refused)
		d.Refused = &refused
	}
	d.Visited, d.Narrowed = len(visits), r.recorder.narrowed != nil
	d.Rejected = rejections(visits)
	d.Feasible = r.recorder.feasible(visits, d)
	d.Scores, d.Totals = r.recorder.pluginScores()
	return d
}
