// SPDX-License-Identifier: Apache-2.0
// The fields and types of KubeSchedulerConfiguration v1 and of the in-tree plugins' arguments.
// Source: k8s.io/kube-scheduler config/v1 types, releases 1.34 to 1.38.
#pragma once

#include <deque>
#include <string_view>
#include <vector>

#include "document/document.hpp"
#include "document/findings.hpp"
#include "document/schema.hpp"

namespace tightfit {

extern const Type kConfigurationType;
extern const Type kTightFitArgsType;

// The type of the arguments of an in-tree plugin, or of TightFit if they are NodeResourcesFitArgs.
// Null for plugins whose arguments are not known here.
const Type* plugin_args_type(std::string_view plugin);
// All plugins that have arguments.
std::vector<std::string_view> plugins_with_args();

// Plugin arguments with apiVersion kubescheduler.config.k8s.io/__internal. kube-scheduler decodes
// them into its internal types: their fields have Go's names, such as ScoringStrategy, and no
// defaults.

bool is_internal_version(std::string_view api_version);

// Whether missing fields of the arguments get defaults. `args` may be null: then all fields do.
bool has_defaults(const Value* args);

// Converts internal arguments: the result has the field names of v1, and a 0 for each missing
// number. It is kept in `store`. Reports fields whose names are not Go's.
const Value& with_v1_names(const Value& args, const Type& type, const FieldPath& path,
                           std::deque<Value>& store, Findings& findings);

}  // namespace tightfit
