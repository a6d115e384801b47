// SPDX-License-Identifier: Apache-2.0
// Packing strategies that fill the nodes which some pods of the cluster require.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/text.hpp"
#include "config/fit_args.hpp"
#include "lint/lint.hpp"
#include "rules/rules.hpp"

namespace tightfit {
namespace {

// The labels by which the profile steers pods: scarce ones, and those of addedAffinity.
std::set<std::string_view> steering_labels(const FitArgs& fit, const Findings& findings) {
  std::set<std::string_view> keys;
  if (is_tightfit_args(fit.args)) {
    for (const Value* key : list_field(&fit.args, "scarceNodeLabels", findings)) {
      keys.insert(key->text);
    }
  }
  const PluginArgs* args = fit.profile != nullptr ? fit.profile->args_of("NodeAffinity") : nullptr;
  if (args == nullptr || !args->readable) return keys;
  const auto add = [&](const Value* term) {
    for (const Value* wanted : list_field(term, "matchExpressions", findings)) {
      keys.insert(string_field(wanted, "key", "", findings).value_or(""));
    }
  };
  const Value* const added = field(args->args, "addedAffinity", findings);
  for (const Value* preferred :
       list_field(added, "preferredDuringSchedulingIgnoredDuringExecution", findings)) {
    add(field(preferred, "preference", findings));
  }
  const Value* const required =
      field(added, "requiredDuringSchedulingIgnoredDuringExecution", findings);
  for (const Value* term : list_field(required, "nodeSelectorTerms", findings)) add(term);
  return keys;
}

void check_crowding(const RuleInput& input, const FitArgs& fit) {
  const std::set<std::string_view> steering = steering_labels(fit, input.findings());
  std::vector<const ClusterFacts::NeededNodes*> open;
  for (const ClusterFacts::NeededNodes& needed : input.options.cluster->needed_nodes) {
    if (std::none_of(needed.keys.begin(), needed.keys.end(),
                     [&](const std::string& key) { return steering.contains(key); })) {
      open.push_back(&needed);
    }
  }
  if (open.empty()) return;
  const FieldPath strategy = fit.path.child("scoringStrategy");
  input.problems.add(
      rules::kPackingCrowdsOut, *fit.strategy->find("type"), strategy.child("type"),
      fmt::format("{}{}; packing may fill such nodes with other pods: {}", open.front()->text,
                  open.size() > 1 ? fmt::format(" (1 of {} such sets)", open.size()) : "",
                  input.options.target.kind == TargetKind::kEks
                      ? "a taint keeps them free"
                      : "validate --suggest writes a configuration that avoids them"));
}

// A limit for zones counts before scarceResources, so it sends pods to a zone that has only
// devices.
void check_zone_limit(const RuleInput& input, const FitArgs& fit) {
  const auto& zones = input.options.cluster->device_only_zones;
  if (zones.empty() || !is_tightfit_args(fit.args) || !scores(fit)) return;
  const auto& [device, zone] = *zones.begin();
  const FieldPath list = fit.path.child("replicaLimits");
  const auto& limits = list_field(&fit.args, "replicaLimits", input.findings());
  for (std::size_t i = 0; i < limits.size(); ++i) {
    if (string_field(limits[i], "topologyKey", "", input.findings()) !=
        "topology.kubernetes.io/zone") {
      continue;
    }
    input.problems.add(
        rules::kPackingCrowdsOutNote, *limits[i], list.index(i),
        fmt::format("all untainted nodes {} have {}, so this limit sends pods without that device "
                    "there; taint those nodes, or remove this limit",
                    zone.empty() ? "without a zone" : "in the zone " + tightfit::quoted(zone),
                    device));
  }
}

}  // namespace

void lint_crowding(const RuleInput& input) {
  if (!input.options.cluster) return;
  for_each_fit_args(input, [&](const FitArgs& fit) { check_zone_limit(input, fit); });
  std::set<const Value*> checked;  // one finding for arguments with several strategies
  for_each_strategy(input, [&](const FitArgs& fit) {
    if (scores(fit) && fills_nodes(fit, input.findings()) &&
        input.options.cluster->pods.contains(scheduler_of(fit)) &&
        checked.insert(&fit.args).second) {
      check_crowding(input, fit);
    }
  });
}

}  // namespace tightfit
