// SPDX-License-Identifier: Apache-2.0
#include "capi/joined_rules.hpp"

#include <algorithm>
#include <span>

#include "capi/guard.hpp"
#include "core/node_score.hpp"

namespace tightfit::capi {
namespace {

// Such a pattern stands for fewer resources than its joined column does.
bool is_narrowed(const ResourceSpec& own, const Policy& policy) {
  return own.pattern && std::ranges::any_of(policy.resources, [&](const ResourceSpec& other) {
           return other.name != own.name && matches_name(own.name, other.name);
         });
}

}  // namespace

std::size_t column_named(const Policy& columns, std::string_view name) noexcept {
  const auto found = std::ranges::find(columns.resources, name, &ResourceSpec::name);
  return static_cast<std::size_t>(found - columns.resources.begin());
}

std::optional<Policy> joined_columns(const schedule::Profile& profile) {
  Policy columns;
  const auto lacks = [&](std::string_view name) {
    return column_named(columns, name) == columns.resources.size();
  };
  for (std::size_t number = 0; number <= profile.fit_rules.size(); ++number) {
    const Policy& policy = numbered_policy(profile, number);
    for (const ResourceSpec& resource : policy.resources) {
      if (lacks(resource.name)) columns.resources.emplace_back().name = resource.name;
      if (columns.resources.size() > kMaxResources || is_narrowed(resource, policy)) {
        return std::nullopt;
      }
    }
  }
  for (const auto& [pods, policy] : profile.fit_rules) {
    if (lacks(pods.requests) || !pods.strategy.empty() || !pods.namespace_name.empty() ||
        pods.reads_metadata()) {
      return std::nullopt;
    }
  }
  return columns;
}

ChosenRule::ChosenRule(const tightfit_policy& handle, const std::int64_t* pod_request)
    : handle_(handle), pod_request_(pod_request), policy_(&handle.joined->fit) {
  for (const auto& [pods, policy] : handle.joined->fit_rules) {
    if (pod_request[column_named(handle.policy, pods.requests)] <= 0) continue;
    policy_ = &policy;
    break;
  }
  for (const ResourceSpec& resource : policy_->resources) {
    columns_.push_back(column_named(handle.policy, resource.name));
  }
}

std::vector<std::int64_t> ChosenRule::own(const std::int64_t* amounts) const {
  std::vector<std::int64_t> picked(columns_.size());
  for (std::size_t i = 0; i < picked.size(); ++i) picked[i] = amounts[columns_[i]];
  return picked;
}

void ChosenRule::score(const NodeTable& table, const std::uint32_t* rows, std::size_t count,
                       std::uint8_t* scores) const {
  std::vector<std::int64_t> largest(columns_.size());
  for (std::size_t i = 0; handle_.needs_cluster && i < largest.size(); ++i) {
    largest[i] = std::ranges::max(std::span(table.allocatable(columns_[i]), table.row_count()));
  }
  const Policy policy = handle_.needs_cluster
                            ? for_cluster(*policy_, largest, handle_.joined->ignores_absent)
                            : *policy_;
  const std::vector<std::int64_t> request = own(pod_request_);
  std::vector<std::int64_t> allocatable(columns_.size());
  std::vector<std::int64_t> allocated(columns_.size());
  for (std::size_t n = 0; n < count; ++n) {
    const std::size_t row = rows == nullptr ? n : rows[n];
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      allocatable[i] = table.allocatable(columns_[i])[row];
      allocated[i] = table.allocated(columns_[i])[row];
    }
    scores[n] = score_node(policy, allocatable.data(), allocated.data(), request.data());
  }
}

}  // namespace tightfit::capi
