// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/suggestion.hpp"

#include <algorithm>

namespace tightfit {

const Option* Suggestion::find(std::size_t candidate, const OptionChanges& tunings) const {
  // Without a node autoscaler, today's settings are those of the baseline and of later options.
  const auto found = std::find_if(options.rbegin(), options.rend(), [&](const Option& each) {
    return each.changes.candidate() == candidate &&
           each.changes.without(ChangeRole::kPlacement).is_like(tunings);
  });
  return found != options.rend() ? &*found : nullptr;
}

std::vector<std::size_t> Suggestion::offered() const {
  std::vector<std::size_t> places;
  for (const std::size_t each : {profile_to_try, choice.chosen, choice.alternative}) {
    if (each != 0 && std::ranges::count(places, each) == 0) places.push_back(each);
  }
  return places;
}

}  // namespace tightfit
