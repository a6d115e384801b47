// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <span>

#include "simulate/loop/controllers.hpp"

namespace tightfit::loop {
namespace {

class StatefulSetSync {
 public:
  StatefulSetSync(ClusterState& state, WorkloadIndex index)
      : state_(state),
        index_(index),
        workload_(state.workload(index)),
        strategy_(*workload_.strategy),
        replicas_(static_cast<std::size_t>(workload_.replicas), kNoIndex) {
    for (const PodIndex pod : workload_.pods) {
      const std::int64_t place = state.pod(pod).ordinal - workload_.first_ordinal;
      (place >= 0 && place < workload_.replicas ? replicas_[place] : condemned_.emplace_back()) =
          pod;
    }
    std::sort(condemned_.begin(), condemned_.end(),
              [&](PodIndex a, PodIndex b) { return state.pod(a).ordinal > state.pod(b).ordinal; });
  }

  void run() {
    // A pod that could not be created does not hold its ordinal for an old revision.
    for (std::size_t place = 0; place < replicas_.size(); ++place) {
      PodIndex& pod = replicas_[place];
      if (pod == kNoIndex || state_.pod(pod).phase != Phase::kRefused) continue;
      if (state_.pod(pod).revision == revision_at(place)) continue;
      state_.delete_pod(std::exchange(pod, kNoIndex));
    }
    if (recreates() && !delete_outdated()) return;
    if (strategy_.parallel && state_.semantics() >= Semantics::k138) {
      delete_condemned();
      condemned_.clear();
    }
    if (create_missing() && delete_condemned() && workload_.rolling &&
        strategy_.type == UpdateStrategy::Type::kRollingUpdate) {
      update();
    }
  }

 private:
  bool is_available(PodIndex pod) const { return state_.pod(pod).phase == Phase::kAvailable; }
  bool is_outdated(PodIndex pod) const {
    return state_.pod(pod).is_active() && state_.pod(pod).revision != workload_.current;
  }
  std::uint32_t revision_at(std::size_t place) const {
    return std::cmp_less(place, strategy_.partition) ? 0 : workload_.current;
  }

  // 1.37 has the strategy behind a gate, which is on if the API server has stored such a set.
  bool recreates() const {
    constexpr auto kRecreate = UpdateStrategy::Type::kRecreate;
    if (!workload_.rolling || strategy_.type != kRecreate) return false;
    if (state_.semantics() != Semantics::k137) return state_.semantics() > Semantics::k137;
    return std::ranges::any_of(state_.scene().snapshot().updates, [](const UpdateStrategy& each) {
      return each.created && each.kind == "StatefulSet" && each.type == kRecreate;
    });
  }

  // These three return whether the sync goes on.

  bool delete_outdated() {
    std::vector<PodIndex> old = workload_.pods;
    std::erase_if(old, [&](PodIndex pod) { return state_.pod(pod).revision == workload_.current; });
    for (const PodIndex pod : old) state_.delete_pod(pod);
    return old.empty();
  }

  bool create_missing() {
    for (std::size_t place = 0; place < replicas_.size(); ++place) {
      if (replicas_[place] == kNoIndex) {
        const std::int64_t ordinal = workload_.first_ordinal + static_cast<std::int64_t>(place);
        replicas_[place] = state_.create_pod(index_, revision_at(place), ordinal);
      }
      if (!strategy_.parallel && !is_available(replicas_[place])) return false;
    }
    return std::ranges::none_of(
        replicas_, [&](PodIndex pod) { return state_.pod(pod).phase == Phase::kRefused; });
  }

  bool delete_condemned() {
    if (condemned_.empty()) return true;
    if (strategy_.parallel) {
      for (const PodIndex pod : condemned_) state_.delete_pod(pod);
      return true;
    }
    const auto is_available_pod = [&](PodIndex pod) { return is_available(pod); };
    if (is_available(condemned_.front()) ||
        std::all_of(condemned_.begin() + 1, condemned_.end(), is_available_pod)) {
      state_.delete_pod(condemned_.front());
    }
    return false;
  }

  void update() {
    const auto first = std::min(replicas_.size(), static_cast<std::size_t>(strategy_.partition));
    if (state_.semantics() < Semantics::k137) {  // MaxUnavailableStatefulSet is off
      for (std::size_t place = replicas_.size(); place-- > first;) {
        if (is_outdated(replicas_[place])) return state_.delete_pod(replicas_[place]);
        if (!is_available(replicas_[place])) return;
      }
      return;
    }
    const CountOrPercent most = strategy_.max_unavailable.value_or(CountOrPercent{1, false});
    // From 1.38 on the pods below the partition have no part in maxUnavailable.
    const auto counted =
        std::span(replicas_).subspan(state_.semantics() >= Semantics::k138 ? first : 0);
    std::int64_t budget = std::max<std::int64_t>(1, pod_count(most, std::ssize(counted), false));
    budget -= std::ranges::count_if(counted, [&](PodIndex pod) { return !is_available(pod); });
    for (std::size_t place = replicas_.size(); place-- > first;) {
      const PodIndex pod = replicas_[place];
      // Only with podManagementPolicy Parallel is any pod unavailable here. Replacing it is free.
      if (is_outdated(pod) && (!is_available(pod) || budget-- > 0)) state_.delete_pod(pod);
    }
  }

  ClusterState& state_;
  WorkloadIndex index_;
  const LiveWorkload& workload_;
  const UpdateStrategy& strategy_;
  std::vector<PodIndex> replicas_;   // by ordinal
  std::vector<PodIndex> condemned_;  // beyond the replicas, the highest ordinal first
};

}  // namespace

void sync_stateful_set(ClusterState& state, WorkloadIndex index) {
  StatefulSetSync(state, index).run();
}

}  // namespace tightfit::loop
