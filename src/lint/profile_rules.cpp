// SPDX-License-Identifier: Apache-2.0
// The names of profiles, compared with those that pods ask for.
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

}  // namespace tightfit
