// SPDX-License-Identifier: Apache-2.0

package autoscaler

import (
	"encoding/json"
	"fmt"
	"testing"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// setExtra gives a pod extra cpu: its own request, and for "app" and "proxy" a request and a limit, all in milli-CPU.
// Before 1.38 the field is unknown, and nothing changes.
func setExtra(pod *v1.Pod, whole int, app, proxy [2]int) {
	const entry = `{"containerName": %q, "requests": {"cpu": "%dm"}, "limits": {"cpu": "%dm"}}`
	text := fmt.Appendf(nil, `{"extraNodeAllocatableResources": [`+entry+`,`+entry+`,`+entry+`]}`,
		"", whole, whole, "app", app[0], app[1], "proxy", proxy[0], proxy[1])
	if err := json.Unmarshal(text, &pod.Status); err != nil {
		panic(err)
	}
}

// addRequestsOf138 gives the pods of some workloads what that release counts differently, for TestEqualToBuiltin.
func addRequestsOf138(pod *v1.Pod, workload string) {
	if chance(2, "extra", workload) {
		amount := func(what string) int { return int(hash(what, workload) % 400) }
		setExtra(pod, amount("pod"), [2]int{amount("a") / 4, amount("b")}, [2]int{amount("c") / 4, amount("d")})
		if chance(2, "only extra", workload) {
			delete(pod.Spec.Containers[0].Resources.Requests, v1.ResourceCPU)
		}
	}
	if chance(4, "pod level", workload) {
		pod.Spec.Overhead = v1.ResourceList{v1.ResourceCPU: resource.MustParse("250m")}
		pod.Spec.Resources = &v1.ResourceRequirements{Requests: v1.ResourceList{v1.ResourceMemory: resource.MustParse("1Gi")}}
		if chance(2, "pod-level cpu", workload) {
			pod.Spec.Resources.Requests[v1.ResourceCPU] = resource.MustParse("700m")
		}
	}
}

// The pod goes through the cache's transform, which must keep the extra resources.
func TestExtraResourcesCount(t *testing.T) {
	for _, test := range []struct {
		name, container string
		whole           int
		app, proxy      [2]int
		want, before    int64
	}{
		{"a shared device counts once", "", 2000, [2]int{0, 2000}, [2]int{0, 2000}, 2300, 300},
		{"what no container can use", "", 2000, [2]int{100, 600}, [2]int{0, 0}, 900, 300},
		{"one container", "app", 2000, [2]int{100, 600}, [2]int{0, 2000}, 800, 200},
	} {
		pod := &v1.Pod{Spec: v1.PodSpec{Containers: []v1.Container{
			{Name: "app", Resources: amounts("200m", "")}, {Name: "proxy", Resources: amounts("100m", "")}}}}
		setExtra(pod, test.whole, test.app, test.proxy)
		cached, err := trim(pod)
		if err != nil {
			t.Fatal(err)
		}
		if !since138 {
			test.want = test.before
		}
		if got, err := (baseQuery{v1.ResourceCPU, test.container, basisRequest}).ofPod(cached.(*v1.Pod)); err != nil || got != test.want {
			t.Errorf("%s: got %d, %v, want %d", test.name, got, err, test.want)
		}
	}
}
