// SPDX-License-Identifier: Apache-2.0
#include "cli/todays_scheduler.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "cli/named_config.hpp"
#include "cli/scheduler_choice.hpp"
#include "cluster/predicates.hpp"
#include "cluster/scheduler_names.hpp"
#include "explain/scheduler_caveats.hpp"
#include "kube/objects/chart_pods.hpp"

namespace tightfit::cli {
namespace {

using TodaysSource = TodaysScheduler::Source;

// A release gets a pod only when that pod is created, so the forecast may not be the whole story.
void doubt_routing(const Snapshot& snapshot, TodaysScheduler& today) {
  const std::vector<std::string>& names = today.release->scheduler_names;
  std::size_t all = 0;
  std::size_t placed = 0;
  std::size_t routed = 0;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (!is_reschedulable(pod) || !release_of(pod).empty()) continue;
    ++all;
    if (std::ranges::count(names, pod.scheduler_name) == 0) continue;
    ++(pod.routing == Routing::kNone ? placed : routed);
  }
  if (2 * placed >= all) return;
  if (2 * (placed + routed) >= all) {
    today.caveats.push_back(
        {CaveatKind::kAssumption,
         fmt::format("the Helm release {} has only {} of {} pods, and gets {} more "
                     "when they are created again; restart them, and ask again",
                     today.release->title(), placed, all, routed),
         kMayDiffer});
    return;
  }
  today.caveats.push_back(
      {CaveatKind::kAssumption,
       fmt::format(
           "the Helm release {} has only {} of {} pods, and this assumes that the others stay "
           "with their scheduler; check that its routing.pods covers them, restart them, "
           "and ask again",
           today.release->title(), placed, all),
       kMayDiffer});
}

// Whether the configuration has a profile of the release.
bool serves_release(const TodaysScheduler& today) {
  return today.release && std::ranges::any_of(today.configuration.profiles, [&](const auto& each) {
           return std::ranges::count(today.release->scheduler_names, each.scheduler_name) > 0;
         });
}

// Returns whether the release's own configuration counts, and not that of -c. Beside a known
// release, a file without its profiles is that of the cluster's own scheduler.
bool starts_from_release(const std::string& file, const TodaysScheduler& today) {
  return today.release &&
         (file.empty() || (!serves_release(today) && !today.release->config.empty()));
}

}  // namespace

Result<TodaysScheduler, Failure> load_todays_scheduler(const std::string& file,
                                                       const Snapshot& snapshot, Provider provider,
                                                       Semantics semantics, bool needs_text) {
  TodaysScheduler today{.provider = provider};
  if (!file.empty()) {
    Result<std::string> read = read_named_config(file);
    if (!read.ok()) return Failure{ExitCode::kUnreadable, {read.status().message}};
    today.file = std::move(read.value());
  }
  ASSIGN_OR_RETURN(loaded, load_config_text(today.file, file, semantics));
  ASSIGN_OR_RETURN(configuration, configuration_of({file, ""}, loaded));
  today.configuration = std::move(configuration);
  if (!file.empty()) {
    today.source =
        loaded.bare_args || is_built_in_config(file) ? TodaysSource::kBuiltIn : TodaysSource::kFile;
  }
  std::vector<ChartRelease> releases = find_chart_releases(snapshot);
  if (needs_text) std::erase_if(releases, [](const auto& each) { return each.config.empty(); });
  if (!releases.empty()) today.release = std::move(releases.front());

  if (starts_from_release(file, today)) {
    today.file = today.release->config;
    today.source = today.file.empty() ? TodaysSource::kReleaseAssumed : TodaysSource::kRelease;
    today.configuration.takes_all = false;
    add_release_profiles(snapshot, today.configuration);
    assign_other_names(snapshot, served_names(snapshot), today.configuration);
    today.configuration.name = "the Helm release " + visible_text(today.release->title());
    doubt_routing(snapshot, today);
    return today;
  }
  // The cluster's own scheduler goes on beside the release whose file this is.
  std::vector<schedule::Profile>& profiles = today.configuration.profiles;
  if (serves_release(today) && !today.configuration.takes_all &&
      std::ranges::count(profiles, kDefaultScheduler, &schedule::Profile::scheduler_name) == 0) {
    profiles.insert(profiles.begin(), load_scheduler_config("", semantics).profiles.front());
    assign_other_names(snapshot, served_names(snapshot), today.configuration);
    doubt_routing(snapshot, today);
    return today;
  }
  if (file.empty()) {
    today.configuration.name = "default";
    today.caveats = unknown_config(snapshot);
  } else if (today.source == TodaysSource::kFile) {
    // Every saving is measured from this file.
    const SnapshotPod any;
    today.caveats = unloaded_config(snapshot, {&any}, today.configuration);
    for (Caveat& each : today.caveats) each.effect = kMayDiffer;
  }
  const std::string evidence = packing_profile_evidence(snapshot, provider);
  if (file.empty() && !evidence.empty()) {
    today.source = TodaysSource::kPackingProfile;
    today.configuration.name = provider_rules(provider).packing_profile;
    today.configuration.profiles = {packing_profile(snapshot, provider, semantics)};
    today.configuration.profiles.front().scheduler_name = kGkePackingScheduler;
    today.configuration.takes_all = true;
    assign_other_names(snapshot, served_names(snapshot), today.configuration);
    today.caveats.push_back(
        {CaveatKind::kAssumption,
         "GKE does not publish optimize-utilization; MostAllocated stands in for it", kMayDiffer});
    return today;
  }
  adopt_all_pods(snapshot, {&today.configuration, 1});
  adopt_pods(snapshot, today.configuration);
  return today;
}

}  // namespace tightfit::cli
