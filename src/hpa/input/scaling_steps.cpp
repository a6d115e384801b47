// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/scaling_steps.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "base/require.hpp"

namespace tightfit::hpa {

std::int32_t step_down_percent(std::int32_t target, double count, const Tolerances& tolerances) {
  TIGHTFIT_REQUIRE(target > 0 && count > 0);
  const auto held = [&](std::int32_t percent) {
    const double ratio = static_cast<double>(percent) / target;
    return tolerances.within(ratio) || std::ceil(ratio * count) >= count;
  };
  auto percent = saturate_int32(target * std::clamp(1 - tolerances.down, 0.0, (count - 1) / count));
  while (percent > 0 && held(percent)) --percent;
  return percent;
}

std::int32_t step_up_percent(std::int32_t target, const Tolerances& tolerances) {
  TIGHTFIT_REQUIRE(target > 0);
  std::int32_t percent = saturate_int32(target * (1 + tolerances.up));
  while (percent < std::numeric_limits<std::int32_t>::max() &&
         tolerances.within(static_cast<double>(percent) / target)) {
    ++percent;
  }
  return percent;
}

}  // namespace tightfit::hpa
