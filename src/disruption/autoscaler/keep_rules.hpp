// SPDX-License-Identifier: Apache-2.0
// The rules by which node autoscalers keep a node. docs/node-removal.md describes them.
#pragma once

#include <string_view>

namespace tightfit {

// Rules are compared by their addresses, because two of them can have one name.
struct KeepRule {
  std::string_view name;
  bool rests_on_flags = false;  // Other flags of the autoscaler can lift it.
  bool ends_with_time = false;
  bool yields_to_drift = false;         // Karpenter replaces a drifted node in spite of it.
  bool yields_to_grace_period = false;  // The same holds with a terminationGracePeriod.
};

namespace keep {

// Both autoscalers have these rules.
inline constexpr KeepRule kNotAutoscaled{"NotAutoscaled"};
inline constexpr KeepRule kNoPlaceToMovePods{"NoPlaceToMovePods"};
inline constexpr KeepRule kNotEnoughPdb{.name = "NotEnoughPdb", .yields_to_grace_period = true};
inline constexpr KeepRule kMultiplePdbs{.name = "MultiplePdbs", .yields_to_grace_period = true};

// These are cluster-autoscaler's rules.
inline constexpr KeepRule kClusterUnhealthy{.name = "ClusterUnhealthy", .rests_on_flags = true};
inline constexpr KeepRule kScaleDownDisabled{"ScaleDownDisabled"};
inline constexpr KeepRule kScaleDownDisabledAnnotation{"ScaleDownDisabledAnnotation"};
inline constexpr KeepRule kScaleDownUnreadyDisabled{"ScaleDownUnreadyDisabled"};
inline constexpr KeepRule kNodeGroupMinSizeReached{"NodeGroupMinSizeReached"};
inline constexpr KeepRule kNotUnderutilized{.name = "NotUnderutilized", .rests_on_flags = true};
inline constexpr KeepRule kControllerNotFound{"ControllerNotFound"};
inline constexpr KeepRule kMinReplicasReached{"MinReplicasReached"};
inline constexpr KeepRule kNotReplicated{"NotReplicated"};
inline constexpr KeepRule kCustomController{.name = "NotReplicated", .rests_on_flags = true};
inline constexpr KeepRule kUnmovableKubeSystemPod{
    .name = "UnmovableKubeSystemPod", .rests_on_flags = true, .ends_with_time = true};
inline constexpr KeepRule kLocalStorageRequested{.name = "LocalStorageRequested",
                                                 .rests_on_flags = true};
inline constexpr KeepRule kNotSafeToEvictAnnotation{"NotSafeToEvictAnnotation"};
inline constexpr KeepRule kOnCompletion{"OnCompletion"};
inline constexpr KeepRule kNotUnneededOtherReason{"NotUnneededOtherReason"};

// These are Karpenter's rules.
inline constexpr KeepRule kNotInitialized{"NotInitialized"};
inline constexpr KeepRule kDoNotDisruptNode{"DoNotDisrupt"};
inline constexpr KeepRule kDoNotDisruptPod{.name = "DoNotDisrupt", .yields_to_grace_period = true};
inline constexpr KeepRule kNodePoolNotFound{"NodePoolNotFound"};
inline constexpr KeepRule kNodePoolNotReady{"NodePoolNotReady"};
inline constexpr KeepRule kStaticNodePool{"StaticNodePool"};
inline constexpr KeepRule kConsolidationDisabled{.name = "ConsolidationDisabled",
                                                 .yields_to_drift = true};
inline constexpr KeepRule kConsolidationPolicy{.name = "ConsolidationPolicy",
                                               .yields_to_drift = true};
inline constexpr KeepRule kConsolidateAfter{.name = "ConsolidateAfter", .yields_to_drift = true};
inline constexpr KeepRule kNodePoolBudget{.name = "NodePoolBudget", .yields_to_drift = true};
inline constexpr KeepRule kMissingLabel{.name = "MissingLabel", .yields_to_drift = true};
inline constexpr KeepRule kResourceClaim{.name = "ResourceClaim", .rests_on_flags = true};
inline constexpr KeepRule kPreference{.name = "Preference", .rests_on_flags = true};
inline constexpr KeepRule kSpotToSpotConsolidation{"SpotToSpotConsolidation"};

}  // namespace keep

}  // namespace tightfit
