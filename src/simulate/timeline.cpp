// SPDX-License-Identifier: Apache-2.0
#include "simulate/timeline.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "explain/find_pods.hpp"
#include "schedule/run/place.hpp"
#include "simulate/arrivals.hpp"
#include "simulate/trace.hpp"

namespace tightfit {

namespace {

using schedule::kNoNode;

class Run {
 public:
  Run(const Measurer& measurer, const Configuration& configuration)
      : measurer_(measurer),
        scene_(measurer.scene()),
        configuration_(configuration),
        cluster_(scene_.cluster()),
        schedulers_(cluster_, configuration.profiles),
        run_(schedulers_),
        arrivals_(scene_.snapshot(), cluster_, configuration.profiles.front().semantics),
        numbers_(scene_.pods().size()),
        is_there_(scene_.pods().size()),
        waits_(scene_.pods().size()) {
    for (std::size_t i = 0; i < scene_.pods().size(); ++i) {
      const ScenePod& pod = scene_.pods()[i];
      if (pod.workload != ScenePod::kNoWorkload) {
        if (pod.workload >= members_.size()) members_.resize(pod.workload + 1);
        members_[pod.workload].push_back(i);
      }
      if (!pod.comes_later && !is_to_be_created(*pod.source)) start(i, pod.before);
    }
    for (std::size_t i = 0; i < scene_.pods().size(); ++i) {
      if (!scene_.pods()[i].comes_later && is_to_be_created(*scene_.pods()[i].source)) create(i);
    }
    run_.place();
  }

  void scale(const ScaleChange& change) {
    if (change.workload >= members_.size()) return;
    std::vector<std::size_t>& members = members_[change.workload];
    std::int64_t missing = change.replicas;
    for (const std::size_t pod : members) missing -= is_there_[pod] ? 1 : 0;
    for (const std::size_t pod : members) {
      if (missing <= 0) break;
      if (is_there_[pod]) continue;
      create(pod);
      --missing;
    }
    while (missing < 0) {
      for (const std::size_t pod : least_wanted(members, static_cast<std::size_t>(-missing))) {
        stop(pod);
        ++missing;
      }
    }
  }

  void finish_step(std::int64_t time, Timeline& timeline) {
    // Controllers keep trying, and other pods may have freed quota.
    for (const auto& refused : std::exchange(refused_, {})) create(refused.first);
    run_.place();
    std::vector<schedule::NodeId> nodes(numbers_.size(), kNoNode);
    std::map<const schedule::Pod*, std::string>
        messages;  // pods of a template wait for the same reason
    for (std::size_t pod = 0; pod < nodes.size(); ++pod) {
      if (is_there_[pod]) nodes[pod] = node_of(pod);
      const bool waits = is_there_[pod] && nodes[pod] == kNoNode;
      if (waits == waits_[pod].has_value()) continue;
      if (!waits) {
        timeline.waits[*std::exchange(waits_[pod], std::nullopt)].to = time;
        continue;
      }
      waits_[pod] = timeline.waits.size();
      timeline.waits.push_back({pod, time, time, message_for(pod, messages)});
    }
    timeline.steps.push_back({time, measurer_.measure(nodes, is_there_)});
    timeline.preempted = run_.preempted().size();
  }

  void finish(std::int64_t time, Timeline& timeline) const {
    for (const std::optional<std::size_t>& wait : waits_) {
      if (wait) timeline.waits[*wait].to = time;
    }
  }

 private:
  schedule::NodeId node_of(std::size_t place) const {
    return refused_.contains(place) ? kNoNode : run_.node(numbers_[place]);
  }

  // A pod that is refused counts as waiting.
  void create(std::size_t place) {
    const SnapshotPod& pod = *scene_.pods()[place].source;
    if (!profile_of(configuration_, pod)) return;
    Arrivals::Arrival arrival = arrivals_.create(pod);
    if (arrival.refusal.empty()) return start(place, arrival.node);
    refused_[place] = std::move(arrival.refusal);
    numbers_[place] = SIZE_MAX;  // the newest, so the first to go
    is_there_[place] = true;
  }

  void start(std::size_t place, schedule::NodeId node) {
    const schedule::Pod& pod = *scene_.pods()[place].asked;
    const auto profile = profile_of(configuration_, pod);
    if (node == kNoNode && !profile) return;  // what another scheduler does is not known
    numbers_[place] =
        node == kNoNode ? run_.add_waiting(pod, *profile) : run_.add_running(pod, profile, node);
    is_there_[place] = true;
  }

  void stop(std::size_t place) {
    is_there_[place] = false;
    if (refused_.erase(place) > 0) return;
    run_.remove(numbers_[place]);
    arrivals_.remove(*scene_.pods()[place].source);
  }

  // The pods that a ReplicaSet deletes next, up to `count`. It ranks its pods once for all of them.
  // Source: getPodsToDelete and burstReplicas of pkg/controller/replicaset.
  std::vector<std::size_t> least_wanted(const std::vector<std::size_t>& members,
                                        std::size_t count) const {
    constexpr std::size_t kAtATime = 500;
    std::vector<std::size_t> together(scene_.node_count());
    for (const std::size_t pod : members) {
      const schedule::NodeId node = is_there_[pod] ? node_of(pod) : kNoNode;
      if (node != kNoNode) ++together[node];
    }
    std::vector<std::tuple<bool, std::size_t, std::size_t, std::size_t>> ranks;
    for (const std::size_t pod : members) {
      if (!is_there_[pod]) continue;
      const schedule::NodeId node = node_of(pod);
      ranks.emplace_back(node == kNoNode, node == kNoNode ? 0 : together[node], numbers_[pod], pod);
    }
    const std::size_t first = std::min({count, kAtATime, ranks.size()});
    std::partial_sort(ranks.begin(), ranks.begin() + static_cast<std::ptrdiff_t>(first),
                      ranks.end(), std::greater<>());
    std::vector<std::size_t> pods;
    for (std::size_t i = 0; i < first; ++i) pods.push_back(std::get<3>(ranks[i]));
    return pods;
  }

  std::string message_for(std::size_t place, std::map<const schedule::Pod*, std::string>& known) {
    if (refused_.contains(place)) return refused_.at(place);
    if (run_.is_gone(numbers_[place])) return kNotMadeAnew;
    const schedule::Pod* pod = scene_.pods()[place].asked;
    const auto profile = profile_of(configuration_, *pod);
    if (!profile) return "preempted, and placed by another scheduler";
    std::string& message = known[pod];
    if (message.empty()) {
      message = waiting_message(cluster_, configuration_.profiles[*profile], *pod);
    }
    return message;
  }

  const Measurer& measurer_;
  const Scene& scene_;
  const Configuration& configuration_;
  schedule::Cluster cluster_;
  schedule::Schedulers schedulers_;
  schedule::PodRun run_;
  Arrivals arrivals_;
  std::map<std::size_t, std::string> refused_;     // why, by pod of the scene; not in the run
  std::vector<std::size_t> numbers_;               // the number in the run, by pod of the scene
  std::vector<bool> is_there_;                     // the same
  std::vector<std::optional<std::size_t>> waits_;  // the same: the index in Timeline::waits
  std::vector<std::vector<std::size_t>> members_;  // by workload: pods of the scene
};

}  // namespace

Timeline run_timeline(const Measurer& measurer, const Configuration& configuration,
                      const Trace& trace, Progress* progress) {
  Run run(measurer, configuration);
  Timeline timeline;
  if (progress != nullptr) progress->total = trace.changes.size();
  for (std::size_t i = 0; i < trace.changes.size(); ++i) {
    const std::int64_t time = trace.changes[i].time;
    run.scale(trace.changes[i]);
    if (progress != nullptr) ++progress->done;
    if (i + 1 < trace.changes.size() && trace.changes[i + 1].time == time) continue;
    run.finish_step(time, timeline);
  }
  run.finish(trace.changes.back().time, timeline);
  return timeline;
}

}  // namespace tightfit
