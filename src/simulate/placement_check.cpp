// SPDX-License-Identifier: Apache-2.0
#include "simulate/placement_check.hpp"

#include <algorithm>
#include <unordered_map>
#include <utility>

#include "lint/lint.hpp"

namespace tightfit {
namespace {

using SetOfPod = std::unordered_map<const SnapshotPod*, std::size_t>;

// By set: how many of its pods have no node because nodes that they may go to are full.
std::vector<std::int64_t> pods_without_room(const Scene& scene, const SimulationRun& run,
                                            const SetOfPod& set_of, std::size_t sets) {
  std::vector<std::int64_t> counts(sets);
  for (const Refused& refused : run.refused) {
    const auto says = [&](const char* reason) {
      return refused.message.find(reason) != std::string::npos;
    };
    if (!says(" Insufficient ") && !says(" Too many pods")) continue;
    for (const std::size_t pod : refused.pods) {
      const auto found = set_of.find(scene.pods()[pod].source);
      if (found != set_of.end()) ++counts[found->second];
    }
  }
  return counts;
}

SceneOptions all_pods_afresh() {
  SceneOptions options;
  options.from_empty = true;
  options.preemption = true;
  return options;
}

}  // namespace

std::optional<Crowding> find_crowding(const Scene& scene, const std::vector<RequiredNodes>& sets,
                                      const SimulationRun& before, const SimulationRun& after) {
  SetOfPod set_of;
  for (std::size_t i = 0; i < sets.size(); ++i) {
    for (const SnapshotPod* pod : sets[i].pods) set_of.emplace(pod, i);
  }
  const auto earlier = pods_without_room(scene, before, set_of, sets.size());
  const auto later = pods_without_room(scene, after, set_of, sets.size());
  std::size_t worst = 0;
  for (std::size_t i = 0; i < sets.size(); ++i) {
    if (later[i] - earlier[i] > later[worst] - earlier[worst]) worst = i;
  }
  if (sets.empty() || later[worst] <= earlier[worst]) return std::nullopt;

  Crowding crowding{sets[worst], later[worst], 0};
  for (std::size_t i = 0; i < scene.pods().size(); ++i) {
    const ScenePod& pod = scene.pods()[i];
    const auto own = set_of.find(pod.source);
    if (belongs_to_node(*pod.source) || (own != set_of.end() && own->second == worst)) continue;
    crowding.others += std::ranges::binary_search(crowding.set.nodes, after.nodes[i]) ? 1 : 0;
  }
  if (crowding.others == 0) return std::nullopt;
  return crowding;
}

PlacementCheck::PlacementCheck(const Snapshot& snapshot)
    : scene_(snapshot, all_pods_afresh()),
      measurer_(scene_, {}, /*with_risks=*/true),
      sets_(find_required_nodes(scene_)),
      device_(suggest_policy(snapshot).device) {}

std::size_t PlacementCheck::orders() const {
  const std::size_t pods = scene_.asked_count();
  return pods <= 2'000 ? 11 : pods <= 10'000 ? 5 : 3;
}

std::int64_t PlacementCheck::allocated_devices(const std::vector<schedule::NodeId>& nodes) const {
  if (device_.empty()) return 0;
  Int128 all = 0;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i] == schedule::kNoNode) continue;
    const schedule::Pod& pod = *scene_.pods()[i].asked;
    all += amount_of(pod.filter_request, device_);
    for (const schedule::Amount& claimed : scene_.mix().devices().claimed(pod.devices)) {
      if (scene_.cluster().facts().resource_name(claimed.resource) == device_) {
        all += claimed.amount;
      }
    }
  }
  return saturated(all);
}

std::vector<Placements> PlacementCheck::place(
    const std::vector<Configuration>& configurations) const {
  const std::vector<std::int64_t> zeros(orders());
  std::vector<Placements> all(configurations.size(),
                              {{}, std::vector<SimulationRun>(orders()), zeros, zeros});
  const auto run = [&](std::size_t place, std::size_t order) {
    Placements& own = all[place];
    own.runs[order] = run_simulation(scene_, configurations[place], order);
    own.devices[order] = allocated_devices(own.runs[order].nodes);
    const std::vector<NodeFill> fill = measurer_.fill(own.runs[order].nodes);
    for (schedule::NodeId node = 0; node < fill.size(); ++node) {
      if (fill[node].used) own.costs[order] += capacity_cost(scene_.node(node).allocatable);
    }
    return measurer_.measure(own.runs[order].nodes);
  };
  std::vector<ComparedConfiguration> measured = run_study(configurations, {orders()}, 0, run);
  for (std::size_t i = 0; i < all.size(); ++i) all[i].measured = std::move(measured[i]);
  return all;
}

void PlacementCheck::find_gains(const Placements& before, const Placements& after,
                                PlacementVerdict& verdict) const {
  verdict.frees_capacity = mean_of(after.costs) < mean_of(before.costs);
  const std::vector<schedule::NodeId> now = nodes_now(scene_);
  const std::size_t waiting = measurer_.place(MeasureId::kPodsWaiting);
  const std::vector<std::int64_t> earlier = before.measured.column(waiting);
  const std::vector<std::int64_t> later = after.measured.column(waiting);
  const auto pending = static_cast<double>(std::ranges::count(now, schedule::kNoNode));
  verdict.may_place_more =
      mean_of(after.devices) > mean_of(before.devices) ||
      (mean_of(later) < mean_of(earlier) && (!device_.empty() || mean_of(later) < pending));
  // Without devices, to leave no more pods Pending than today is no reason for a change.
  if (excess_of(later, earlier).is_significant && (!device_.empty() || mean_of(later) < pending)) {
    verdict.pending = {pending, mean_of(earlier), mean_of(later)};
  }
  if (excess_of(before.devices, after.devices).is_significant) {
    verdict.devices = {static_cast<double>(allocated_devices(now)), mean_of(before.devices),
                       mean_of(after.devices)};
  }
}

PlacementVerdict PlacementCheck::judge(const Placements& before, const Placements& after,
                                       const Growth& growth) const {
  PlacementVerdict verdict{.is_checked = true, .device = device_};
  find_gains(before, after, verdict);
  const AddedRisks added = find_added_risks(measurer_.measures(), before.measured, after.measured);
  if (added.quorums.excess.is_frequent()) verdict.quorums = added.quorums;
  for (const MeasureId id : {MeasureId::kPodsWaiting, MeasureId::kPodsLost}) {
    const std::size_t place = measurer_.place(id);
    const std::vector<std::int64_t> earlier = before.measured.column(place);
    const std::vector<std::int64_t> later = after.measured.column(place);
    const Excess excess = excess_of(earlier, later);
    // `compare` shows the first order, which is the real one, and its --fail-on judges medians.
    const bool loses = excess.is_real() || (earlier.front() == 0 && later.front() > 0) ||
                       after.measured.median(place) > before.measured.median(place);
    if (verdict.loses_pods || (!loses && !excess.exists())) continue;
    verdict.loses_pods = loses;
    verdict.loss = excess;
    std::size_t order = 0;
    while (later[order] - earlier[order] < excess.most) ++order;
    verdict.crowding = find_crowding(scene_, sets_, before.runs[order], after.runs[order]);
    verdict.victims.clear();
    for (std::size_t i = 0; i < scene_.pods().size(); ++i) {
      if (after.runs[order].nodes[i] == schedule::kNoNode &&
          before.runs[order].nodes[i] != schedule::kNoNode) {
        verdict.victims.push_back(scene_.pods()[i].source);
      }
    }
  }
  verdict.is_too_full = growth && device_.empty() && !verdict.crowding &&
                        before.measured.median(measurer_.place(MeasureId::kPodsLost)) > 0;
  verdict.is_too_full |= growth && verdict.loss.exists() && growth(verdict.victims);
  if (verdict.is_too_full) verdict.loses_pods = false;
  return verdict;
}

}  // namespace tightfit
