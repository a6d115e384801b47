// SPDX-License-Identifier: Apache-2.0
// Every kernel's choice against the plain loop over single nodes.
#include <gtest/gtest.h>

#include <random>
#include <sstream>
#include <tightfit/tightfit.hpp>

namespace ranking_test {
namespace {

using tightfit::Amounts;
using tightfit::Node;
using tightfit::NodeScore;
using tightfit::NodeTable;
using tightfit::Pod;
using tightfit::Quantity;

constexpr const char* kConfigs[] = {
    "scoringStrategy: {type: LeastAllocated}",
    "ignoredResources: [a.io/gpu]\nscoringStrategy: {type: MostAllocated}",
    "scoringStrategy: {type: MostAllocated, resources: [{name: a.io/gpu}]}",
    "scoringStrategy: {type: RequestedToCapacityRatio, resources: [{name: cpu, weight: 7}, "
    "{name: a.io/gpu}], requestedToCapacityRatio: {shape: [{score: 0}, {utilization: 100, score: "
    "10}]}}",
    "apiVersion: tightfit.dev/v1alpha1\nkind: TightFitArgs\nscarceResources: [{name: 'a.io/*'}]\n"
    "rules: [{requests: a.io/gpu, scoringStrategy: {type: BestFit}}]"};

class Draw {
 public:
  explicit Draw(unsigned seed) : random_(seed) {}
  std::int64_t below(std::int64_t bound) { return static_cast<std::int64_t>(random_() % bound); }

  // Amounts are a few units away from multiples of each other, so that a single byte often decides.
  Amounts amounts(std::int64_t most) {
    const auto near = [&](std::int64_t unit) {
      return std::max<std::int64_t>(unit * below(most) + below(3) - 1, 0);
    };
    Amounts list{{"cpu", Quantity::milli(near(1024))}};
    list.set("memory",
             Quantity::whole(near(below(40) == 0 ? std::int64_t{1} << 60 : 1'000'000'007)));
    if (below(3) == 0) list.set("a.io/gpu", Quantity::whole(below(most)));
    if (below(30) == 0) list.set("a.io/rare" + std::to_string(below(20)), "1");
    return list;
  }
  Node node() {
    Amounts has = amounts(8);
    if (below(2) == 0) has.set("pods", Quantity::whole(below(3)));
    return Node(tightfit::Allocatable(has), tightfit::Requested(amounts(3)));
  }

 private:
  std::mt19937_64 random_;
};

std::vector<NodeScore> plain_loop(const NodeTable& table, const Pod& pod) {
  if (table.empty()) return {};
  std::vector<Node> nodes;
  for (const std::string& name : table.names()) nodes.push_back(*table.find(name));
  const tightfit::Scorer scorer = table.scorer().for_cluster(nodes);
  std::vector<NodeScore> ranked;
  for (const std::string& name : table.names()) {
    const Node& node = *table.find(name);
    if (scorer.fits(pod, node)) ranked.push_back({name, scorer.score(pod, node)});
  }
  std::sort(ranked.begin(), ranked.end(), [](const NodeScore& a, const NodeScore& b) {
    return a.score != b.score ? a.score > b.score : a.name < b.name;
  });
  return ranked;
}

void expect_of_each_kernel(const NodeTable& table, const Pod& pod,
                           const std::vector<NodeScore>& all) {
  char names[256];
  std::size_t length = 0;
  ASSERT_EQ(tightfit_kernel_names(names, sizeof names, &length, nullptr), TIGHTFIT_OK);
  const std::string before = tightfit_kernel();
  std::istringstream kernels(std::string(names, length));
  for (std::string kernel; kernels >> kernel;) {
    SCOPED_TRACE(kernel);
    ASSERT_EQ(tightfit_kernel_force(kernel.data(), kernel.size(), nullptr), TIGHTFIT_OK);
    EXPECT_EQ(table.best(pod), all.empty() ? std::nullopt : std::optional(all.front()));
    EXPECT_EQ(table.rank(pod), all);
    for (const std::size_t count : {0, 1, 5}) {
      std::vector<NodeScore> first = all;
      first.resize(std::min(count, all.size()));
      EXPECT_EQ(table.rank(pod, count), first);
    }
  }
  tightfit_kernel_force(before.data(), before.size(), nullptr);
}

TEST(Ranking, EveryKernelEqualsThePlainLoop) {
  Draw draw(7);
  int placed = 0;
  int pending = 0;
  for (const char* const config : kConfigs) {
    for (const int size : {0, 1, 63, 64, 65, 130, 1100}) {
      NodeTable table(tightfit::Scorer::from_text(config));
      const auto insert = [&] {
        const std::string name = std::to_string(draw.below(3 * size + 1));
        table.insert_or_assign(name, draw.node());
      };
      while (table.size() < static_cast<std::size_t>(size)) insert();
      for (int step = 0; step < 60 && !HasFailure(); ++step) {
        const Pod pod(draw.amounts(2 + draw.below(6)));
        const std::vector<NodeScore> all = plain_loop(table, pod);
        expect_of_each_kernel(table, pod, all);
        ++(all.empty() ? pending : placed);
        if (!all.empty()) table.add_pod(all.front().name, pod);
        if (draw.below(2) == 0) insert();
        table.erase(std::to_string(draw.below(3 * size + 1)));
      }
    }
  }
  EXPECT_GT(placed, 1000);
  EXPECT_GT(pending, 300);
}

TEST(Ranking, OneByteDecidesAtEveryMagnitude) {
  for (int bits = 1; bits < 63; ++bits) {
    NodeTable table(tightfit::Scorer::from_text(kConfigs[1]));
    const auto memory = [&](int more) {
      return Amounts{{"memory", Quantity::whole((std::int64_t{1} << bits) + more)}};
    };
    for (int more = -2; more <= 2; ++more) {
      table.insert_or_assign(std::to_string(more + 2), Node(tightfit::Allocatable(memory(more))));
    }
    for (int more = -1; more <= 3; ++more) {
      const Pod pod(memory(more));
      ASSERT_EQ(table.rank(pod).size(), static_cast<std::size_t>(3 - more));
      expect_of_each_kernel(table, pod, plain_loop(table, pod));
    }
  }
}

}  // namespace
}  // namespace ranking_test
