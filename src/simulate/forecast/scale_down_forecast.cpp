// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/scale_down_forecast.hpp"

#include <algorithm>

#include "explain/phrases.hpp"
#include "simulate/forecast/scenario.hpp"
#include "simulate/loop/cluster_autoscaler.hpp"
#include "simulate/loop/input_workloads.hpp"
#include "threads/for_each_index.hpp"

namespace tightfit {
namespace {

struct ShrinkingResult : ScaleDownForecast {
  std::int64_t added = 0;  // new nodes that are still there once the others have gone
};

// One run. Not thread-safe.
class Shrinking {
 public:
  Shrinking(const loop::LoadedCluster& cluster, const loop::NodeGroups& groups,
            const Configuration& configuration, const NodeAutoscaling& autoscaling,
            std::uint64_t seed)
      : events_(cluster.state, configuration, seed),
        state_(events_.state()),
        is_gone_(state_.nodes().size()) {
    state_.start({Scenario().pod_start, Scenario().pod_stop, seed});
    autoscaler_.emplace(state_, configuration, groups, autoscaling, Period().boot, bill_);
    events_.set_periodic(&*autoscaler_);
  }

  ShrinkingResult run(double threshold) {
    ShrinkingResult result;
    result.removed = come_to_rest();
    result.added = std::ranges::count_if(state_.nodes(), [](const loop::LiveNode& node) {
      return node.source != nullptr && node.shape != nullptr;
    });
    result.stays.resize(state_.scene().cluster().pods().size());
    for (const loop::LivePod& pod : state_.pods()) {
      if (pod.node == schedule::kNoNode || state_.nodes()[pod.node].shape != nullptr) continue;
      if (pod.in_input && pod.source->state == PodState::kBound) {
        result.stays[pod.id] = true;
      } else if (pod.is_active()) {
        result.arrived.emplace_back(pod.source, pod.node);
      }
    }
    result.kept_by.reserve(is_gone_.size());
    for (schedule::NodeId id = 0; id < is_gone_.size(); ++id) {
      result.kept_by.push_back(autoscaler_->kept_by(id));
    }
    if (threshold < kHigherThreshold) {
      autoscaler_->set_threshold(kHigherThreshold);
      result.at_higher_threshold = come_to_rest();
    }
    return result;
  }

 private:
  // Returns the nodes of the input that go meanwhile, in that order.
  std::vector<schedule::NodeId> come_to_rest() {
    // A node that has to stay is tried again after five minutes, and drains may fail for ever.
    constexpr loop::Millis kQuiet = 7 * loop::kMinute;
    constexpr loop::Millis kMostInVain = loop::kHour;
    std::vector<schedule::NodeId> removed;
    loop::Millis active = state_.now();
    loop::Millis progress = state_.now();
    while (state_.now() < std::min(active + kQuiet, progress + kMostInVain)) {
      events_.run_until(state_.now() + loop::kMinute);
      if (autoscaler_->is_busy() || autoscaler_->has_unneeded()) active = state_.now();
      for (schedule::NodeId id = 0; id < is_gone_.size(); ++id) {
        const loop::LiveNode& node = state_.nodes()[id];
        if (is_gone_[id] || (node.source != nullptr && node.shape == nullptr)) continue;
        is_gone_[id] = true;
        removed.push_back(id);
        progress = state_.now();
      }
    }
    return removed;
  }

  loop::EventLoop events_;
  loop::ClusterState& state_;
  std::vector<bool> is_gone_;  // by node of the input
  loop::Bill bill_;
  std::optional<loop::ClusterAutoscaler> autoscaler_;
};

ShrinkingResult median_run(const Scene& scene, const Configuration& configuration,
                           const NodeAutoscaling& autoscaling) {
  const Snapshot& snapshot = scene.snapshot();
  const Prices none;
  const loop::LoadedCluster cluster(scene, {}, none, snapshot.semantics);
  const loop::NodeGroups groups(scene, none, {});
  // Runs of a large cluster take long, and differ by a smaller share.
  std::vector<ShrinkingResult> runs(
      std::clamp<std::size_t>(10'000 / (snapshot.pods.size() + 1), 1, 11));
  for_each_index(runs.size(), 1, 0, [&](std::size_t number) {
    runs[number] = Shrinking(cluster, groups, configuration, autoscaling, number + 1)
                       .run(autoscaling.flags.threshold);
  });
  std::ranges::stable_sort(runs, {}, [](const ShrinkingResult& run) {
    return std::pair(run.removed.size(), run.at_higher_threshold.size());
  });
  const std::size_t fewest = runs.front().removed.size();
  const std::size_t most = runs.back().removed.size();
  ShrinkingResult median = std::move(runs[(runs.size() - 1) / 2]);
  median.fewest = fewest;
  median.most = most;
  return median;
}

}  // namespace

ScaleDownAnswer forecast_scale_down(const Scene& scene, const Configuration& configuration,
                                    const NodeAutoscaling& autoscaling, const Prices& prices) {
  ShrinkingResult forecast;
  if (std::ranges::any_of(scene.snapshot().nodes, [&](const SnapshotNode& node) {
        return autoscaling.of(node).has_threshold && !is_control_plane(node);
      })) {
    forecast = median_run(scene, configuration, autoscaling);
  } else {
    forecast.stays.assign(scene.cluster().pods().size(), true);
  }
  ScaleDownAnswer answer = explain_scale_down(
      scene.snapshot_cluster(), configuration.profiles.front(), autoscaling, prices, forecast);
  if (forecast.added > 0 && !forecast.removed.empty()) {
    answer.caveats.push_back({CaveatKind::kNodeAutoscaler,
                              "cluster-autoscaler also adds " + counted(forecast.added, "node") +
                                  " for Pending pods, so it may remove nodes that it keeps now"});
  }
  return answer;
}

}  // namespace tightfit
