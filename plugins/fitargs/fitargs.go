// SPDX-License-Identifier: Apache-2.0

// Package fitargs converts plugin arguments from the scheduler to the in-tree plugin's arguments and the
// library's policy. Reading, defaults and validation are upstream's, except for TightFitArgs.
package fitargs

import (
	"bytes"
	"cmp"
	"fmt"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/scheme"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/pluginargs"
	"tightfit.dev/plugins/internal/release"
)

var kind = configv1.SchemeGroupVersion.WithKind("NodeResourcesFitArgs")

// Policy is a strategy in the library's form. JSON() ([]byte, error) returns it as arguments, and Close() error frees it.
// To score with a configuration, use package tightfit.dev/plugins/scoring.
type Policy = capi.Policy

// Loaded is the content of one set of arguments.
type Loaded struct {
	Strategy        // for pods that match no rule
	Rules    []Rule // the first one that matches a pod counts
	// DeviceClasses count as resources, for all strategies and rules.
	DeviceClasses []DeviceClass
	// ScarceNodeLabels are keys of labels. Scores are lower on the nodes that pods require by them.
	ScarceNodeLabels []string
	// ReplicaLimits keep the replicas of a workload apart. The first one counts most.
	ReplicaLimits []ReplicaLimit
	// IgnoreAbsentResources means that a resource which no node has does not count.
	IgnoreAbsentResources bool
	// IgnoreUnusableNodes means that only the nodes which a pod's tolerations and node affinity allow count as the largest.
	IgnoreUnusableNodes bool
	// ProtectReplicas turns the replica rule on.
	ProtectReplicas bool
	// DomainKey is the topologyKey of packDomains, or empty.
	DomainKey string
	// AvoidNodes names scarce resources. A pod that does not request one avoids the nodes that have it.
	AvoidNodes []string
	// PolicyJSON is Policy as text: equal for equal policies. It is nil when Policy is.
	PolicyJSON []byte
}

// Strategy is a way of scoring.
type Strategy struct {
	// Args are NodeResourcesFit's own, defaulted and valid.
	Args *config.NodeResourcesFitArgs
	// Upstreams means that NodeResourcesFit gives the same scores with Args. Otherwise Args are the defaults.
	Upstreams bool
	// Policy scores by the arguments; the caller closes it. It is nil if Args list no resource, which is
	// possible only for a typed object, because of the defaults.
	Policy *Policy
	// Resources are those that Policy uses, in its order.
	Resources []Resource
	// DependsOnCluster means that the scores can depend on what the largest nodes of the cluster have.
	DependsOnCluster bool

	scored []capi.ScoredResource // of TightFitArgs
}

// Resource is a resource that a policy uses.
type Resource struct {
	Name    v1.ResourceName
	Pattern bool // Name ends in * and stands for all matching scalar resources without a longer matching name here
	Scarce  bool // names of scarce resources compete among themselves
	// Unrequested means that it changes the scores of pods that do not request it, even if it is an extended resource.
	Unrequested bool
}

// Rule is a strategy for some pods.
type Rule struct {
	PodChoice
	Strategy
}

// Load reads the arguments of one plugin as Decode does, or TightFitArgs, typed or raw, and validates them. Errors are
// NodeResourcesFit's own; package preflight finds their places in a file.
func Load(object runtime.Object) (*Loaded, error) {
	loaded, err := loadStrategies(object)
	if err != nil || loaded.Policy == nil {
		return loaded, err
	}
	if loaded.PolicyJSON, err = loaded.Policy.JSON(); err != nil {
		loaded.Close()
		return nil, err
	}
	return loaded, nil
}

func loadStrategies(object runtime.Object) (*Loaded, error) {
	if typed, ok := object.(*TightFitArgs); ok {
		return loadTyped(cmp.Or(typed.DeepCopy(), &TightFitArgs{}))
	}
	if raw, ok := object.(*runtime.Unknown); ok && IsOwn(raw.Raw) {
		return loadOwn(raw.Raw)
	}
	args, err := Decode(object)
	if err != nil {
		return nil, fmt.Errorf("arguments: %w", err)
	}
	if err := pluginargs.ValidateFit(nil, args); err != nil {
		return nil, err
	}
	loaded := &Loaded{Strategy: Strategy{Args: args, Upstreams: true}}
	if len(args.ScoringStrategy.Resources) == 0 {
		return loaded, nil
	}
	if loaded.Policy, err = newPolicy(args.ScoringStrategy); err != nil {
		return nil, fmt.Errorf("arguments that NodeResourcesFit accepts but the tightfit library refuses: %w", err)
	}
	for _, r := range args.ScoringStrategy.Resources {
		loaded.Resources = append(loaded.Resources, Resource{Name: v1.ResourceName(r.Name)})
	}
	return loaded, nil
}

// Close frees the library's objects.
func (l *Loaded) Close() {
	for _, rule := range l.Rules {
		rule.Policy.Close()
	}
	if l.Policy != nil {
		l.Policy.Close()
	}
}

// Decode reads the arguments of one plugin, strictly and with defaults, but does not validate them: nil (all
// defaults), *runtime.Unknown (raw JSON), or NodeResourcesFitArgs of either version.
func Decode(object runtime.Object) (*config.NodeResourcesFitArgs, error) {
	switch typed := object.(type) {
	case nil:
		return decode(nil)
	case *runtime.Unknown:
		if typed.ContentType != "" && typed.ContentType != runtime.ContentTypeJSON {
			return nil, fmt.Errorf("expected JSON, found content type %q", typed.ContentType)
		}
		if bytes.Equal(bytes.TrimSpace(typed.Raw), []byte("null")) {
			return decode(nil)
		}
		return decode(typed.Raw)
	case *configv1.NodeResourcesFitArgs:
		defaulted := typed.DeepCopy()
		scheme.Scheme.Default(defaulted)
		args := &config.NodeResourcesFitArgs{}
		return args, scheme.Scheme.Convert(defaulted, args, nil)
	case *config.NodeResourcesFitArgs:
		args := typed.DeepCopy()
		args.TypeMeta = metav1.TypeMeta{}
		return args, nil
	}
	return nil, fmt.Errorf("expected NodeResourcesFitArgs, found %T", object)
}

// decode reads a text as the scheduler reads the arguments of its in-tree plugins.
func decode(text []byte) (*config.NodeResourcesFitArgs, error) {
	object, found, err := scheme.Codecs.UniversalDecoder().Decode(text, &kind, nil)
	if err != nil {
		return nil, err
	}
	args, ok := object.(*config.NodeResourcesFitArgs)
	if !ok {
		return nil, fmt.Errorf("expected kind %s, found %s", kind.Kind, found.Kind)
	}
	return args, nil
}

var strategies = map[config.ScoringStrategyType]capi.Strategy{
	config.LeastAllocated:           capi.LeastAllocated,
	config.MostAllocated:            capi.MostAllocated,
	config.RequestedToCapacityRatio: capi.RequestedToCapacityRatio,
}

func newPolicy(scoring *config.ScoringStrategy) (*capi.Policy, error) {
	linked, err := release.Linked()
	if err != nil {
		return nil, err
	}
	strategy, ok := strategies[scoring.Type]
	if !ok {
		return nil, fmt.Errorf("there is no strategy %q", scoring.Type)
	}
	var resources []capi.Resource
	for _, r := range scoring.Resources {
		resources = append(resources, capi.Resource{Name: r.Name, Weight: r.Weight})
	}
	var shape []capi.ShapePoint
	if strategy == capi.RequestedToCapacityRatio {
		for _, point := range scoring.RequestedToCapacityRatio.Shape {
			shape = append(shape, capi.ShapePoint{Utilization: point.Utilization, Score: point.Score})
		}
	}
	return capi.NewPolicy(linked, strategy, resources, shape)
}
