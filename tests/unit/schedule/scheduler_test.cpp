// SPDX-License-Identifier: Apache-2.0
// The scheduler's cache must not change decisions: they equal those of the plain cycle.
#include "schedule/cycle/scheduler.hpp"

#include <gtest/gtest.h>

#include <map>

#include "unit/schedule/random_objects.hpp"

namespace tightfit::schedule {
namespace {

struct Shape {
  unsigned seed;
  int nodes;
  int pods;
};

// Pods and nodes are added and removed while both decide.
void compare(const Shape& shape, const Profile& profile, Views views) {
  RandomObjects random(shape.seed);
  Surroundings surroundings = random.surroundings();
  random.add_storage_and_budgets(surroundings);
  Cluster cluster(surroundings);
  std::vector<Pod> nominated;
  int node_names = 0;
  const auto next_node = [&] { return random.random_node("n" + std::to_string(node_names++)); };
  std::map<std::string, Node> nodes;
  const auto set_node = [&](const Node& node) {
    nodes[node.name] = node;
    cluster.set_node(node);
  };
  for (int i = 0; i < shape.nodes; ++i) set_node(next_node());
  std::vector<Pod> templates;
  for (int i = 0; i < 30; ++i) templates.push_back(random.random_pod("t" + std::to_string(i)));
  Scheduler scheduler(cluster, profile, {}, views);
  std::vector<PodId> placed;
  int scheduled = 0;
  for (int i = 0; i < shape.pods; ++i) {
    const std::string name = "p" + std::to_string(i);
    // A few kinds come so often that views pay.
    Pod pod = templates[static_cast<std::size_t>(random.below(random.chance(50) ? 2 : 30))];
    if (random.chance(10)) pod = random.random_pod(name);
    pod.name = name;
    random.add_claim_and_priority(pod);
    // In the last third room is kept for some pods, which get their turn later.
    if (i * 3 > shape.pods * 2 && random.chance(50)) {
      Pod& waiting = nominated.emplace_back(templates[static_cast<std::size_t>(random.below(30))]);
      waiting.name = name + "-nominated";
      waiting.nominated_node_name = "n" + std::to_string(random.below(shape.nodes));
      random.add_claim_and_priority(waiting);
      cluster.nominate(waiting);
    } else if (!nominated.empty() && random.chance(40)) {
      pod = nominated.back();
      nominated.pop_back();
      if (random.chance(70)) cluster.end_nomination(pod);
    }
    if (random.chance(3)) {
      const NodeId node = cluster.order()[static_cast<std::size_t>(random.below(shape.nodes / 2))];
      pod.node_affinity.required = {
          {{{},
            {{"metadata.name", SelectorOperator::kIn, {std::string(cluster.node_name(node))}}}}}};
    }
    Memory memory = scheduler.memory();
    const Decision plain = decide(cluster, scheduler.profile(), pod, memory);
    const Decision quick = scheduler.decide(pod);
    ASSERT_EQ(quick.outcome, plain.outcome) << "seed " << shape.seed << " pod " << i;
    ASSERT_EQ(quick.node, plain.node) << "seed " << shape.seed << " pod " << i;
    ASSERT_EQ(quick.feasible_nodes, plain.feasible_nodes) << "seed " << shape.seed << " pod " << i;
    ASSERT_EQ(quick.evaluated_nodes, plain.evaluated_nodes)
        << "seed " << shape.seed << " pod " << i;
    ASSERT_EQ(quick.tied_nodes, plain.tied_nodes) << "seed " << shape.seed << " pod " << i;
    ASSERT_EQ(scheduler.memory().next_start, memory.next_start);
    ASSERT_EQ(scheduler.memory().seed, memory.seed);
    if (quick.outcome == Outcome::kScheduled) {
      ++scheduled;
      placed.push_back(cluster.add_pod(pod, cluster.node_name(quick.node)));
    }
    if (random.chance(30) && !placed.empty()) {
      const auto leaving = static_cast<std::size_t>(random.below(static_cast<int>(placed.size())));
      cluster.remove_pod(placed[leaving]);
      placed[leaving] = placed.back();
      placed.pop_back();
    }
    if (random.chance(20)) {  // a node that only pulls an image, or has other amounts
      const NodeId changing =
          cluster.order()[static_cast<std::size_t>(random.below(shape.nodes / 2))];
      Node changed = nodes[std::string(cluster.node_name(changing))];
      const Node other = random.random_node(changed.name);
      if (random.chance(50)) {
        changed.images = other.images;
      } else {
        changed.allocatable = other.allocatable;
        changed.allowed_pods = other.allowed_pods;
      }
      set_node(changed);
    }
    if (random.chance(2)) {
      const NodeId changing =
          cluster.order()[static_cast<std::size_t>(random.below(shape.nodes / 2))];
      if (random.chance(50)) {
        set_node(random.random_node(std::string(cluster.node_name(changing))));
      } else {
        cluster.remove_node(changing);
        set_node(next_node());
      }
    }
  }
  EXPECT_GT(scheduled, shape.pods / 4);
}

void compare(const Shape& shape, const Profile& profile) {
  for (const Views views : {Views::kWhereFaster, Views::kAlways, Views::kNever}) {
    SCOPED_TRACE(static_cast<int>(views));
    compare(shape, profile, views);
  }
}

TEST(Scheduler, DecidesAsTheWholeCycleDoes) {
  for (unsigned seed = 0; seed < 20; ++seed) {
    compare({seed, 4 + static_cast<int>(seed % 7) * 5, 120}, whole_profile());
    if (HasFatalFailure()) return;
  }
}

TEST(Scheduler, DecidesAsTheWholeCycleDoesWhereNodesAreSampled) {
  for (unsigned seed = 100; seed < 102; ++seed) {
    compare({seed, 260, 300}, whole_profile());
    if (HasFatalFailure()) return;
  }
}

TEST(Scheduler, DecidesAsTheWholeCycleDoesWhereTheSampleEndsAtItsLastNode) {
  Profile profile = whole_profile();
  profile.semantics = Semantics::k138;
  for (unsigned seed = 100; seed < 102; ++seed) {
    compare({seed, 260, 300}, profile);
    if (HasFatalFailure()) return;
  }
}

TEST(Scheduler, DecidesAsTheWholeCycleDoesByOtherProfiles) {
  for (unsigned seed = 200; seed < 212; ++seed) {
    RandomObjects random(seed);
    Profile profile = whole_profile();
    profile.semantics = static_cast<Semantics>(random.below(5));
    profile.hard_pod_affinity_weight = random.below(3) * 10;
    profile.ignore_preferred_terms_of_existing_pods = random.chance(30);
    if (random.chance(40)) {
      profile.spread.system = false;
      TopologySpreadConstraint constraint;
      constraint.topology_key = kZone;
      constraint.do_not_schedule = random.chance(50);
      profile.spread.constraints = {constraint};
    }
    if (random.chance(20)) profile.score.erase(profile.score.begin() + random.below(7));
    if (random.chance(20)) profile.filter.erase(profile.filter.begin() + random.below(9));
    compare({seed, 20, 120}, profile);
    if (HasFatalFailure()) return;
  }
}

TEST(Scheduler, DecidesAsTheWholeCycleDoesWithScarceNodeLabels) {
  Profile profile = whole_profile();
  profile.scarce_node_labels = {kZone, "disk", kHostname};
  for (unsigned seed = 300; seed < 306; ++seed) {
    compare({seed, seed == 300 ? 130 : 20, 150}, profile);
    if (HasFatalFailure()) return;
  }
}

TEST(Scheduler, DecidesAsTheWholeCycleDoesWithReplicaLimitsAndTheClustersLargestNode) {
  Profile profile = whole_profile();
  profile.replica_limits = {{kHostname, 50}, {kZone, 34}};
  for (ResourceSpec& spec : profile.fit.resources) spec.strategy = ScoringStrategyType::kBestFit;
  for (unsigned seed = 400; seed < 408; ++seed) {
    compare({seed, seed == 400 ? 300 : 5, 150}, profile);
    if (HasFatalFailure()) return;
  }
}

TEST(Scheduler, DecidesAsTheWholeCycleDoesWithTheReplicaRuleAndUsableNodes) {
  Profile profile = whole_profile();
  profile.protects_replicas = profile.ignores_unusable = profile.ignores_absent = true;
  profile.avoided_resources = {"example.com/gpu"};
  profile.pre_score.push_back(Plugin::kTightFitReplicas);
  profile.score.push_back({Plugin::kTightFitReplicas, 2000});
  std::vector<ResourceSpec> resources = profile.fit.resources;
  for (ResourceSpec& spec : resources) spec.strategy = ScoringStrategyType::kBestFit;
  resources.emplace_back().name = "example.com/gpu";
  resources.back().strategy = ScoringStrategyType::kScarce;
  profile.fit = make_policy(resources);
  for (unsigned seed = 500; seed < 516; ++seed) {
    compare({seed, seed == 500 ? 300 : 7, 150}, profile);
    if (HasFatalFailure()) return;
  }
}

TEST(Scheduler, LeavesRoomForNominatedPods) {
  Cluster cluster;
  cluster.set_node(node("a"));
  Scheduler scheduler(cluster, whole_profile());
  Pod asking = pod("asking");
  asking.filter_request.milli_cpu = 2'000;
  EXPECT_EQ(scheduler.decide(asking).outcome, Outcome::kScheduled);
  Pod waiting = pod("waiting");
  waiting.nominated_node_name = "a";
  waiting.node_request.milli_cpu = 9'000;
  cluster.nominate(waiting);
  EXPECT_EQ(scheduler.decide(asking).outcome, Outcome::kUnschedulable);
  cluster.end_nomination(waiting);
  EXPECT_EQ(scheduler.decide(asking).outcome, Outcome::kScheduled);
}

}  // namespace
}  // namespace tightfit::schedule
