// SPDX-License-Identifier: Apache-2.0
#include "report/breakdown.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "base/require.hpp"
#include "core/arithmetic.hpp"

namespace tightfit {
namespace {

std::int64_t sum_of_parts(std::span<const Breakdown::Part> parts) {
  std::int64_t sum = 0;
  for (const Breakdown::Part& part : parts) sum = saturating_add(sum, part.amount);
  return sum;
}

}  // namespace

std::string breakdown_text(const Breakdown& breakdown, std::size_t most) {
  TIGHTFIT_REQUIRE(breakdown.amount_text != nullptr);
  std::vector<Breakdown::Part> parts = breakdown.parts;
  std::erase_if(parts, [](const Breakdown::Part& part) { return part.amount <= 0; });
  std::ranges::stable_sort(parts, std::greater<>(), &Breakdown::Part::amount);

  std::string text = breakdown.amount_text(sum_of_parts(parts));
  if (breakdown.whole > 0) text += " of " + breakdown.amount_text(breakdown.whole);
  text += breakdown.unit;
  const std::size_t shown = std::min(most, parts.size());
  for (std::size_t i = 0; i < shown; ++i) {
    const Breakdown::Part& part = parts[i];
    const char* separator = i + 1 == parts.size() ? " and " : ", ";
    if (i == 0) separator = ": ";
    text += fmt::format("{}{} ({}{}{})", separator, part.name, breakdown.amount_text(part.amount),
                        part.remark.empty() ? "" : ", ", part.remark);
  }
  if (shown == 0 || shown == parts.size()) return text;
  return fmt::format("{} and {} more ({})", text, parts.size() - shown,
                     breakdown.amount_text(sum_of_parts(std::span(parts).subspan(shown))));
}

}  // namespace tightfit
