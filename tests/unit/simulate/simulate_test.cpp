// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "base/time.hpp"
#include "config/scheduler_config.hpp"
#include "prices/price_table.hpp"
#include "simulate/forecast/timeline.hpp"
#include "simulate/gate.hpp"
#include "simulate/loop/input_workloads.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit {
namespace {

std::vector<Finding> read_trace_text(std::string_view text, const std::string& file, Trace& trace) {
  TextSource source(text);
  return read_trace(source, file, Snapshot(), trace);
}

// Three nodes: `a` and `b` have a pod that could move, and `c` has only a DaemonSet's pod.
constexpr const char* kCluster = R"(
kind: List
apiVersion: v1
items:
- {kind: Node, apiVersion: v1, metadata: {name: a, labels: {price: "0.10"}}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}}}
- {kind: Node, apiVersion: v1, metadata: {name: b}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}}}
- {kind: Node, apiVersion: v1, metadata: {name: c}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}}}
- kind: Pod
  apiVersion: v1
  metadata: {name: web-1, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, controller: true}]}
  spec: {nodeName: a, containers: [{name: c, resources: {requests: {cpu: 3, memory: 2Gi}}}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: db-0, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: u, controller: true}]}
  spec: {nodeName: b, containers: [{name: c, resources: {requests: {cpu: 1, memory: 6Gi}}}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: agent-c, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: u, controller: true}]}
  spec: {nodeName: c, containers: [{name: c, resources: {requests: {cpu: 2}}}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: old, deletionTimestamp: "2026-01-01T00:00:00Z"}
  spec: {nodeName: c, containers: [{name: c}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: other}
  spec: {nodeName: b, schedulerName: volcano, containers: [{name: c}]}
)";

class Simulate : public ::testing::Test {
 protected:
  static Configuration configuration(const std::string& strategy) {
    const std::string text = "kind: NodeResourcesFitArgs\nscoringStrategy: {type: " + strategy +
                             ", resources: [{name: cpu, weight: 1}]}\n";
    schedule::Profile profile = load_scheduler_config("").profiles.front();
    profile.fit = load_scheduler_config(text).profiles.front().fit;
    // No other plugin scores.
    profile.score = {{schedule::Plugin::kNodeResourcesFit, 1}};
    profile.pre_score = {schedule::Plugin::kNodeResourcesFit};
    return {strategy, {profile}, false};
  }

  std::vector<std::string> names(const std::vector<schedule::NodeId>& nodes) const {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      names.push_back(scene_.pods()[i].source->name + ":" +
                      (nodes[i] == schedule::kNoNode ? "" : scene_.node(nodes[i]).name));
    }
    return names;
  }

  Snapshot snapshot_ = testing::read_text(kCluster);
  Scene scene_{snapshot_, {true, {}, {}}};
};

TEST_F(Simulate, PlacesAnewWhatCanBeElsewhere) {
  ASSERT_EQ(testing::lines(snapshot_.errors), "");
  EXPECT_EQ(names(nodes_now(scene_)), (std::vector<std::string>{"web-1:a", "db-0:b", "other:b"}));
  // The pod of another scheduler stays and attracts the others to its node. The DaemonSet's pod has
  // no room.
  const SimulationRun packed = run_simulation(scene_, configuration("MostAllocated"), 0);
  EXPECT_EQ(names(packed.nodes), (std::vector<std::string>{"web-1:b", "db-0:b", "other:b"}));
  EXPECT_EQ(packed.others, 1u);
}

TEST_F(Simulate, MeasuresWhatIsUsedAndWhatIsOfNoUse) {
  Prices prices;
  prices.label = "price";
  prices.otherwise = parse_money("1");
  const Measurer measurer(scene_, prices);
  const std::vector<std::int64_t> now = measurer.measure(nodes_now(scene_));
  const auto value = [&](std::string_view name) {
    const auto& all = measurer.measures();
    return now.at(std::ranges::find(all, name, &Measure::name) - all.begin());
  };
  EXPECT_EQ(value("nodesUsed"), 2);
  EXPECT_EQ(value("nodesEmpty"), 1);
  EXPECT_EQ(money_text(value("monthlyPrice")), "803.00");  // 730 * 1.10
  EXPECT_EQ(value("requested.cpu"), 500);                  // 4 of 8
  EXPECT_EQ(value("requested.memory"), 500);
  // a: 1 cpu and 6Gi are free. db fits, web does not, other wants nothing: half is of no use.
  // b: 3 cpus and 2Gi are free. web fits, db does not. c: 2 cpus and 8Gi: db fits, web does not.
  EXPECT_EQ(value("stranded.cpu"), (1000 + 3000 + 2000) / 2 * 1000 / 12000);
  EXPECT_EQ(value("stranded.memory"), (6 + 2 + 8) * 1000 / 2 / 24);
  // Shaped as 4 cpus with 8Gi: on c.
  EXPECT_EQ(value("largestPod.cpu"), 2000);
  EXPECT_EQ(value("largestPod.memory"), std::int64_t{4} << 30);
}

TEST_F(Simulate, ComparesAlikeOnAnyNumberOfThreads) {
  const Measurer measurer(scene_, {});
  const std::vector<Configuration> configurations = {configuration("LeastAllocated"),
                                                     configuration("MostAllocated")};
  const Comparison one = compare(measurer, configurations, {7, 0, 1, nullptr});
  Progress progress;
  const Comparison three = compare(measurer, configurations, {7, 0, 3, &progress});
  for (std::size_t i = 0; i < configurations.size(); ++i) {
    EXPECT_EQ(one.configurations[i].runs, three.configurations[i].runs);
    EXPECT_EQ(one.configurations[i].first.nodes, three.configurations[i].first.nodes);
  }
  EXPECT_EQ(progress.done, progress.total);
  const std::size_t used = measurer.place(MeasureId::kNodesUsed);
  EXPECT_EQ(one.now[used], 2);
  EXPECT_EQ(one.configurations[0].median(used), 2);
  EXPECT_EQ(one.configurations[1].median(used), 1);
}

TEST_F(Simulate, CountsEqualNodes) {
  const TieWidth spread = tie_width(run_simulation(scene_, configuration("LeastAllocated"), 0));
  EXPECT_EQ(spread.pods, 0);
  EXPECT_EQ(spread.median, 1);
  EXPECT_EQ(spread.most, 1);
  // No node has an image. db-0 fits on all three, web-1 on two.
  Configuration equal = configuration("LeastAllocated");
  equal.profiles.front().score = {{schedule::Plugin::kImageLocality, 1}};
  const TieWidth none = tie_width(run_simulation(scene_, equal, 0));
  EXPECT_EQ(none.pods, 2);
  EXPECT_EQ(none.most, 3);
}

TEST_F(Simulate, SortsNodesByHowFullTheyAre) {
  // a: 3 of 4 cpus, b: 6 of 8Gi, c: nothing that could be elsewhere.
  const std::vector<NodeFill> nodes = Measurer(scene_, {}).fill(nodes_now(scene_));
  EXPECT_EQ(nodes[0].percent, (std::array<std::int64_t, 2>{75, 25}));
  EXPECT_EQ(nodes[1].percent, (std::array<std::int64_t, 2>{25, 75}));
  EXPECT_EQ(histogram(nodes), (std::array<std::int64_t, NodeFill::kBands>{1, 0, 0, 0, 2, 0}));
}

// The two newest of four pods are on the same node. A ReplicaSet ranks its pods once, so both go.
TEST(Timeline, DeletesWhatAReplicaSetWould) {
  std::string text = "kind: List\napiVersion: v1\nitems:\n";
  for (const char* node : {"a", "b"}) {
    text += "- {kind: Node, apiVersion: v1, metadata: {name: " + std::string(node) +
            "}, status: {allocatable: {cpu: 4, pods: 9}}}\n";
  }
  for (int i = 0; i < 4; ++i) {
    text += "- {kind: Pod, apiVersion: v1, metadata: {name: web-" + std::to_string(i) +
            ", ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, "
            "controller: true}]}, spec: {nodeName: " +
            (i < 2 ? "a" : "b") +
            ", containers: [{name: c}]}, status: {phase: Running, startTime: \"2026-01-01T00:00:0" +
            std::to_string(i) + "Z\"}}\n";
  }
  const Snapshot snapshot = testing::read_text(text);
  ASSERT_EQ(testing::lines(snapshot.errors), "");
  Trace trace;
  const std::string table = "\xEF\xBB\xBFtime,workload,replicas\n0,default/web,2\n";
  ASSERT_EQ(testing::lines(read_trace_text(table, "trace.csv", trace)), "");
  const Scene scene(snapshot, {});
  const loop::LoadedCluster cluster(scene, {}, {}, kDefaultSemantics);
  const Measurer measurer(scene, {});
  Configuration configuration;
  configuration.profiles = {load_scheduler_config("").profiles.front()};
  const Timeline timeline =
      run_timeline(measurer, cluster, configuration, match_trace(cluster, trace).value());
  EXPECT_EQ(timeline.steps.back().values[measurer.place(MeasureId::kNodesUsed)], 1);
}

TEST_F(Simulate, JudgesByConditions) {
  const Measurer measurer(scene_, {});
  const Comparison comparison =
      compare(measurer, {configuration("LeastAllocated"), configuration("MostAllocated")}, {});
  const std::vector<std::string> names = {"today.yaml", "packed.yaml"};
  const auto failed = [&](std::string_view text) {
    const auto condition = parse_condition(text, measurer.measures(), names);
    EXPECT_TRUE(condition.ok()) << condition.status().message;
    std::vector<std::size_t> places;
    const std::vector<Condition> conditions = {condition.value()};
    for (const Breach& breach : judge(conditions, comparison, Bounds::kMedian)) {
      if (breach.fails) places.push_back(breach.configuration == "MostAllocated" ? 1 : 0);
    }
    return places;
  };
  using Places = std::vector<std::size_t>;
  EXPECT_EQ(failed("nodesUsed > today"), Places{});
  EXPECT_EQ(failed("nodesUsed<today.yaml"), Places{1});
  EXPECT_EQ(failed("nodesUsed > packed"), Places{0});
  EXPECT_EQ(failed("nodesUsed != now"), Places{1});
  EXPECT_EQ(failed("nodesUsed >= 1"), Places{1});  // the first one is not checked
  EXPECT_EQ(failed("requested.cpu <= 49.9%"), Places{});
  EXPECT_EQ(failed("requested.cpu != 49.9%"), Places{1});
  EXPECT_EQ(failed("largestPod.cpu < 4500m"), Places{1});

  const auto problem = [&](std::string_view text) {
    return parse_condition(text, measurer.measures(), names).status().message;
  };
  EXPECT_EQ(problem("nodesUsed"), "must be such as \"nodesUsed > today.yaml\", got \"nodesUsed\"");
  EXPECT_EQ(problem("nodeUsed > 1"), "there is no measure \"nodeUsed\"; did you mean nodesUsed?");
  EXPECT_EQ(problem("nodesUsed > 1.5"),
            "must be compared with one of a number, now, today.yaml, packed.yaml, got \"1.5\"");
}

TEST(Gate, JudgesMediansOrEveryRun) {
  const Comparison study{{}, {1}, {{"a", {{2}, {0}, {2}}, {}}, {"b", {{0}, {1}, {3}}, {}}}};
  const auto verdict = [&](std::string_view text, Bounds bounds) -> std::string {
    const std::vector<Condition> conditions = {
        parse_condition(text, {Measure(MeasureId::kPodsLost)}, {"a", "b"}).value()};
    const std::vector<Breach> breaches = judge(conditions, study, bounds);
    if (breaches.empty()) return "passes";
    const Breach& first = breaches.front();
    return (first.fails ? "fails at " + std::to_string(first.value) : "warns") + " for " +
           std::to_string(first.runs);
  };
  EXPECT_EQ(verdict("podsLost > now", Bounds::kMedian), "warns for 1");
  EXPECT_EQ(verdict("podsLost > now", Bounds::kEveryRun), "fails at 3 for 1");
  EXPECT_EQ(verdict("podsLost > now in any run", Bounds::kMedian), "fails at 3 for 1");
  EXPECT_EQ(verdict("podsLost > 3 in any run ", Bounds::kMedian), "passes");
  EXPECT_EQ(verdict("podsLost <= 1", Bounds::kMedian), "fails at 1 for 2");
  EXPECT_EQ(verdict("podsLost == 0", Bounds::kMedian), "warns for 1");
  EXPECT_EQ(verdict("podsLost > a", Bounds::kEveryRun), "warns for 2");
  EXPECT_EQ(verdict("podsLost > a in any run", Bounds::kMedian), "fails at 1 for 2");
}

TEST(Prices, AreReadExactly) {
  EXPECT_EQ(parse_money("0.192"), 192'000);
  EXPECT_EQ(parse_money("12"), 12'000'000);
  for (const char* wrong : {"", ".", "-1", "1,5", "1e3", "$2", "1234567890"}) {
    EXPECT_EQ(parse_money(wrong), std::nullopt) << wrong;
  }
  EXPECT_EQ(money_text(1'234'995'000), "1235.00");
  EXPECT_EQ(money_text(5'000), "0.01");
}

TEST(Trace, IsReadFromTablesOfSpreadsheets) {
  for (const std::string text : {
           "time,workload,replicas\n2026-12-01T08:00:00Z,shop/web,12\n2026-12-01T09:00:00Z,shop/"
           "web,3\n",
           "Replicas;Time;Workload\r\n12,0;2026/12/01 "
           "08:00;shop/web\r\n3;1796115600;shop/web\r\n;;\r\n",
           "time\tworkload\treplicas\r2026-12-01T10:00:00+0200\tshop/web\t1.2E+01\r"
           "2026-12-01 09:00:00\tshop/web\t3",
       }) {
    Trace trace;
    EXPECT_EQ(testing::lines(read_trace_text(text, "trace.csv", trace)), "") << text;
    ASSERT_EQ(trace.changes.size(), 2u) << text;
    EXPECT_EQ(trace.workloads, std::vector<std::string>{"shop/web"}) << text;
    EXPECT_EQ(time_text(trace.changes[0].time), "2026-12-01T08:00:00Z") << text;
    EXPECT_EQ(time_text(trace.changes[1].time), "2026-12-01T09:00:00Z") << text;
    EXPECT_EQ(trace.changes[0].replicas, 12) << text;
    EXPECT_EQ(trace.changes[1].replicas, 3) << text;
  }
  Trace trace;
  const auto findings = read_trace_text(
      "time,workload,replicas\nnoon,shop/web,1\n0,web,1\n0,shop/web,1.5\n", "trace.csv", trace);
  ASSERT_EQ(findings.size(), 3u);
  EXPECT_EQ(to_string(findings[2].place), "trace.csv:4:12");
}

// Everybody keeps prices in a spreadsheet, and each writes tables in its own way.
TEST(Prices, AreReadFromTablesOfSpreadsheets) {
  const PricesByName expected = {{"m5.large", 96'000}, {"m5.xlarge", 192'000}};
  for (const std::string text : {
           "type,price\n# ours\n m5.large , 0.096 \n\nm5.xlarge,0.192\n",
           "m5.large,0.096\nm5.xlarge,0.192",
           "\xEF\xBB\xBFtype;price\r\nm5.large;0,096\r\nm5.xlarge;0,192\r\n;\r\n",
           "sep=;\ntype;price\nm5.large;0,096\nm5.xlarge;0,192\n",
           "type\tPrice\rm5.large\t0.096\rm5.xlarge\t1.92E-01\r",
           "\"type\",\"price\"\n\"m5.large\",\"0.096\"\n\"m5.xlarge\",\"$0.192\"\n",
           "Hourly price,type,remark\n0.096,m5.large,\"old, slow\"\n0.192,m5.xlarge,\n",
       }) {
    PricesByName prices;
    EXPECT_EQ(testing::lines(read_prices(text, "p.csv", prices)), "") << text;
    EXPECT_EQ(prices, expected) << text;
  }
  PricesByName prices;
  const auto findings = read_prices("a,1\nb,x\nc\nd,1,5\ne\t1,500\n", "p.csv", prices);
  ASSERT_EQ(findings.size(), 3u);
  EXPECT_EQ(to_string(findings[0].place), "p.csv:2:3");
  EXPECT_EQ(to_string(findings[1].place), "p.csv:3:1");
  prices.clear();
  EXPECT_EQ(read_prices("type,price\n", "p.csv", prices).size(), 1u);
  EXPECT_EQ(read_prices("a\t1,500\n", "p.csv", prices).size(), 1u);  // or a thousand times more?
}

}  // namespace
}  // namespace tightfit
