// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <tightfit/tightfit.hpp>

TEST(OurScheduler, PrefersTheNodeWhoseDevicesAreInUse) {
  tightfit::ConfigOptions options;
  options.strict = true;
  const auto scorer = tightfit::Scorer::from_file("bin-packing.yaml", options);
  const tightfit::Allocatable machine{{"cpu", "8"}, {"memory", "32Gi"}, {"intel.com/foo", "4"}};
  const tightfit::Node devices_in_use(machine, tightfit::Requested{{"intel.com/foo", "2"}});
  const tightfit::Node cpu_in_use(machine, tightfit::Requested{{"cpu", "4"}});
  const tightfit::Pod pod{{"cpu", "1"}, {"memory", "1Gi"}, {"intel.com/foo", "1"}};

  ASSERT_TRUE(scorer.fits(pod, devices_in_use));
  EXPECT_GT(scorer.score(pod, devices_in_use), scorer.score(pod, cpu_in_use));
}
