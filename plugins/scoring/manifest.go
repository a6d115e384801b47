// SPDX-License-Identifier: Apache-2.0

package scoring

import (
	"reflect"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// These types have the fields that src/lib/api/request_schema.hpp reads for scoring.

type nodeManifest struct {
	Kind   string `json:"kind"`
	Status struct {
		Allocatable v1.ResourceList `json:"allocatable,omitempty"`
		Capacity    v1.ResourceList `json:"capacity,omitempty"`
	} `json:"status"`
}

type podManifest struct {
	Kind     string             `json:"kind"`
	Metadata *metav1.ObjectMeta `json:"metadata,omitempty"`
	Spec     struct {
		NodeName       string          `json:"nodeName,omitempty"`
		Containers     []container     `json:"containers"`
		InitContainers []container     `json:"initContainers,omitempty"`
		Overhead       v1.ResourceList `json:"overhead,omitempty"`
		Resources      *resources      `json:"resources,omitempty"`
	} `json:"spec"`
	Status struct {
		Phase          v1.PodPhase       `json:"phase,omitempty"`
		Conditions     []v1.PodCondition `json:"conditions,omitempty"`
		Containers     []container       `json:"containerStatuses,omitempty"`
		InitContainers []container       `json:"initContainerStatuses,omitempty"`
		Allocated      v1.ResourceList   `json:"allocatedResources,omitzero"`
		Resources      *resources        `json:"resources,omitempty"`
		Extra          any               `json:"extraNodeAllocatableResources,omitempty"`
	} `json:"status"`
}

// container is a container or its status.
type container struct {
	Name          string                     `json:"name"`
	RestartPolicy *v1.ContainerRestartPolicy `json:"restartPolicy,omitempty"`
	Resources     *resources                 `json:"resources,omitempty"`
	Allocated     v1.ResourceList            `json:"allocatedResources,omitzero"`
	State         *v1.ContainerState         `json:"state,omitempty"`
}

// resources keeps an empty list, because in a status that differs from no list.
type resources struct {
	Requests v1.ResourceList `json:"requests,omitzero"`
	Limits   v1.ResourceList `json:"limits,omitzero"`
}

func resourcesOf(from *v1.ResourceRequirements) *resources {
	if from == nil {
		return nil
	}
	return &resources{from.Requests, from.Limits}
}

func containersOf(from []v1.Container) []container {
	all := make([]container, len(from))
	for i := range from {
		all[i] = container{Name: from[i].Name, RestartPolicy: from[i].RestartPolicy, Resources: resourcesOf(&from[i].Resources)}
	}
	return all
}

func statusesOf(from []v1.ContainerStatus) []container {
	all := make([]container, len(from))
	for i := range from {
		all[i] = container{Name: from[i].Name, Resources: resourcesOf(from[i].Resources), Allocated: from[i].AllocatedResources}
		if from[i].State.Running != nil {
			all[i].State = &v1.ContainerState{Running: &v1.ContainerStateRunning{}}
		}
	}
	return all
}

// k8s.io/api has this field from 1.38 on.
var extraField, hasExtraField = reflect.TypeFor[v1.PodStatus]().FieldByName("ExtraNodeAllocatableResources")

func manifestOf(pod *v1.Pod) *podManifest {
	m := &podManifest{Kind: "Pod"}
	m.Spec.Containers, m.Spec.InitContainers = containersOf(pod.Spec.Containers), containersOf(pod.Spec.InitContainers)
	m.Spec.Overhead, m.Spec.Resources = pod.Spec.Overhead, resourcesOf(pod.Spec.Resources)
	status := &pod.Status
	if status.Phase != v1.PodPending && status.Phase != v1.PodRunning {
		m.Status.Phase = status.Phase
	}
	m.Status.Containers, m.Status.InitContainers = statusesOf(status.ContainerStatuses), statusesOf(status.InitContainerStatuses)
	m.Status.Allocated, m.Status.Resources = status.AllocatedResources, resourcesOf(status.Resources)
	for _, condition := range status.Conditions {
		if condition.Type == v1.PodResizePending {
			m.Status.Conditions = append(m.Status.Conditions, v1.PodCondition{Type: condition.Type, Status: condition.Status, Reason: condition.Reason})
		}
	}
	if hasExtraField {
		m.Status.Extra = reflect.ValueOf(status).Elem().FieldByIndex(extraField.Index).Interface()
	}
	return m
}

func metadataOf(pod *v1.Pod) *metav1.ObjectMeta {
	const strategy = "tightfit.dev/strategy"
	meta := &metav1.ObjectMeta{Namespace: pod.Namespace, Labels: pod.Labels}
	if value, ok := pod.Annotations[strategy]; ok {
		meta.Annotations = map[string]string{strategy: value}
	}
	if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
		meta.OwnerReferences = []metav1.OwnerReference{{Kind: owner.Kind, Controller: owner.Controller}}
	}
	return meta
}
