// SPDX-License-Identifier: Apache-2.0
// Forecasts give pods the costs that the scheduler's plugin gives them: it has the same rows.
#include "simulate/loop/deletion_costs.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "support/golden.hpp"

namespace tightfit::deletion_costs_test {
namespace {

using Json = nlohmann::json;

loop::CostedPod place_of(const Json& pod, std::int32_t cost) {
  return {pod.at("node").get_ref<const std::string&>(),
          pod.at("zone").get_ref<const std::string&>(), cost};
}

TEST(DeletionCostsGolden, AreThoseOfThePlugin) {
  const Json rows = testing::read_golden("deletion_costs.json");
  for (const Json& row : rows) {
    std::vector<loop::CostedPod> siblings;
    siblings.reserve(row.at("siblings").size());
    for (const Json& each : row.at("siblings")) {
      siblings.push_back(place_of(each, each.at("cost").get<std::int32_t>()));
    }
    const std::int32_t cost = loop::node_deletion_cost(row.at("node").get<std::string>(),
                                                       row.at("created").get<std::int64_t>());
    EXPECT_EQ(loop::guarded_deletion_cost(place_of(row, cost), siblings), row.at("want")) << row;
  }
  EXPECT_EQ(rows.size(), 18U);
}

}  // namespace
}  // namespace tightfit::deletion_costs_test
