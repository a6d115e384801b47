// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/change.hpp"

#include <algorithm>

namespace tightfit {

const PlannedChange* OptionChanges::find(ChangeRole role) const {
  const auto found =
      std::ranges::find_if(list, [&](const auto* each) { return each->traits.role == role; });
  return found != list.end() ? *found : nullptr;
}

std::size_t OptionChanges::candidate() const {
  const PlannedChange* const placement = find(ChangeRole::kPlacement);
  return placement != nullptr ? placement->traits.candidate : 0;
}

int OptionChanges::effort() const {
  int sum = 0;
  for (const PlannedChange* each : list) sum += each->traits.effort;
  return sum;
}

OptionChanges OptionChanges::with(const PlannedChange* change) const {
  OptionChanges more = *this;
  if (change == nullptr || std::ranges::count(list, change) > 0) return more;
  const auto is_later = [&](const auto* each) { return each->traits.role > change->traits.role; };
  more.list.insert(std::ranges::find_if(more.list, is_later), change);
  return more;
}

OptionChanges OptionChanges::without(ChangeRole role) const {
  OptionChanges fewer = *this;
  std::erase_if(fewer.list, [&](const auto* each) { return each->traits.role == role; });
  return fewer;
}

bool OptionChanges::includes(const OptionChanges& other) const {
  return std::ranges::all_of(other.list,
                             [&](const auto* each) { return std::ranges::count(list, each) > 0; });
}

bool OptionChanges::is_like(const OptionChanges& other) const {
  return includes(other.without(ChangeRole::kRemoval)) &&
         other.includes(without(ChangeRole::kRemoval));
}

}  // namespace tightfit
