// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"context"
	"errors"
	"fmt"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	hpaclient "k8s.io/client-go/kubernetes/typed/autoscaling/v2"
	"k8s.io/client-go/scale"
	"k8s.io/client-go/tools/record"

	"tightfit.dev/plugins/test/vectors/vector"
)

// Namespace has all objects.
const Namespace = "prod"

var errConflict = errors.New("injected conflict")

// Cluster stands for the API server: one autoscaler, its target, and the faults that a step asks for.
type Cluster struct {
	Pods       podLister
	Metrics    metrics
	Target     target
	Autoscaler storage
	Events     events
}

type target struct {
	scale.ScaleInterface
	current   autoscalingv1.Scale
	readError string
	faults    []string // of the next writes
	writes    []int32
}

func (t *target) Scales(string) scale.ScaleInterface { return t }

func (t *target) Get(context.Context, schema.GroupResource, string, metav1.GetOptions) (*autoscalingv1.Scale, error) {
	return t.current.DeepCopy(), failure(t.readError)
}

func (t *target) Update(_ context.Context, kind schema.GroupResource, wanted *autoscalingv1.Scale, _ metav1.UpdateOptions) (*autoscalingv1.Scale, error) {
	attempt := len(t.writes)
	t.writes = append(t.writes, wanted.Spec.Replicas)
	if attempt >= len(t.faults) {
		t.current.Spec = wanted.Spec
		return wanted, nil
	}
	if t.faults[attempt] == "conflict" {
		return nil, apierrors.NewConflict(kind, wanted.Name, errConflict)
	}
	return nil, errors.New(t.faults[attempt])
}

type storage struct {
	hpaclient.HorizontalPodAutoscalerInterface
	Stored     *HPA
	writeError string
	written    bool
}

func (s *storage) HorizontalPodAutoscalers(string) hpaclient.HorizontalPodAutoscalerInterface {
	return s
}

func (s *storage) UpdateStatus(_ context.Context, hpa *HPA, _ metav1.UpdateOptions) (*HPA, error) {
	if s.writeError == "" {
		// JSON cuts times to seconds, as on the wire.
		s.Stored.Status, s.written = vector.As[HPA](hpa).Status, true
	}
	return s.Stored.DeepCopy(), failure(s.writeError)
}

type events struct {
	record.EventRecorder
	all [][]any
}

func (e *events) Event(_ runtime.Object, kind, reason, message string) {
	event := []any{kind, reason}
	if parts := variableParts(reason, message); parts != nil {
		event = append(event, parts)
	}
	e.all = append(e.all, event)
}

func (e *events) Eventf(object runtime.Object, kind, reason, format string, args ...any) {
	e.Event(object, kind, reason, fmt.Sprintf(format, args...))
}
