// SPDX-License-Identifier: Apache-2.0
// Our own policies in a table, against single scores and the calls that the plugin makes.
#include <gtest/gtest.h>

#include <random>
#include <tightfit/tightfit.hpp>

namespace policies_test {
namespace {

using tightfit::Allocatable;
using tightfit::Amounts;
using tightfit::Node;
using tightfit::NodeScore;
using tightfit::NodeTable;
using tightfit::Pod;
using tightfit::Quantity;
using tightfit::Scorer;

constexpr const char* kZone = "topology.kubernetes.io/zone";
constexpr const char* kGpu = "nvidia.com/gpu";
constexpr const char* kOwners[] = {"ReplicaSet", "StatefulSet", "Job"};

std::string args(const std::string& fields) {
  return "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\n" + fields;
}

Pod owned_pod(const Amounts& requests, const char* kind, const char* name = "web") {
  return Pod(tightfit::PodSpec{.containers = {requests}, .owner_kind = kind, .owner_name = name});
}

// A table, and plain records of the same cluster.
struct Model {
  NodeTable table;
  bool has_limits;
  std::map<std::string, std::string> zones{};
  std::map<std::string, std::map<std::string, int>> placed{};  // by kind and node

  std::vector<NodeScore> rank(const Pod& pod, const std::string& kind) {
    if (table.empty()) return {};
    std::map<std::string, Node> nodes;
    for (const std::string& name : table.names()) nodes.emplace(name, *table.find(name));
    const Scorer scorer = table.scorer().for_cluster(nodes);
    tightfit_replica replica{0, 0, kind == "StatefulSet", 0, 0};
    std::map<std::string, int> on_node;
    std::map<std::string, int> in_zone;
    if (has_limits || kind != "Job") on_node = placed[kind];
    for (const auto& [name, pods] : on_node) {
      replica.placed += pods;
      replica.lone_nodes += pods == 1 ? 1 : 0;
      in_zone[zones[name]] += pods;
    }
    std::vector<NodeScore> ranked;
    std::vector<std::uint8_t> scores;
    std::vector<tightfit_replica_node> facts;
    for (const auto& [name, node] : nodes) {
      if (!scorer.fits(pod, node)) continue;
      ranked.push_back({name});
      scores.push_back(static_cast<std::uint8_t>(scorer.score(pod, node)));
      facts.push_back({on_node[name], in_zone[zones[name]],
                       pod.request(kGpu) == 0 && node.allocatable(kGpu) > 0, 0, 0});
    }
    if (has_limits) limit(std::exchange(replica, {}).placed, facts, scores);
    EXPECT_EQ(tightfit_protect_replicas(&replica, facts.data(), facts.size(), scores.data(),
                                        nullptr, nullptr),
              TIGHTFIT_OK);
    for (std::size_t i = 0; i < scores.size(); ++i) ranked[i].score = scores[i];
    std::ranges::stable_sort(ranked, std::greater(), &NodeScore::score);
    return ranked;
  }

  static void limit(int replicas, std::vector<tightfit_replica_node>& facts,
                    std::vector<std::uint8_t>& scores) {
    const std::int32_t percents[] = {10, 30};
    std::vector<std::int32_t> counts;
    counts.reserve(2 * facts.size());
    for (auto& fact : facts) counts.push_back(std::exchange(fact.on_node, 0));
    for (auto& fact : facts) counts.push_back(std::exchange(fact.in_zone, 0));
    EXPECT_EQ(tightfit_limit_replicas(percents, 2, replicas, counts.data(), counts.size(),
                                      scores.data(), scores.size(), nullptr),
              TIGHTFIT_OK);
  }

  void expect_equal(const Pod& pod, const std::string& kind) {
    const std::vector<NodeScore> all = rank(pod, kind);
    const auto best = all.empty() ? std::nullopt : std::optional(all.front());
    EXPECT_EQ(table.rank(pod, tightfit::Replicas{placed[kind], {{kZone, zones}}}), all);
    EXPECT_EQ(table.best(pod, tightfit::Replicas{placed[kind]}), best);
    if (has_limits) return;
    EXPECT_EQ(table.rank(pod), all);
    EXPECT_EQ(table.best(pod), best);
  }
};

TEST(Policies, ATableFollowsItsNodesAndReplicas) {
  const Scorer scorers[] = {
      Scorer::from_text(args("policy: pack-gpus")), Scorer::from_text(args("policy: best-fit")),
      Scorer::from_text(
          args("policy: pack-gpus\nprotectReplicas: false\nreplicaLimits: [{topologyKey: "
               "kubernetes.io/hostname, maxPercent: 10}, {topologyKey: rack, maxPercent: 30}]"))};
  for (unsigned seed = 0; seed < 30; ++seed) {
    std::mt19937 random(seed);
    const auto below = [&](unsigned bound) { return static_cast<int>(random() % bound); };
    Model model{NodeTable(scorers[seed % 3]), seed % 3 == 2};
    const auto change_node = [&] {
      const std::string name = std::to_string(below(seed < 3 ? 120 : 2 + seed / 2));
      for (auto& [kind, on_node] : model.placed) on_node.erase(name);
      if (below(3) == 0 && model.table.erase(name)) return;
      Node node(Allocatable{{"cpu", Quantity::milli((2048 << below(5)) + below(2))},
                            {"memory", "64Gi"},
                            {kGpu, Quantity::whole(below(4) == 0 ? below(9) : 0)}});
      model.zones[name] = std::string(below(5), 'z');
      node.set_label(model.has_limits ? "rack" : kZone, model.zones[name]);
      model.table.insert_or_assign(name, node);
    };
    for (int i = 0; i < 200; ++i) change_node();
    for (int step = 0; step < 80; ++step) {
      const char* const kind = kOwners[below(3)];
      const Pod pod = owned_pod({{"cpu", Quantity::milli((512 << below(3)) + below(2))},
                                 {kGpu, below(5) == 0 ? "1" : "0"}},
                                kind);
      model.expect_equal(pod, kind);
      ASSERT_FALSE(HasFailure()) << "seed " << seed << ", step " << step;
      if (below(4) == 0) change_node();
      if (model.table.empty()) continue;
      const std::string name = model.table.name(random() % model.table.size());
      model.table.add_pod(name, pod);
      if (below(4) != 0 || !model.table.remove_pod(name, pod)) ++model.placed[kind][name];
    }
  }
}

TEST(Policies, TheSmallNodeWinsWithoutForCluster) {
  NodeTable table(Scorer::from_text(args("policy: pack-gpus")));
  const Node small(Allocatable{{"cpu", "32"}, {"memory", "128Gi"}, {kGpu, "2"}});
  const Node large(Allocatable{{"cpu", "96"}, {"memory", "768Gi"}, {kGpu, "8"}},
                   tightfit::Requested{{"cpu", "48"}, {"memory", "384Gi"}, {kGpu, "4"}});
  const Pod pod{{"cpu", "4"}, {"memory", "16Gi"}, {kGpu, "1"}};
  table.insert_or_assign("small", small);
  table.insert_or_assign("large", large);
  EXPECT_EQ(table.best(pod), (NodeScore{"small", 90}));
  EXPECT_EQ(table.explain(pod, "small").score, 90);
  NodeTable part(table.scorer().for_cluster({small, large}));
  part.insert_or_assign("small", small);
  EXPECT_EQ(part.best(pod), (NodeScore{"small", 90}));
}

TEST(Policies, AReplicaThatLeavesWhileItTerminatesIsForgotten) {
  const auto replica = [](const std::string& more) {
    const std::string text =
        "apiVersion: v1\nkind: Pod\nspec: {containers: [{name: c}]}\nmetadata:\n  name: p\n"
        "  ownerReferences: [{kind: ReplicaSet, name: web, controller: true}]\n";
    return tightfit::Manifests::from_text(text + more).pods.at(0).pod;
  };
  const Pod running = replica("");
  const Pod stopping = replica("  deletionTimestamp: '2026-01-01T00:00:00Z'\n");
  NodeTable table(Scorer::from_text(args("policy: pack-gpus")));
  for (const char* name : {"a", "b"}) table.insert_or_assign(name, Node(Allocatable{{"cpu", "8"}}));
  const auto of_empty_nodes = table.rank(running);
  table.add_pod("a", running);
  table.add_pod("a", stopping);
  ASSERT_TRUE(table.remove_pod("a", stopping));
  EXPECT_EQ(table.best(running), (NodeScore{"b", 100}));
  ASSERT_TRUE(table.remove_pod("a", stopping));
  EXPECT_EQ(table.rank(running), of_empty_nodes);
}

TEST(Policies, EachCallSaysWhatItLeavesOut) {
  constexpr tightfit_parts kNever = TIGHTFIT_POD_PREFERENCES | TIGHTFIT_UNUSABLE_NODES |
                                    TIGHTFIT_SCARCE_NODE_LABELS | TIGHTFIT_DEVICE_CLASSES |
                                    TIGHTFIT_PACK_DOMAINS;
  EXPECT_EQ(Scorer::from_text("").left_out(), 0U);
  NodeTable table(Scorer::from_text(args("policy: pack-gpus")));
  EXPECT_EQ(table.scorer().left_out(),
            kNever | TIGHTFIT_LARGEST_NODES | TIGHTFIT_REPLICAS | TIGHTFIT_AVOID_NODES);
  EXPECT_EQ(table.left_out(owned_pod({}, "ReplicaSet")), kNever);
  EXPECT_EQ(table.left_out(owned_pod({}, "Job", "")), kNever);
  EXPECT_EQ(table.left_out(owned_pod({}, "ReplicaSet", "")), kNever | TIGHTFIT_REPLICAS);
  const Pod member = owned_pod({}, "StrimziPodSet");
  EXPECT_EQ(table.left_out(member), kNever | TIGHTFIT_REPLICAS);
  table.insert_or_assign("a", Node(Allocatable{}));
  table.add_pod("a", member);
  EXPECT_EQ(table.left_out(member), kNever);
  EXPECT_NE(NodeTable(Scorer::from_text(args("policy: pack-gpus-0.3"))).left_out(member) &
                TIGHTFIT_REPLICAS,
            0U);
}

TEST(Policies, ErrorsHaveAStatus) {
  tightfit::Error error;
  const auto status = [&](const auto& result) { return result ? TIGHTFIT_OK : error.status(); };
  EXPECT_EQ(status(Scorer::try_from_text(args("policy: none"), &error)), TIGHTFIT_INVALID_CONFIG);
  EXPECT_EQ(status(Scorer::try_from_file("/dev/null", &error)), TIGHTFIT_INVALID_CONFIG);
  EXPECT_EQ(status(Scorer::try_from_file("no-such-file", &error)), TIGHTFIT_NOT_FOUND);
  EXPECT_EQ(status(Scorer::try_from_text("", {"batch"}, &error)), TIGHTFIT_NOT_FOUND);
  EXPECT_EQ(status(Pod::try_make({{"cpu", "x"}}, &error)), TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(status(tightfit::Manifests::try_from_text("[", {}, &error)), TIGHTFIT_INVALID_ARGUMENT);
}

TEST(Policies, TheCheckWithoutOptionsAcceptsOwnPlugins) {
  const auto with = [](const std::string& plugin) {
    return "apiVersion: kubescheduler.config.k8s.io/v1\nkind: "
           "KubeSchedulerConfiguration\nprofiles: [{plugins: {multiPoint: {enabled: [{name: " +
           plugin + "}]}}}]";
  };
  for (const char* const own : {"Reserved", "Coscheduling", "NodeResourcesFitPlus",
                                "NodeResourcesFit2", "NodeResourcesAllocatable", "NUMAAffinity",
                                "GPUResourcesFit", "ZoneAffinity", "RightFit"}) {
    EXPECT_TRUE(tightfit::check_config(with(own)).empty()) << own;
    EXPECT_EQ(tightfit::check_config(with(own), tightfit::ConfigOptions{}).size(), 1U) << own;
  }
  for (const char* const wrong :
       {"NodeResourceFit", "MostAllocated", "NodeResourcesMostAllocated"}) {
    EXPECT_EQ(tightfit::check_config(with(wrong)).size(), 1U) << wrong;
  }
}

}  // namespace
}  // namespace policies_test
