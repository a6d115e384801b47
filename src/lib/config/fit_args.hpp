// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/profile.hpp"
#include "core/policy.hpp"
#include "core/semantics.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"

namespace tightfit {

// Makes the policy of NodeResourcesFitArgs, with kube-scheduler's defaults. `args` has been checked
// against the schema; null means all defaults. Arguments of a disabled plugin are not validated; an
// invalid shape in them is ignored.
Policy read_fit_args(const Value* args, const Findings& findings);

// Reports what the plugin's constructor would refuse, at Stage::kPluginInit.
// Source: ValidateNodeResourcesFitArgs, releases 1.34 to 1.38.
void validate_fit_args(const Value& args, const FieldPath& path, Semantics semantics,
                       Findings& findings);

// The same for ignoredResources and ignoredResourceGroups only.
void validate_ignored(const Value& args, const FieldPath& path, Findings& findings);

// The points in the field `shape` of `owner`, which may be null.
std::vector<UtilizationShapePoint> read_shape(const Value* owner, const Findings& findings);

// Validates the field `shape` of `owner`, and reports at `stage`.
void validate_shape(const Value& owner, const FieldPath& path, Stage stage, Findings& findings);

inline constexpr std::string_view kTightFitArgsKind = "TightFitArgs";
inline constexpr std::string_view kTightFitGroupVersion = "tightfit.dev/v1alpha1";

// Whether TightFit's arguments are TightFitArgs, by their kind, and not NodeResourcesFitArgs.
bool is_tightfit_args(const Value& args);

// Whether the arguments are TightFitArgs that set ignoreAbsentResources.
bool ignores_absent_resources(const Value& args, const Findings& findings);

// What TightFit scores by.
struct TightFitScoring {
  Policy policy;
  std::vector<schedule::FitRule> rules;
  std::vector<schedule::DeviceClassResource> device_classes;
  std::vector<std::string> scarce_node_labels;
  std::vector<ReplicaLimit> replica_limits;
  bool ignores_absent = false;
  bool ignores_unusable = false;
  bool protects_replicas = false;
  std::string domain_key;
  std::vector<std::string> avoided_resources;
};

// `args` must be TightFitArgs without findings.
TightFitScoring read_tightfit_args(const Value& args, Semantics semantics,
                                   const Findings& findings);

// Reports what the plugin would refuse, at Stage::kPluginInit. `args` are TightFitArgs or
// NodeResourcesFitArgs, checked against the schema.
void validate_scoring_args(const Value& args, const FieldPath& path, Semantics semantics,
                           Findings& findings);

}  // namespace tightfit
