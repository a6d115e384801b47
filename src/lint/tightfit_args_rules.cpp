// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "api/label_selector.hpp"
#include "api/resource_list.hpp"
#include "base/names.hpp"
#include "base/text.hpp"
#include "config/fit_args.hpp"
#include "core/node_score.hpp"
#include "document/findings.hpp"
#include "lint/lint.hpp"
#include "rules/rules.hpp"

// Settings of TightFitArgs that usually work badly.

namespace tightfit {

namespace {

bool is_scarce(const ResourceSpec& spec) { return spec.strategy == ScoringStrategyType::kScarce; }

// Whether the policy packs devices that are not scarce in the policy for other pods.
bool packs_devices(const Policy& policy, const Policy& others) {
  const auto is_kept = [&](const ResourceSpec& device) {
    return std::any_of(
        others.resources.begin(), others.resources.end(), [&](const ResourceSpec& spec) {
          return is_scarce(spec) &&
                 (matches_name(spec.name, device.name) || matches_name(device.name, spec.name));
        });
  };
  return std::any_of(policy.resources.begin(), policy.resources.end(),
                     [&](const ResourceSpec& spec) {
                       return spec.scalar && spec.strategy == ScoringStrategyType::kMostAllocated &&
                              !is_kept(spec);
                     });
}

bool spreads(const Policy& policy) {
  return std::any_of(policy.resources.begin(), policy.resources.end(),
                     [](const ResourceSpec& spec) {
                       return !spec.scalar && spec.strategy == ScoringStrategyType::kLeastAllocated;
                     });
}

void check_nothing_scarce(const RuleInput& input, const FitArgs& fit,
                          const TightFitScoring& scoring) {
  const bool packs = packs_devices(scoring.policy, scoring.policy) ||
                     std::any_of(scoring.rules.begin(), scoring.rules.end(), [&](const auto& rule) {
                       return packs_devices(rule.policy, scoring.policy);
                     });
  if (!packs || !spreads(scoring.policy)) return;
  input.problems.add(rules::kNothingScarce, field_offset(fit.args, "scoringStrategy"),
                     fit.path.child("scarceResources").str(),
                     "devices are packed and other pods spread, also onto the nodes with devices; "
                     "list the devices as scarce");
}

// What the resources weigh together that count for a pod without devices.
std::int64_t common_weight(const Policy& policy) {
  std::int64_t sum = 0;
  for (const ResourceSpec& spec : policy.resources) {
    if (!is_scarce(spec) && !is_left_out(spec, spec.scalar ? 0 : 1)) sum += spec.weight;
  }
  return sum;
}

// The largest such sum of the strategies for pods that need not request the resource.
std::int64_t weight_against(const TightFitScoring& scoring, std::string_view scarce) {
  std::int64_t most = common_weight(scoring.policy);
  for (const schedule::FitRule& rule : scoring.rules) {
    const std::string& requests = rule.pods.requests;
    if (std::ranges::none_of(rule.policy.resources, is_scarce)) continue;
    if (requests.empty() || !matches_name(scarce, requests)) {
      most = std::max(most, common_weight(rule.policy));
    }
  }
  return most;
}

void check_weights(const RuleInput& input, const FitArgs& fit, const TightFitScoring& scoring) {
  const FieldPath list = fit.path.child("scarceResources");
  const auto& items = list_field(&fit.args, "scarceResources", input.findings());
  // They are at the end of the policy, before what Pairing adds.
  auto spec =
      std::find_if(scoring.policy.resources.begin(), scoring.policy.resources.end(), is_scarce);
  for (std::size_t i = 0; i < items.size(); ++i, ++spec) {
    const std::int64_t others = weight_against(scoring, spec->name);
    if (spec->weight >= others) continue;
    const FieldPath entry = list.index(i);
    input.problems.add(rules::kScarceOutweighed, field_offset(*items[i], "weight"),
                       entry.child("weight").str(),
                       "the other resources of a pod weigh " + std::to_string(others) +
                           " together and outvote it with its " + std::to_string(spec->weight) +
                           "; give it at least the same weight");
  }
}

bool same_or_no_selector(const PodChoice& first, const PodChoice& second) {
  const schedule::LabelSelector all;
  return same_requirements(first.selector.value_or(all), all) ||
         same_requirements(*first.selector, second.selector.value_or(all));
}

// Whether the first choice applies to all pods of the second.
bool covers(const PodChoice& first, const PodChoice& second) {
  // Containers count as if they requested cpu and memory.
  const bool any_request = first.requests.empty() || matches_name(first.requests, kCpu) ||
                           matches_name(first.requests, kMemory);
  return (any_request || matches_name(first.requests, second.requests)) &&
         (first.owner_kind.empty() || first.owner_kind == second.owner_kind) &&
         same_or_no_selector(first, second) &&
         (first.strategy.empty() || first.strategy == second.strategy) &&
         (first.namespace_name.empty() ||
          matches_name(first.namespace_name, second.namespace_name));
}

// Returns the kind that the pods of such a workload have as their controller.
std::string_view owner_kind_of_pods(std::string_view kind) {
  constexpr std::pair<std::string_view, std::string_view> kOwners[] = {{"deployment", "ReplicaSet"},
                                                                       {"replicaset", "ReplicaSet"},
                                                                       {"cronjob", "Job"},
                                                                       {"job", "Job"}};
  const auto* const found =
      std::ranges::find(kOwners, lower_case(kind), [](const auto& each) { return each.first; });
  return found != std::end(kOwners) ? found->second : kind;
}

// Rules and strategies for pods that all have an earlier rule.
void check_rules(const RuleInput& input, const FitArgs& fit, const TightFitScoring& scoring) {
  const FieldPath list = fit.path.child("rules");
  const auto& items = list_field(&fit.args, "rules", input.findings());
  const auto check = [&](const PodChoice& pods, std::size_t before, std::size_t offset,
                         std::string field) {
    for (std::size_t i = 0; i < before; ++i) {
      if (!covers(scoring.rules[i].pods, pods)) continue;
      input.problems.add(rules::kRuleWithoutEffect, offset, std::move(field),
                         list.index(i).str() + " applies to all of its pods, and the first counts");
      return;
    }
  };
  for (std::size_t i = 0; i < items.size(); ++i) {
    const FieldPath rule = list.index(i);
    const std::string& kind = scoring.rules[i].pods.owner_kind;
    if (const std::string_view meant = owner_kind_of_pods(kind); meant != kind) {
      input.problems.add(
          rules::kRuleWithoutEffect, field_offset(*items[i], "ownerKind"),
          rule.child("ownerKind").str(),
          "no pod has a controller of the kind " + quoted(kind) + "; write " + std::string(meant));
    }
    check(scoring.rules[i].pods, i, items[i]->offset, rule.str());
  }
  if (fit.strategy != nullptr) {
    check({}, items.size(), field_offset(fit.args, "scoringStrategy"),
          fit.path.child("scoringStrategy").str());
  }
}

// BestFit compares with the largest node. `owner` has the strategy that the policy was made of.
void check_largest_node(const RuleInput& input, const Value& owner, const FieldPath& path,
                        const Policy& policy) {
  const auto& largest = input.options.cluster->largest;
  const FieldPath strategy = path.child("scoringStrategy");
  const FieldPath list = strategy.child("resources");
  const auto& items =
      list_field(field(&owner, "scoringStrategy", input.findings()), "resources", input.findings());
  for (std::size_t i = 0; i < items.size(); ++i) {
    const ResourceSpec& spec = policy.resources[i];
    const auto found = largest.find(spec.name);
    if (spec.largest_node == 0 || found == largest.end() || found->second == 0) continue;
    const bool too_small = found->second > spec.largest_node;
    if (!too_small && found->second >= spec.largest_node / 2) continue;
    const FieldPath entry = list.index(i);
    input.problems.add(rules::kLargestNode, field_offset(*items[i], "largestNode"),
                       entry.child("largestNode").str(),
                       too_small
                           ? "the largest node has more, and nodes with more free than this "
                             "all score 0"
                           : "the largest node has less than half of this, so all nodes score "
                             "nearly the same");
  }
}

}  // namespace

void lint_tightfit_args(const RuleInput& input) {
  for_each_fit_args(input, [&](const FitArgs& fit) {
    if (!is_tightfit_args(fit.args)) return;
    const Semantics semantics = input.options.target.semantics;
    Findings refused(input.text);
    validate_scoring_args(fit.args, fit.path, semantics, refused);
    if (!refused.empty()) return;
    const TightFitScoring scoring = read_tightfit_args(fit.args, semantics, input.findings());
    check_nothing_scarce(input, fit, scoring);
    check_weights(input, fit, scoring);
    check_rules(input, fit, scoring);
    if (!input.options.cluster) return;
    check_largest_node(input, fit.args, fit.path, scoring.policy);
    const FieldPath list = fit.path.child("rules");
    const auto& rules = list_field(&fit.args, "rules", input.findings());
    for (std::size_t i = 0; i < rules.size(); ++i) {
      check_largest_node(input, *rules[i], list.index(i), scoring.rules[i].policy);
    }
  });
}

}  // namespace tightfit
