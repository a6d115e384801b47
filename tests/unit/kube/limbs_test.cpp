// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <random>
#include <utility>
#include <vector>

#include "api/quantity.hpp"

namespace tightfit::limbs_test {
namespace {

using Plain = std::vector<std::uint32_t>;

Plain plain(const Limbs& limbs) { return {limbs.begin(), limbs.end()}; }

Limbs of(const Plain& values) {
  Limbs limbs;
  for (const std::uint32_t value : values) limbs.push_back(value);
  return limbs;
}

// Changes both in the same way.
void change(Limbs& limbs, Plain& expected, std::mt19937& random) {
  const std::size_t count = random() % 6;
  switch (random() % 5) {
    case 0:
      limbs.resize(count);
      expected.resize(count);
      break;
    case 1:
      limbs.push_back(7 + static_cast<std::uint32_t>(count));
      expected.push_back(7 + static_cast<std::uint32_t>(count));
      break;
    case 2:
      limbs.insert_front(count);
      expected.insert(expected.begin(), count, 0);
      break;
    case 3: {
      const std::size_t gone = std::min(count, expected.size());
      limbs.erase_front(gone);
      expected.erase(expected.begin(), expected.begin() + static_cast<std::ptrdiff_t>(gone));
      break;
    }
    default:
      if (expected.empty()) return;
      limbs.pop_back();
      expected.pop_back();
  }
}

TEST(Limbs, AreAsAVector) {
  std::mt19937 random(1);
  for (int round = 0; round < 2000; ++round) {
    Limbs limbs;
    Plain expected;
    for (int step = 0; step < 20; ++step) {
      change(limbs, expected, random);
      ASSERT_EQ(plain(limbs), expected);
      ASSERT_EQ(limbs.size(), expected.size());
      ASSERT_TRUE(limbs == of(expected));
    }
  }
}

TEST(Limbs, AreEqualByWhatTheyHold) {
  Limbs shrunk = of({1, 2, 3, 4});
  shrunk.pop_back();  // still on the heap
  EXPECT_TRUE(shrunk == of({1, 2, 3}));
  EXPECT_FALSE(shrunk == of({1, 2, 4}));
  EXPECT_FALSE(shrunk == of({1, 2}));
}

TEST(Limbs, LeaveNothingBehindWhenMoved) {
  for (const Plain& values : {Plain{1, 2}, Plain{1, 2, 3, 4, 5}}) {
    Limbs from = of(values);
    Limbs to = std::move(from);
    EXPECT_EQ(plain(to), values);
    EXPECT_TRUE(from.empty());  // NOLINT(bugprone-use-after-move): what is asked
    from = std::move(to);
    EXPECT_EQ(plain(from), values);
    EXPECT_TRUE(to.empty());  // NOLINT(bugprone-use-after-move)
    from = of({9});
    EXPECT_EQ(plain(from), Plain{9});
  }
}

}  // namespace
}  // namespace tightfit::limbs_test
