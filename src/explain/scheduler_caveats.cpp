// SPDX-License-Identifier: Apache-2.0
#include "explain/scheduler_caveats.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "base/names.hpp"
#include "cluster/chart_release.hpp"
#include "cluster/predicates.hpp"
#include "cluster/scheduler_names.hpp"
#include "cluster/selector_text.hpp"
#include "cluster/unlisted_resources.hpp"
#include "cluster/workloads.hpp"
#include "explain/idle_scheduler.hpp"
#include "kube/objects/own_scheduler.hpp"
#include "schedule/plugins/plugin.hpp"

namespace tightfit {
namespace {

// Returns those of the names that the pods need a scheduler for; a cluster has few.
std::vector<std::string> asked_names(const std::vector<const SnapshotPod*>& pods,
                                     const SchedulerNames& names) {
  constexpr std::size_t kMostNamed = 10;
  SchedulerNames found;
  for (const SnapshotPod* pod : pods) {
    if (names.empty() || found.size() == kMostNamed) break;
    if (names.contains(pod->scheduler_name) && !names_its_node(*pod)) {
      found.insert(pod->scheduler_name);
    }
  }
  return {found.begin(), found.end()};
}

// What follows the assumption about a scheduler without a profile.
std::string missing_profile(const Configuration& configuration, const std::string& name) {
  if (configuration.name.empty()) return "; -c takes its configuration";
  std::vector<std::string_view> given;
  for (const schedule::Profile& each : configuration.profiles) {
    if (!configuration.others.contains(each.scheduler_name)) {
      given.emplace_back(each.scheduler_name);
    }
  }
  const std::string_view near = nearest_name(name, given);
  return fmt::format(", because {} has no profile of that name{}", configuration.name,
                     near.empty() ? "" : fmt::format(" (it has {})", near));
}

std::vector<std::string> asked_unlisted(const std::vector<const SnapshotPod*>& pods,
                                        const Configuration& configuration) {
  std::set<std::string> found;
  for (const SnapshotPod* pod : pods) {
    for (std::string& name : unlisted_requests(configuration, *pod)) found.insert(std::move(name));
  }
  return {found.begin(), found.end()};
}

}  // namespace

Caveats scheduler_caveats(const Snapshot& snapshot, const std::vector<const SnapshotPod*>& pods,
                          const Configuration& configuration) {
  Caveats caveats;
  const auto assume = [&](Effects effect, std::string sentence) {
    caveats.push_back({CaveatKind::kAssumption, std::move(sentence), effect});
  };
  for (const std::string& name : asked_names(pods, configuration.unserved)) {
    const std::string meant = similar_scheduler(configuration, name);
    assume(kMayBeBetter,
           fmt::format("no profile has the schedulerName {}{}, nor has a running pod, so such pods "
                       "count as Pending",
                       name, meant.empty() ? "" : fmt::format(" (did you mean {}?)", meant)));
  }
  if (const auto unlisted = asked_unlisted(pods, configuration); !unlisted.empty()) {
    assume(kMayBeWorse | kMayDiffer,
           fmt::format("running pods request {}, which no node lists, so this assumes that their "
                       "scheduler checks that by itself and finds enough",
                       first_few(unlisted, " and ")));
  }
  for (const schedule::Profile& profile : configuration.profiles) {
    if (schedule::has_filter(profile, schedule::Plugin::kNodeResourcesFit) ||
        !profile.unmodelled.empty() ||
        (!configuration.takes_all && asked_names(pods, {profile.scheduler_name}).empty())) {
      continue;
    }
    assume(kMayNotStart, fmt::format("the profile {} lacks the filter of NodeResourcesFit, so it "
                                     "also chooses full nodes, whose kubelets reject the pods",
                                     profile.scheduler_name));
  }
  if (configuration.name.empty() && !asked_names(pods, {std::string(kDefaultScheduler)}).empty()) {
    add_caveats(caveats, unknown_config(snapshot));
  }
  if (configuration.takes_all) return caveats;
  if (const auto guessed = std::ranges::find(pods, Routing::kAssumed, &SnapshotPod::routing);
      guessed != pods.end()) {
    assume(kMayDiffer, fmt::format("the input lacks the chart's routing, and this assumes that new "
                                   "pods in the namespace {} are routed to {}, as other pods were",
                                   (*guessed)->namespace_name, (*guessed)->scheduler_name));
  }
  for (const auto& [name, release] : configuration.assumed) {
    if (asked_names(pods, {name}).empty()) continue;
    assume(kMayDiffer, fmt::format("the input lacks the ConfigMap {}{}, so {} is assumed to score "
                                   "like {}; -c takes its configuration",
                                   release, kConfigMapSuffix, name, kAssumedPolicy));
  }
  for (const std::string& name : asked_names(pods, configuration.others)) {
    assume(kMayDiffer,
           fmt::format("{} is assumed to filter and score by kube-scheduler's defaults{}", name,
                       missing_profile(configuration, name)));
    // The answer about one pod has this caveat, too, and must not get it twice.
    const bool is_asked = pods.size() == 1 && ignored_seconds(snapshot, *pods.front()) > 0;
    if (const SnapshotPod* const pod = is_asked ? pods.front() : ignored_pod(snapshot, name)) {
      caveats.push_back(idle_caveat(*pod, {}));
    }
  }
  return caveats;
}

Caveats replaced_schedulers(const std::vector<const SnapshotPod*>& pods,
                            const std::vector<Configuration>& configurations) {
  Caveats caveats;
  if (configurations.empty()) return caveats;
  for (const std::string& name : asked_names(pods, configurations.front().others)) {
    const auto replaces = [&](const Configuration& each) {
      return each.takes_all && each.others.contains(name);
    };
    if (name == kDefaultScheduler || !std::ranges::all_of(configurations, replaces)) continue;
    caveats.push_back({CaveatKind::kAssumption,
                       fmt::format("the scores of {} are not known, so this does not show what it "
                                   "does today",
                                   name)});
  }
  return caveats;
}

Caveats unknown_config(const Snapshot& snapshot) {
  const SnapshotPod* const pod = own_scheduler(snapshot, /*has_config=*/true);
  if (pod == nullptr) return {};
  return {{CaveatKind::kAssumption,
           fmt::format("{} runs with --config={}, and this assumes kube-scheduler's defaults; -c "
                       "takes that file",
                       pod_title(*pod), *pod->scheduler_config),
           kMayDiffer}};
}

Caveats unloaded_config(const Snapshot& snapshot, const std::vector<const SnapshotPod*>& pods,
                        const Configuration& configuration) {
  if (configuration.name.empty() || configuration.name == "default" ||
      (!configuration.takes_all && configuration.others.contains(kDefaultScheduler)) ||
      asked_names(pods, {std::string(kDefaultScheduler)}).empty()) {
    return {};
  }
  const SnapshotPod* const pod = own_scheduler(snapshot, /*has_config=*/false);
  if (pod == nullptr) return {};
  return {{CaveatKind::kAssumption,
           fmt::format("{} runs without --config, so {} is not in effect in the cluster",
                       pod_title(*pod), configuration.name)}};
}

}  // namespace tightfit
