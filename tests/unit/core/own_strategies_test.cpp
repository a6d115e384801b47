// SPDX-License-Identifier: Apache-2.0
// TightFit's own strategies with results calculated by hand. docs/tightfitargs.md has the example.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/node_score.hpp"
#include "core/policy.hpp"
#include "core/strategies.hpp"
#include "support/limits.hpp"

namespace tightfit {
namespace {

using Amounts = std::vector<std::int64_t>;
using Type = ScoringStrategyType;

constexpr char kGpu[] = "nvidia.com/gpu";
constexpr std::int64_t kGi = std::int64_t{1} << 30;

ResourceSpec resource(const char* name, Type strategy, std::int64_t weight,
                      std::int64_t largest_node = 0) {
  ResourceSpec spec;
  spec.name = name;
  spec.strategy = strategy;
  spec.weight = weight;
  spec.largest_node = largest_node;
  return spec;
}

int score_of(const Policy& policy, const Amounts& allocatable, const Amounts& allocated,
             const Amounts& pod_request) {
  return score_node(policy, allocatable.data(), allocated.data(), pod_request.data());
}

TEST(BestFit, IsWhatDoesNotStayFreeInTheMeasureOfTheLargestNode) {
  EXPECT_EQ(best_fit(48, 96, 96), 50);
  EXPECT_EQ(best_fit(24, 32, 96), 100 - 8);  // 8.33
  EXPECT_EQ(best_fit(32, 32, 96), 100);
  EXPECT_EQ(best_fit(33, 32, 96), 100) << "over-committed";
  EXPECT_EQ(best_fit(0, 0, 96), 100) << "a node without it";
  EXPECT_EQ(best_fit(0, 200, 96), 0) << "larger than the largest";
  EXPECT_EQ(best_fit(-5, 48, 96), 50);
  EXPECT_EQ(best_fit(0, -1, 96), 100);
  EXPECT_EQ(best_fit(kMin, kMax, kMax), 0);
  EXPECT_EQ(best_fit(kMax / 2, kMax, kMax), 50);
}

TEST(Pairing, IsLowerWhereDevicesStayFreeAlone) {
  EXPECT_EQ(pairing(75, 50), 75);
  EXPECT_EQ(pairing(50, 75), 100);
  EXPECT_EQ(pairing(100, 0), 0);
  EXPECT_EQ(pairing(free_percent(0, 0), 0), 100) << "a node without devices";
}

TEST(Scarce, IsWhatIsTakenAlready) {
  EXPECT_EQ(scarce(2, 8), 25);
  EXPECT_EQ(scarce(0, 8), 0);
  EXPECT_EQ(scarce(9, 8), 100);
  EXPECT_EQ(scarce(0, 0), 100);
}

// A pod of 8 cores and 32 GiB, on a node with 8 GPUs and on one without.
TEST(OwnStrategies, GiveTheDocumentedExample) {
  const Amounts pod = {8000, 32 * kGi, 0};
  const Amounts gpu_node = {96000, 768 * kGi, 8};
  const Amounts gpu_used = {40000, 200 * kGi, 2};
  const Amounts cpu_node = {32000, 128 * kGi, 0};
  const Amounts cpu_used = {16000, 64 * kGi, 0};
  const Policy spread = tightfit::make_policy({resource("cpu", Type::kLeastAllocated, 1),
                                               resource("memory", Type::kLeastAllocated, 1),
                                               resource(kGpu, Type::kScarce, 3)});
  EXPECT_EQ(score_of(spread, gpu_node, gpu_used, pod), (50 + 69 + 3 * 25) / 5);
  EXPECT_EQ(score_of(spread, cpu_node, cpu_used, pod), (25 + 25 + 3 * 100) / 5);

  const Policy pack = tightfit::make_policy(
      {resource("cpu", Type::kBestFit, 1, 96000), resource(kGpu, Type::kBestFit, 1, 8),
       resource(kGpu, Type::kPairing, 2), resource(kGpu, Type::kScarce, 6)});
  ASSERT_EQ(pack.resources.size(), 6U) << "cpu and memory are added";
  const auto all = [](const Amounts& of) {
    return Amounts{of[0], of[2], of[2], of[2], of[0], of[1]};
  };
  EXPECT_EQ(score_of(pack, all(gpu_node), all(gpu_used), all(pod)),
            (50 + 25 + 2 * 75 + 6 * 25) / 10);
  EXPECT_EQ(score_of(pack, all(cpu_node), all(cpu_used), all(pod)),
            (92 + 100 + 2 * 100 + 6 * 100) / 10);
  // For a pod that requests a GPU the scarce resource is ignored: 48 cores, 536 GiB and 5 GPUs stay
  // free.
  EXPECT_EQ(score_of(pack, all(gpu_node), all(gpu_used), all({8000, 32 * kGi, 1})),
            (50 + 38 + 2 * (100 - (62 - 50))) / 4);
}

// Reports about other schedulers and plugins, with the answers that people expected.
TEST(OwnStrategies, AnswerFieldReports) {
  // A pod of 10 on nodes with 10 of 20 and 90 of 100 in use: nothing stays free on either. With 30
  // of 50 and 70 of 100 in use MostAllocated sees 80 % twice; 10 stay free on the first, 20 on the
  // second.
  const Policy best = tightfit::make_policy({resource("cpu", Type::kBestFit, 1, 100)});
  EXPECT_EQ(score_of(best, {20}, {10}, {10}), score_of(best, {100}, {90}, {10}));
  EXPECT_EQ(score_of(best, {50}, {30}, {10}), 90);
  EXPECT_EQ(score_of(best, {100}, {70}, {10}), 80);

  // MostAllocated prefers a GPU node for a pod without GPUs, unless GPUs are scarce.
  const Policy most = tightfit::make_policy({resource("cpu", Type::kMostAllocated, 1)});
  const Policy kept = tightfit::make_policy(
      {resource("cpu", Type::kMostAllocated, 1), resource(kGpu, Type::kScarce, 1)});
  EXPECT_GT(score_of(most, {64}, {20}, {4}), score_of(most, {64}, {16}, {4}));
  EXPECT_LT(score_of(kept, {64, 8}, {20, 1}, {4, 0}), score_of(kept, {64, 0}, {16, 0}, {4, 0}));
}

TEST(ResourceProblems, NameTheFieldAndWhatItMayBe) {
  const auto problems = [](const ResourceSpec& spec) {
    std::string text;
    for (const ResourceProblem& problem : resource_problems(spec)) {
      text += problem.field + ": " + problem.message + "\n";
    }
    return text;
  };
  EXPECT_EQ(problems(resource("cpu", Type::kLeastAllocated, 100)), "");
  EXPECT_EQ(problems(resource("cpu", Type::kBestFit, 1, 1)), "");
  EXPECT_EQ(problems(resource("cpu", Type::kLeastAllocated, 101)),
            "weight: must be between 1 and 100, got 101\n");
  EXPECT_EQ(problems(resource("cpu", Type::kBestFit, 0, -1)),
            "weight: must be between 1 and 100, got 0\n"
            "largestNode: BestFit needs the size of the largest node, got -1\n");
  EXPECT_EQ(problems(resource(kGpu, Type::kScarce, 3, 8)),
            "largestNode: only BestFit compares with the largest node\n");
  EXPECT_EQ(problems(resource("memory", Type::kPairing, 1)),
            "name: Pairing is for devices, which it compares with cpu and memory\n");
  EXPECT_EQ(problems(resource("cpu", Type::kScarce, 1)),
            "name: every pod needs cpu and memory, so they cannot be scarce\n");
  ResourceSpec ratio = resource("cpu", Type::kRequestedToCapacityRatio, 1);
  EXPECT_EQ(problems(ratio), "shape: must have at least one point, got none\n");
  ratio.shape = {{50, 11}, {50, 1}, {101, -1}};
  EXPECT_EQ(problems(ratio),
            "shape[0].score: must be between 0 and 10, got 11\n"
            "shape[1].utilization: must be greater than the point before it, 50, got 50\n"
            "shape[2].utilization: must be between 0 and 100, got 101\n"
            "shape[2].score: must be between 0 and 10, got -1\n");
  ratio.strategy = Type::kMostAllocated;
  EXPECT_EQ(problems(ratio), "shape: only RequestedToCapacityRatio has a shape\n");
}

TEST(StandsFor, TheLongestNameWins) {
  const auto pattern = [](const char* name, Type strategy) {
    ResourceSpec spec = resource(name, strategy, 1);
    spec.pattern = true;
    return spec;
  };
  const Policy policy = tightfit::make_policy({pattern("nvidia.com/*", Type::kMostAllocated),
                                               pattern("nvidia.com/mig-*", Type::kMostAllocated),
                                               resource(kGpu, Type::kMostAllocated, 1),
                                               pattern("nvidia.com/*", Type::kScarce)});
  EXPECT_TRUE(policy.resources[0].scalar);
  EXPECT_TRUE(stands_for(policy, 0, "nvidia.com/gpu.shared"));
  EXPECT_FALSE(stands_for(policy, 0, kGpu)) << "it has an entry of its own";
  EXPECT_FALSE(stands_for(policy, 0, "nvidia.com/mig-1g.5gb")) << "a longer pattern fits";
  EXPECT_TRUE(stands_for(policy, 1, "nvidia.com/mig-1g.5gb"));
  EXPECT_FALSE(stands_for(policy, 0, "amd.com/gpu"));
  EXPECT_TRUE(stands_for(policy, 3, kGpu)) << "scarce resources compete among themselves";
}

TEST(Pairing, ComparesWithTheScarcerOfCpuAndMemory) {
  const Policy policy = tightfit::make_policy({resource(kGpu, Type::kPairing, 1)});
  EXPECT_EQ(score_of(policy, {8, 10, 10}, {0, 7, 1}, {0, 1, 1}), 20);
  EXPECT_EQ(score_of(policy, {8, 10, 10}, {0, 1, 6}, {0, 1, 1}), 30);
  EXPECT_EQ(score_of(policy, {8, 10, 10}, {0, 1, kMax}, {0, 1, 1}), 0);
}

TEST(OwnStrategies, CountASingleDevice) {
  EXPECT_EQ(best_fit(0, 1, 1), 0);
  EXPECT_EQ(free_percent(0, 0), 0);
  EXPECT_EQ(free_percent(0, 1), 100);
  EXPECT_EQ(scarce(0, 1), 0);
}

}  // namespace
}  // namespace tightfit
