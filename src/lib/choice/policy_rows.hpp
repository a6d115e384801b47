// SPDX-License-Identifier: Apache-2.0
// Pods and nodes that were given by name, in the columns of a policy.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "api/profile.hpp"
#include "api/single_node.hpp"

namespace tightfit {

inline constexpr std::size_t kMostPolicyColumns = 1024;

// The amounts of one pod or node, by the columns of a policy. It lives on the stack, so that
// scoring needs no allocation. Only the policy's columns are filled in.
using AmountRow = std::array<std::int64_t, kMostPolicyColumns>;

// A profile's policies are numbered: first those of its rules, then that of all other pods.
inline std::size_t policy_number(const schedule::Profile& profile, const SinglePod& pod) noexcept {
  const schedule::FitRule* const rule = fit_rule(profile, pod.in(profile.semantics));
  return rule == nullptr ? profile.fit_rules.size()
                         : static_cast<std::size_t>(rule - profile.fit_rules.data());
}

struct PodRow {
  PodRow(const schedule::Profile& profile, const SinglePod& pod)
      : number(policy_number(profile, pod)), policy(numbered_policy(profile, number)) {
    for (std::size_t i = 0; i < policy.resources.size(); ++i) {
      request[i] = pod.column(policy, i, profile.semantics);
    }
  }

  std::size_t number;
  const Policy& policy;
  AmountRow request;
};

struct NodeRow {
  NodeRow(const schedule::Profile& profile, const Policy& policy, const SingleNode& node) {
    for (std::size_t i = 0; i < policy.resources.size(); ++i) {
      const SingleNode::Column column = node.column(policy, i, profile.semantics);
      allocatable[i] = column.allocatable;
      requested[i] = column.requested;
    }
  }

  AmountRow allocatable;
  AmountRow requested;
};

}  // namespace tightfit
