// SPDX-License-Identifier: Apache-2.0

// Package deployments makes Kubernetes' Deployment and ReplicaSet controllers, with any minor.
package deployments

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/kubernetes/pkg/controller/deployment"
	"k8s.io/kubernetes/pkg/controller/replicaset"
)

// New returns a function that starts both controllers, each with that many workers, until ctx ends. Start the factory
// before calling it.
func New(ctx context.Context, factory informers.SharedInformerFactory, client kubernetes.Interface) (start func(workers int), err error) {
	apps := factory.Apps().V1()
	values := []any{ctx, apps.Deployments(), apps.ReplicaSets(), factory.Core().V1().Pods(), client, replicaset.BurstReplicas}
	deployments, err := construct(deployment.NewDeploymentController, values)
	if err != nil {
		return nil, fmt.Errorf("deployment controller: %w", err)
	}
	replicaSets, err := construct(replicaset.NewReplicaSetController, values)
	if err != nil {
		return nil, fmt.Errorf("replica set controller: %w", err)
	}
	return func(workers int) {
		go deployments.Run(ctx, workers)
		go replicaSets.Run(ctx, workers)
	}, nil
}

type controller interface {
	Run(ctx context.Context, workers int)
}

// construct calls a constructor with the value that fits each parameter, or with nil: the informers that came with 1.38
// are needed only behind a feature gate. An error as its second result came then, too.
func construct(constructor any, values []any) (controller, error) {
	function := reflect.ValueOf(constructor)
	var arguments []reflect.Value
	for parameter := range function.Type().Ins() {
		argument := reflect.Zero(parameter)
		if i := slices.IndexFunc(values, func(value any) bool { return reflect.TypeOf(value).AssignableTo(parameter) }); i >= 0 {
			argument = reflect.ValueOf(values[i])
		}
		arguments = append(arguments, argument)
	}
	results := function.Call(arguments)
	if err, failed := results[len(results)-1].Interface().(error); failed {
		return nil, err
	}
	return results[0].Interface().(controller), nil
}
