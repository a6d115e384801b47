// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"slices"

	configv1 "k8s.io/kube-scheduler/config/v1"
)

// WrittenArgs are TightFitArgs as a file has them. The two types differ, because the type of
// TightFitArgs.ScarceResources is upstream's, which has no place for avoidNodes.
type WrittenArgs struct {
	plainArgs
	ScarceResources []scarceResource `json:"scarceResources,omitempty"`
}

type plainArgs TightFitArgs

type scarceResource struct {
	configv1.ResourceSpec
	AvoidNodes bool `json:"avoidNodes,omitempty"`
}

func (w *WrittenArgs) typed() *TightFitArgs {
	args := TightFitArgs(w.plainArgs)
	for _, each := range w.ScarceResources {
		args.ScarceResources = append(args.ScarceResources, each.ResourceSpec)
		if each.AvoidNodes {
			args.AvoidNodes = append(args.AvoidNodes, each.Name)
		}
	}
	return &args
}

// Written returns the arguments in the form that DecodeOwn reads, for json.Marshal. It is safe for concurrent use.
// TightFitArgs has no MarshalJSON, because a struct that embeds the type would inherit it and lose its own fields.
func (a *TightFitArgs) Written() *WrittenArgs {
	written := &WrittenArgs{plainArgs: plainArgs(*a)}
	for _, each := range a.ScarceResources {
		written.ScarceResources = append(written.ScarceResources, scarceResource{each, slices.Contains(a.AvoidNodes, each.Name)})
	}
	return written
}
