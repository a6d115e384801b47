// SPDX-License-Identifier: Apache-2.0
#include "simulate/required_nodes.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "cluster/node_fit.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::required_nodes_test {
namespace {

using schedule::SelectorOperator;

void add_node(Snapshot& snapshot, schedule::Labels labels) {
  SnapshotNode& node = snapshot.nodes.emplace_back();
  node.name = "n" + std::to_string(snapshot.nodes.size());
  node.labels = std::move(labels);
  node.allocatable.milli_cpu = 4000;
}

SnapshotPod& add_pod(Snapshot& snapshot, schedule::Labels selector, std::int64_t milli_cpu = 1000) {
  SnapshotPod& pod = snapshot.pods.emplace_back();
  pod.name = "p" + std::to_string(snapshot.pods.size());
  pod.node_selector = std::move(selector);
  pod.node_request.milli_cpu = milli_cpu;
  return pod;
}

TEST(RequiredNodes, JoinsPodsThatRequireTheSameNodes) {
  Snapshot snapshot;
  for (const char* const disk : {"ssd", "ssd", "hdd"}) {
    add_node(snapshot, {{"disk", disk}, {"os", "linux"}});
  }
  add_pod(snapshot, {{"os", "linux"}});
  add_pod(snapshot, {{"os", "linux"}, {"disk", "ssd"}}, 2000);
  add_pod(snapshot, {}, 4000).node_affinity.required = {
      {{{{"disk", SelectorOperator::kNotIn, {"hdd"}}}, {}}}};
  add_pod(snapshot, {{"disk", "hdd"}});
  add_pod(snapshot, {{"disk", "tape"}});
  add_pod(snapshot, {{"disk", "hdd"}}).controller = {"apps/v1", "DaemonSet", "agent"};
  add_pod(snapshot, {{"disk", "hdd"}}).state = PodState::kTerminal;
  const std::vector<RequiredNodes> sets = find_required_nodes(Scene(snapshot, {}));
  ASSERT_EQ(sets.size(), 2U);
  EXPECT_EQ(sets[0].text(), "the 2 nodes with disk=ssd");
  EXPECT_EQ(sets[0].pods.size(), 2U);
  EXPECT_EQ(sets[0].pressure, 75);
  EXPECT_EQ(sets[1].text(), "the node with disk=hdd");
  EXPECT_EQ(sets[1].pressure, 25);
}

TEST(RequiredNodes, LeavesOutNodesThatATaintKeepsFree) {
  Snapshot snapshot;
  add_node(snapshot, {});
  add_node(snapshot, {{"disk", "ssd"}});
  snapshot.nodes.back().taints = {{"disk", "", schedule::TaintEffect::kNoSchedule}};
  const schedule::Toleration any{"", schedule::TolerationOperator::kExists, ""};
  add_pod(snapshot, {{"disk", "ssd"}}).tolerations = {any};
  add_pod(snapshot, {});
  EXPECT_TRUE(find_required_nodes(Scene(snapshot, {})).empty());
  snapshot.pods.back().tolerations = {any};
  EXPECT_EQ(find_required_nodes(Scene(snapshot, {})).size(), 1U);
}

// The scheduler's own filter says which nodes the pod may go to.
TEST(RequiredNodes, EachOtherNodeMatchesOneTerm) {
  std::mt19937 random(1);
  const auto below = [&](unsigned end) { return static_cast<int>(random() % end); };
  const auto digit = [&] { return std::to_string(below(3)); };
  int several_terms = 0;
  for (int round = 0; round < 500; ++round) {
    Snapshot snapshot;
    for (int i = 0; i < 12; ++i) {
      schedule::Labels labels = {{"a", digit()}, {"b", digit()}, {"c", digit()}};
      if (below(3) == 0) labels.erase(labels.begin() + below(3));
      add_node(snapshot, labels);
    }
    add_pod(snapshot, {});
    SnapshotPod& pod = add_pod(snapshot, {});
    if (below(3) == 0) pod.node_selector = {{"a", digit()}};
    pod.node_affinity.required.emplace(1 + below(3));
    for (schedule::NodeSelectorTerm& term : *pod.node_affinity.required) {
      for (int left = below(3); left > 0; --left) {
        const auto op = static_cast<SelectorOperator>(below(7));
        term.match_expressions.push_back({std::string(1, "abc"[below(3)]), op, {digit()}});
        if (op == SelectorOperator::kExists || op == SelectorOperator::kDoesNotExist) {
          term.match_expressions.back().values.clear();
        }
      }
    }
    SnapshotCluster cluster(snapshot, {&pod});
    const std::vector<schedule::NodeId> open =
        NodeRules(cluster.scheduled(), nullptr, pod).allowed();
    const std::vector<RequiredNodes> sets = find_required_nodes(Scene(snapshot, {}));
    ASSERT_EQ(sets.size(), open.empty() || open.size() == 12 ? 0U : 1U) << round;
    if (sets.empty() || sets[0].other_nodes.empty()) continue;
    ASSERT_EQ(sets[0].nodes, open) << round;
    several_terms += sets[0].other_nodes.size() > 1 ? 1 : 0;
    schedule::Texts& texts = cluster.scheduled().facts().texts();
    for (schedule::NodeId node = 0; node < 12; ++node) {
      int matches = 0;
      for (const schedule::NodeSelectorTerm& term : sets[0].other_nodes) {
        const auto made = schedule::NodeTerm::make(term, texts);
        ASSERT_TRUE(made) << round;
        matches += made->matches(cluster.scheduled().node(node), texts) ? 1 : 0;
      }
      ASSERT_EQ(matches, 1 - std::count(open.begin(), open.end(), node)) << round;
    }
  }
  EXPECT_GT(several_terms, 30);
}

}  // namespace
}  // namespace tightfit::required_nodes_test
