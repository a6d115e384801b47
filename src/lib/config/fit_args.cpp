// SPDX-License-Identifier: Apache-2.0
#include "config/fit_args.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/names.hpp"
#include "config/config_schema.hpp"
#include "core/policy.hpp"
#include "document/findings.hpp"

namespace tightfit {

namespace {

std::optional<ScoringStrategyType> parse_upstreams(std::string_view name) {
  const auto strategy = parse_strategy(name);
  return strategy && is_upstreams(*strategy) ? strategy : std::nullopt;
}

std::vector<std::string> read_names(const Value* args, std::string_view name,
                                    const Findings& findings) {
  std::vector<std::string> names;
  for (const Value* item : list_field(args, name, findings)) names.push_back(item->text);
  return names;
}

void validate_names(const Value& args, std::string_view name, bool groups, const FieldPath& path,
                    Findings& findings) {
  const FieldPath list = path.child(name);
  const auto& items = list_field(&args, name, findings);
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Value& item = *items[i];
    if (findings.is_bad(&item)) continue;
    std::string problem = qualified_name_problem(item.text);
    if (groups && item.text.find('/') != std::string::npos) problem = "must not contain '/'";
    if (problem.empty()) continue;
    findings.add(item, list.index(i), Stage::kPluginInit, Kind::kInvalid,
                 problem + ", got " + quoted(item.text));
  }
}

void validate_weights(const Value& strategy, bool defaults, const FieldPath& path,
                      Findings& findings) {
  const FieldPath list = path.child("resources");
  const auto& items = list_field(&strategy, "resources", findings);
  for (std::size_t i = 0; i < items.size(); ++i) {
    const auto weight = int_field(items[i], "weight", 0, findings);
    const std::int64_t least = defaults ? 0 : 1;  // 0 becomes 1
    if (!weight || (*weight >= least && *weight <= 100)) continue;
    const FieldPath entry = list.index(i);
    findings.add(field_offset(*items[i], "weight"), entry.child("weight"), Stage::kPluginInit,
                 Kind::kInvalid, "must be between 1 and 100, got " + std::to_string(*weight),
                 {FindingCode::kResourceWeight, {}});
  }
}

// Up to 1.35 a shape is validated for every type and reported under a different path, and the type
// RequestedToCapacityRatio without a shape crashes kube-scheduler with a nil pointer.
void validate_ratio(const Value& strategy, std::optional<ScoringStrategyType> type,
                    std::string_view type_name, const FieldPath& path, Semantics semantics,
                    Findings& findings) {
  constexpr std::string_view kRatio = "requestedToCapacityRatio";
  const FieldPath ratio_path = path.child(kRatio);
  const Value* ratio = strategy.find(kRatio);
  const bool wanted = type == ScoringStrategyType::kRequestedToCapacityRatio;
  const bool strict = semantics >= Semantics::k136;
  if (ratio == nullptr) {
    if (!wanted) return;
    findings.add(field_offset(strategy, kRatio), ratio_path, Stage::kPluginInit, Kind::kRequired,
                 "required with type RequestedToCapacityRatio, got nothing");
  } else if (strict && !wanted) {
    findings.add(*ratio, ratio_path, Stage::kPluginInit, Kind::kForbidden,
                 "only allowed with type RequestedToCapacityRatio, got type " + quoted(type_name));
  } else if (!findings.is_bad(ratio)) {
    const FieldPath shape = (strict ? ratio_path : path).child("shape");
    validate_shape(*ratio, shape, Stage::kPluginInit, findings);
  }
}

void validate_strategy(const Value& strategy, bool defaults, const FieldPath& path,
                       Semantics semantics, Findings& findings) {
  const auto name = string_field(&strategy, "type", "", findings);
  const auto type = name ? parse_upstreams(*name) : std::nullopt;
  if (name && !type) {
    findings.add(field_offset(strategy, "type"), path.child("type"), Stage::kPluginInit,
                 Kind::kNotSupported,
                 "must be LeastAllocated, MostAllocated or RequestedToCapacityRatio, got " +
                     (strategy.find("type") == nullptr ? std::string("nothing") : quoted(*name)),
                 {FindingCode::kStrategyType, std::string(*name)});
  }
  validate_weights(strategy, defaults, path, findings);
  if (name) validate_ratio(strategy, type, *name, path, semantics, findings);
}

}  // namespace

std::vector<UtilizationShapePoint> read_shape(const Value* owner, const Findings& findings) {
  std::vector<UtilizationShapePoint> shape;
  for (const Value* point : list_field(owner, "shape", findings)) {
    shape.push_back(
        {static_cast<std::int32_t>(int_field(point, "utilization", 0, findings).value_or(0)),
         static_cast<std::int32_t>(int_field(point, "score", 0, findings).value_or(0))});
  }
  return shape;
}

Policy read_fit_args(const Value* args, const Findings& findings) {
  const Value* strategy = field(args, "scoringStrategy", findings);
  ResourceSpec common;
  if (const auto name = string_field(strategy, "type", "", findings)) {
    common.strategy = parse_upstreams(*name).value_or(common.strategy);
  }
  // The arguments of a disabled plugin are never validated.
  if (common.strategy == ScoringStrategyType::kRequestedToCapacityRatio) {
    common.shape = read_shape(field(strategy, "requestedToCapacityRatio", findings), findings);
    if (!is_sound_shape(common.shape)) common.shape.clear();
  }
  std::vector<ResourceSpec> resources;
  const auto add = [&](std::string_view name, std::int64_t weight) {
    ResourceSpec& resource = resources.emplace_back(common);
    resource.name = name;
    resource.weight = weight == 0 ? 1 : weight;
  };
  for (const Value* item : list_field(strategy, "resources", findings)) {
    add(string_field(item, "name", "", findings).value_or(""),
        int_field(item, "weight", 0, findings).value_or(0));
  }
  if (resources.empty()) {
    add("cpu", 1);
    add("memory", 1);
  }
  Policy policy = make_policy(std::move(resources));
  policy.ignored_resources = read_names(args, "ignoredResources", findings);
  policy.ignored_resource_groups = read_names(args, "ignoredResourceGroups", findings);
  return policy;
}

void validate_ignored(const Value& args, const FieldPath& path, Findings& findings) {
  validate_names(args, "ignoredResources", false, path, findings);
  validate_names(args, "ignoredResourceGroups", true, path, findings);
}

void validate_fit_args(const Value& args, const FieldPath& path, Semantics semantics,
                       Findings& findings) {
  validate_ignored(args, path, findings);
  const bool defaults = has_defaults(&args);
  const FieldPath at = path.child("scoringStrategy");
  const Value* const strategy = field(&args, "scoringStrategy", findings);
  if (strategy != nullptr) validate_strategy(*strategy, defaults, at, semantics, findings);
  // Without a strategy kube-scheduler does not start. Without resources it starts, but it cannot
  // place a pod if two nodes have room for it.
  const bool wrong = findings.is_bad(args.find("scoringStrategy")) ||
                     (strategy != nullptr && findings.is_bad(strategy->find("resources")));
  if (defaults || wrong || !list_field(strategy, "resources", findings).empty()) return;
  findings.add(field_offset(args, "scoringStrategy"), at.child("resources"), Stage::kPluginInit,
               Kind::kRequired, "required: arguments of this apiVersion have no defaults");
}

namespace {

void validate_ranges(const Value& point, const FieldPath& path, Stage stage, Findings& findings) {
  FieldReporter reporter(&point, path, findings, stage);
  reporter.check_range("utilization", 0, 0, kMaxUtilization);
  reporter.check_range("score", 0, 0, kMaxCustomPriorityScore, FindingCode::kShapeScore);
}

}  // namespace

void validate_shape(const Value& owner, const FieldPath& path, Stage stage, Findings& findings) {
  const Value* shape = owner.find("shape");
  if (findings.is_bad(shape)) return;
  if (shape == nullptr || shape->items.empty()) {
    findings.add(field_offset(owner, "shape"), path, stage, Kind::kRequired,
                 "must have at least one point, got none");
    return;
  }
  const auto& points = shape->items;
  for (std::size_t i = 1; i < points.size(); ++i) {
    const auto before = int_field(points[i - 1], "utilization", 0, findings);
    const auto here = int_field(points[i], "utilization", 0, findings);
    if (!before || !here || *before < *here) continue;
    const FieldPath point = path.index(i);
    findings.add(field_offset(*points[i], "utilization"), point.child("utilization"), stage,
                 Kind::kInvalid,
                 "must be greater than the point before it, " + std::to_string(*before) + ", got " +
                     std::to_string(*here));
    break;
  }
  for (std::size_t i = 0; i < points.size(); ++i) {
    validate_ranges(*points[i], path.index(i), stage, findings);
  }
}

}  // namespace tightfit
