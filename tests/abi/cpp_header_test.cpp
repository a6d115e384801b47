// SPDX-License-Identifier: Apache-2.0
// What tightfit.hpp promises, compiled as C++17. tests/header has upstream's recorded results.
#include <gtest/gtest.h>

#include <cstdint>
#include <fstream>
#include <limits>
#include <map>
#include <string>
#include <thread>
#include <tightfit/tightfit.hpp>
#include <type_traits>
#include <vector>

namespace {

using tightfit::Allocatable;
using tightfit::Error;
using tightfit::Node;
using tightfit::NodeTable;
using tightfit::Pod;
using tightfit::PodSpec;
using tightfit::Quantity;
using tightfit::Requested;
using tightfit::Scorer;

static_assert(!std::is_constructible_v<Quantity, int>, "2 could be cores or milli-CPU");
static_assert(!std::is_constructible_v<Quantity, double>);
static_assert(!std::is_constructible_v<Node, Requested, Allocatable>);
static_assert(!std::is_constructible_v<Node, tightfit::Amounts, tightfit::Amounts>);

constexpr const char* kArgs = "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\n";

Scorer own_scorer(const std::string& fields) { return Scorer::from_text(kArgs + fields); }
Scorer packing() { return Scorer::from_strategy({tightfit::StrategyType::kMostAllocated}); }

template <typename Call>
std::string message_of(const Call& call) {
  try {
    call();
  } catch (const Error& error) {
    return error.what();
  }
  return "no error";
}

std::string write_file(const std::string& name, const std::string& text) {
  const std::string path = testing::TempDir() + "tightfit_header_" + name;
  std::ofstream(path) << text;
  return path;
}

// By position, in the order of this text, these nodes once scored 92 and 71.
TEST(CppHeader, ScarceResourcesFirstInTheTextDoNotReverseTheRanking) {
  const std::string text = std::string(kArgs) +
                           "scarceResources: [{name: example.com/accel, weight: 3}]\n"
                           "scoringStrategy: {type: LeastAllocated}";
  const Scorer scorer = Scorer::from_text(text);
  const Pod pod{{"cpu", "1"}, {"memory", "2Gi"}};
  EXPECT_EQ(
      scorer.score(pod,
                   Node(Allocatable{{"example.com/accel", "8"}, {"cpu", "32"}, {"memory", "128Gi"}},
                        Requested{{"cpu", "4"}, {"memory", "16Gi"}})),
      33);
  EXPECT_EQ(scorer.score(pod, Node(Allocatable{{"cpu", "32"}, {"memory", "128Gi"}},
                                   Requested{{"cpu", "8"}, {"memory", "32Gi"}})),
            88);

  tightfit_policy* policy = nullptr;
  ASSERT_EQ(tightfit_policy_new(text.data(), text.size(), nullptr, 0, &policy, nullptr),
            TIGHTFIT_OK);
  EXPECT_STREQ(tightfit_policy_resource_name(policy, 0), "cpu");
  EXPECT_STREQ(tightfit_policy_resource_name(policy, 1), "memory");
  EXPECT_STREQ(tightfit_policy_resource_name(policy, 2), "example.com/accel");
  EXPECT_EQ(tightfit_policy_resource_name(policy, 3), nullptr);
  EXPECT_EQ(tightfit_policy_resource_name(nullptr, 0), nullptr);
  tightfit_policy_free(policy);
}

TEST(CppHeader, DefaultsCountInTheScoreAndNotInTheFilter) {
  const Pod empty{};
  Node node(Allocatable{{"cpu", "200m"}, {"memory", "800Mi"}});
  EXPECT_EQ(packing().score(empty, node), (50 + 25) / 2);
  for (int i = 0; i < 3; ++i) node.add_pod(empty);
  EXPECT_EQ(packing().score(empty, node), 100);
  EXPECT_TRUE(packing().fits(empty, node));
  EXPECT_EQ(node.requested("cpu"), 0);
  EXPECT_EQ(node.requested("pods"), 3);
  EXPECT_EQ(node.allocatable("pods"), std::numeric_limits<std::int64_t>::max());
}

TEST(CppHeader, RulesChooseByRequestsNamespaceAndAnnotation) {
  const Scorer scorer = own_scorer(R"(rules:
- {requests: nvidia.com/*, scoringStrategy: {type: MostAllocated}}
- {namespace: batch-*, scoringStrategy: {type: MostAllocated}}
- {annotation: pack, scoringStrategy: {type: MostAllocated}})");
  const Node node(Allocatable{{"cpu", "10"}});
  PodSpec spec;
  spec.containers = {{{"cpu", "1"}}};
  const auto rule = [&] { return scorer.explain(Pod(spec), node).rule; };
  spec.annotations["other"] = "pack";
  EXPECT_EQ(rule(), std::nullopt);
  EXPECT_EQ(scorer.score(Pod(spec), node), 90);
  spec.annotations["tightfit.dev/strategy"] = "pack";
  EXPECT_EQ(rule(), 2);
  EXPECT_EQ(scorer.score(Pod(spec), node), 10);
  spec.namespace_name = "batch-1";
  EXPECT_EQ(rule(), 1);
  spec.init_containers.push_back({{{"nvidia.com/gpu", "1"}}});
  EXPECT_EQ(rule(), 0);
}

TEST(CppHeader, RulesChooseByLabelsAndOwner) {
  const Scorer scorer = own_scorer(R"(rules:
- {ownerKind: Job, labelSelector: {matchLabels: {tier: batch}}, scoringStrategy: {type: MostAllocated}}
- {ownerKind: Job, scoringStrategy: {type: MostAllocated}})");
  PodSpec spec;
  spec.containers = {{{"cpu", "1"}}};
  const auto rule = [&] {
    return scorer.explain(Pod(spec), Node(Allocatable{{"cpu", "10"}})).rule;
  };
  spec.labels["tier"] = "batch";
  EXPECT_EQ(rule(), std::nullopt);
  spec.owner_kind = "Job";
  EXPECT_EQ(rule(), 0);
  spec.labels["tier"] = "web";
  EXPECT_EQ(rule(), 1);
}

TEST(CppHeader, AWildcardSumsWhatNoLongerNameTakes) {
  const Scorer scorer = own_scorer(
      "scoringStrategy: {type: MostAllocated, resources: [{name: a.io/*}, {name: a.io/z}]}");
  const Node node(Allocatable{{"a.io/x", "4"}, {"a.io/y", "6"}, {"a.io/z", "50"}, {"b.io/x", "9"}},
                  Requested{{"a.io/x", "1"}, {"a.io/y", "2"}, {"a.io/z", "7"}});
  const auto why = scorer.explain(Pod{{"a.io/x", "2"}, {"a.io/y", "1"}}, node);
  EXPECT_EQ(why.score, 60);
  const tightfit::ResourceScore sum = *why.find("a.io/*");
  EXPECT_EQ((std::vector<std::int64_t>{sum.allocatable, sum.node_requested, sum.pod_request,
                                       sum.utilization}),
            (std::vector<std::int64_t>{10, 3, 3, 60}));
  EXPECT_EQ(sum.strategy, "MostAllocated");
  EXPECT_FALSE(why.find("a.io/z")->counted);
  EXPECT_EQ(why.find("a.io/z")->left_out_reason, "the pod does not request it");
  EXPECT_EQ(why.find("cpu"), std::nullopt);
}

TEST(CppHeader, TakesTheLargestNodeFromTheCluster) {
  const Scorer scorer = own_scorer(
      "scoringStrategy: {type: BestFit, resources: [{name: cpu}]}\n"
      "scarceResources: [{name: a.io/x}]\nignoreAbsentResources: true");
  const Pod pod{{"cpu", "2"}};
  const Node small(Allocatable{{"cpu", "8"}});
  const Scorer adapted = scorer.for_cluster({small, Node(Allocatable{{"cpu", "20"}})});
  EXPECT_EQ(scorer.warnings().size(), 1U);
  EXPECT_EQ(scorer.score(pod, small), (25 + 3 * 100) / 4);
  EXPECT_TRUE(adapted.warnings().empty());
  EXPECT_EQ(adapted.score(pod, small), 70);
  EXPECT_EQ(adapted.for_cluster({small}).score(pod, small), 25);
  EXPECT_THROW((void)scorer.for_cluster({}), tightfit::Error);
  for (const auto& [each, score] : {std::pair(scorer, 25), std::pair(adapted, 70)}) {
    tightfit::NodeTable table(each);
    table.insert_or_assign("small", small);
    EXPECT_EQ(table.scores_unfiltered(pod).at(0), score);
  }
}

TEST(CppHeader, KeepsReplicasApart) {
  tightfit::NodeTable table(
      own_scorer("scoringStrategy: {type: MostAllocated}\nreplicaLimits:\n"
                 "- {topologyKey: kubernetes.io/hostname, maxPercent: 50}\n- {topologyKey: zone, "
                 "maxPercent: 50}"));
  for (const char* cpu : {"2", "4", "8"}) {
    table.insert_or_assign(cpu, Node(Allocatable{{"cpu", cpu}}));
  }
  const Pod pod{{"cpu", "1"}};
  tightfit::Replicas replicas;
  EXPECT_EQ(table.rank(pod, replicas), table.rank(pod));
  replicas.on_node["2"] = 1;
  EXPECT_EQ(table.best(pod, replicas), (tightfit::NodeScore{"4", 100}));
  replicas.labels["zone"] = {{"2", "a"}, {"4", "a"}, {"8", "b"}};
  EXPECT_EQ(table.rank(pod, replicas),
            (std::vector<tightfit::NodeScore>{{"8", 100}, {"4", 67}, {"2", 34}}));
  replicas.on_node["gone"] = 1;
  EXPECT_THROW(table.rank(pod, replicas), tightfit::Error);
}

TEST(CppHeader, ANamedPolicyKeepsAQuorumApartAndAvoidsGpus) {
  tightfit::NodeTable table(own_scorer("policy: pack-gpus"));
  for (const char* cpu : {"2", "4", "8"}) {
    table.insert_or_assign(cpu, Node(Allocatable{{"cpu", cpu}}));
  }
  table.insert_or_assign("gpu", Node(Allocatable{{"cpu", "1"}, {"nvidia.com/gpu", "1"}},
                                     tightfit::Requested{{"nvidia.com/gpu", "1"}}));
  const Pod pod{{"cpu", "1"}};
  EXPECT_EQ(table.best(pod)->name, "2");
  EXPECT_EQ(table.best(pod, {})->name, "2");
  EXPECT_EQ(table.best(pod, {{{"2", 1}, {"4", 1}}})->name, "8");
  EXPECT_STREQ(tightfit_scorer_replica_limit(table.scorer().handle(), 0, nullptr),
               "kubernetes.io/hostname");
  EXPECT_THROW(own_scorer("policy: pack-gpu"), tightfit::Error);
}

TEST(CppHeader, ProtectsOnlyCountsThatAreInRange) {
  const auto protect = [](std::int32_t on_node, std::int32_t in_zone, std::uint8_t score) {
    const tightfit_replica pod{2, 0, 1, 0, 0};
    const tightfit_replica_node node{on_node, in_zone, 0, 0, 0};
    return tightfit_protect_replicas(&pod, &node, 1, &score, nullptr, nullptr);
  };
  EXPECT_EQ(protect(2, 2, 100), TIGHTFIT_OK);
  EXPECT_EQ(protect(2, 1, 100), TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(protect(-1, 1, 100), TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(protect(2, 3, 100), TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(protect(2, 2, 101), TIGHTFIT_INVALID_ARGUMENT);
}

TEST(CppHeader, LimitsOnlyScoresAndCountsThatAreInRange) {
  const auto limit = [](std::int32_t percent, std::int32_t count, std::uint8_t score) {
    return tightfit_limit_replicas(&percent, 1, 1, &count, 1, &score, 1, nullptr);
  };
  EXPECT_EQ(limit(50, 1, 100), TIGHTFIT_OK);
  EXPECT_EQ(limit(0, 1, 100), TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(limit(50, 2, 100), TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(limit(50, 1, 101), TIGHTFIT_INVALID_ARGUMENT);
}

TEST(CppHeader, WarnsOfWhatItCannotApply) {
  EXPECT_TRUE(packing().warnings().empty());
  const auto warnings = own_scorer("scarceNodeLabels: [disk]").warnings();
  ASSERT_EQ(warnings.size(), 1U);
  EXPECT_NE(warnings[0].find("scarceNodeLabels"), std::string::npos);
  EXPECT_EQ(
      Scorer::from_text("scoringStrategy: {type: MostAllocated, resources: [{name: CPU}]}")
          .warnings(),
      std::vector<std::string>{
          R"(The configuration scores "CPU", but no pod can request a resource of that name.)"});
  const Scorer unfiltered = Scorer::from_text(
      "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
      "profiles: [{plugins: {filter: {disabled: [{name: NodeResourcesFit}]}}}]");
  EXPECT_NE(unfiltered.warnings().at(0).find("disables the filter"), std::string::npos);
  EXPECT_TRUE(Scorer::from_text("").warnings().empty());
}

TEST(CppHeader, RefusesBadAmountsWithTheirPlace) {
  EXPECT_EQ(message_of([] {
              Pod{{"CPU", "1"}};
            }),
            "containers[0]: expected cpu, memory, ephemeral-storage, hugepages-SIZE or a name with "
            "a domain, such as nvidia.com/gpu, got the resource \"CPU\"");
  EXPECT_EQ(message_of([] {
              Pod{{"cpu", "1"}, {"cpu", "2"}};
            }),
            "containers[0]: cpu is given twice");
  EXPECT_EQ(message_of([] {
              Node(Allocatable{}, Requested{{"cpu", "-1"}});
            }),
            R"(requested: cpu: must not be negative, got "-1")");
  EXPECT_EQ(message_of([] { return Pod(PodSpec{}); }),
            "containers: a pod needs at least one container");
  Error error;
  PodSpec spec;
  spec.containers.resize(1);
  spec.init_containers = {{}, {{{"memory", "1GB"}}}};
  EXPECT_FALSE(Pod::try_make(spec, &error));
  EXPECT_EQ(std::string(error.what()).rfind("init_containers[1]: memory: expected ", 0), 0U);
  spec.init_containers.assign(256, {});
  EXPECT_EQ(message_of([&] { return Pod(spec); }),
            "init_containers[255]: a pod can have at most 256 containers");
  for (const char* const name : {"gpu", "pods", "nvidia.com/*", "", "hugepages-2 Mi"}) {
    EXPECT_FALSE(Pod::try_make({{name, "1"}}, nullptr)) << name;
  }
  EXPECT_FALSE(Pod::try_make({{"memory", std::string("1\0Gi", 4)}}, nullptr));
  EXPECT_FALSE(tightfit::try_parse_quantity("CPU", "1", nullptr));
  EXPECT_EQ(tightfit::parse_quantity("cpu", "1.5"), 1500);
}

TEST(CppHeader, ABadConfigurationHasAllItsFindings) {
  const std::string text =
      "scoringStrategy:\n  type: Most\n  resources: [{name: cpu, weight: 101}]\n";
  const std::string path = write_file("bad.yaml", text);
  Error error;
  ASSERT_FALSE(Scorer::try_from_file(path, &error));
  ASSERT_EQ(error.findings().size(), 2U);
  const tightfit::Finding& second = error.findings()[1];
  EXPECT_EQ(second.line, 3);
  EXPECT_EQ(second.column, 35);
  EXPECT_EQ(second.field, "scoringStrategy.resources[0].weight");
  EXPECT_NE(std::string(error.what()).find("\n" + path + ":3:35: " + second.field + ": must be"),
            std::string::npos);
  EXPECT_EQ(tightfit::check_config(text).size(), 2U);
  EXPECT_TRUE(tightfit::check_config("").empty());
}

TEST(CppHeader, RefusesFilesAndProfilesThatItCannotUse) {
  const auto reading = [](const std::string& path, const char* profile = "") {
    return message_of([&] { Scorer::from_file(path, {profile}); }).substr(path.size());
  };
  EXPECT_EQ(reading(testing::TempDir() + "tightfit_no_such_file"), ": No such file or directory");
  EXPECT_EQ(reading(testing::TempDir()), ": Is a directory");
  EXPECT_EQ(reading(write_file("empty.yaml", "")), ": the file is empty");
  EXPECT_EQ(reading(write_file("long.yaml", std::string(2 << 20, '#'))),
            ":1:1: the text is longer than 1 MiB");
  const std::string two = write_file("two.yaml",
                                     "apiVersion: kubescheduler.config.k8s.io/v1\n"
                                     "kind: KubeSchedulerConfiguration\n"
                                     "profiles: [{schedulerName: a}, {schedulerName: b}]\n");
  EXPECT_EQ(reading(two), R"(: profile: expected one of "a", "b", got none)");
  EXPECT_NO_THROW(Scorer::from_file(two, {"b"}));
}

TEST(CppHeader, RemovingAPodUndoesAddingIt) {
  const Pod huge{{"memory", "7Ei"}};
  const Pod small{{"cpu", "1"}, {"example.com/dongle", "1"}};
  Node node(Allocatable{{"cpu", "4"}, {"memory", "8Gi"}});
  const Node before = node;
  for (const Pod& pod : {huge, huge, small}) node.add_pod(pod);
  EXPECT_EQ(node.requested("memory"), std::numeric_limits<std::int64_t>::max());
  EXPECT_EQ(before.requested("memory"), 0);
  EXPECT_TRUE(node.remove_pod(small));
  EXPECT_FALSE(node.remove_pod(small));
  EXPECT_TRUE(node.remove_pod(huge) && node.remove_pod(huge));
  EXPECT_EQ(packing().score(small, node), packing().score(small, before));
}

TEST(CppHeader, APodCanLeaveSumsThatLackTheNumberOfPods) {
  const std::map<std::string, std::string> sums = {{"cpu", "2"}, {"memory", "4Gi"}};
  Node node(Allocatable{{"cpu", "4"}}, Requested(tightfit::Amounts::from_map(sums)));
  EXPECT_TRUE(node.remove_pod(Pod{{"cpu", "1500m"}, {"memory", "1Gi"}}));
  EXPECT_EQ(node.requested("pods"), 0);
  EXPECT_EQ(Quantity::of("cpu", node.requested("cpu")).text(), "500m");
}

TEST(CppHeader, ATableRanksOnlyNodesWhereThePodFits) {
  const std::int64_t handles = tightfit_live_handles();
  {
    NodeTable table(packing());
    const Pod pod{{"cpu", "2"}};
    EXPECT_TRUE(table.scores_unfiltered(pod).empty());
    for (const char* const name : {"b", "a"}) {
      table.insert_or_assign(name, Node(Allocatable{{"cpu", "4"}}));
    }
    table.insert_or_assign("tiny", Node(Allocatable{{"cpu", "1"}}));
    EXPECT_EQ(int{table.scores_unfiltered(pod).at(2)}, 100);
    std::string order;
    while (const auto best = table.best(pod)) {
      order += best->name;
      table.add_pod(best->name, pod);
    }
    EXPECT_EQ(order, "aabb");
    EXPECT_FALSE(table.remove_pod("tiny", pod) || table.erase("none"));
    EXPECT_EQ(message_of([&] { table.add_pod("none", pod); }), R"(the table has no node "none")");
    NodeTable copy = table;
    EXPECT_TRUE(copy.remove_pod("b", pod));
    EXPECT_EQ(copy.rank(pod), (std::vector<tightfit::NodeScore>{{"b", 100}}));
    EXPECT_EQ(table.best(pod), std::nullopt);
    EXPECT_TRUE(copy.erase("b"));
    EXPECT_EQ(copy.names(), (std::vector<std::string>{"tiny", "a"}));
    for (const std::string& name : table.names()) table.erase(name);
    EXPECT_TRUE(table.empty());
  }
  EXPECT_EQ(tightfit_live_handles(), handles);
}

TEST(CppHeader, ManyThreadsMayRead) {
  NodeTable table(packing());
  table.insert_or_assign("a", Node(Allocatable{{"cpu", "4"}}));
  const Pod pod{{"cpu", "1"}};
  std::vector<std::thread> threads(4);
  for (std::thread& thread : threads) {
    thread = std::thread([&table, pod] {
      for (int i = 0; i < 200; ++i) EXPECT_EQ(table.best(pod)->score, 25);
    });
  }
  for (std::thread& thread : threads) thread.join();
}

TEST(CppHeader, TheCallsBelowItRefuseWrongHandles) {
  const Scorer scorer = packing();
  const Pod pod{};
  std::uint8_t score = 7;
  tightfit_error error;
  const auto* const no_node = reinterpret_cast<const tightfit_node*>(pod.handle());
  EXPECT_EQ(tightfit_scorer_score(scorer.handle(), pod.handle(), no_node, &score, &error),
            TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_STREQ(error.message, "node is not a node handle");
  tightfit_nodes* nodes = nullptr;
  ASSERT_EQ(tightfit_nodes_new(scorer.handle(), &nodes, nullptr), TIGHTFIT_OK);
  EXPECT_EQ(tightfit_nodes_set(nodes, 1, Node(Allocatable{}).handle(), nullptr),
            TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(tightfit_nodes_remove(nodes, 0, nullptr), TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(tightfit_nodes_score(nodes, pod.handle(), &score, 1, nullptr),
            TIGHTFIT_INVALID_ARGUMENT);
  EXPECT_EQ(score, 7);
  tightfit_nodes_free(nodes);
}

}  // namespace
