// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "hpa/explain.hpp"
#include "hpa/sync.hpp"
#include "threads/for_each_index.hpp"

namespace tightfit::hpa::parallel_sync_test {
namespace {

// One autoscaler's sync. What the pointers name belongs to this job alone.
struct SyncJob {
  SyncInput input;
  ControllerMemory* memory = nullptr;
  AutoscalerStatus* status = nullptr;
};

// Many autoscalers, every one different.
struct Fleet {
  std::vector<AutoscalerSpec> specs;
  std::vector<std::vector<MetricAnswer>> answers;
  std::vector<ControllerMemory> memories;
  std::vector<AutoscalerStatus> statuses;
  std::vector<SyncJob> jobs;

  explicit Fleet(std::size_t size)
      : specs(size), answers(size), memories(size), statuses(size), jobs(size) {
    for (std::size_t i = 0; i < size; ++i) {
      const auto number = static_cast<std::int64_t>(i);
      MetricSpec metric{.type = MetricSourceType::kExternal, .name = "q" + std::to_string(i)};
      metric.target = {.type = MetricTargetType::kAverageValue, .average_value = 7 + number % 5};
      specs[i].max_replicas = 50;
      specs[i].metrics = {metric};
      answers[i] = {{.external = {{0, number * 13 % 101}}}};
      jobs[i] = {.input = {.spec = &specs[i],
                           .scale = {static_cast<std::int32_t>(1 + i % 9), 3},
                           .answers = answers[i]},
                 .memory = &memories[i],
                 .status = &statuses[i]};
    }
  }
};

std::vector<Decision> decide_all(const std::vector<SyncJob>& jobs, Millis now, unsigned threads) {
  std::vector<Decision> decisions(jobs.size());
  for_each_index(jobs.size(), 16, threads, [&](std::size_t i) {
    decisions[i] = decide(jobs[i].input, ControllerConfig{}, *jobs[i].memory, *jobs[i].status, now);
  });
  return decisions;
}

std::string records(unsigned threads) {
  Fleet fleet(1001);
  std::string all;
  for (const Millis now : {0, 15'000, 400'000}) {
    const auto decisions = decide_all(fleet.jobs, now, threads);
    EXPECT_EQ(decisions.size(), fleet.jobs.size());
    for (std::size_t i = 0; i < decisions.size(); ++i) {
      all += explain_json(decisions[i], fleet.specs[i].metrics[0].name) + '\n';
      EXPECT_EQ(fleet.memories[i].recommendations.back().at, now);
    }
  }
  return all;
}

TEST(ParallelSync, ResultsDoNotDependOnTheThreads) {
  const std::string alone = records(1);
  for (const unsigned threads : {0u, 2u, 3u, 7u, 16u, 200u}) EXPECT_EQ(records(threads), alone);
}

TEST(ParallelSync, NoJobsNoDecisions) { EXPECT_TRUE(decide_all({}, 0, 4).empty()); }

}  // namespace
}  // namespace tightfit::hpa::parallel_sync_test
