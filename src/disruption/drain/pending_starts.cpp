// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/pending_starts.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "schedule/cycle/decide.hpp"

namespace tightfit {
namespace {

// Ties between nodes are broken in so many ways.
constexpr std::uint64_t kTieSeeds = 8;

// The controller of a StatefulSet creates a terminating pod again.
bool frees_its_room(const SnapshotPod& pod) {
  return ends_by_itself(pod) ||
         (pod.terminating && !needs_node(fate_of(pod)) && !belongs_to_node(pod));
}

bool is_of_one_kind(const schedule::Pod& a, const schedule::Pod& b) {
  return static_cast<const schedule::PodRequirements&>(a) == b && a.claims == b.claims &&
         a.priority == b.priority && a.scheduler_name == b.scheduler_name;
}

// What the pod lacks today on the node where it would start.
std::string lacking_on(const Scene& scene, schedule::Cluster& cluster, const schedule::Pod& pod,
                       schedule::NodeId node) {
  const schedule::Cluster& today = scene.cluster();
  std::string lacking = "room";
  for (const auto& [resource, amount] : cluster.facts().amounts_of(pod.filter_request)) {
    if (amount > 0 &&
        amount > today.allocatable(node, resource) - today.requested(node, resource)) {
      lacking = cluster.facts().resource_name(resource);
    }
  }
  return lacking;
}

}  // namespace

PendingStarts::PendingStarts(const Scene& scene, const Configuration& configuration,
                             schedule::Schedulers& schedulers, const PodsByNode& pods,
                             const std::vector<const ScenePod*>& stuck)
    : scene_(scene), configuration_(configuration), schedulers_(schedulers) {
  for (const ScenePod* pod : stuck) {
    if (belongs_to_node(*pod->source)) continue;
    waiting_.push_back({pod, *profile_of(configuration, *pod->asked)});
  }
  if (waiting_.empty()) return;
  for (schedule::NodeId node = 0; node < pods.size(); ++node) {
    for (const schedule::PodId id : scene.cluster().node(node).pods) {
      if (frees_its_room(scene.snapshot_cluster().pod(id))) ending_.push_back({id, node});
    }
    for (const auto& [pod, id] : pods[node]) {
      if (pod->source->state != PodState::kBound && ends_by_itself(*pod->source)) {
        ending_.push_back({id, node});
      }
    }
  }
  try_without_drain();
}

// A drain has to reach the median result. The pods that play no part in it are dropped.
void PendingStarts::try_without_drain() {
  std::vector<std::vector<Result>> runs;
  for (std::uint64_t seed = 0; seed < kTieSeeds; ++seed) {
    runs.push_back(start_all(ending_, seed));
    depends_on_ties_ |=
        !std::ranges::equal(runs.front(), runs.back(), {}, &Result::start, &Result::start);
  }
  std::ranges::stable_sort(runs, {}, [](const std::vector<Result>& run) {
    return std::pair(std::ranges::count(run, Start::kAtOnce, &Result::start),
                     std::ranges::count(run, Start::kLater, &Result::start));
  });
  for (std::size_t i = 0; i < waiting_.size(); ++i) {
    waiting_[i].undrained = runs[kTieSeeds / 2][i];
    if (waiting_[i].undrained.start == Start::kNever) hopeless_.push_back(waiting_[i].pod->source);
  }
  std::erase_if(waiting_, [](const Waiting& each) {
    return each.undrained.start == Start::kNever || each.undrained.is_repeat;
  });
  work_ = 0;
}

PendingStarts::Result PendingStarts::start_later(const Waiting& waiting) {
  const schedule::Pod& pod = *waiting.pod->asked;
  const schedule::Decision decision = schedulers_.decide(waiting.profile, pod);
  if (decision.outcome == schedule::Outcome::kScheduled) return {Start::kLater, decision.node};
  const schedule::Profile& profile = configuration_.profiles[waiting.profile];
  if (!profile.preemption.enabled) return {};
  schedule::Memory memory;
  const auto victims = schedule::find_victims(schedulers_.cluster(), profile, pod, memory);
  return victims.empty() ? Result() : Result{Start::kLater, victims.front().node};
}

std::vector<PendingStarts::Result> PendingStarts::start_all(const std::vector<EndingPod>& ending,
                                                            std::uint64_t seed) {
  schedule::Cluster& cluster = schedulers_.cluster();
  const schedule::Trial trial(cluster);
  const schedule::Memory memory =
      std::exchange(schedulers_.memory(), {seed * cluster.node_count() / kTieSeeds, seed});
  for (const EndingPod& each : ending) cluster.remove_pod(each.id);
  schedule::PodRun run(schedulers_);
  for (const Waiting& each : waiting_) run.add_waiting(*each.pod->asked, each.profile);
  run.place();
  work_ += waiting_.size();

  std::vector<Result> results(waiting_.size());
  for (std::size_t i = 0; i < results.size(); ++i) {
    if (run.node(i) == schedule::kNoNode) continue;
    results[i] = {Start::kAtOnce, run.node(i)};
    if (ends_by_itself(*waiting_[i].pod->source)) run.remove(i);
  }
  std::vector<std::size_t> kinds;  // the first of each that is left in the queue
  for (std::size_t i = 0; i < results.size(); ++i) {
    if (results[i].start == Start::kAtOnce) continue;
    const auto first = std::ranges::find_if(kinds, [&](std::size_t other) {
      return is_of_one_kind(*waiting_[i].pod->asked, *waiting_[other].pod->asked);
    });
    results[i] = first != kinds.end() ? results[*first] : start_later(waiting_[i]);
    results[i].is_repeat = first != kinds.end();
    if (!results[i].is_repeat) kinds.push_back(i);
  }
  schedulers_.memory() = memory;
  return results;
}

std::vector<PendingStarts::EndingPod> PendingStarts::ending_after(
    const NodeList& drained, const std::vector<ReplayedMove>& moves) const {
  std::vector<bool> is_drained(scene_.node_count());
  for (const schedule::NodeId node : drained) is_drained[node] = true;
  std::vector<EndingPod> ending = ending_;
  std::erase_if(ending, [&](const EndingPod& each) { return is_drained[each.node]; });
  for (const ReplayedMove& move : moves) {
    if (ends_by_itself(*move.pod.pod->source)) ending.push_back({move.pod.id, move.to});
  }
  return ending;
}

void PendingStarts::keep(const NodeList& drained, const std::vector<ReplayedMove>& moves) {
  ending_ = ending_after(drained, moves);
}

std::vector<LaterHarm> PendingStarts::find_stranded(const NodeList& drained,
                                                    const std::vector<ReplayedMove>& moves,
                                                    std::uint64_t order, std::size_t most) {
  if (waiting_.empty()) return {};
  const std::vector<EndingPod> ending = ending_after(drained, moves);
  std::vector<const Waiting*> stranded;
  // Bad luck that the pods can have anyway is not the fault of the drain.
  for (std::uint64_t tries = 0; tries < (depends_on_ties_ ? kTieSeeds : 1); ++tries) {
    const std::vector<Result> results = start_all(ending, (order + tries) % kTieSeeds);
    stranded.clear();
    for (std::size_t i = 0; i < results.size() && stranded.size() < most; ++i) {
      if (results[i].start < waiting_[i].undrained.start) stranded.push_back(&waiting_[i]);
    }
    if (stranded.empty()) break;
  }
  std::vector<LaterHarm> harms;
  for (const Waiting* each : stranded) {
    const schedule::Pod& pod = *each->pod->asked;
    // Another Pending pod may have taken its node, after losing its own.
    std::vector<NodeNeed> uses(scene_.node_count());
    for (const Waiting& other : waiting_) uses[other.undrained.node] = NodeNeed::kPossible;
    uses[each->undrained.node] = NodeNeed::kLikely;
    harms.push_back({{each->pod->source, HoldReason::kPendingPod,
                      lacking_on(scene_, schedulers_.cluster(), pod, each->undrained.node)},
                     rank_suspects(drained, moves, uses)});
  }
  return harms;
}

}  // namespace tightfit
