// SPDX-License-Identifier: Apache-2.0
#include "capi/json_text.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include "base/text.hpp"
#include "core/node_score.hpp"
#include "core/policy.hpp"

namespace tightfit {

namespace {

void append_names(std::string& out, std::string_view key, const std::vector<std::string>& names) {
  if (names.empty()) return;
  append_json_string(out, key);
  const char* separator = ":[";
  for (const std::string& name : names) {
    out += separator;
    append_json_string(out, name);
    separator = ",";
  }
  out += "],";
}

void append_shape(std::string& out, const std::vector<UtilizationShapePoint>& shape) {
  out += "\"shape\":[";
  const char* separator = "";
  for (const UtilizationShapePoint& point : shape) {
    out += separator;
    out += "{\"score\":" + std::to_string(point.score);
    out += ",\"utilization\":" + std::to_string(point.utilization) + '}';
    separator = ",";
  }
  out += "]";
}

void append_member(std::string& out, std::string_view key, std::string_view text) {
  out += ",\"";
  out += key;
  out += "\":";
  append_json_string(out, text);
}

void append_member(std::string& out, std::string_view key, std::int64_t number) {
  out += ",\"";
  out += key;
  out += "\":";
  out += std::to_string(number);
}

// Whether NodeResourcesFitArgs can express the policy.
bool is_upstreams(const Policy& policy) {
  const auto& resources = policy.resources;
  return std::all_of(resources.begin(), resources.end(), [&](const ResourceSpec& resource) {
    return is_upstreams(resource.strategy) && !resource.pattern &&
           resource.strategy == resources.front().strategy &&
           resource.shape == resources.front().shape;
  });
}

void append_resource(std::string& out, const ResourceSpec& resource) {
  out += '{';
  if (resource.largest_node != 0) {
    out += "\"largestNode\":\"" + std::to_string(resource.largest_node) +
           (resource.name == "cpu" ? "m\"," : "\",");
  }
  out += "\"name\":";
  append_json_string(out, resource.name);
  if (!resource.shape.empty()) {
    out += ',';
    append_shape(out, resource.shape);
  }
  if (resource.strategy != ScoringStrategyType::kScarce) {
    append_member(out, "type", strategy_name(resource.strategy));
  }
  append_member(out, "weight", resource.weight);
  out += '}';
}

void append_resources(std::string& out, const Policy& policy, bool scarce) {
  out += '[';
  const char* separator = "";
  for (const ResourceSpec& resource : policy.resources) {
    if (resource.strategy == ScoringStrategyType::kCompanion || resource.absent ||
        (resource.strategy == ScoringStrategyType::kScarce) != scarce) {
      continue;
    }
    out += separator;
    append_resource(out, resource);
    separator = ",";
  }
  out += ']';
}

void append_strategy(std::string& out, const Policy& policy) {
  out += "\"scarceResources\":";
  append_resources(out, policy, true);
  out += ",\"scoringStrategy\":{\"resources\":";
  append_resources(out, policy, false);
  append_member(out, "type", strategy_name(policy.resources.front().strategy));
  out += '}';
}

std::string tightfit_args(const Policy& policy, const std::vector<schedule::FitRule>& rules = {},
                          bool ignores_absent = false) {
  std::string out = "{\"apiVersion\":\"tightfit.dev/v1alpha1\",";
  if (ignores_absent) out += "\"ignoreAbsentResources\":true,";
  append_names(out, "ignoredResourceGroups", policy.ignored_resource_groups);
  append_names(out, "ignoredResources", policy.ignored_resources);
  out += "\"kind\":\"TightFitArgs\",";
  for (const schedule::FitRule& rule : rules) {
    if (&rule == &rules.front()) out += "\"rules\":[";
    out += "{\"requests\":";
    append_json_string(out, rule.pods.requests);
    out += ',';
    append_strategy(out, rule.policy);
    out += &rule == &rules.back() ? "}]," : "},";
  }
  append_strategy(out, policy);
  return out + '}';
}

}  // namespace

std::string rules_to_json(const schedule::Profile& profile) {
  return tightfit_args(profile.fit, profile.fit_rules, profile.ignores_absent);
}

std::string policy_to_json(const Policy& policy) {
  if (!is_upstreams(policy)) return tightfit_args(policy);
  ResourceSpec first;
  if (!policy.resources.empty()) first = policy.resources.front();
  std::string out = "{\"apiVersion\":\"kubescheduler.config.k8s.io/v1\",";
  append_names(out, "ignoredResourceGroups", policy.ignored_resource_groups);
  append_names(out, "ignoredResources", policy.ignored_resources);
  out += "\"kind\":\"NodeResourcesFitArgs\",\"scoringStrategy\":{";
  if (first.strategy == ScoringStrategyType::kRequestedToCapacityRatio) {
    out += "\"requestedToCapacityRatio\":{";
    append_shape(out, first.shape);
    out += "},";
  }
  out += "\"resources\":[";
  const char* separator = "";
  for (const ResourceSpec& resource : policy.resources) {
    out += separator;
    out += "{\"name\":";
    append_json_string(out, resource.name);
    out += ",\"weight\":" + std::to_string(resource.weight) + '}';
    separator = ",";
  }
  out += "],\"type\":";
  append_json_string(out, strategy_name(first.strategy));
  out += "}}";
  return out;
}

std::string explain_node_json(const Policy& policy, Semantics semantics,
                              const std::int64_t* allocatable, const std::int64_t* allocated,
                              const std::int64_t* pod_request) {
  const NodeExplanation node = explain_node(policy, allocatable, allocated, pod_request);
  std::string resources;
  for (const ResourceExplanation& resource : node.resources) {
    if (!resources.empty()) resources += ',';
    resources += "{\"name\":";
    append_json_string(resources, resource.spec->name);
    append_member(resources, "strategy", strategy_name(resource.spec->strategy));
    append_member(resources, "weight", resource.spec->weight);
    append_member(resources, "allocatable", resource.allocatable);
    append_member(resources, "allocated", resource.allocated);
    append_member(resources, "podRequest", resource.pod_request);
    append_member(resources, "requested", resource.result.requested);
    if (resource.scored()) {
      append_member(resources, "utilization", resource.utilization);
      append_member(resources, "score", resource.result.score);
    }
    if (resource.counted()) {
      append_member(resources, "term", resource.term);
      resources += ",\"counted\":true}";
    } else {
      resources += ",\"counted\":false";
      append_member(resources, "leftOut", left_out_text(resource.result.left_out));
      resources += '}';
    }
  }
  std::string out = "{\"score\":" + std::to_string(node.score);
  append_member(out, "rounding", rounding_text(policy.rounding));
  append_member(out, "semantics", semantics_name(semantics));
  append_member(out, "weightedSum", node.mean.weighted_sum);
  append_member(out, "weightSum", node.mean.weight_sum);
  out += ",\"resources\":[" + resources + "]}";
  return out;
}

}  // namespace tightfit
