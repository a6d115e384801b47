// SPDX-License-Identifier: Apache-2.0

package controllers

import (
	"context"
	"reflect"

	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/kubernetes/pkg/controller/job"
)

// StartJobs runs Kubernetes' Job controller until ctx ends. Start leaves that controller out, so that a test can make
// the pods of a Job itself.
func StartJobs(ctx context.Context, client kubernetes.Interface) error {
	factory := informers.NewSharedInformerFactory(client, 0)
	// The constructor's parameters and their order depend on the minor of Kubernetes. The others may be nil.
	known := []any{ctx, client, factory.Core().V1().Pods(), factory.Batch().V1().Jobs()}
	constructor := reflect.ValueOf(job.NewController)
	arguments := make([]reflect.Value, constructor.Type().NumIn())
	for i := range arguments {
		wanted := constructor.Type().In(i)
		arguments[i] = reflect.Zero(wanted)
		for _, each := range known {
			if reflect.TypeOf(each).AssignableTo(wanted) {
				arguments[i] = reflect.ValueOf(each)
			}
		}
	}
	results := constructor.Call(arguments)
	if err, failed := results[1].Interface().(error); failed {
		return err
	}
	factory.Start(ctx.Done())
	go results[0].Interface().(*job.Controller).Run(ctx, workers)
	return nil
}
