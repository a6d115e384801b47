// SPDX-License-Identifier: Apache-2.0
#include <fmt/ranges.h>

#include <algorithm>

#include "report/explain_words.hpp"
#include "report/forecast/forecast_report.hpp"

namespace tightfit {
namespace {

// What a manifest may change, or meet, unseen.
void doubt_changes(const Forecaster& forecaster, std::vector<std::string>& caveats) {
  const Snapshot& snapshot = forecaster.measurer().scene().snapshot();
  for (const Change& change : forecaster.changes()) {
    const SnapshotPod& pod = *change.manifest.pod;
    if (change.keeps_pods() || pod.workload_kind != "Deployment") continue;
    for (const ResourceQuota& quota : snapshot.quotas) {
      const bool counts = std::any_of(quota.hard.begin(), quota.hard.end(), [](const auto& limit) {
        return limit.first == "count/replicasets.apps";
      });
      if (!counts || quota.namespace_name != pod.namespace_name) continue;
      caveats.push_back(fmt::format("ResourceQuota {} may refuse the new ReplicaSet of {}",
                                    quota.name, pod.name));
    }
  }
  const std::set<std::size_t> alike = forecaster.alike_manifests();
  if (alike.empty()) return;
  const bool roll_out = !forecaster.changes()[*alike.begin()].keeps_pods();
  if (roll_out && alike.size() == 1) return;
  caveats.push_back(
      fmt::format("the pods of {} look as before and {}", manifest_names(forecaster, alike),
                  roll_out ? "are all rolled out, but one may free the room that another needs"
                           : "are not rolled out, but a change of env or the like would not show"));
}

}  // namespace

std::string manifest_names(const Forecaster& forecaster, const std::set<std::size_t>& places) {
  std::vector<std::string> names;
  names.reserve(places.size());
  for (const std::size_t i : places) names.push_back(forecaster.changes()[i].manifest.pod->name);
  return listed_names(names);
}

void add_forecast_caveats(const Forecaster& forecaster, std::vector<std::string>& caveats,
                          std::string& unpriced) {
  const Scenario& scenario = forecaster.scenario();
  const Scene& scene = forecaster.measurer().scene();
  const Snapshot& snapshot = scene.snapshot();
  for (const Change& update : forecaster.updates()) {
    if (update.injected.empty()) continue;
    caveats.push_back(fmt::format(
        "the pods of {} have containers that its manifest lacks ({}), and need more room if a "
        "webhook adds them",
        update.manifest.pod->name, fmt::join(update.injected, ", ")));
  }
  doubt_changes(forecaster, caveats);
  if (scenario.period && scenario.loss.kind != NodeLoss::Kind::kNone) {
    caveats.emplace_back("cluster-autoscaler is assumed to get new nodes where the lost ones were");
  }
  const std::size_t tried = most_nodes_tried(snapshot.pods.size());
  if (scenario.loss.kind == NodeLoss::Kind::kWorstNode && tried < scene.node_count()) {
    caveats.push_back(fmt::format("only the {} likeliest of {} nodes were tried as the worst one",
                                  tried, scene.node_count()));
  }
  if (!scenario.period && !scenario.finds_additions && scenario.additions.empty()) return;
  if (std::ranges::any_of(snapshot.pods, [](const SnapshotPod& pod) { return pod.devices != 0; })) {
    caveats.emplace_back("new nodes have no ResourceSlices, so pods that claim devices get none");
  }
  for (const loop::NodeShape& shape : forecaster.groups().shapes()) {
    if (forecaster.measurer().prices().empty() || shape.price || !unpriced.empty()) continue;
    unpriced = "node group " + shape.group + " has no price and counts as free";
    caveats.push_back(unpriced);
  }
  if (scenario.period && scenario.period->autoscaling.shows_karpenter) {
    caveats.emplace_back("the cluster has Karpenter, and this applies cluster-autoscaler's rules");
  }
}

void doubt_other_schedulers(const Forecaster& forecaster,
                            const std::vector<Configuration>& configurations,
                            std::vector<std::string>& caveats) {
  std::set<std::string> names;
  const auto check = [&](const SnapshotPod& pod) {
    const auto places = [&](const Configuration& each) {
      return profile_of(each, pod).has_value();
    };
    if (!std::ranges::all_of(configurations, places)) names.insert(pod.scheduler_name);
  };
  for (const Change& update : forecaster.updates()) check(*update.manifest.pod);
  if (forecaster.scenario().loss.kind != NodeLoss::Kind::kNone) {
    for (const SnapshotPod& pod : forecaster.measurer().scene().snapshot().pods) {
      if (pod.state == PodState::kBound && !belongs_to_node(pod)) check(pod);
    }
  }
  if (names.empty()) return;
  caveats.push_back(
      fmt::format("no profile has the schedulerName {}, so such new pods count as Pending",
                  fmt::join(names, " or ")));
}

}  // namespace tightfit
