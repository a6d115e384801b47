// SPDX-License-Identifier: Apache-2.0
#include "cluster/routing.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <sstream>

#include "base/names.hpp"
#include "cluster/chart_release.hpp"
#include "cluster/predicates.hpp"
#include "cluster/provider.hpp"
#include "cluster/scheduler_names.hpp"
#include "cluster/workloads.hpp"
#include "kube/objects/chart_pods.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kRoutingLabel = "tightfit.dev/scheduler";

// The values under `routing` of one release.
struct RoutingValues {
  std::string scheduler;
  std::string pods = "all";
  std::set<std::string> resources{};
  bool resource_claims = false;
  std::set<std::string> except_namespaces{};
  std::set<std::string> except_resources{};
  bool is_declared = false;
};

std::optional<RoutingValues> declared_routing(const Snapshot& snapshot,
                                              const ChartRelease& release) {
  for (const SchedulerConfigMap& map : snapshot.scheduler_configs) {
    if (map.release != release.name || map.namespace_name != release.namespace_name) continue;
    const auto text = [&](std::string_view key) { return std::string(value_at(map.routing, key)); };
    const auto list = [&](std::string_view key) {
      std::set<std::string> items;
      std::istringstream words(text(key));
      for (std::string word; words >> word;) items.insert(word);
      return items;
    };
    if (text("routing.schedulerName").empty()) continue;
    return RoutingValues{text("routing.schedulerName"),
                         text("routing.pods"),
                         list("routing.resources"),
                         text("routing.resourceClaims") == "true",
                         list("routing.exceptNamespaces"),
                         list("routing.exceptResources"),
                         true};
  }
  return std::nullopt;
}

bool runs_our_scheduler(const SnapshotPod& pod) {
  const auto is_ours = [](std::string_view name) {
    return name.find("tightfit-scheduler") != name.npos;
  };
  return std::ranges::any_of(pod.images, is_ours) ||
         std::ranges::any_of(pod.pod.containers, is_ours, &Container::name);
}

class Router {
 public:
  explicit Router(Snapshot& snapshot) : snapshot_(snapshot), workloads_(snapshot) {
    for (const auto& each : snapshot.surroundings.namespaces) {
      labels_[each.name] = value_at(each.labels, kRoutingLabel);
    }
    std::set<WorkloadName> plain;
    for (const SnapshotPod& pod : snapshot.pods) {
      if (pod.state == PodState::kTemplate && pod.scheduler_name == kDefaultScheduler) {
        plain.insert(workload_name(pod));
      }
    }
    for (SnapshotPod& pod : snapshot.pods) {
      if (!is_reschedulable(pod) || pod.is_new || pod.scheduler_name == kDefaultScheduler) continue;
      if (const WorkloadName owner = workloads_.owner_of(pod); plain.contains(owner)) {
        renamed_.push_back(&pod);
        names_[owner] = pod.scheduler_name;
      }
    }
  }

  std::size_t forget() {
    std::size_t forgotten = 0;
    for (SnapshotPod* pod : renamed_) {
      if (pod->state != PodState::kBound || pod->scheduler_name != kChartProfile) continue;
      pod->scheduler_name = kDefaultScheduler;
      ++forgotten;
    }
    for (SnapshotPod& pod : snapshot_.pods) {
      if (belongs_to_node(pod) && pod.state == PodState::kBound &&
          pod.scheduler_name == kChartProfile) {
        pod.scheduler_name = kDefaultScheduler;
      }
    }
    return forgotten;
  }

  void route(const ChartRelease& release) {
    const auto serves = [&](const SnapshotPod& pod) {
      return pod.namespace_name == release.namespace_name && release_of(pod) == release.name &&
             pod.pod.status.ready != ReadyStatus::kFalse;
    };
    std::optional<RoutingValues> values = declared_routing(snapshot_, release);
    if (!values) values = observe(release);
    if (!values || std::ranges::none_of(snapshot_.pods, serves)) return;
    values->except_namespaces.insert(release.namespace_name);
    for (SnapshotPod& pod : snapshot_.pods) {
      if ((pod.state == PodState::kPending && !pod.is_new) || !matches(*values, pod)) continue;
      const auto seen = names_.find(workloads_.owner_of(pod));
      // A webhook gives the pods of this workload to another scheduler.
      if (seen != names_.end() && seen->second != values->scheduler) continue;
      pod.scheduler_name = values->scheduler;
      pod.routing =
          values->is_declared || seen != names_.end() ? Routing::kKnown : Routing::kAssumed;
    }
  }

 private:
  // These are the conditions of configs/deploy/chart/templates/routing.yaml.
  bool matches(const RoutingValues& values, const SnapshotPod& pod) {
    const std::string& space = pod.namespace_name;
    if (pod.scheduler_name != kDefaultScheduler || belongs_to_node(pod) || names_its_node(pod) ||
        is_provider_namespace(space) || values.except_namespaces.contains(space) ||
        labels_[space] == kDefaultScheduler ||
        value_at(pod.labels, kRoutingLabel) == kDefaultScheduler) {
      return false;
    }
    const auto requests = [&](const std::string& name) {
      return amount_of(pod.filter_request, name) > 0;
    };
    if (std::ranges::any_of(values.except_resources, requests)) return false;
    if (values.pods == "namespaces") return labels_[space] == values.scheduler;
    return values.pods == "all" || std::ranges::any_of(values.resources, requests) ||
           (values.resource_claims && !pod.resource_claims.empty());
  }

  // Returns the narrowest values that explain the release's pods; nothing if none was routed.
  std::optional<RoutingValues> observe(const ChartRelease& release) {
    RoutingValues values;
    bool by_namespace = true;
    bool by_resource = true;
    std::int64_t first = INT64_MAX;
    std::map<std::string_view, std::int64_t> latest;  // the last routing in each namespace
    for (const SnapshotPod* pod : renamed_) {
      if (std::ranges::count(release.scheduler_names, pod->scheduler_name) == 0) continue;
      values.scheduler = pod->scheduler_name;
      std::set<std::string> own = extended_requests_of(*pod);
      by_namespace &= labels_[pod->namespace_name] == values.scheduler;
      by_resource &= !own.empty() || !pod->resource_claims.empty();
      values.resources.merge(own);
      values.resource_claims |= !pod->resource_claims.empty();
      first = std::min(first, pod->creation_time);
      latest[pod->namespace_name] = std::max(latest[pod->namespace_name], pod->creation_time);
    }
    if (values.scheduler.empty()) return std::nullopt;
    if (by_namespace || by_resource) values.pods = by_namespace ? "namespaces" : "resources";
    // A later pod that was not routed shows an exception, or that routing has ended.
    for (const SnapshotPod& pod : snapshot_.pods) {
      if (pod.is_new || pod.creation_time <= std::max(first, latest[pod.namespace_name]) ||
          !matches(values, pod)) {
        continue;
      }
      std::set<std::string> own = extended_requests_of(pod);
      std::erase_if(own, [&](const std::string& name) { return values.resources.contains(name); });
      if (own.empty()) values.except_namespaces.insert(pod.namespace_name);
      values.except_resources.merge(own);
    }
    return values;
  }

  Snapshot& snapshot_;
  Workloads workloads_;
  std::map<std::string_view, std::string_view> labels_;  // kRoutingLabel, by namespace
  // Admission has changed the schedulerName of these pods, and to these names.
  std::vector<SnapshotPod*> renamed_;
  std::map<WorkloadName, std::string> names_;
};

}  // namespace

std::set<std::string> extended_requests_of(const SnapshotPod& pod) {
  std::set<std::string> names;
  for (const schedule::ScalarAmount& each : pod.filter_request.scalars) {
    if (each.amount > 0 && is_extended_resource_name(each.name)) names.insert(each.name);
  }
  return names;
}

std::size_t apply_routing(Snapshot& snapshot) {
  const std::vector<ChartRelease> releases = find_chart_releases(snapshot);
  if (releases.empty()) {
    const bool has_left = std::ranges::count(snapshot.pods, std::string_view(kChartProfile),
                                             &SnapshotPod::scheduler_name) > 0 &&
                          std::ranges::none_of(snapshot.pods, runs_our_scheduler);
    return has_left ? Router(snapshot).forget() : 0;
  }
  Router router(snapshot);
  for (const ChartRelease& release : releases) router.route(release);
  return 0;
}

}  // namespace tightfit
