// SPDX-License-Identifier: Apache-2.0
#include "core/replica_limits.hpp"

#include <array>

#include "base/require.hpp"
#include "core/score_bands.hpp"

namespace tightfit {

void limit_replicas(std::span<const std::int32_t> max_percents, std::int32_t placed,
                    std::span<const std::int32_t> counts, std::span<std::uint8_t> scores) noexcept {
  TIGHTFIT_REQUIRE(max_percents.size() <= kMostReplicaLimits);
  std::array<std::int64_t, kMostReplicaLimits> most{};
  for (std::size_t limit = 0; limit < max_percents.size(); ++limit) {
    most[limit] = most_replicas(placed, max_percents[limit]);
  }
  put_in_bands(scores, [&](std::size_t node) {
    std::size_t exceeded = 0;
    for (std::size_t limit = 0; limit < max_percents.size(); ++limit) {
      exceeded = 2 * exceeded + (counts[limit * scores.size() + node] >= most[limit] ? 1 : 0);
    }
    return exceeded;
  });
}

}  // namespace tightfit
