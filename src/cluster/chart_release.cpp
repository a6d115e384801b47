// SPDX-License-Identifier: Apache-2.0
#include "cluster/chart_release.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/hash.hpp"
#include "cluster/predicates.hpp"
#include "cluster/scheduler_names.hpp"
#include "kube/objects/chart_pods.hpp"
#include "lint/lint.hpp"

namespace tightfit {
namespace {

// After a failed upgrade, the ConfigMap has a configuration that no Ready pod runs.
void read_release_config(const Snapshot& snapshot, const SnapshotPod& pod, ChartRelease& release) {
  const auto read = [&](const std::string& text) {
    const SchedulerConfig loaded = load_scheduler_config(text, snapshot.semantics);
    if (!loaded.findings.empty() || loaded.bare_args) return;
    release.config = text;
    release.scheduler_names.clear();
    for (const schedule::Profile& profile : loaded.profiles) {
      release.scheduler_names.push_back(profile.scheduler_name);
    }
  };
  if (!pod.chart_config.empty()) return read(pod.chart_config);
  for (const SchedulerConfigMap& each : snapshot.scheduler_configs) {
    if (each.release == release.name && each.namespace_name == release.namespace_name) {
      read(each.text);
    }
  }
}

// The old replicas stop as soon as a new one is Ready, so the newest Ready pod stands for a
// release.
std::pair<bool, std::int64_t> activity_of(const SnapshotPod& pod) {
  return {pod.pod.status.ready == ReadyStatus::kTrue, pod.creation_time};
}

// The chart's profile is named tightfit unless its values say otherwise. `free`: the names of
// running schedulers that no other release has.
std::vector<std::string> guess_scheduler_names(const ChartRelease& release, const SnapshotPod& pod,
                                               const SchedulerNames& free) {
  std::vector<std::string> names;
  for (const std::string& name : free) {
    if (name.starts_with("tightfit") || name == release.name) names.push_back(name);
  }
  if (!names.empty()) return names;
  // As in values-replacement.yaml.
  if (std::ranges::any_of(pod.node_selector, is_control_plane_role)) {
    return {std::string(kDefaultScheduler)};
  }
  if (free.size() == 1) names.push_back(*free.begin());
  return names;
}

}  // namespace

std::vector<ChartRelease> find_chart_releases(const Snapshot& snapshot) {
  std::map<std::pair<std::string_view, std::string_view>, const SnapshotPod*> schedulers;
  for (const SnapshotPod& pod : snapshot.pods) {
    const std::string_view name = release_of(pod);
    if (name.empty()) continue;
    const SnapshotPod*& active = schedulers[{pod.namespace_name, name}];
    if (active == nullptr || activity_of(pod) > activity_of(*active)) active = &pod;
  }
  if (schedulers.empty()) return {};
  SchedulerNames free = served_names(snapshot);
  free.erase(std::string(kDefaultScheduler));
  std::vector<ChartRelease> releases;
  const auto take_names = [&](const ChartRelease& release) {
    for (const std::string& name : release.scheduler_names) free.erase(name);
  };
  for (const auto& [key, pod] : schedulers) {
    releases.push_back({std::string(key.first), std::string(key.second), "", {}});
    read_release_config(snapshot, *pod, releases.back());
    take_names(releases.back());
  }
  for (ChartRelease& release : releases) {
    if (!release.config.empty()) continue;
    const SnapshotPod& pod = *schedulers.at({release.namespace_name, release.name});
    release.scheduler_names = guess_scheduler_names(release, pod, free);
    take_names(release);
  }
  std::ranges::stable_sort(releases, std::greater<>(), [&](const ChartRelease& release) {
    return std::ranges::count_if(snapshot.pods, [&](const SnapshotPod& pod) {
      return std::ranges::count(release.scheduler_names, pod.scheduler_name) > 0;
    });
  });
  return releases;
}

std::vector<schedule::Profile> release_profiles(const ChartRelease& release, Semantics semantics) {
  if (!release.config.empty()) {
    SchedulerConfig loaded = load_scheduler_config(release.config, semantics);
    if (loaded.findings.empty()) return std::move(loaded.profiles);
  }
  std::vector<schedule::Profile> profiles(
      release.scheduler_names.size(),
      load_scheduler_config(ready_policy(kAssumedPolicy), semantics).profiles.front());
  for (std::size_t i = 0; i < profiles.size(); ++i) {
    profiles[i].scheduler_name = release.scheduler_names[i];
  }
  return profiles;
}

void add_release_profiles(const Snapshot& snapshot, Configuration& configuration) {
  std::vector<schedule::Profile>& profiles = configuration.profiles;
  for (const ChartRelease& release : find_chart_releases(snapshot)) {
    for (schedule::Profile& profile : release_profiles(release, profiles.front().semantics)) {
      const auto same =
          std::ranges::find(profiles, profile.scheduler_name, &schedule::Profile::scheduler_name);
      if (same != profiles.end() && !configuration.name.empty()) continue;
      if (release.config.empty()) configuration.assumed[profile.scheduler_name] = release.title();
      (same != profiles.end() ? *same : profiles.emplace_back()) = std::move(profile);
    }
    for (const char c : release.config) {
      configuration.fingerprint =
          schedule::mix(configuration.fingerprint, static_cast<unsigned char>(c));
    }
  }
}

}  // namespace tightfit
