// SPDX-License-Identifier: Apache-2.0

//go:build !kubernetes_1_35 && !kubernetes_1_36

package upstream

import (
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/klog/v2"
	fwk "k8s.io/kube-scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler"
	"k8s.io/kubernetes/pkg/scheduler/framework"
)

func newInformerFactory(client kubernetes.Interface) informers.SharedInformerFactory {
	return scheduler.NewInformerFactory(client, 0, nil)
}

func nextPod(logger klog.Logger, s *scheduler.Scheduler) (*framework.QueuedPodInfo, error) {
	entity, err := s.NextEntity(logger)
	if err != nil {
		return nil, err
	}
	return entity.(*framework.QueuedPodInfo), nil
}

// rawScores are those before they were normalised, if the release keeps them.
func rawScores(node fwk.NodePluginScores) []fwk.PluginScore { return node.RawScores }
