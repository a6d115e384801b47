// SPDX-License-Identifier: Apache-2.0
#include "core/replica_limits.hpp"

#include <gtest/gtest.h>

#include <random>
#include <vector>

namespace tightfit::replica_limits_test {
namespace {

using Numbers = std::vector<std::int32_t>;
using Scores = std::vector<std::uint8_t>;

Scores limited(const Numbers& percents, std::int32_t placed, const Numbers& counts, Scores scores) {
  limit_replicas(percents, placed, counts, scores);
  return scores;
}

TEST(ReplicaLimits, RoundTheShareUp) {
  EXPECT_EQ(most_replicas(0, 1), 1);
  EXPECT_EQ(most_replicas(999, ReplicaLimit().max_percent), 0);
  EXPECT_EQ(most_replicas(1, 50), 1);
  EXPECT_EQ(most_replicas(2, 50), 2);
  EXPECT_EQ(most_replicas(INT32_MAX, 100), std::int64_t{1} << 31);
}

TEST(ReplicaLimits, GiveEachBandItsScores) {
  EXPECT_EQ(limited({50}, 1, {1, 0, 0}, {90, 20, 10}), (Scores{50, 100, 90}));
  EXPECT_EQ(limited({50}, 1, {1, 0, 0, 0}, {100, 100, 99, 0}), (Scores{50, 100, 99, 75}));
  EXPECT_EQ(limited({50, 50}, 1, {1, 0, 0, 1, 1, 0}, {90, 80, 0}), (Scores{34, 67, 100}));
  EXPECT_EQ(limited({50}, 1, {1, 0, 0}, {90, 90, 80}), (Scores{50, 100, 90}));
  EXPECT_EQ(limited({50, 50}, 1, {1, 0, 0, 0, 1, 1, 0, 0}, {0, 0, 0, 99}),
            (Scores{34, 67, 84, 100}));
}

TEST(ReplicaLimits, ChangeNothingIfAllNodesAreAlike) {
  EXPECT_EQ(limited({50}, 2, {1, 1, 0}, {90, 20, 10}), (Scores{90, 20, 10}));
  EXPECT_EQ(limited({50}, 3, {3, 3}, {90, 20}), (Scores{90, 20}));
  EXPECT_EQ(limited({50}, 3, {}, {}), Scores());
}

// Each node has the replica or not, for each limit.
void expect_order(const std::vector<Numbers>& exceeded, const Scores& before, const Scores& after) {
  for (std::size_t a = 0; a < before.size(); ++a) {
    bool was_best = true;
    bool is_best = true;
    for (std::size_t b = 0; b < before.size(); ++b) {
      EXPECT_TRUE(exceeded[a] >= exceeded[b] || after[a] > after[b]);
      if (exceeded[a] != exceeded[b] || before[b] < before[a]) continue;
      EXPECT_TRUE(after[b] >= after[a] && after[b] - after[a] <= before[b] - before[a]);
      was_best &= before[b] == before[a];
      is_best &= after[b] == after[a];
    }
    EXPECT_TRUE(was_best == is_best && after[a] <= 100);
  }
}

TEST(ReplicaLimits, ComeFirstAndPackingDecidesAmongTheRest) {
  for (unsigned seed = 0; seed < 500 && !HasFailure(); ++seed) {
    std::mt19937 random(seed);
    const Numbers percents(1 + seed % kMostReplicaLimits, 50);
    Scores scores(1 + random() % 60);
    for (std::uint8_t& score : scores) score = static_cast<std::uint8_t>(random() % 101);
    std::vector<Numbers> exceeded(scores.size());
    Numbers counts(percents.size() * scores.size());
    for (std::size_t i = 0; i < counts.size(); ++i) {
      counts[i] = static_cast<std::int32_t>(random() % 2);
      exceeded[i % scores.size()].push_back(counts[i]);
    }
    expect_order(exceeded, scores, limited(percents, 1, counts, scores));
  }
}

#if defined(TIGHTFIT_ASSERTIONS)
TEST(ReplicaLimits, TestBuildsCheckThePrecondition) {
  EXPECT_DEATH(limited(Numbers(kMostReplicaLimits + 1, 50), 1, {}, {}), "precondition failed");
}
#endif

}  // namespace
}  // namespace tightfit::replica_limits_test
