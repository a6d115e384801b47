// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"fmt"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	resourcehelpers "k8s.io/component-helpers/resource"
)

// BasisAnnotation says for one autoscaler what utilization is a percentage of, as in tightfit hpa.
const BasisAnnotation = "tightfit.dev/utilization-basis"

// The bases. The built-in controller only has the first.
const (
	basisRequest          = "Request"
	basisLimit            = "Limit"
	basisLimitElseRequest = "LimitElseRequest"
)

// basisOf returns the autoscaler's basis.
func basisOf(annotations map[string]string) (string, error) {
	switch basis := annotations[BasisAnnotation]; basis {
	case "", basisRequest:
		return basisRequest, nil
	case basisLimit, basisLimitElseRequest:
		return basis, nil
	default:
		return "", fmt.Errorf("annotation %s: must be Request, Limit or LimitElseRequest in a cluster, got %q", BasisAnnotation, basis)
	}
}

// baseQuery asks for the amount that is 100 % of a pod's utilization; container is empty for the whole pod.
type baseQuery struct {
	resource  v1.ResourceName
	container string
	basis     string
}

// of returns the amounts of all pods in thousandths. One pod without it is an error for all.
func (q baseQuery) of(pods []*v1.Pod) ([]int64, error) {
	bases := make([]int64, len(pods))
	for i, pod := range pods {
		var err error
		if bases[i], err = q.ofPod(pod); err != nil {
			return nil, err
		}
	}
	return bases, nil
}

func (q baseQuery) ofPod(pod *v1.Pod) (int64, error) {
	if q.container == "" {
		if amount, found := q.ofWholePod(pod); found {
			return amount.MilliValue(), nil
		} else if !since138 && q.basis == basisRequest && resourcehelpers.IsPodLevelRequestsSet(pod) {
			return 0, fmt.Errorf("nothing in pod %s requests %s", pod.Name, q.resource)
		}
	}
	sum, containers := int64(0), lastingContainers(pod)
	for _, container := range containers {
		if q.container != "" && q.container != container.Name {
			continue
		}
		amount, found := q.ofContainer(container)
		var extra resource.Quantity // what the container can use of its pod's extra resources
		var hasExtra bool
		if q.basis == basisRequest {
			extra, hasExtra = extraOf(pod, container.Name).Limits[q.resource]
		}
		if !found && !hasExtra {
			return 0, fmt.Errorf("container %s of pod %s has no %s %s", container.Name, pod.Name, q.resource, q.what())
		}
		if sum += amount.MilliValue(); q.container != "" {
			return sum + extra.MilliValue(), nil
		}
	}
	if q.container != "" {
		return 0, fmt.Errorf("pod %s has no container %s", pod.Name, q.container)
	}
	if since138 && q.basis == basisRequest {
		sum += extraRequest(pod, containers, q.resource)
	}
	return sum, nil
}

// lastingContainers are those that run for the pod's whole life: containers, then sidecars.
func lastingContainers(pod *v1.Pod) []*v1.Container {
	containers := make([]*v1.Container, 0, len(pod.Spec.Containers))
	for i := range pod.Spec.Containers {
		containers = append(containers, &pod.Spec.Containers[i])
	}
	for i := range pod.Spec.InitContainers {
		policy := pod.Spec.InitContainers[i].RestartPolicy
		if policy != nil && *policy == v1.ContainerRestartPolicyAlways {
			containers = append(containers, &pod.Spec.InitContainers[i])
		}
	}
	return containers
}

func (q baseQuery) what() string {
	if q.basis == basisLimit {
		return "limit"
	}
	return "request"
}

// ofWholePod returns the amount that is set for the pod as a whole.
func (q baseQuery) ofWholePod(pod *v1.Pod) (resource.Quantity, bool) {
	if pod.Spec.Resources == nil {
		return resource.Quantity{}, false
	}
	if q.basis != basisRequest {
		amount, found := pod.Spec.Resources.Limits[q.resource]
		return amount, found
	}
	if since138 { // without the overhead, and without the containers for a resource that it lacks
		amount, found := pod.Spec.Resources.Requests[q.resource]
		return amount, found
	}
	if !resourcehelpers.IsPodLevelRequestsSet(pod) {
		return resource.Quantity{}, false
	}
	amount, found := resourcehelpers.PodRequests(pod, resourcehelpers.PodResourcesOptions{})[q.resource]
	return amount, found
}

func (q baseQuery) ofContainer(container *v1.Container) (resource.Quantity, bool) {
	if q.basis != basisRequest {
		if limit, found := container.Resources.Limits[q.resource]; found || q.basis == basisLimit {
			return limit, found
		}
	}
	request, found := container.Resources.Requests[q.resource]
	return request, found
}
