// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/names.hpp"
#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "capi/json_text.hpp"
#include "core/policy.hpp"

using tightfit::capi::fail;
using tightfit::capi::guarded;
using tightfit::capi::invalid_argument;
using tightfit::capi::is_policy;

namespace {

// The names and points that the next resources take.
struct Values {
  std::string_view names;
  std::span<const tightfit_shape_point> points;

  // Null, or why the resource cannot be read.
  const char* take(const tightfit_resource& from, tightfit::ResourceSpec& to) {
    if (from.strategy < TIGHTFIT_LEAST_ALLOCATED || from.strategy > TIGHTFIT_SCARCE) {
      return "a resource has an unknown strategy";
    }
    if (from.name_length > names.size()) return "names_length is less than the sum of name_length";
    if (from.point_count > points.size())
      return "point_count is less than the sum of the resources' point_count";
    to.name = names.substr(0, from.name_length);
    names.remove_prefix(from.name_length);
    to.pattern = to.name.ends_with('*');
    to.weight = from.weight;
    to.largest_node = from.largest_node;
    to.strategy = static_cast<tightfit::ScoringStrategyType>(from.strategy);
    for (const tightfit_shape_point& point : points.first(from.point_count)) {
      to.shape.push_back({point.utilization, point.score});
    }
    points = points.subspan(from.point_count);
    return nullptr;
  }
};

// Whether a line of the text is a name that matches.
bool has_line(std::string_view text, std::string_view pattern) {
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (!line.empty() && tightfit::matches_name(pattern, line)) return true;
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return false;
}

}  // namespace

extern "C" {

tightfit_status tightfit_policy_new_from(tightfit_semantics semantics, const char* names,
                                         size_t names_length, const tightfit_resource* resources,
                                         size_t resource_count, const tightfit_shape_point* points,
                                         size_t point_count, tightfit_policy** out_policy,
                                         tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    const auto release = tightfit::capi::to_semantics(semantics);
    if (!release) return invalid_argument(error, "semantics is not a known Kubernetes version");
    if (resource_count == 0 || resource_count > tightfit::capi::kMaxResources) {
      return invalid_argument(error, "resource_count must be between 1 and 1024");
    }
    if (!tightfit::capi::text_given(names, names_length) || resources == nullptr) {
      return invalid_argument(error, "names or resources is NULL");
    }
    if (points == nullptr && point_count > 0) return invalid_argument(error, "points is NULL");
    if (out_policy == nullptr) return invalid_argument(error, "out_policy is NULL");
    Values values{{names, names_length}, {points, point_count}};
    std::vector<tightfit::ResourceSpec> specs;
    for (size_t i = 0; i < resource_count; ++i) {
      if (const char* problem = values.take(resources[i], specs.emplace_back())) {
        return invalid_argument(error, problem);
      }
      for (const tightfit::ResourceProblem& problem : resource_problems(specs.back())) {
        return fail(
            error, tightfit::StatusCode::kInvalidArgument,
            "resources[" + std::to_string(i) + "]." + problem.field + ": " + problem.message);
      }
    }
    if (!values.names.empty() || !values.points.empty()) {
      return invalid_argument(error, "names or points have entries that no resource uses");
    }
    *out_policy = new tightfit_policy{
        .policy = tightfit::make_policy(std::move(specs)), .semantics = *release, .live = {}};
    (*out_policy)->needs_cluster = depends_on_cluster((*out_policy)->policy, false);
    return TIGHTFIT_OK;
  });
}

void tightfit_policy_free(tightfit_policy* policy) noexcept {
  if (is_policy(policy)) delete policy;
}

tightfit_status tightfit_policy_choose(const tightfit_policy* const* policies, size_t policy_count,
                                       const char* requests, size_t requests_length,
                                       const char* annotation, size_t annotation_length,
                                       const char* namespace_name, size_t namespace_length,
                                       size_t* out_index, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (policies == nullptr && policy_count > 0) return invalid_argument(error, "policies is NULL");
    if (!tightfit::capi::text_given(requests, requests_length) ||
        !tightfit::capi::text_given(annotation, annotation_length) ||
        !tightfit::capi::text_given(namespace_name, namespace_length)) {
      return invalid_argument(error, "requests, annotation or namespace_name is NULL");
    }
    if (out_index == nullptr) return invalid_argument(error, "out_index is NULL");
    const auto is_requested = [&](std::string_view resource) {
      return has_line({requests, requests_length}, resource);
    };
    for (size_t i = 0; i < policy_count; ++i) {
      if (!is_policy(policies[i]))
        return invalid_argument(error, "a policy is not a policy handle");
      if (matches_names(policies[i]->pods, {annotation, annotation_length},
                        {namespace_name, namespace_length}, is_requested)) {
        if (policies[i]->pods.reads_metadata()) {
          return invalid_argument(
              error, "a rule has a labelSelector or an ownerKind: use tightfit_scorer_new");
        }
        *out_index = i;
        return TIGHTFIT_OK;
      }
    }
    return fail(error, tightfit::StatusCode::kNotFound, "no policy is for this pod");
  });
}

tightfit_semantics tightfit_policy_semantics(const tightfit_policy* policy) noexcept {
  return is_policy(policy) ? tightfit::capi::to_number(policy->semantics)
                           : TIGHTFIT_SEMANTICS_DEFAULT;
}

size_t tightfit_policy_resource_count(const tightfit_policy* policy) noexcept {
  return is_policy(policy) ? policy->policy.resources.size() : 0;
}

const char* tightfit_policy_resource_name(const tightfit_policy* policy, size_t index) noexcept {
  if (index >= tightfit_policy_resource_count(policy)) return nullptr;
  return policy->policy.resources[index].name.c_str();
}

tightfit_parts tightfit_policy_left_out(const tightfit_policy* policy) noexcept {
  if (!is_policy(policy)) return 0;
  return policy->left_out | (policy->needs_cluster ? TIGHTFIT_LARGEST_NODES : 0);
}

tightfit_status tightfit_policy_json(const tightfit_policy* policy, char* out, size_t capacity,
                                     size_t* out_length, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_policy(policy)) return invalid_argument(error, "policy is not a policy handle");
    const std::string json = policy->joined != nullptr ? tightfit::rules_to_json(*policy->joined)
                                                       : tightfit::policy_to_json(policy->policy);
    return tightfit::capi::write_text(json, out, capacity, out_length, error);
  });
}

}  // extern "C"
