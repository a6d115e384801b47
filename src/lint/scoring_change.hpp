// SPDX-License-Identifier: Apache-2.0
// Gives a profile of a scheduler configuration the scoring of a policy, and changes nothing else.
// All trees are valid configurations, or profiles of such. All functions are thread-safe.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "lint/rewrite.hpp"

namespace tightfit {

// Sets a member of a mapping. A new one comes before the member `before`, or last without that.
void set_member(Tree& map, const std::string& key, Tree value, std::string_view before = "");

// Returns the arguments of the plugin in the profile, and adds an entry for it if there is none.
Tree& plugin_args(Tree& profile, std::string_view plugin);
// Returns a null value if the profile has none.
const Tree& find_plugin_args(const Tree& profile, std::string_view plugin);

// Whether the profile scores with the plugin TightFit.
bool scores_with_tightfit(const Tree& profile);

// Whether the arguments list the resource in their strategy, or have a rule for its pods.
bool scores_resource(const Tree& args, std::string_view resource);

// Whether two profiles of a configuration score resources with the same plugin, weight, strategy
// and rules.
bool score_resources_alike(const Tree& a, const Tree& b);

// Gives the profiles `places` of `config` the scoring of the only profile of `policy`:
// - its scoring plugin, with at least its weight. TightFit stays if it scores today;
// - its scoringStrategy and scarceResources in place of today's, but with all of today's devices;
// - its weights of other plugins, its default spreading and its resources to balance;
// - its packDomains, unless the file names a topology key of its own;
// - its protectReplicas, unless there are other replicaLimits than those of our former policies;
// - its rules, deviceClasses, scarceNodeLabels and preferred addedAffinity, after today's. Those of
//   today's rules that are in `stock_rules` came with an earlier policy, and go with it;
// - its percentageOfNodesToScore, unless one is set. That goes to the top of the configuration if
//   `may_set_top` and all profiles change.
void change_scoring(Tree& config, const std::vector<std::size_t>& places, const Tree& policy,
                    const Tree& stock_rules, bool may_set_top);

}  // namespace tightfit
