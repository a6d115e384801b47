// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "document/findings.hpp"
#include "hpa/controller_config.hpp"
#include "hpa/input/cluster_reader.hpp"
#include "hpa/input/sync_view.hpp"

// Settings of an autoscaler that are valid but do not work as they seem to. What applies to many
// good autoscalers is a note.

namespace tightfit::hpa::rules {

inline constexpr auto kWarning = Severity::kWarning;
inline constexpr auto kNote = Severity::kNote;

inline constexpr Rule kUnreachableMinimum{"unreachable-minimum", kWarning,
                                          "The count never comes down to minReplicas"};
inline constexpr Rule kToleranceOverStep{"tolerance-over-step", kNote,
                                         "The tolerance is larger than one replica"};
inline constexpr Rule kMissingRequest{
    "missing-request", kWarning, "A pod lacks the request or limit that utilization refers to"};
inline constexpr Rule kContainerNotFound{"container-not-found", kWarning,
                                         "A metric names a container that a pod does not have"};
inline constexpr Rule kStuckAtZero{"stuck-at-zero", kWarning,
                                   "No policy lets the count leave zero"};
inline constexpr Rule kTargetTypeDisagrees{
    "target-type-disagrees", kWarning, "target.type names another field than the one that counts"};
inline constexpr Rule kLimitBeyondNode{"limit-beyond-node", kWarning,
                                       "No pod can reach the target"};
inline constexpr Rule kAverageDuringSurge{"average-during-surge", kNote,
                                          "A value is divided by the pods of a rollout, too"};
inline constexpr Rule kMaxBelowCurrent{"max-below-current", kWarning,
                                       "The next sync scales down to maxReplicas"};
inline constexpr Rule kTargetNotFound{"target-not-found", kWarning,
                                      "The object in scaleTargetRef does not exist"};
inline constexpr Rule kSharedTarget{"shared-target", kWarning,
                                    "Two autoscalers select the same pods: neither scales"};
inline constexpr Rule kTargetNotScalable{
    "target-not-scalable", kWarning,
    "scaleTargetRef names an API group or kind that cannot be scaled"};
inline constexpr Rule kOverlappingSelector{"overlapping-selector", kWarning,
                                           "The target's selector matches pods of other workloads"};
inline constexpr Rule kNotScaling{"not-scaling", kWarning,
                                  "The autoscaler's status says that it cannot scale"};
inline constexpr Rule kReplicasInManifest{"replicas-in-manifest", kWarning,
                                          "Applying the target's manifest undoes the scaling"};

inline constexpr const Rule* kAll[] = {
    &kUnreachableMinimum,  &kToleranceOverStep,   &kMissingRequest,    &kContainerNotFound,
    &kStuckAtZero,         &kTargetTypeDisagrees, &kLimitBeyondNode,   &kAverageDuringSurge,
    &kMaxBelowCurrent,     &kTargetNotFound,      &kSharedTarget,      &kTargetNotScalable,
    &kOverlappingSelector, &kNotScaling,          &kReplicasInManifest};

}  // namespace tightfit::hpa::rules

namespace tightfit::hpa {

// Findings by autoscaler in the order of the cluster, then by rule. Rules that need a target, pods,
// samples or nodes are skipped if the input does not have them. `basis` overrides that of the
// autoscalers.
std::vector<Finding> lint(const Cluster& cluster, const ControllerConfig& config,
                          std::optional<UtilizationBasis> basis = {});

}  // namespace tightfit::hpa
