// SPDX-License-Identifier: Apache-2.0
#include "cluster/scheduler_names.hpp"

#include <algorithm>
#include <vector>

#include "base/names.hpp"
#include "cluster/predicates.hpp"
#include "cluster/unlisted_resources.hpp"
#include "config/scheduler_config.hpp"

namespace tightfit {
namespace {

// For a gated pod it is the API server that writes the condition.
bool was_tried(const SnapshotPod& pod) {
  return !pod.gated &&
         std::ranges::count(pod.pod.status.conditions, kPodScheduled, &PodCondition::type) > 0;
}

bool has_profile(const Configuration& configuration, std::string_view name) {
  return std::ranges::count(configuration.profiles, name, &schedule::Profile::scheduler_name) > 0;
}

std::int64_t last_heartbeat(const Snapshot& snapshot) {
  std::int64_t now = 0;
  for (const SnapshotNode& node : snapshot.nodes) now = std::max(now, node.heartbeat_time);
  return now;
}

std::int64_t seconds_ignored_at(std::int64_t now, const SnapshotPod& pod) {
  constexpr std::int64_t kPatienceSeconds = 600;
  const std::int64_t waited = now - pod.creation_time;
  return is_untried(pod) && pod.creation_time != 0 && waited > kPatienceSeconds ? waited : 0;
}

}  // namespace

SchedulerNames served_names(const Snapshot& snapshot, std::span<const Configuration> running) {
  SchedulerNames names = {std::string(kDefaultScheduler)};
  for (const SnapshotPod& pod : snapshot.pods) {
    if (pod.routing != Routing::kNone) names.insert(pod.scheduler_name);
    if (pod.state == PodState::kTemplate) continue;
    if (!pod.node_name.empty() || was_tried(pod)) names.insert(pod.scheduler_name);
  }
  for (const Configuration& each : running) {
    for (const schedule::Profile& profile : each.profiles) names.insert(profile.scheduler_name);
  }
  return names;
}

bool is_untried(const SnapshotPod& pod) {
  return pod.state == PodState::kPending && !pod.gated && !pod.terminating && !was_tried(pod);
}

std::int64_t ignored_seconds(const Snapshot& snapshot, const SnapshotPod& pod) {
  return seconds_ignored_at(last_heartbeat(snapshot), pod);
}

const SnapshotPod* ignored_pod(const Snapshot& snapshot, std::string_view name) {
  const std::int64_t now = last_heartbeat(snapshot);
  const auto found = std::ranges::find_if(snapshot.pods, [&](const SnapshotPod& pod) {
    return pod.scheduler_name == name && seconds_ignored_at(now, pod) > 0;
  });
  return found != snapshot.pods.end() ? &*found : nullptr;
}

bool is_unused(const Snapshot& snapshot, const Configuration& configuration) {
  return configuration.profiles.size() == 1 &&
         std::ranges::none_of(snapshot.pods, [&](const SnapshotPod& pod) {
           return !belongs_to_node(pod) && has_profile(configuration, pod.scheduler_name);
         });
}

void assign_other_names(const Snapshot& snapshot, const SchedulerNames& served,
                        Configuration& configuration) {
  for (const std::string& name : served) {
    if (!has_profile(configuration, name)) configuration.others.insert(name);
  }
  for (const SnapshotPod& pod : snapshot.pods) {
    const std::string& name = pod.scheduler_name;
    if (!served.contains(name) && !has_profile(configuration, name)) {
      configuration.unserved.insert(name);
    }
  }
  if (!configuration.takes_all && !configuration.others.empty()) {
    const Semantics semantics = configuration.profiles.front().semantics;
    configuration.profiles.push_back(load_scheduler_config("", semantics).profiles.front());
  }
  assume_unlisted_resources(snapshot, configuration);
}

std::string similar_scheduler(const Configuration& configuration, std::string_view name) {
  std::vector<std::string_view> known(configuration.others.begin(), configuration.others.end());
  known.reserve(known.size() + configuration.profiles.size());
  for (const schedule::Profile& each : configuration.profiles) {
    known.emplace_back(each.scheduler_name);
  }
  return std::string(nearest_name(name, known));
}

}  // namespace tightfit
