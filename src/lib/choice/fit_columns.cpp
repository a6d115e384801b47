// SPDX-License-Identifier: Apache-2.0
#include "choice/fit_columns.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <utility>

#include "base/require.hpp"

namespace tightfit {

std::uint16_t rounded_amount(std::int64_t amount) noexcept {
  TIGHTFIT_REQUIRE(amount >= 0);
  constexpr int kDigits = 10;
  const int dropped =
      std::max(64 - std::countl_zero(static_cast<std::uint64_t>(amount)) - kDigits, 0);
  return static_cast<std::uint16_t>((dropped << (kDigits - 1)) + (amount >> dropped));
}

void FitColumns::make_room(std::size_t row) {
  if (row < precedence_.size()) return;
  const std::size_t size = precedence_.size() + kChoiceBlock;
  for (auto& [name, column] : columns_) column.rounded.resize(size);
  by_name_.resize(size / kChoiceBlock);
  std::iota(by_name_.back().begin(), by_name_.back().end(), std::uint8_t{0});
  precedence_.resize(size);
}

void FitColumns::set(std::size_t row, const SingleNode& node,
                     std::optional<std::string_view> name) {
  make_room(row);
  std::vector<Cell> cells;
  node.for_each_free([&](const std::string& resource, std::int64_t amount) {
    auto column = columns_.find(resource);
    if (column == columns_.end()) {
      column = columns_.emplace(resource, Column{AlignedColumn<std::uint16_t>(precedence_.size())})
                   .first;
    }
    cells.push_back({column, amount});
  });
  if (row == rows_.size()) {
    rows_.push_back({std::string(name.value_or("")), {}});
    sort_block(row / kChoiceBlock);
  } else if (name && *name != rows_[row].name) {
    rows_[row].name = *name;
    sort_block(row / kChoiceBlock);
  }
  for (const Cell& cell : cells) ++cell.column->second.users;
  replace_cells(row, std::move(cells));
}

// The new cells must count as users already, so that their columns stay.
void FitColumns::replace_cells(std::size_t row, std::vector<Cell> cells) noexcept {
  for (const Cell& cell : rows_[row].cells) {
    cell.column->second.rounded[row] = 0;
    if (--cell.column->second.users == 0) columns_.erase(cell.column);
  }
  for (const Cell& cell : cells) cell.column->second.rounded[row] = rounded_amount(cell.free);
  rows_[row].cells = std::move(cells);
}

void FitColumns::remove(std::size_t row) noexcept {
  const std::size_t last = rows_.size() - 1;
  replace_cells(row, {});
  Row moved = std::move(rows_.back());
  rows_.pop_back();
  if (row != last) {
    for (const Cell& cell : moved.cells) cell.column->second.rounded[last] = 0;
    rows_[row].name = std::move(moved.name);
    replace_cells(row, std::move(moved.cells));
    sort_block(row / kChoiceBlock);
  }
  sort_block(last / kChoiceBlock);
}

// Sorts by insertion, because at most two rows are out of their place.
void FitColumns::sort_block(std::size_t block) noexcept {
  const std::size_t first = block * kChoiceBlock;
  const auto is_before = [&](std::size_t a, std::size_t b) {
    return first + std::max(a, b) < rows_.size() ? precedes(first + a, first + b) : a < b;
  };
  auto& order = by_name_[block];
  for (std::size_t i = 1; i < kChoiceBlock; ++i) {
    for (std::size_t j = i; j > 0 && is_before(order[j], order[j - 1]); --j) {
      std::swap(order[j], order[j - 1]);
    }
  }
  for (std::size_t i = 0; i < kChoiceBlock; ++i) {
    precedence_[first + order[i]] = static_cast<std::uint16_t>(kChoiceBlock - i);
  }
}

const FitColumns::Column* FitColumns::find(std::string_view resource) const noexcept {
  const auto found = columns_.find(resource);
  return found == columns_.end() ? nullptr : &found->second;
}

std::int64_t FitColumns::free(const Column& column, std::size_t row) const noexcept {
  for (const Cell& cell : rows_[row].cells) {
    if (&cell.column->second == &column) return cell.free;
  }
  return 0;
}

}  // namespace tightfit
