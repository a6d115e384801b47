// SPDX-License-Identifier: Apache-2.0
// Makes vectors from other ranges. C++23 has std::ranges::to and append_range for this. The
// functions share no state.
#pragma once

#include <cstddef>
#include <functional>
#include <numeric>
#include <type_traits>
#include <vector>

namespace tightfit {

// Returns what `convert`, which may be a pointer to a member, makes of each item.
template <typename Items, typename Convert>
auto mapped(const Items& items, Convert convert) {
  std::vector<std::decay_t<decltype(std::invoke(convert, *items.begin()))>> all;
  all.reserve(items.size());
  for (const auto& item : items) all.push_back(std::invoke(convert, item));
  return all;
}

template <typename Item>
void append(std::vector<Item>& items, const std::vector<Item>& more) {
  items.insert(items.end(), more.begin(), more.end());
}

template <typename Item>
std::vector<Item> concatenated(std::vector<Item> items, const std::vector<Item>& more) {
  append(items, more);
  return items;
}

// Returns the numbers from 0 to count - 1.
inline std::vector<std::size_t> indexes(std::size_t count) {
  std::vector<std::size_t> all(count);
  std::iota(all.begin(), all.end(), std::size_t{0});
  return all;
}

}  // namespace tightfit
