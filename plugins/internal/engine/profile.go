// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	utilfeature "k8s.io/apiserver/pkg/util/feature"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	plfeature "k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/names"

	"tightfit.dev/plugins/fitargs"
	"tightfit.dev/plugins/internal/pluginargs"
	"tightfit.dev/plugins/internal/release"
	"tightfit.dev/plugins/otherpods"
	"tightfit.dev/plugins/tightfit"
)

// NotModelled is the error for a profile that the engine cannot follow.
type NotModelled struct{ Reasons []string }

func (e *NotModelled) Error() string {
	return "not modelled: " + strings.Join(e.Reasons, ", ")
}

// known has the plugins of the default profile that filter or score, by their name and by that of ours that do the
// same.
var known = func() map[string]string {
	all := map[string]string{tightfit.Name: names.NodeResourcesFit, tightfit.ReplicasName: tightfit.ReplicasName}
	for _, name := range []string{
		names.NodeName, names.NodeUnschedulable, names.TaintToleration, names.NodeAffinity, names.NodePorts, names.NodeResourcesFit,
		names.VolumeRestrictions, names.NodeVolumeLimits, names.VolumeBinding, names.VolumeZone, names.DynamicResources,
		names.PodTopologySpread, names.InterPodAffinity, names.NodeResourcesBalancedAllocation, names.ImageLocality, names.NodeDeclaredFeatures,
	} {
		all[name] = name
		if ours := otherpods.InPlaceOf[name]; ours != "" {
			all[ours] = name
		}
	}
	return all
}()

// idle is a default plugin from 1.38 on. It does nothing for a pod without a node, and the engine takes no others.
const idle = "DeferredPodScheduling"

// indifferent are the feature gates that may have any value, of all supported minors. Any other gate that is changed
// leaves the profile to kube-scheduler.
var indifferent = []string{
	// Upstream's own allocator and its filter for attach limits follow these for us.
	"DRAAdminAccess", "DRAConsumableCapacity", "DRADerivedAttributes", "DRADeviceBindingConditions", "DRADeviceCompatibilityGroups",
	"DRADeviceTaints", "DRAFractionalCapacityRange", "DRAListTypeAttributes", "DRAOptionalNodeOperations", "DRAPartitionableDevices",
	"DRAResourceClaimDeviceStatus", "VolumeLimitScaling",
	// We follow these ourselves.
	"DRASchedulerFilterTimeout", "DynamicResourceAllocation",
	// These concern only pods that fall back.
	"DRAExtendedResource", "DRANodeAllocatableResources", "DRAPrioritizedList", "DRAWorkloadResourceClaims",
	"StorageCapacityScoring", "VolumeAttributesClass", "InPlacePodVerticalScalingSchedulerPreemption",
	"CompositePodGroup", "GangScheduling", "GenericWorkload", "TopologyAwareWorkloadScheduling", "PodLevelResourcesFixInitContainerLimits",
	// These concern only the queue and the choice of victims.
	"AsyncPreemption", "PodGroupPreemptionPolicy", "SchedulerPreQueueingHints", "SchedulingQueueHint", "WorkloadAwarePreemption",
}

// changedFeatures are the feature gates that are not as they are by default, and that matter.
func changedFeatures() []string {
	return differingFeatures(plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultFeatureGate),
		plfeature.NewSchedulerFeaturesFromGates(utilfeature.DefaultMutableFeatureGate.DeepCopyAndReset()))
}

func differingFeatures[Features any](now, usual Features) (changed []string) {
	for field := range reflect.TypeFor[Features]().Fields() {
		name := strings.TrimPrefix(field.Name, "Enable")
		if !slices.Contains(indifferent, name) && release.Flag(now, field.Name) != release.Flag(usual, field.Name) {
			changed = append(changed, "feature gate "+name)
		}
	}
	return changed
}

// profileArgs are the arguments of the plugins that have any.
type profileArgs struct {
	fit      *fitargs.Loaded              // for scoring
	filter   *config.NodeResourcesFitArgs // for filtering
	balanced *config.NodeResourcesBalancedAllocationArgs
	nodes    *config.NodeAffinityArgs
	spread   *config.PodTopologySpreadArgs
	pods     *config.InterPodAffinityArgs
	devices  *config.DynamicResourcesArgs
}

// argsOf reads the arguments of an in-tree plugin or of ours in its place.
func argsOf[T runtime.Object](c Config, plugin string) (args T, err error) {
	object := c.Args[plugin]
	if ours := otherpods.InPlaceOf[plugin]; c.Args[ours] != nil {
		object = c.Args[ours]
	}
	if args, err = pluginargs.Decode[T](object, plugin+"Args"); err != nil {
		err = fmt.Errorf("%s: %w", plugin, err)
	}
	return args, err
}

func loadArgs(c Config) (args profileArgs, err error) {
	if args.filter, err = fitargs.Decode(c.Args[names.NodeResourcesFit]); err != nil {
		return args, err
	}
	if args.balanced, err = argsOf[*config.NodeResourcesBalancedAllocationArgs](c, names.NodeResourcesBalancedAllocation); err != nil {
		return args, err
	}
	if args.nodes, err = argsOf[*config.NodeAffinityArgs](c, names.NodeAffinity); err != nil {
		return args, err
	}
	if args.spread, err = argsOf[*config.PodTopologySpreadArgs](c, names.PodTopologySpread); err != nil {
		return args, err
	}
	if args.pods, err = argsOf[*config.InterPodAffinityArgs](c, names.InterPodAffinity); err != nil {
		return args, err
	}
	if args.devices, err = argsOf[*config.DynamicResourcesArgs](c, names.DynamicResources); err != nil {
		return args, err
	}
	scoring := c.Args[names.NodeResourcesFit]
	if has(c.Plugins.Score, tightfit.Name) {
		scoring = c.Args[tightfit.Name]
	}
	args.fit, err = fitargs.Load(scoring)
	return args, err
}

func has(set config.PluginSet, name string) bool {
	return slices.ContainsFunc(set.Enabled, func(plugin config.Plugin) bool { return plugin.Name == name })
}

// unmodelled says what of a profile the engine does not know.
func unmodelled(plugins *config.Plugins) []string {
	reasons := changedFeatures()
	for _, set := range []config.PluginSet{plugins.PreFilter, plugins.Filter, plugins.PreScore, plugins.Score} {
		for _, plugin := range set.Enabled {
			if known[plugin.Name] == "" && plugin.Name != idle && !slices.Contains(reasons, plugin.Name) {
				reasons = append(reasons, plugin.Name)
			}
		}
	}
	for ours, inTree := range known {
		if ours != inTree && has(plugins.Score, ours) && has(plugins.Score, inTree) {
			reasons = append(reasons, inTree+" beside "+ours)
		}
	}
	return reasons
}

func (f *flat) plugins(set config.PluginSet) {
	var all []string
	for _, plugin := range set.Enabled {
		if name := known[plugin.Name]; plugin.Name != idle && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	f.texts(all)
}

func (f *flat) profile(plugins *config.Plugins, args profileArgs) {
	f.plugins(plugins.PreFilter)
	f.plugins(plugins.Filter)
	f.plugins(plugins.PreScore)
	f.plugins(plugins.Score)
	for _, plugin := range plugins.Score.Enabled {
		f.int64(int64(plugin.Weight))
	}
	f.texts(args.filter.IgnoredResources)
	f.texts(args.filter.IgnoredResourceGroups)
	list(f, args.fit.Rules, func(rule *fitargs.Rule) {
		f.text(rule.Requests)
		f.text(rule.Annotation)
		f.text(rule.Namespace)
		f.labelSelector(rule.LabelSelector, nil, nil)
		f.text(rule.OwnerKind)
	})
	list(f, args.balanced.Resources, func(resource *config.ResourceSpec) { f.text(resource.Name) })
	f.nodeAffinity(args.nodes.AddedAffinity)
	f.flag(args.spread.DefaultingType == config.SystemDefaulting)
	f.constraints(args.spread.DefaultConstraints, nil)
	f.int32(args.pods.HardPodAffinityWeight)
	f.flag(args.pods.IgnorePreferredTermsOfExistingPods)
	list(f, args.fit.DeviceClasses, func(class *fitargs.DeviceClass) {
		f.text(class.Name)
		f.text(string(class.Resource))
	})
	f.texts(args.fit.ScarceNodeLabels)
	list(f, args.fit.ReplicaLimits, func(limit *fitargs.ReplicaLimit) {
		f.text(limit.TopologyKey)
		f.int32(limit.MaxPercent)
	})
	f.flag(args.fit.IgnoreAbsentResources)
	f.flag(args.fit.IgnoreUnusableNodes)
	f.flag(args.fit.ProtectReplicas)
	f.texts(args.fit.AvoidNodes)
	f.text(args.fit.DomainKey)
}
