// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <set>

#include "schedule/cycle/decide.hpp"
#include "schedule/run/place.hpp"
#include "unit/schedule/small_cluster.hpp"

namespace tightfit::schedule {
namespace {

// The top of a binary heap made like Go's container/heap: elements sink, from the middle to the
// front, and swap only with better ones.
std::size_t top_of_heap(const std::vector<std::int64_t>& totals) {
  std::vector<std::size_t> heap(totals.size());
  for (std::size_t i = 0; i < heap.size(); ++i) heap[i] = i;
  const auto better = [&](std::size_t a, std::size_t b) {
    return totals[heap[a]] > totals[heap[b]];
  };
  for (std::size_t start = heap.size() / 2; start-- > 0;) {
    std::size_t at = start;
    while (2 * at + 1 < heap.size()) {
      std::size_t child = 2 * at + 1;
      if (child + 1 < heap.size() && better(child + 1, child)) ++child;
      if (!better(child, at)) break;
      std::swap(heap[at], heap[child]);
      at = child;
    }
  }
  return heap.front();
}

TEST(Winner, IsTheTopOfTheHeap) {
  EXPECT_EQ(heap_top({1, 1, 1}), 0u);
  EXPECT_EQ(heap_top({0, 0, 1, 1}), 3u);
  EXPECT_EQ(heap_top({0, 0, 1, 0, 1, 0, 0, 1}), 7u);
  std::mt19937 random(1);
  for (int round = 0; round < 20'000; ++round) {
    std::vector<std::int64_t> totals(1 + random() % 70);
    for (std::int64_t& total : totals) total = random() % 4;
    ASSERT_EQ(heap_top(totals), top_of_heap(totals)) << ::testing::PrintToString(totals);
  }
}

TEST(Cycle, WantsFewerNodesOfMany) {
  Profile profile;
  EXPECT_EQ(wanted_nodes(profile, 99), 99u);
  EXPECT_EQ(wanted_nodes(profile, 150), 100u);
  EXPECT_EQ(wanted_nodes(profile, 5'000), 500u);
  EXPECT_EQ(wanted_nodes(profile, 10'000), 500u);
  profile.percentage_of_nodes_to_score = 100;
  EXPECT_EQ(wanted_nodes(profile, 5'000), 5'000u);
  profile.percentage_of_nodes_to_score = 1;
  EXPECT_EQ(wanted_nodes(profile, 5'000), 100u);
}

TEST(Cycle, GoesOnWhereItStopped) {
  Cluster cluster = cluster_of(150);
  const Profile profile = profile_of({Plugin::kNodeResourcesFit}, {Plugin::kImageLocality});
  Memory memory;
  Account account;
  EXPECT_EQ(decide(cluster, profile, pod("a"), memory, &account).node, 0u);
  EXPECT_EQ(account.visited, 101u);
  EXPECT_EQ(memory.next_start, 100u);
  EXPECT_EQ(decide(cluster, profile, pod("b"), memory).node, 100u);
  EXPECT_EQ(memory.next_start, 50u);
  decide(cluster, profile, pod("c"), memory);
  EXPECT_EQ(memory.next_start, 0u);
}

TEST(Cycle, TakesTheFirstNodeWhereNothingScores) {
  Cluster cluster = cluster_of(5);
  Memory memory;
  const Profile profile = profile_of({Plugin::kNodeResourcesFit}, {});
  EXPECT_EQ(decide(cluster, profile, pod("a"), memory).node, 0u);
  EXPECT_EQ(decide(cluster, profile, pod("b"), memory).node, 1u);
}

TEST(Cycle, ChoosesByChanceUpTo134) {
  Cluster cluster = cluster_of(3);
  Profile profile = profile_of({}, {Plugin::kImageLocality});
  const auto winners = [&](std::uint64_t seed) {
    Memory memory{0, seed};
    std::vector<NodeId> nodes;
    for (int i = 0; i < 20; ++i) nodes.push_back(decide(cluster, profile, pod("p"), memory).node);
    return nodes;
  };
  EXPECT_EQ(winners(1), std::vector<NodeId>(20, 0));
  profile.semantics = Semantics::k134;
  const std::vector<NodeId> some = winners(1);
  EXPECT_EQ(std::set<NodeId>(some.begin(), some.end()).size(), 3u);
  EXPECT_EQ(some, winners(1));
  EXPECT_NE(some, winners(2));
}

TEST(Cycle, LeavesRoomForNominatedPods) {
  Cluster cluster = cluster_of(2);
  const Profile profile = profile_of({Plugin::kNodeResourcesFit}, {Plugin::kImageLocality});
  Pod waiting = pod("waiting");
  waiting.nominated_node_name = "n0";
  waiting.priority = 5;
  waiting.filter_request.milli_cpu = waiting.node_request.milli_cpu = 9'000;
  cluster.nominate(waiting);
  Pod asking = pod("asking");
  asking.filter_request.milli_cpu = 2'000;
  EXPECT_EQ(ask(cluster, profile, asking).reason(0), Reason::kResources);
  asking.priority = 6;
  EXPECT_EQ(ask(cluster, profile, asking).reason(0), Reason::kNone);

  Answer answer = ask(cluster, profile, waiting);
  EXPECT_EQ(answer.decision.node, 0u);
  EXPECT_EQ(answer.decision.evaluated_nodes, 1u);
  cluster.add_pod(waiting, "n0");
  answer = ask(cluster, profile, waiting);
  EXPECT_EQ(answer.decision.node, 1u);
  ASSERT_TRUE(answer.account.nominated);
  EXPECT_TRUE(answer.account.nominated->refusal);
  cluster.end_nomination(waiting);
  EXPECT_TRUE(cluster.nominations(0).empty());
}

// Source: PriorityQueue.Add and moveToActiveQ of pkg/scheduler/backend/queue.
TEST(Cycle, LeavesRoomForNominatedPodsBehindAGateSince137) {
  Cluster cluster = cluster_of(1);
  Profile profile = profile_of({Plugin::kNodeResourcesFit});
  Pod gated = pod("gated");
  gated.nominated_node_name = "n0";
  gated.gated = true;
  gated.filter_request.milli_cpu = gated.node_request.milli_cpu = 9'000;
  cluster.nominate(gated);
  Pod asking = pod("asking");
  asking.filter_request.milli_cpu = 2'000;
  EXPECT_EQ(ask(cluster, profile, asking).reason(0), Reason::kResources);
  profile.semantics = Semantics::k136;
  EXPECT_EQ(ask(cluster, profile, asking).reason(0), Reason::kNone);
}

TEST(Cycle, FailsWithAPluginThatIsNotPrepared) {
  Cluster cluster = cluster_of(2);
  Profile profile = profile_of({Plugin::kNodeResourcesFit}, {Plugin::kTaintToleration});
  profile.pre_score.clear();
  EXPECT_EQ(ask(cluster, profile, pod("p")).decision.outcome, Outcome::kError);
  profile.score.clear();
  EXPECT_EQ(ask(cluster, profile, pod("p")).decision.outcome, Outcome::kScheduled);
  profile.pre_filter.clear();
  Memory memory;
  Pod waiting = pod("p");
  EXPECT_EQ(decide(cluster, profile, waiting, memory).outcome, Outcome::kError);
  EXPECT_EQ(memory.next_start, 0u);
  waiting.nominated_node_name = "n1";
  EXPECT_EQ(decide(cluster, profile, waiting, memory).outcome, Outcome::kError);
  EXPECT_EQ(memory.next_start, 0u) << "a plugin that fails says nothing of the node";
}

TEST(Cycle, SaysThatThereAreNoNodes) {
  Cluster cluster;
  const Answer answer = ask(cluster, Profile(), pod("p"));
  EXPECT_EQ(answer.decision.outcome, Outcome::kNoNodes);
  EXPECT_EQ(failure_text(answer.account, 0), "no nodes available to schedule pods");
}

std::vector<QueuedPod> queued(const std::vector<Pod>& pods) {
  std::vector<QueuedPod> queue;
  for (const Pod& each : pods) queue.push_back({&each, 0});
  return queue;
}

TEST(Queue, TakesPodsByPriorityThenAsTheyCame) {
  std::vector<Pod> waiting = {pod("a"), pod("b"), pod("c"), pod("d")};
  waiting[2].priority = 1;
  waiting[1].gated = true;
  EXPECT_EQ(queue_order(queued(waiting)), (std::vector<std::size_t>{2, 0, 3}));
}

}  // namespace
}  // namespace tightfit::schedule
