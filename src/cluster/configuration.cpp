// SPDX-License-Identifier: Apache-2.0
#include "cluster/configuration.hpp"

#include <numeric>
#include <random>
#include <utility>

#include "schedule/cycle/decide.hpp"

namespace tightfit {

std::vector<std::size_t> arrival_order(std::size_t pods, std::uint64_t seed) {
  std::vector<std::size_t> order(pods);
  std::iota(order.begin(), order.end(), std::size_t{0});
  if (seed == 0) return order;
  // std::shuffle gives different results in different standard libraries.
  std::mt19937_64 random(seed);
  for (std::size_t left = pods; left > 1; --left) {
    std::swap(order[left - 1], order[random() % left]);
  }
  return order;
}

std::optional<std::size_t> profile_of(const Configuration& configuration,
                                      const schedule::Pod& pod) {
  if (configuration.unserved.contains(pod.scheduler_name)) return std::nullopt;
  const auto& lacks_toleration = configuration.lacks_toleration;
  const std::size_t count = configuration.profiles.size() / (lacks_toleration ? 2 : 1);
  const std::size_t first = lacks_toleration && lacks_toleration(pod) ? count : 0;
  if (configuration.takes_all) return first;
  if (configuration.others.contains(pod.scheduler_name)) return first + count - 1;
  for (std::size_t i = first; i < first + count; ++i) {
    if (configuration.profiles[i].scheduler_name == pod.scheduler_name) return i;
  }
  return std::nullopt;
}

std::string waiting_message(schedule::Cluster& cluster, const schedule::Profile& profile,
                            const schedule::Pod& pod) {
  if (pod.gated) return "it has schedulingGates";
  schedule::Memory memory;
  schedule::Account account;
  const schedule::Decision decision = schedule::decide(cluster, profile, pod, memory, &account);
  if (decision.outcome == schedule::Outcome::kScheduled) {
    return "it fits on " + std::string(cluster.node_name(decision.node)) +
           ", but no scheduler has placed it";
  }
  if (decision.outcome != schedule::Outcome::kError) {
    return schedule::failure_text(account, cluster.node_count());
  }
  const schedule::Refusal& refusal =
      account.refused_pod ? *account.refused_pod : account.refusals.back();
  return "running " + std::string(schedule::plugin_name(refusal.plugin)) + " fails";
}

}  // namespace tightfit
