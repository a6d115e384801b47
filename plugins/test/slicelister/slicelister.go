// SPDX-License-Identifier: Apache-2.0

// Package slicelister lists ResourceSlices in the type in which the linked scheduler does: from 1.38 on an internal one.
package slicelister

import (
	"sync"

	resourceapi "k8s.io/api/resource/v1"
	draapi "k8s.io/dynamic-resource-allocation/api"
	fwk "k8s.io/kube-scheduler/framework"
)

// New lists what the variable has at the time of each call. As with an informer, a slice keeps its address, and must
// be replaced to be changed. Any number of goroutines may list.
func New(slices *[]*resourceapi.ResourceSlice) fwk.ResourceSliceLister {
	return newLister(fwk.ResourceSliceLister.ListWithDeviceTaintRules, slices)
}

// newLister takes the type from the interface's method.
func newLister[T any](_ func(fwk.ResourceSliceLister) ([]*T, error), slices *[]*resourceapi.ResourceSlice) *lister[T] {
	return &lister[T]{slices: slices, converted: map[*resourceapi.ResourceSlice]*T{}}
}

type lister[T any] struct {
	slices    *[]*resourceapi.ResourceSlice
	mu        sync.Mutex
	converted map[*resourceapi.ResourceSlice]*T
}

func (l *lister[T]) ListWithDeviceTaintRules() ([]*T, error) {
	if same, ok := any(*l.slices).([]*T); ok {
		return same, nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	var list []*T
	for _, slice := range *l.slices {
		if l.converted[slice] == nil {
			internal := &draapi.ResourceSlice{}
			if err := draapi.Convert_v1_ResourceSlice_To_api_ResourceSlice(slice, internal, nil); err != nil {
				return nil, err
			}
			l.converted[slice] = any(internal).(*T)
		}
		list = append(list, l.converted[slice])
	}
	return list, nil
}
