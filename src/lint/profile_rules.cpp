// SPDX-License-Identifier: Apache-2.0
// Profiles that place no pod, or that place pods where they cannot run.
#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <vector>

#include "base/names.hpp"
#include "lint/lint.hpp"
#include "rules/rules.hpp"

namespace tightfit {

void lint_cluster_profiles(const RuleInput& input) {
  const auto& cluster = input.options.cluster;
  if (!cluster || cluster->pods.empty() || input.config.profiles.empty()) return;
  const auto& profiles = list_field(input.root(), "profiles", input.findings());
  std::vector<const Value*> names(profiles.size());
  std::ranges::transform(profiles, names.begin(), [&](const Value* profile) {
    return field(profile, "schedulerName", input.findings());
  });
  std::vector<std::string_view> unserved;
  for (const auto& [name, pods] : cluster->pods) {
    const auto has_it = [&wanted = name](const Value* each) {
      return each != nullptr && each->text == wanted;
    };
    if (name != "default-scheduler" && !cluster->served.contains(name) &&
        std::ranges::none_of(names, has_it)) {
      unserved.emplace_back(name);
    }
  }
  const FieldPath root;
  const FieldPath list = root.child("profiles");
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (names[i] == nullptr) continue;
    const std::string& name = names[i]->text;
    const FieldPath profile = list.index(i);
    const FieldPath path = profile.child("schedulerName");
    if (const std::string_view similar = nearest_name(name, unserved); !similar.empty()) {
      input.problems.add(rules::kMisspeltScheduler, *names[i], path,
                         fmt::format("pods have the schedulerName {}, which no profile and no "
                                     "running pod has; did you mean {} there?",
                                     tightfit::quoted(similar), tightfit::quoted(name)));
    } else if (!cluster->pods.contains(name) && name != "default-scheduler") {
      input.problems.add(rules::kUnusedProfile, *names[i], path,
                         fmt::format("no pod has the schedulerName {}, so this profile places none",
                                     tightfit::quoted(name)));
    }
  }
}

void lint_unloaded_config(const RuleInput& input) {
  const auto& cluster = input.options.cluster;
  if (!cluster || cluster->unconfigured_scheduler.empty() || input.root() == nullptr ||
      std::ranges::count(input.config.profiles, "default-scheduler", &DecodedProfile::name) == 0) {
    return;
  }
  input.problems.add(rules::kConfigNotLoaded, *input.root(), FieldPath(),
                     fmt::format("the pod {} runs without --config, so this file is not in effect",
                                 cluster->unconfigured_scheduler));
}

void lint_resource_filter(const RuleInput& input) {
  const FieldPath root;
  const FieldPath list = root.child("profiles");
  for (std::size_t i = 0; i < input.config.profiles.size(); ++i) {
    const DecodedProfile& profile = input.config.profiles[i];
    const auto is_foreign = [&](const EnabledPlugin& each) {
      return !is_known_plugin(each.name, profile.plugins.semantics);
    };
    const auto checks_room = [&](const EnabledPlugin& each) {
      return each.name == "NodeResourcesFit" || each.name == "TightFit" || is_foreign(each);
    };
    if (profile.value == nullptr ||
        std::ranges::any_of(profile.plugins.multi_point.enabled, is_foreign)) {
      continue;
    }
    const auto runs_at = [&](ExtensionPoint point) {
      return std::ranges::any_of(plugins_at(profile.plugins, point), checks_room);
    };
    if (runs_at(ExtensionPoint::kFilter) && runs_at(ExtensionPoint::kPreFilter)) continue;
    input.problems.add(rules::kNoResourceFilter, *profile.value, list.index(i),
                       runs_at(ExtensionPoint::kFilter)
                           ? "the preFilter of NodeResourcesFit is disabled, so its filter fails "
                             "and no pod gets a node"
                           : "the filter of NodeResourcesFit is disabled, so pods also go to full "
                             "nodes, whose kubelets reject them");
  }
}

}  // namespace tightfit
