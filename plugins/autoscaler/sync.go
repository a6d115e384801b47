// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscaling "k8s.io/api/autoscaling/v2"
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	autoscalingclient "k8s.io/client-go/kubernetes/typed/autoscaling/v2"
	"k8s.io/client-go/scale"
	"k8s.io/client-go/tools/record"
	"k8s.io/client-go/util/retry"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/metrics"
	"k8s.io/kubernetes/pkg/controller/podautoscaler/monitor"

	"tightfit.dev/plugins/internal/desk"
)

// errSpec is in errors that only a change of the autoscaler can mend.
var errSpec = errors.New("the autoscaler's spec is wrong")

// Syncer runs syncs of autoscalers as the built-in controller does, with the library's decisions. Any number of
// goroutines may sync different autoscalers.
type Syncer struct {
	Settings    Settings
	Scales      scale.ScalesGetter
	Autoscalers autoscalingclient.HorizontalPodAutoscalersGetter
	Mapper      meta.RESTMapper
	Metrics     metrics.MetricsClient
	Pods        func(namespace string, selector labels.Selector) ([]*v1.Pod, error)
	Events      record.EventRecorder
	Monitor     monitor.Monitor

	// Slots bounds the syncs that compute, or call the API server. Those that wait for metrics need none. It
	// is a channel with room for that many; nil: no bound.
	Slots chan struct{}
	// Record keeps every decision, if it is not nil.
	Record *Record
	// Adjust changes an autoscaler before its sync, if it is not nil.
	Adjust func(*autoscaling.HorizontalPodAutoscaler) error
	// Annotate writes the replicas of decisions that are withheld to an annotation.
	Annotate bool
	// Withhold says why an autoscaler's decisions must not be written, or returns "".
	Withhold func(*autoscaling.HorizontalPodAutoscaler) string

	clock     steadyClock
	selectors selectorIndex
	mu        sync.Mutex
	states    map[string]*state
}

// state is what is known of one autoscaler from sync to sync.
type state struct {
	desk *desk.Autoscaler
	// The spec and basis that the library has.
	spec  *autoscaling.HorizontalPodAutoscalerSpec
	basis string
	// Memory of before the first sync, or nil.
	memory []byte
	// The last written object, until the cache has it.
	written *autoscaling.HorizontalPodAutoscaler
	// The number of the record's file that has the object.
	file int
	// The target's replicas at the last sync that wrote nothing, or -1.
	replicas int32
	withheld string // why the last decision was not written, or ""
	// Another controller may have made recommendations that the memory lacks.
	takesOver bool
}

// Known makes the autoscaler known before its first sync, and returns false if it was already.
func (s *Syncer) Known(namespace, name string) bool { return s.selectors.add(namespace, name) }

// Forget removes the selector of a deleted autoscaler.
func (s *Syncer) Forget(namespace, name string) { s.selectors.remove(namespace, name) }

// Drop ends what is remembered of a deleted autoscaler. No sync of it may be running.
func (s *Syncer) Drop(namespace, name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	key := namespace + "/" + name
	if of := s.states[key]; of != nil {
		of.desk.Close()
		delete(s.states, key)
	}
}

// Remember sets what the controller remembers of an autoscaler, as Autoscaler.Memory of package desk has it. It must
// be called before the first sync.
func (s *Syncer) Remember(namespace, name string, memory []byte) error {
	of, err := s.state(namespace + "/" + name)
	if err == nil {
		of.memory = memory
	}
	return err
}

func (s *Syncer) state(key string) (*state, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if of := s.states[key]; of != nil {
		return of, nil
	}
	made, err := desk.New(s.Settings)
	if err != nil {
		return nil, err
	}
	if s.states == nil {
		s.states = map[string]*state{}
	}
	s.states[key] = &state{desk: made, replicas: -1}
	return s.states[key], nil
}

func (s *Syncer) enter() {
	if s.Slots != nil {
		s.Slots <- struct{}{}
	}
}

func (s *Syncer) leave() {
	if s.Slots != nil {
		<-s.Slots
	}
}

// Sync runs one sync. The autoscaler is one of the cache and does not change.
func (s *Syncer) Sync(ctx context.Context, cached *autoscaling.HorizontalPodAutoscaler) error {
	s.enter()
	defer s.leave()
	started := time.Now()
	action, err := s.sync(ctx, cached)
	problem := monitor.ErrorLabelNone
	if errors.Is(err, errSpec) {
		problem = monitor.ErrorLabelSpec
	} else if err != nil {
		problem = monitor.ErrorLabelInternal
	}
	s.Monitor.ObserveReconciliationResult(action, problem, time.Since(started))
	return err
}

// target is what an autoscaler scales.
type target struct {
	resource schema.GroupResource
	scale    *autoscalingv1.Scale
}

func (s *Syncer) sync(ctx context.Context, cached *autoscaling.HorizontalPodAutoscaler) (monitor.ActionLabel, error) {
	of, err := s.state(cached.Namespace + "/" + cached.Name)
	if err != nil {
		return monitor.ActionLabelNone, err
	}
	if of.written != nil {
		if order, err := resourceversion.CompareResourceVersion(of.written.ResourceVersion, cached.ResourceVersion); err == nil && order > 0 && of.written.UID == cached.UID {
			cached = of.written // the cache is behind our own write
		} else {
			of.written = nil
		}
	}
	hpa := cached.DeepCopy()
	out := &writer{syncer: s, state: of, before: &cached.Status, hpa: hpa}
	if s.Withhold != nil {
		out.withheld = s.Withhold(cached)
		if out.withheld == withheldOther && of.withheld != withheldOther {
			klog.InfoS("Another controller may be scaling this autoscaler: nothing is written",
				"autoscaler", klog.KObj(cached), "manager", builtinManager)
		}
		if of.withheld != "" && out.withheld == "" {
			of.takesOver = true
		}
		of.withheld = out.withheld
	}
	if s.Adjust != nil {
		if err := s.Adjust(hpa); err != nil {
			return monitor.ActionLabelNone, fmt.Errorf("%s/%s: %w%w", hpa.Namespace, hpa.Name, err, errSpec)
		}
	}
	found, err := s.readScale(ctx, hpa)
	if err != nil {
		out.event(v1.EventTypeWarning, "FailedGetScale", err.Error())
		setCondition(hpa, desk.Condition{Type: string(autoscaling.AbleToScale), Status: "False", Reason: "FailedGetScale",
			Message: "the target's scale could not be read: " + err.Error()})
		out.status(ctx)
		return monitor.ActionLabelNone, fmt.Errorf("%s/%s: reading the target's scale: %w", hpa.Namespace, hpa.Name, err)
	}
	return s.decide(ctx, out, found)
}

// readScale tries each resource of the target's kind until one has it.
func (s *Syncer) readScale(ctx context.Context, hpa *autoscaling.HorizontalPodAutoscaler) (*target, error) {
	reference := &hpa.Spec.ScaleTargetRef
	version, err := schema.ParseGroupVersion(reference.APIVersion)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", err, errSpec)
	}
	mappings, err := s.Mapper.RESTMappings(schema.GroupKind{Group: version.Group, Kind: reference.Kind})
	if err != nil {
		return nil, err
	}
	first := errors.New("no resource has this kind")
	for i, mapping := range mappings {
		resource := mapping.Resource.GroupResource()
		found, err := s.Scales.Scales(hpa.Namespace).Get(ctx, resource, reference.Name, metav1.GetOptions{})
		if err == nil {
			return &target{resource, found}, nil
		}
		if i == 0 {
			first = err
		}
	}
	return nil, first
}

// decide reads the metrics, decides, and writes what follows.
func (s *Syncer) decide(ctx context.Context, out *writer, found *target) (monitor.ActionLabel, error) {
	hpa, of := out.hpa, out.state
	in := &inputs{syncer: s, hpa: hpa, state: of, scale: found.scale}
	line, err := in.read(ctx)
	if err != nil {
		return monitor.ActionLabelNone, err
	}
	rescale, err := of.desk.Decide(append(line, '}'), in.now)
	if err != nil {
		return monitor.ActionLabelNone, fmt.Errorf("%s/%s: %w", hpa.Namespace, hpa.Name, err)
	}
	if in.tells {
		of.spec, of.basis, of.memory, of.takesOver = hpa.Spec.DeepCopy(), in.basis, nil, false
	}
	of.replicas = -1
	if out.withheld != "" {
		of.replicas = found.scale.Spec.Replicas
		withheldSyncs.WithLabelValues(out.withheld).Inc()
	} else if rescale {
		decided, _, err := of.desk.Record()
		if err != nil {
			return monitor.ActionLabelNone, err
		}
		problem := s.writeScale(ctx, hpa, found, decided.To)
		written, _ := s.clock.now()
		if err := of.desk.Scaled(written, problem); err != nil {
			return monitor.ActionLabelNone, err
		}
		line = line.written(written, problem)
	}
	decided, text, err := of.desk.Record()
	if err != nil {
		return monitor.ActionLabelNone, err
	}
	if s.Record != nil {
		s.Record.write(in.file, append(line.raw("decision", text), "}\n"...))
	}
	in.observe(decided)
	observeDecision(decided)
	return out.write(ctx, decided, in.now)
}

// writeScale writes the target's size. After a conflict it tries again with the latest version.
func (s *Syncer) writeScale(ctx context.Context, hpa *autoscaling.HorizontalPodAutoscaler, found *target, replicas int32) error {
	scales := s.Scales.Scales(hpa.Namespace)
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		found.scale.Spec.Replicas = replicas
		_, err := scales.Update(ctx, found.resource, found.scale, metav1.UpdateOptions{})
		if err == nil {
			return nil
		}
		if latest, readError := scales.Get(ctx, found.resource, hpa.Spec.ScaleTargetRef.Name, metav1.GetOptions{}); readError == nil {
			found.scale = latest
		}
		return err
	})
}

func sameSpec(of *state, hpa *autoscaling.HorizontalPodAutoscaler, basis string) bool {
	return of.spec != nil && of.basis == basis && equality.Semantic.DeepEqual(of.spec, &hpa.Spec)
}
