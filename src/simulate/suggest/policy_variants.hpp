// SPDX-License-Identifier: Apache-2.0
// The ready-made policies, filled in for a cluster. All functions are thread-safe.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "cluster/provider.hpp"
#include "lint/rewrite.hpp"
#include "simulate/suggest/candidates.hpp"

namespace tightfit {

struct PolicyVariant {  // NOLINT(bugprone-exception-escape): moving a Tree does not throw
  std::string policy;
  std::string addition;  // as in Candidate
  Tree config;           // a KubeSchedulerConfiguration with one profile
};

// Returns what the route accepts, in the lists and in the order of make_candidates().
std::vector<std::vector<PolicyVariant>> policy_variants(const PolicySuggestion& cluster,
                                                        const std::vector<RequiredNodes>& sets,
                                                        Route route, Provider provider);

// Returns the configuration that stands in for the provider's packing profile.
Tree packing_profile_config(const PolicySuggestion& cluster, Provider provider);

// Returns the rules of TightFitArgs that the ready-made policies have for this cluster.
Tree stock_rules(const PolicySuggestion& cluster);

}  // namespace tightfit
