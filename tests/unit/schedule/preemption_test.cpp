// SPDX-License-Identifier: Apache-2.0
// The search for victims only imagines most pods to leave. It must find what moving them all finds.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "schedule/cycle/decide.hpp"
#include "schedule/cycle/scheduler.hpp"
#include "schedule/run/place.hpp"
#include "unit/schedule/random_objects.hpp"

namespace tightfit::schedule {
namespace {

// For a cluster without budgets.
std::vector<PodId> victims_by_moving(const Cycle& cycle, NodeId node) {
  Cluster& cluster = cycle.cluster;
  NodeFilters filters(cycle);
  std::vector<PodId> lower = cluster.node(node).pods;
  std::erase_if(lower, [&](PodId id) { return cluster.pods()[id].priority >= cycle.pod.priority; });
  std::sort(lower.begin(), lower.end(), [&](PodId a, PodId b) {
    const auto key = [&](PodId id) {
      const PodState& pod = cluster.pods()[id];
      return std::tuple(-pod.priority, pod.start_time == 0, pod.start_time, id);
    };
    return key(a) < key(b);
  });
  const Trial trial(cluster);
  const auto leave = [&](PodId id) {
    filters.count_pod(id, -1);
    cluster.set_aside(id);
  };
  std::for_each(lower.begin(), lower.end(), leave);
  std::vector<PodId> victims;
  if (filters.refuse(node)) {
    return victims;
  }
  for (const PodId id : lower) {
    cluster.put_back(id, node);
    filters.count_pod(id, 1);
    if (filters.refuse(node)) {
      leave(id);
      victims.push_back(id);
    }
  }
  return victims;
}

Cluster crowded_cluster(RandomObjects& random, int nodes, bool with_budgets) {
  Surroundings surroundings = random.surroundings();
  random.add_storage_and_budgets(surroundings);
  if (!with_budgets) {
    surroundings.disruption_budgets.clear();
  }
  Cluster cluster(surroundings);
  for (int i = 0; i < nodes; ++i) {
    cluster.set_node(random.random_node("n" + std::to_string(i)));
  }
  for (int i = 0; i < nodes * 11; ++i) {
    Pod other = random.random_pod("p" + std::to_string(i));
    random.add_claim_and_priority(other);
    other.nominated_node_name = "n" + std::to_string(random.below(nodes));
    if (random.chance(6)) {
      cluster.nominate(other);
    } else {
      cluster.add_pod(other, other.nominated_node_name);
    }
  }
  return cluster;
}

// What a search has remembered of the nodes must not outlast any of this.
void change_something(Cluster& cluster, RandomObjects& random, int step) {
  const NodeId node = cluster.order()[random.below(static_cast<int>(cluster.node_count()))];
  Pod other = random.random_pod("later" + std::to_string(step));
  random.add_claim_and_priority(other);
  other.nominated_node_name = cluster.node_name(node);
  if (random.chance(25)) cluster.nominate(other);
  if (random.chance(15)) cluster.add_pod(other, node);
  if (random.chance(30) && !cluster.nominations(node).empty()) {
    cluster.end_nomination(Pod(cluster.nominations(node).front().pod));
  }
  if (random.chance(20) && !cluster.node(node).pods.empty()) {
    cluster.remove_pod(cluster.node(node).pods.front());
  }
  if (random.chance(10)) cluster.set_node(random.random_node(other.nominated_node_name));
}

TEST(VictimSearch, FindsWhatMovingEveryPodFinds) {
  const Profile profile = whole_profile();
  std::size_t found = 0;
  std::size_t hopeless = 0;
  for (unsigned seed = 0; seed < 40; ++seed) {
    SCOPED_TRACE(seed);
    RandomObjects random(seed);
    const bool with_budgets = seed % 4 == 0;
    Cluster cluster = crowded_cluster(random, 6, with_budgets);
    for (int i = 0; i < 80; ++i) {
      std::optional<Trial> trial;
      if (random.chance(40)) trial.emplace(cluster);
      change_something(cluster, random, i);
      // Some have the name of a nominated pod, whose room is theirs.
      Pod asking = random.random_pod("later" + std::to_string(i - random.below(3)));
      random.add_claim_and_priority(asking);
      if (seed % 2 == 1) {
        asking.priority = 2;
        asking.claims = {{"c" + std::to_string(random.below(30))}};
      }
      asking.filter_request.milli_cpu *= 1 + random.below(8);
      Account account;
      Memory memory{static_cast<std::size_t>(i), seed};
      if (decide(cluster, profile, asking, memory, &account).outcome != Outcome::kUnschedulable) {
        continue;
      }
      const auto candidates = find_victims(cluster, profile, asking, account, memory);
      ASSERT_EQ(find_victims(cluster, profile, asking, memory), candidates);
      if (with_budgets) {
        continue;
      }
      Cluster copy = cluster;  // moving pods would make the original forget
      const Cycle cycle = make_cycle(copy, profile, asking);
      std::vector<Victims> expected;
      for (const auto& [node, refusal] : account.refused) {
        const std::vector<PodId> victims = victims_by_moving(cycle, node);
        const bool is_hopeless = NodeFilters(cycle).refuses_whoever_is_preempted(node);
        ASSERT_TRUE(victims.empty() || !is_hopeless);
        hopeless += is_hopeless ? 1 : 0;
        if (account.refusals[refusal].verdict.code == Code::kUnschedulable && !victims.empty()) {
          expected.push_back({node, victims, 0});
        }
      }
      ASSERT_EQ(candidates, expected);
      found += expected.size();
    }
  }
  EXPECT_GT(found, 200U);
  EXPECT_GT(hopeless, 200U);
}

// The scheduler passes over nodes that cannot be the best, and remembers what nodes allow.
TEST(VictimSearch, TheSchedulerChoosesTheBestOfAllWhileNodesChange) {
  Profile profile = whole_profile();
  profile.preemption.least_nodes = 8;
  std::size_t found = 0;
  for (unsigned seed = 0; seed < 20; ++seed) {
    SCOPED_TRACE(seed);
    RandomObjects random(seed);
    Cluster cluster = crowded_cluster(random, 20, seed % 2 == 0);
    Scheduler scheduler(cluster, profile);
    for (int i = 0; i < 60; ++i) {
      std::optional<Trial> trial;
      if (random.chance(30)) trial.emplace(cluster);
      if (random.chance(30)) cluster.set_node(random.random_node("n" + std::to_string(i % 23)));
      if (random.chance(5)) cluster.cordon(cluster.order().front());
      Pod asking = random.random_pod("asking");
      random.add_claim_and_priority(asking);
      asking.filter_request.milli_cpu *= 1 + random.below(8);

      const Cycle cycle = make_cycle(cluster, profile, asking);
      NodeFilters filters(cycle);
      if (NodeScan* const scan = scheduler.filters_for(asking)) {
        for (const NodeId node : cluster.order()) {
          ASSERT_EQ(scan->accepts(node), !filters.refuse(node));
        }
      }

      Account account;
      Memory memory = scheduler.memory();
      const Decision decision = decide(cluster, profile, asking, memory, &account);
      ASSERT_EQ(scheduler.decide(asking).node, decision.node);
      if (decision.outcome != Outcome::kUnschedulable) continue;
      const auto all = find_victims(cluster, profile, asking, account, memory);
      const std::optional<Victims> best = scheduler.preempt(asking);
      ASSERT_EQ(best.has_value(), !all.empty());
      if (!best) continue;
      ASSERT_EQ(*best, all[choose_victims(cluster, all)]);
      for (const PodId victim : best->pods) cluster.remove_pod(victim);
      cluster.add_pod(asking, best->node);
      ++found;
    }
  }
  EXPECT_GT(found, 50U);
}

TEST(VictimSearch, ReplicasFareAsIfEachWereTried) {
  Profile profile = whole_profile();
  profile.preemption.enabled = true;
  profile.preemption.least_nodes = 4;
  std::size_t waiting = 0;
  std::size_t preempted = 0;
  // A label that nothing selects keeps replicas from standing for each other.
  const auto nodes_of_pods = [&](unsigned seed, bool differ) {
    RandomObjects random(seed);
    Cluster cluster = crowded_cluster(random, 12, seed % 2 == 0);
    std::vector<Pod> pods;
    for (int workload = 0; workload < 40; ++workload) {
      Pod pod = random.random_pod("w" + std::to_string(workload));
      random.add_claim_and_priority(pod);
      pod.node_request.milli_cpu = pod.filter_request.milli_cpu *= 1 + random.below(8);
      for (int replica = 0; replica < 5; ++replica) {
        pod.never_preempts = random.chance(10);
        pods.push_back(pod);
        pods.back().labels.push_back({"replica", std::to_string(differ ? replica : 0)});
      }
    }
    Schedulers schedulers(cluster, {profile}, {0, seed});
    PodRun run(schedulers);
    std::vector<NodeId> nodes(pods.size());
    for (std::size_t i = 0; i < pods.size(); ++i) {
      run.add_waiting(pods[i], 0);
      if (i % 50 == 49) run.place();
    }
    for (std::size_t i = 0; i < pods.size(); ++i) nodes[i] = run.node(i);
    waiting += std::count(nodes.begin(), nodes.end(), kNoNode);
    preempted += run.preempted().size();
    return nodes;
  };
  for (unsigned seed = 0; seed < 10; ++seed) {
    EXPECT_EQ(nodes_of_pods(seed, false), nodes_of_pods(seed, true)) << seed;
  }
  EXPECT_GT(waiting, 200U);
  EXPECT_GT(preempted, 20U);
}

}  // namespace
}  // namespace tightfit::schedule
