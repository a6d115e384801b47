// SPDX-License-Identifier: Apache-2.0

package upstream

import (
	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

// Refusing returns the filter plugins that are the first to refuse some node of the last snapshot for the pod.
func (l *Live) Refusing(profile framework.Framework, pod *v1.Pod) (sets.Set[string], error) {
	plugins, state := sets.New[string](), framework.NewCycleState()
	nodes, err := l.run.snapshot.NodeInfos().List()
	if err != nil {
		return nil, err
	}
	if _, status, _ := profile.RunPreFilterPlugins(l.run.ctx, state, pod); !status.IsSuccess() {
		return plugins, nil
	}
	for _, node := range nodes {
		if status := profile.RunFilterPlugins(l.run.ctx, state, pod, node); status.IsRejected() {
			plugins.Insert(status.Plugin())
		}
	}
	return plugins, nil
}
