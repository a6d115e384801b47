// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "report/render/amount_text.hpp"

namespace tightfit {
namespace {

TEST(ProgressText, TellsTheShareAndTheTimeLeft) {
  EXPECT_EQ(progress_text("replaying", false, 0, 1000, 1), "replaying: 0 %, 1 s so far");
  EXPECT_EQ(progress_text("replaying", false, 9, 1000, 1), "replaying: 0 %, 1 s so far");
  EXPECT_EQ(progress_text("replaying", false, 10, 1000, 1), "replaying: 1 %, about 100 s left");
  EXPECT_EQ(progress_text("replaying", false, 400, 1000, 8), "replaying: 40 %, about 13 s left");
  EXPECT_EQ(progress_text("replaying", false, 999, 1000, 8), "replaying: 99 %, about 1 s left");
  EXPECT_EQ(progress_text("replaying", false, 1000, 1000, 8), "replaying: 8 s so far");
}

TEST(ProgressText, BeyondAnHourGuessesNothing) {
  EXPECT_EQ(progress_text("replaying", false, 1, 10, 401),
            "replaying: 10 %, more than an hour left");
  EXPECT_EQ(progress_text("replaying", false, std::uint64_t{1} << 60, std::uint64_t{1} << 63, 1e9),
            "replaying: 12 %, more than an hour left");
}

TEST(ProgressText, NeverGoesBeyondTheTotal) {
  EXPECT_EQ(progress_text("reading", true, 1500, 1000, 8), "reading: 100 %");
}

TEST(ProgressText, TellsAmountsWhereTheTotalIsUnknown) {
  EXPECT_EQ(progress_text("reading", true, 812'345'678, 0, 8), "reading: 812 MB");
  EXPECT_EQ(progress_text("replaying", false, 812, 0, 8), "replaying: 812 done, 8 s so far");
}

}  // namespace
}  // namespace tightfit
