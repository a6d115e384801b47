// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/names.hpp"
#include "config/config_schema.hpp"
#include "config/fit_args.hpp"
#include "config/validation.hpp"
#include "document/findings.hpp"
#include "document/scalar_parsers.hpp"

namespace tightfit {

namespace {

void validate_default_preemption(const Value& args, const FieldPath& path, Findings& findings) {
  FieldReporter reporter(&args, path, findings);
  constexpr std::string_view kPercentage = "minCandidateNodesPercentage";
  constexpr std::string_view kAbsolute = "minCandidateNodesAbsolute";
  const auto percentage = reporter.check_range(kPercentage, 10, 0, 100);
  const auto absolute = reporter.check_range(kAbsolute, 100, 0);
  if (percentage == 0 && absolute == 0) {
    reporter.report(kPercentage, Kind::kInvalid,
                    "must not be 0 together with minCandidateNodesAbsolute");
    reporter.report(kAbsolute, Kind::kInvalid,
                    "must not be 0 together with minCandidateNodesPercentage");
  }
}

void validate_inter_pod_affinity(const Value& args, const FieldPath& path, Findings& findings) {
  FieldReporter(&args, path, findings).check_range("hardPodAffinityWeight", 1, 0, 100);
}

void validate_balanced(const Value& args, const FieldPath& path, Findings& findings) {
  const FieldPath list = path.child("resources");
  const auto& resources = list_field(&args, "resources", findings);
  std::set<std::string_view> seen;
  for (std::size_t i = 0; i < resources.size(); ++i) {
    const FieldPath entry = list.index(i);
    FieldReporter reporter(resources[i], entry, findings);
    const auto name = string_field(resources[i], "name", "", findings);
    if (name && !seen.insert(*name).second) {
      reporter.report("name", Kind::kDuplicate, "must be unique, got " + quoted(*name) + " again");
    }
    const auto weight = int_field(resources[i], "weight", 0, findings);
    if (weight && *weight != 1 && (*weight != 0 || !has_defaults(&args))) {
      reporter.report("weight", Kind::kInvalid, "must be 1, got " + std::to_string(*weight));
    }
  }
}

void validate_spread_constraint(const Value& constraint, const FieldPath& path,
                                Findings& findings) {
  FieldReporter reporter(&constraint, path, findings);
  reporter.check_range("maxSkew", 0, 1);
  if (const auto key = string_field(&constraint, "topologyKey", "", findings)) {
    const std::string problem = key->empty() ? std::string() : qualified_name_problem(*key);
    if (key->empty()) reporter.report("topologyKey", Kind::kRequired, "must not be empty");
    if (!problem.empty()) {
      reporter.report("topologyKey", Kind::kInvalid, problem + ", got " + quoted(*key));
    }
  }
  if (const auto action = string_field(&constraint, "whenUnsatisfiable", "", findings)) {
    if (action->empty()) {
      reporter.report("whenUnsatisfiable", Kind::kRequired, "must not be empty");
    } else if (*action != "DoNotSchedule" && *action != "ScheduleAnyway") {
      reporter.report("whenUnsatisfiable", Kind::kNotSupported,
                      "must be DoNotSchedule or ScheduleAnyway, got " + quoted(*action));
    }
  }
  if (constraint.find("labelSelector") != nullptr) {
    reporter.report("labelSelector", Kind::kForbidden,
                    "not allowed: the selector is made for each pod");
  }
}

void validate_pod_topology_spread(const Value& args, const FieldPath& path, Findings& findings) {
  const FieldPath list = path.child("defaultConstraints");
  const auto& constraints = list_field(&args, "defaultConstraints", findings);
  if (const auto type = string_field(&args, "defaultingType", "", findings)) {
    FieldReporter reporter(&args, path, findings);
    const bool known = type->empty() ? has_defaults(&args) : *type == "System" || *type == "List";
    if (!known) {
      reporter.report("defaultingType", Kind::kNotSupported,
                      "must be System or List, got " + quoted(*type));
    } else if (*type != "List" && !constraints.empty()) {
      reporter.report("defaultingType", Kind::kInvalid,
                      "must be List if defaultConstraints are set");
    }
  }
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (std::size_t i = 0; i < constraints.size(); ++i) {
    const FieldPath at = list.index(i);
    validate_spread_constraint(*constraints[i], at, findings);
    const auto key = string_field(constraints[i], "topologyKey", "", findings);
    const auto action = string_field(constraints[i], "whenUnsatisfiable", "", findings);
    if (key && action && !seen.emplace(*key, *action).second) {
      findings.add(constraints[i]->offset, at, Stage::kValidation, Kind::kDuplicate,
                   "topologyKey and whenUnsatisfiable are those of an earlier constraint");
    }
  }
}

// Storage capacity is scored from 1.37 on. Before, its feature gate is off and a shape is
// forbidden.
void validate_volume_binding(const Value& args, const FieldPath& path, Semantics semantics,
                             Findings& findings) {
  FieldReporter reporter(&args, path, findings);
  reporter.check_range("bindTimeoutSeconds", 600, 0);
  if (semantics < Semantics::k137) {
    if (field(&args, "shape", findings) == nullptr) return;
    reporter.report("shape", Kind::kInvalid,
                    "needs the feature gate StorageCapacityScoring, which is off");
  } else if (!list_field(&args, "shape", findings).empty() || !has_defaults(&args)) {
    validate_shape(args, path.child("shape"), Stage::kValidation, findings);
  }
}

void validate_node_affinity(const Value& args, const FieldPath& path, Findings& findings) {
  if (const Value* affinity = field(&args, "addedAffinity", findings)) {
    validate_added_affinity(*affinity, path.child("addedAffinity"), findings);
  }
}

void validate_dynamic_resources(const Value& args, const FieldPath& path, Semantics semantics,
                                Findings& findings) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  FieldReporter reporter(&args, path, findings);
  const auto at_least = [&](std::string_view name, std::int64_t min, const char* expected) {
    const Value* value = field(&args, name, findings);
    if (value == nullptr || parse_duration(value->text).value_or(min) >= min) return;
    reporter.report(name, Kind::kInvalid, expected + quoted(value->text));
  };
  at_least("filterTimeout", 0, "must not be negative, got ");
  if (semantics < Semantics::k135) return;  // an unknown field there
  if (semantics >= Semantics::k136) {
    at_least("bindingTimeout", kSecond, "must be at least 1s, got ");
  } else if (field(&args, "bindingTimeout", findings) != nullptr) {
    reporter.report("bindingTimeout", Kind::kForbidden,
                    "needs the feature gate DRADeviceBindingConditions, which is off");
  }
}

}  // namespace

void validate_plugin_args(std::string_view plugin, const Value& args, const FieldPath& path,
                          Semantics semantics, Findings& findings) {
  if (plugin == "DefaultPreemption") {
    validate_default_preemption(args, path, findings);
  } else if (plugin == "DynamicResources") {
    validate_dynamic_resources(args, path, semantics, findings);
  } else if (plugin == "InterPodAffinity") {
    validate_inter_pod_affinity(args, path, findings);
  } else if (plugin == "NodeAffinity") {
    validate_node_affinity(args, path, findings);
  } else if (plugin == "NodeResourcesBalancedAllocation") {
    validate_balanced(args, path, findings);
  } else if (plugin == "PodTopologySpread") {
    validate_pod_topology_spread(args, path, findings);
  } else if (plugin == "VolumeBinding") {
    validate_volume_binding(args, path, semantics, findings);
  }
}

namespace {

constexpr std::size_t kMaxLabelValue = 63;

enum class Operator { kSet, kEmpty, kCompare };  // by the `values` that they need

struct OperatorName {
  std::string_view name;
  Operator group;
};
constexpr OperatorName kOperators[] = {
    {"In", Operator::kSet},       {"NotIn", Operator::kSet},
    {"Exists", Operator::kEmpty}, {"DoesNotExist", Operator::kEmpty},
    {"Gt", Operator::kCompare},   {"Lt", Operator::kCompare},
};

bool is_label_value(std::string_view value) {
  // The value of a label follows the rules for its name, but may be empty.
  return value.empty() ||
         (value.size() <= kMaxLabelValue && value.find('/') == std::string_view::npos &&
          qualified_name_problem(value).empty());
}

void validate_count(Operator group, std::size_t count, FieldReporter& reporter) {
  if (group == Operator::kSet && count == 0) {
    reporter.report("values", Kind::kInvalid, "operators In and NotIn need values, got none");
  } else if (group == Operator::kEmpty && count != 0) {
    reporter.report(
        "values", Kind::kInvalid,
        "operators Exists and DoesNotExist take no values, got " + std::to_string(count));
  } else if (group == Operator::kCompare && count != 1) {
    reporter.report("values", Kind::kInvalid,
                    "operators Gt and Lt need one value, got " + std::to_string(count));
  }
}

void validate_label_requirement(const Value& requirement, const FieldPath& path,
                                Findings& findings) {
  FieldReporter reporter(&requirement, path, findings);
  const auto name = string_field(&requirement, "operator", "", findings);
  if (!name) return;
  const auto* known = std::find_if(std::begin(kOperators), std::end(kOperators),
                                   [&](const OperatorName& entry) { return entry.name == *name; });
  if (known == std::end(kOperators)) {
    reporter.report("operator", Kind::kNotSupported,
                    "must be In, NotIn, Exists, DoesNotExist, Gt or Lt, got " + quoted(*name));
    return;
  }
  if (const auto key = string_field(&requirement, "key", "", findings)) {
    const std::string problem = qualified_name_problem(*key);
    if (!problem.empty()) reporter.report("key", Kind::kInvalid, problem + ", got " + quoted(*key));
  }
  const auto& values = list_field(&requirement, "values", findings);
  validate_count(known->group, values.size(), reporter);
  const FieldPath list = path.child("values");
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (findings.is_bad(values[i])) continue;
    const std::string& text = values[i]->text;
    const bool number = known->group != Operator::kCompare || parse_decimal(text).has_value();
    if (number && is_label_value(text)) continue;
    findings.add(
        values[i]->offset, list.index(i), Stage::kValidation, Kind::kInvalid,
        (number ? "must be a label value, got " : "must be an integer, got ") + quoted(text));
  }
}

void validate_field_requirement(const Value& requirement, const FieldPath& path,
                                Findings& findings) {
  FieldReporter reporter(&requirement, path, findings);
  const auto name = string_field(&requirement, "operator", "", findings);
  if (!name) return;
  if (*name != "In" && *name != "NotIn") {
    reporter.report("operator", Kind::kNotSupported, "must be In or NotIn, got " + quoted(*name));
    return;
  }
  const std::size_t count = list_field(&requirement, "values", findings).size();
  const Value* values = requirement.find("values");
  if (count != 1 && !findings.is_bad(values)) {
    reporter.report("values", Kind::kInvalid, "must be one value, got " + std::to_string(count));
  }
}

void validate_term(const Value& term, const FieldPath& path, Findings& findings) {
  const FieldPath expressions = path.child("matchExpressions");
  const auto& labels = list_field(&term, "matchExpressions", findings);
  for (std::size_t i = 0; i < labels.size(); ++i) {
    validate_label_requirement(*labels[i], expressions.index(i), findings);
  }
  const FieldPath match_fields = path.child("matchFields");
  const auto& fields = list_field(&term, "matchFields", findings);
  for (std::size_t i = 0; i < fields.size(); ++i) {
    validate_field_requirement(*fields[i], match_fields.index(i), findings);
  }
}

}  // namespace

void validate_added_affinity(const Value& affinity, const FieldPath& path, Findings& findings) {
  const FieldPath required = path.child("requiredDuringSchedulingIgnoredDuringExecution");
  const FieldPath terms = required.child("nodeSelectorTerms");
  const Value* selector =
      field(&affinity, "requiredDuringSchedulingIgnoredDuringExecution", findings);
  const auto& selector_terms = list_field(selector, "nodeSelectorTerms", findings);
  for (std::size_t i = 0; i < selector_terms.size(); ++i) {
    validate_term(*selector_terms[i], terms.index(i), findings);
  }
  const FieldPath preferred = path.child("preferredDuringSchedulingIgnoredDuringExecution");
  const auto& preferences =
      list_field(&affinity, "preferredDuringSchedulingIgnoredDuringExecution", findings);
  for (std::size_t i = 0; i < preferences.size(); ++i) {
    const Value* preference = field(preferences[i], "preference", findings);
    if (preference == nullptr || int_field(preferences[i], "weight", 0, findings) == 0) continue;
    validate_term(*preference, preferred.index(i), findings);
  }
}

}  // namespace tightfit
