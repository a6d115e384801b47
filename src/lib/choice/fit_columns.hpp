// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/single_node.hpp"
#include "kernels/choice_plan.hpp"
#include "table/aligned_column.hpp"

namespace tightfit {

// Keeps the first ten binary digits of an amount and their place, in 15 bits. A greater amount
// never gives a smaller result, and only 0 gives 0. REQUIRES: amount >= 0.
std::uint16_t rounded_amount(std::int64_t amount) noexcept;

// What choosing needs of nodes besides their scores: their free amounts, and the order of their
// names. Allows any number of readers or one writer.
class FitColumns {
 public:
  // The free amounts of one resource, by rounded_amount(). Rows after the last one have 0.
  struct Column {
    AlignedColumn<std::uint16_t> rounded;
    std::size_t users = 0;  // the rows that have something free
  };

  FitColumns() = default;
  // The rows point into the columns.
  FitColumns(const FitColumns&) = delete;
  FitColumns& operator=(const FitColumns&) = delete;

  std::size_t row_count() const noexcept { return rows_.size(); }
  std::size_t block_count() const noexcept {
    return (rows_.size() + kChoiceBlock - 1) / kChoiceBlock;
  }

  // Replaces a row, or adds one if `row` is row_count(). Without a name the row keeps its own. If
  // it throws std::bad_alloc, no row has changed.
  void set(std::size_t row, const SingleNode& node, std::optional<std::string_view> name);
  // The last row moves into the gap.
  void remove(std::size_t row) noexcept;

  // Null only if no node has anything of the resource free.
  const Column* find(std::string_view resource) const noexcept;
  // The exact amount.
  std::int64_t free(const Column& column, std::size_t row) const noexcept;

  const std::uint16_t* precedence() const noexcept { return precedence_.data(); }
  // REQUIRES: key > 0.
  std::size_t row_of(std::size_t block, RowKey key) const noexcept {
    return block * kChoiceBlock + by_name_[block][kChoiceBlock - key % kKeyPerPoint];
  }
  // Whether row a wins a tie: by its name, and then by its number.
  bool precedes(std::size_t a, std::size_t b) const noexcept {
    const int order = rows_[a].name.compare(rows_[b].name);
    return order != 0 ? order < 0 : a < b;
  }

 private:
  using Columns = std::map<std::string, Column, std::less<>>;
  struct Cell {
    Columns::iterator column;
    std::int64_t free;
  };
  // Exact amounts are seldom read, and most nodes lack most extended resources.
  struct Row {
    std::string name;
    std::vector<Cell> cells;
  };

  void make_room(std::size_t row);
  void replace_cells(std::size_t row, std::vector<Cell> cells) noexcept;
  void sort_block(std::size_t block) noexcept;

  Columns columns_;
  std::vector<Row> rows_;
  AlignedColumn<std::uint16_t> precedence_;  // No column is shorter than this one.
  std::vector<std::array<std::uint8_t, kChoiceBlock>> by_name_;  // the rows within each block
};

}  // namespace tightfit
