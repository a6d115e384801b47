// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/unrouted_pods.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "cluster/chart_release.hpp"
#include "cluster/predicates.hpp"
#include "cluster/provider.hpp"
#include "cluster/routing.hpp"
#include "cluster/scheduler_names.hpp"
#include "cluster/workloads.hpp"

namespace tightfit {
namespace {

bool could_be_routed(const SnapshotPod& pod) {
  return is_reschedulable(pod) && !is_provider_namespace(pod.namespace_name);
}

// What routing is meant to get, and the templates that tell what a pod named before admission.
struct RoutingSurvey {
  explicit RoutingSurvey(const Snapshot& snapshot) {
    for (const SnapshotPod& pod : snapshot.pods) {
      if (pod.state == PodState::kTemplate) templates[workload_name(pod)] = &pod;
      if (!could_be_routed(pod) || pod.scheduler_name != kDefaultScheduler) continue;
      ++pods_by_namespace[pod.namespace_name];
      resources.merge(extended_requests_of(pod));
    }
    for (const ChartRelease& release : find_chart_releases(snapshot)) {
      own_names.insert(release.scheduler_names.begin(), release.scheduler_names.end());
    }
  }

  std::map<WorkloadName, const SnapshotPod*> templates;
  std::map<std::string_view, std::size_t> pods_by_namespace;
  std::set<std::string> resources;
  std::set<std::string> own_names = {std::string(kDefaultScheduler)};
};

}  // namespace

bool UnroutedPods::includes(const SnapshotPod& pod) const {
  return namespaces.contains(pod.namespace_name) ||
         std::ranges::any_of(extended_requests_of(pod),
                             [&](const std::string& name) { return resources.contains(name); });
}

UnroutedPods find_unrouted_pods(const Snapshot& snapshot) {
  const RoutingSurvey survey(snapshot);
  const Workloads workloads(snapshot);
  UnroutedPods found;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (!could_be_routed(pod) || survey.own_names.contains(pod.scheduler_name)) continue;
    const auto source = survey.templates.find(workloads.owner_of(pod));
    const bool is_sure = source != survey.templates.end();
    if (is_sure && source->second->scheduler_name != kDefaultScheduler) continue;
    // A resource also covers the workloads that come later, in whichever namespace.
    std::set<std::string> own = extended_requests_of(pod);
    std::erase_if(own, [&](const std::string& name) { return survey.resources.contains(name); });
    const auto neighbours = survey.pods_by_namespace.find(pod.namespace_name);
    const bool has_neighbours = neighbours != survey.pods_by_namespace.end();
    if (own.empty() && has_neighbours && !is_sure) {
      found.doubtful.insert(pod.scheduler_name);
      continue;
    }
    found.schedulers.insert(pod.scheduler_name);
    if (!own.empty()) {
      found.resources.merge(own);
    } else if (found.namespaces.insert(pod.namespace_name).second && has_neighbours) {
      found.bystanders += neighbours->second;
    }
  }
  return found;
}

}  // namespace tightfit
