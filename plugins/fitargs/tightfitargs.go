// SPDX-License-Identifier: Apache-2.0

package fitargs

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"
	configv1 "k8s.io/kube-scheduler/config/v1"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/apis/config/validation"
	kjson "sigs.k8s.io/json"

	"tightfit.dev/plugins/internal/capi"
	"tightfit.dev/plugins/internal/release"
)

// The apiVersion and kind of TightFitArgs.
const (
	OwnAPIVersion = "tightfit.dev/v1alpha1"
	OwnKind       = "TightFitArgs"
)

// TightFitArgs are the arguments that only TightFit accepts. Fields of NodeResourcesFitArgs have the same
// meaning here.
type TightFitArgs struct {
	metav1.TypeMeta `json:",inline"`
	// These two have no effect: NodeResourcesFit's filter uses its own arguments.
	IgnoredResources      []string                `json:"ignoredResources,omitempty"`
	IgnoredResourceGroups []string                `json:"ignoredResourceGroups,omitempty"`
	ScoringStrategy       *ScoringStrategy        `json:"scoringStrategy,omitempty"`
	ScarceResources       []configv1.ResourceSpec `json:"scarceResources,omitempty"`
	Rules                 []RuleArgs              `json:"rules,omitempty"`
	DeviceClasses         []DeviceClass           `json:"deviceClasses,omitempty"`
	ScarceNodeLabels      []string                `json:"scarceNodeLabels,omitempty"`
	ReplicaLimits         []ReplicaLimit          `json:"replicaLimits,omitempty"`
	IgnoreAbsentResources bool                    `json:"ignoreAbsentResources,omitempty"`
	IgnoreUnusableNodes   bool                    `json:"ignoreUnusableNodes,omitempty"`
	ProtectReplicas       bool                    `json:"protectReplicas,omitempty"`
	PackDomains           *PackDomains            `json:"packDomains,omitempty"`
	// AvoidNodes names the ScarceResources that have avoidNodes. DecodeOwn reads it from their entries, and Written
	// puts it there. Without that call, json.Marshal leaves it out.
	AvoidNodes []string `json:"-"`
	// Policy names a ready-made policy. dropin.Install replaces it by that policy's settings, and Load refuses it.
	Policy string `json:"policy,omitempty"`
}

// ScoringStrategy is upstream's, with more types and more settings for a resource.
type ScoringStrategy struct {
	Type                     string                                  `json:"type,omitempty"`
	Resources                []ResourceArgs                          `json:"resources,omitempty"`
	RequestedToCapacityRatio *configv1.RequestedToCapacityRatioParam `json:"requestedToCapacityRatio,omitempty"`
}

// ResourceArgs is a scored resource. Without Type or Shape it has the strategy's.
type ResourceArgs struct {
	Name        string                           `json:"name"`
	Weight      int64                            `json:"weight,omitempty"`
	Type        string                           `json:"type,omitempty"`
	Shape       []configv1.UtilizationShapePoint `json:"shape,omitempty"`
	LargestNode *resource.Quantity               `json:"largestNode,omitempty"`
}

// PodChoice selects the pods for a rule. All fields that are set must match.
type PodChoice struct {
	Requests   string `json:"requests,omitempty"`   // a resource, or a pattern that ends in *
	Annotation string `json:"annotation,omitempty"` // the value of StrategyAnnotation
	Namespace  string `json:"namespace,omitempty"`  // or a pattern
	// LabelSelector is that of all Kubernetes objects: an empty one selects every pod.
	LabelSelector *metav1.LabelSelector `json:"labelSelector,omitempty"`
	OwnerKind     string                `json:"ownerKind,omitempty"` // the kind of the pod's controller, such as Job
}

// StrategyAnnotation is the annotation with which a pod chooses a rule.
const StrategyAnnotation = "tightfit.dev/strategy"

// RuleArgs is a strategy for some pods.
type RuleArgs struct {
	PodChoice       `json:",inline"`
	ScoringStrategy *ScoringStrategy `json:"scoringStrategy"`
	// ScarceResources, if not nil, take the place of those of TightFitArgs for these pods.
	ScarceResources *[]configv1.ResourceSpec `json:"scarceResources,omitempty"`
}

// IsOwn reports whether raw arguments are TightFitArgs, by their kind or by the field policy.
func IsOwn(text []byte) bool {
	var identity struct {
		metav1.TypeMeta
		Policy any `json:"policy"`
	}
	return kjson.UnmarshalCaseSensitivePreserveInts(text, &identity) == nil &&
		(identity.Kind == OwnKind || strings.HasPrefix(identity.APIVersion, "tightfit.dev/") || identity.Policy != nil)
}

// DecodeOwn reads TightFitArgs, strictly.
func DecodeOwn(text []byte) (*TightFitArgs, error) {
	var written WrittenArgs
	strict, err := kjson.UnmarshalStrict(text, &written)
	args := written.typed()
	if err == nil {
		err = errors.Join(strict...)
	}
	if err == nil && (args.APIVersion != OwnAPIVersion || args.Kind != OwnKind) {
		err = fmt.Errorf("expected %s %s, found %s %s", OwnAPIVersion, OwnKind, args.APIVersion, args.Kind)
	}
	return args, err
}

// Validate returns all errors in the arguments; path is their position. The library decides which values are
// allowed.
func (a *TightFitArgs) Validate(path *field.Path) error {
	_, problems := a.strategies(path)
	return problems.ToAggregate()
}

// defaultScarceWeight is as much as the resources of a strategy usually weigh together.
const defaultScarceWeight = 3

var ownStrategies = map[string]capi.Strategy{
	"LeastAllocated":           capi.LeastAllocated,
	"MostAllocated":            capi.MostAllocated,
	"RequestedToCapacityRatio": capi.RequestedToCapacityRatio,
	"BestFit":                  capi.BestFit,
	"Pairing":                  capi.Pairing,
}

// strategies are the resources of each rule, then those of scoringStrategy.
func (a *TightFitArgs) strategies(path *field.Path) ([][]capi.ScoredResource, field.ErrorList) {
	problems := append(a.ignoredProblems(path), deviceClassProblems(a.DeviceClasses, path.Child("deviceClasses"))...)
	problems = append(problems, nodeLabelProblems(a.ScarceNodeLabels, path.Child("scarceNodeLabels"))...)
	problems = append(problems, replicaLimitProblems(a.ReplicaLimits, path.Child("replicaLimits"))...)
	problems = append(problems, a.replicaRuleProblems(path)...)
	problems = append(problems, a.PackDomains.problems(path.Child("packDomains"))...)
	readScarce := func(listed []configv1.ResourceSpec, owner *field.Path) []capi.ScoredResource {
		scarce := make([]capi.ScoredResource, len(listed))
		for i, r := range listed {
			scarce[i] = capi.ScoredResource{Strategy: capi.Scarce,
				Resource: capi.Resource{Name: r.Name, Weight: cmp.Or(r.Weight, defaultScarceWeight)}}
			problems = append(problems, valueProblems(scarce[i], owner.Child("scarceResources").Index(i))...)
		}
		return scarce
	}
	common := readScarce(a.ScarceResources, path)
	var all [][]capi.ScoredResource
	add := func(strategy *ScoringStrategy, scarce []capi.ScoredResource, at *field.Path) {
		resources, found := strategy.resources(at)
		all, problems = append(all, append(resources, scarce...)), append(problems, found...)
	}
	for i, rule := range a.Rules {
		at := path.Child("rules").Index(i)
		if rule.PodChoice == (PodChoice{}) {
			problems = append(problems, field.Required(at, "must say which pods it applies to, by requests, annotation, namespace, labelSelector or ownerKind"))
		}
		if _, err := metav1.LabelSelectorAsSelector(rule.LabelSelector); err != nil {
			problems = append(problems, field.Invalid(at.Child("labelSelector"), field.OmitValueType{}, err.Error()))
		}
		scarce := common
		if rule.ScarceResources != nil {
			scarce = readScarce(*rule.ScarceResources, at)
		}
		if rule.ScoringStrategy == nil {
			problems = append(problems, field.Required(at.Child("scoringStrategy"), ""))
			continue
		}
		add(rule.ScoringStrategy, scarce, at.Child("scoringStrategy"))
	}
	own := a.ScoringStrategy
	if own == nil {
		own = &ScoringStrategy{Type: "LeastAllocated"}
	}
	add(own, common, path.Child("scoringStrategy"))
	return all, problems
}

// ignoredProblems are upstream's for the two fields of the filter.
func (a *TightFitArgs) ignoredProblems(path *field.Path) (problems field.ErrorList) {
	err := validation.ValidateNodeResourcesFitArgs(path, &config.NodeResourcesFitArgs{IgnoredResources: a.IgnoredResources,
		IgnoredResourceGroups: a.IgnoredResourceGroups, ScoringStrategy: &config.ScoringStrategy{Type: config.LeastAllocated}})
	if all, ok := err.(utilerrors.Aggregate); ok {
		for _, each := range all.Errors() {
			if problem := (*field.Error)(nil); errors.As(each, &problem) {
				problems = append(problems, problem)
			}
		}
	}
	return problems
}

func (s *ScoringStrategy) resources(path *field.Path) (resources []capi.ScoredResource, problems field.ErrorList) {
	var common []capi.ShapePoint
	if s.RequestedToCapacityRatio != nil {
		at := path.Child("requestedToCapacityRatio")
		common = shapeOf(s.RequestedToCapacityRatio.Shape)
		if _, known := ownStrategies[s.Type]; known && s.Type != "RequestedToCapacityRatio" {
			problems = append(problems, field.Forbidden(at, "only allowed with type RequestedToCapacityRatio"))
		} else {
			ratio := capi.ScoredResource{Strategy: capi.RequestedToCapacityRatio, Shape: common, Resource: capi.Resource{Name: "cpu", Weight: 1}}
			problems = append(problems, valueProblems(ratio, at)...)
		}
	}
	if _, known := ownStrategies[s.Type]; !known {
		problems = append(problems, unknownType(path, s.Type))
	}
	listed := s.Resources
	if len(listed) == 0 {
		listed = []ResourceArgs{{Name: "cpu"}, {Name: "memory"}}
	}
	for i, r := range listed {
		at := path.Child("resources").Index(i)
		strategy, known := ownStrategies[cmp.Or(r.Type, s.Type)]
		if !known {
			if r.Type != "" {
				problems = append(problems, unknownType(at, r.Type))
			}
			continue
		}
		scored := capi.ScoredResource{Strategy: strategy, Shape: shapeOf(r.Shape),
			Resource: capi.Resource{Name: r.Name, Weight: cmp.Or(r.Weight, 1)}}
		if r.Shape == nil && strategy == capi.RequestedToCapacityRatio {
			scored.Shape = common
		}
		if r.LargestNode != nil {
			scored.LargestNode = amount(r.LargestNode, r.Name)
			if scored.LargestNode == 0 && strategy == capi.BestFit {
				problems = append(problems, field.Invalid(at.Child("largestNode"), field.OmitValueType{}, "must be more than 0; leave it out to use the cluster's largest node"))
			}
		}
		resources = append(resources, scored)
		found := valueProblems(scored, at)
		if r.Shape == nil && common != nil { // the shape is the strategy's, which is checked above
			found = slices.DeleteFunc(found, func(problem *field.Error) bool {
				return strings.HasPrefix(problem.Field, at.Child("shape").String())
			})
		}
		problems = append(problems, found...)
	}
	return resources, problems
}

// amount is a quantity in the unit of its resource, or the largest number if it does not fit: Value and
// MilliValue would return 0 then.
func amount(quantity *resource.Quantity, name string) int64 {
	value, most := quantity.Value, int64(math.MaxInt64)
	if name == string(v1.ResourceCPU) {
		value, most = quantity.MilliValue, math.MaxInt64/1000
	}
	if quantity.CmpInt64(most) > 0 {
		return math.MaxInt64
	}
	return value()
}

func unknownType(path *field.Path, got string) *field.Error {
	return field.NotSupported(path.Child("type"), got,
		[]string{"LeastAllocated", "MostAllocated", "RequestedToCapacityRatio", "BestFit", "Pairing"})
}

func shapeOf(points []configv1.UtilizationShapePoint) []capi.ShapePoint {
	var shape []capi.ShapePoint
	for _, point := range points {
		shape = append(shape, capi.ShapePoint{Utilization: point.Utilization, Score: point.Score})
	}
	return shape
}

// outOfRange matches the beginning of the library's message if a value of a resource is out of range.
var outOfRange = regexp.MustCompile(`^resources\[(\d+)\]\.([^:]+): (.*)$`)

// valueProblems asks the library whether it accepts the resource.
func valueProblems(resource capi.ScoredResource, path *field.Path) field.ErrorList {
	policy, err := capi.NewMixedPolicy(0, []capi.ScoredResource{resource})
	if err == nil {
		policy.Close()
		return nil
	}
	place, message := path, err.Error()
	if parts := outOfRange.FindStringSubmatch(message); parts != nil {
		place, message = path.Child(parts[2]), parts[3]
	}
	return field.ErrorList{field.Invalid(place, field.OmitValueType{}, message)}
}

// loadOwn makes policies of TightFitArgs.
func loadOwn(text []byte) (*Loaded, error) {
	args, err := DecodeOwn(text)
	if err != nil {
		return nil, fmt.Errorf("arguments: %w", err)
	}
	return loadTyped(args)
}

func loadTyped(args *TightFitArgs) (*Loaded, error) {
	if args.Policy != "" {
		return nil, fmt.Errorf("policy: %q was not expanded: check the name, and call dropin.Install or scheduler.NewCommand in main", args.Policy)
	}
	strategies, problems := args.strategies(nil)
	if len(problems) > 0 {
		return nil, problems.ToAggregate()
	}
	loaded := &Loaded{DeviceClasses: args.DeviceClasses, ScarceNodeLabels: args.ScarceNodeLabels,
		ReplicaLimits: args.ReplicaLimits, IgnoreAbsentResources: args.IgnoreAbsentResources,
		IgnoreUnusableNodes: args.IgnoreUnusableNodes, ProtectReplicas: args.ProtectReplicas, AvoidNodes: args.AvoidNodes,
		DomainKey: cmp.Or(args.PackDomains, &PackDomains{}).TopologyKey}
	for i, resources := range strategies {
		strategy, err := ownStrategy(resources)
		if err != nil {
			loaded.Close()
			return nil, err
		}
		strategy.DependsOnCluster = args.IgnoreAbsentResources && !strategy.Upstreams ||
			slices.ContainsFunc(resources, func(r capi.ScoredResource) bool { return r.Strategy == capi.BestFit && r.LargestNode == 0 })
		if i < len(args.Rules) {
			loaded.Rules = append(loaded.Rules, Rule{args.Rules[i].PodChoice, *strategy})
		} else {
			loaded.Strategy = *strategy
		}
	}
	return loaded, nil
}

// ownStrategy makes the policy of valid resources.
func ownStrategy(resources []capi.ScoredResource) (*Strategy, error) {
	linked, err := release.Linked()
	if err != nil {
		return nil, err
	}
	strategy := &Strategy{scored: resources}
	if strategy.Policy, err = capi.NewMixedPolicy(linked, resources); err != nil {
		return nil, err
	}
	for _, r := range resources {
		scarce := r.Strategy == capi.Scarce
		strategy.Resources = append(strategy.Resources, Resource{Name: v1.ResourceName(r.Name), Pattern: strings.HasSuffix(r.Name, "*"),
			Scarce: scarce, Unrequested: scarce || r.Strategy == capi.BestFit || r.Strategy == capi.Pairing})
	}
	if strategy.Policy.ResourceCount() > len(resources) { // what Pairing compares devices with
		strategy.Resources = append(strategy.Resources, Resource{Name: v1.ResourceCPU}, Resource{Name: v1.ResourceMemory})
	}
	strategy.Args, strategy.Upstreams = upstreamArgs(resources)
	if !strategy.Upstreams {
		strategy.Args, err = decode(nil)
	}
	return strategy, err
}

// upstreamArgs are the arguments with which NodeResourcesFit gives the same scores, if there are any.
func upstreamArgs(resources []capi.ScoredResource) (*config.NodeResourcesFitArgs, bool) {
	first := resources[0]
	scoring := &config.ScoringStrategy{}
	for name, strategy := range strategies {
		if strategy == first.Strategy {
			scoring.Type = name
		}
	}
	for _, r := range resources {
		if scoring.Type == "" || r.Strategy != first.Strategy || !slices.Equal(r.Shape, first.Shape) || strings.HasSuffix(r.Name, "*") {
			return nil, false
		}
		scoring.Resources = append(scoring.Resources, config.ResourceSpec{Name: r.Name, Weight: r.Weight})
	}
	if len(first.Shape) > 0 {
		scoring.RequestedToCapacityRatio = &config.RequestedToCapacityRatioParam{}
		for _, point := range first.Shape {
			scoring.RequestedToCapacityRatio.Shape = append(scoring.RequestedToCapacityRatio.Shape,
				config.UtilizationShapePoint{Utilization: point.Utilization, Score: point.Score})
		}
	}
	return &config.NodeResourcesFitArgs{ScoringStrategy: scoring}, true
}

// Matches reports whether a resource has the name or, if the name ends in *, begins with the part before it.
func Matches(name, resource string) bool {
	prefix, pattern := strings.CutSuffix(name, "*")
	return name == resource || pattern && strings.HasPrefix(resource, prefix)
}

// OwnerKind returns the kind of the pod's controller, or "" if it has none. It is safe for concurrent use.
func OwnerKind(pod *v1.Pod) string {
	if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
		return owner.Kind
	}
	return ""
}

// IsFor reports whether a rule applies to a pod with these requests. An invalid selector applies to no pod.
func (c PodChoice) IsFor(pod *v1.Pod, requests v1.ResourceList) bool {
	if c.Annotation != "" && pod.Annotations[StrategyAnnotation] != c.Annotation ||
		c.Namespace != "" && !Matches(c.Namespace, pod.Namespace) {
		return false
	}
	if c.OwnerKind != "" && OwnerKind(pod) != c.OwnerKind {
		return false
	}
	if c.LabelSelector != nil {
		selector, err := metav1.LabelSelectorAsSelector(c.LabelSelector)
		if err != nil || !selector.Matches(labels.Set(pod.Labels)) {
			return false
		}
	}
	for name, amount := range requests {
		if c.Requests != "" && amount.Sign() > 0 && Matches(c.Requests, string(name)) {
			return true
		}
	}
	return c.Requests == ""
}
