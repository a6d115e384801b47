// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	appsv1 "k8s.io/api/apps/v1"
	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// trim removes from cached objects what no sync reads: most of their size.
func trim(object any) (any, error) {
	switch of := object.(type) {
	case *v1.Pod:
		trimMeta(&of.ObjectMeta)
		of.Spec = v1.PodSpec{
			NodeName: of.Spec.NodeName, Resources: of.Spec.Resources, Overhead: of.Spec.Overhead,
			Containers: trimContainers(of.Spec.Containers), InitContainers: trimContainers(of.Spec.InitContainers),
		}
		status := v1.PodStatus{Phase: of.Status.Phase, StartTime: of.Status.StartTime, Conditions: readyOnly(of.Status.Conditions)}
		if since138 {
			extraField(&status).Set(extraField(&of.Status))
		}
		of.Status = status
	case *appsv1.Deployment:
		trimMeta(&of.ObjectMeta)
		of.Spec = appsv1.DeploymentSpec{Replicas: of.Spec.Replicas, Selector: of.Spec.Selector}
		of.Status = appsv1.DeploymentStatus{Replicas: of.Status.Replicas}
	case *appsv1.StatefulSet:
		trimMeta(&of.ObjectMeta)
		of.Spec = appsv1.StatefulSetSpec{Replicas: of.Spec.Replicas, Selector: of.Spec.Selector}
		of.Status = appsv1.StatefulSetStatus{Replicas: of.Status.Replicas}
	}
	return object, nil
}

func trimMeta(of *metav1.ObjectMeta) {
	of.ManagedFields, of.Annotations, of.OwnerReferences, of.Finalizers = nil, nil, nil, nil
}

func trimContainers(containers []v1.Container) []v1.Container {
	kept := make([]v1.Container, len(containers))
	for i := range containers {
		kept[i] = v1.Container{Name: containers[i].Name, Resources: containers[i].Resources, RestartPolicy: containers[i].RestartPolicy}
	}
	return kept
}

func readyOnly(conditions []v1.PodCondition) []v1.PodCondition {
	for i := range conditions {
		if conditions[i].Type == v1.PodReady {
			return []v1.PodCondition{{Type: v1.PodReady, Status: conditions[i].Status, LastTransitionTime: conditions[i].LastTransitionTime}}
		}
	}
	return nil
}
