// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "table/aligned_column.hpp"

namespace tightfit {

// Bounds within which one multiplication of doubles gives the exact whole percentage; proofs in
// docs/design.md. Beyond them rows and pods are scored in integers.
inline constexpr std::int64_t kMaxFastAllocatable = (std::int64_t{1} << 53) / 300;  // 27.3 TiB
inline constexpr std::int64_t kMaxFastAmount = (std::int64_t{1} << 52) - 1;  // allocated, request

// What the vector kernels read of one node and resource.
struct FastCell {
  double free;        // allocatable - allocated
  double used;        // allocated
  double reciprocal;  // the smallest double that is not below 100 / allocatable
};

// The cell of a node that has none of the resource. `free - request` and `used + request`, times
// the reciprocal, come out at 110.5 and -17.5 for every request: outside 0..100, so that the
// kernels recognise them in the percentage itself.
inline constexpr FastCell kAbsentCell = {110.5 * 0x1p900, -17.5 * 0x1p900, 0x1p-900};

constexpr bool in_fast_domain(std::int64_t allocatable, std::int64_t allocated) noexcept {
  return allocatable >= 0 && allocatable <= kMaxFastAllocatable && allocated >= 0 &&
         allocated <= kMaxFastAmount;
}

// kAbsentCell if allocatable is 0 or an amount is beyond the bounds above.
FastCell fast_cell(std::int64_t allocatable, std::int64_t allocated) noexcept;

// Columns are padded to a multiple of this, so that a kernel can read whole blocks without masks.
inline constexpr std::size_t kRowBlock = 64;

// Nodes as columns: for each resource two columns with the exact allocatable and allocated amounts,
// and three columns of doubles for the vector kernels (FastCell). Allows any number of readers
// or one writer.
class NodeTable {
 public:
  explicit NodeTable(std::size_t resource_count);

  std::size_t resource_count() const noexcept { return resource_count_; }
  std::size_t row_count() const noexcept { return row_count_; }
  std::size_t bytes() const noexcept;

  // New rows are all 0. Throws std::bad_alloc and then leaves the table as it was.
  void resize(std::size_t row_count);

  // Replaces rows; values are row-major, resource_count() each. Every row must exist.
  void set(const std::uint32_t* rows, std::size_t count, const std::int64_t* allocatable,
           const std::int64_t* allocated) noexcept;

  const std::int64_t* allocatable(std::size_t resource) const noexcept {
    return cells_.data() + resource * stride_;
  }
  const std::int64_t* allocated(std::size_t resource) const noexcept {
    return cells_.data() + (resource_count_ + resource) * stride_;
  }

  // Readable up to the next multiple of kRowBlock rows.
  const double* free(std::size_t resource) const noexcept {
    return fast_.data() + resource * stride_;
  }
  const double* used(std::size_t resource) const noexcept {
    return fast_.data() + (resource_count_ + resource) * stride_;
  }
  const double* reciprocal(std::size_t resource) const noexcept {
    return fast_.data() + (2 * resource_count_ + resource) * stride_;
  }

  // Rows with allocatable 0 of a resource.
  std::size_t absent_count(std::size_t resource) const noexcept { return absent_count_[resource]; }

  // Slow rows have amounts that the doubles cannot express exactly; they are scored in integers.
  std::size_t slow_count() const noexcept { return slow_count_; }
  bool slow(std::size_t row) const noexcept {
    return (slow_[row / kRowBlock] >> row % kRowBlock & 1) != 0;
  }
  // One bit for each row of the block, the lowest for the first row.
  std::uint64_t slow_rows(std::size_t block) const noexcept { return slow_[block]; }

 private:
  void reallocate(std::size_t row_count, std::size_t stride);
  void clear_rows(std::size_t first, std::size_t last) noexcept;
  void set_cell(std::size_t row, std::size_t resource, std::int64_t allocatable,
                std::int64_t allocated) noexcept;
  void update_cell(std::size_t row, std::size_t resource, std::int64_t allocatable,
                   std::int64_t allocated, bool was_slow) noexcept;
  void mark_slow(std::size_t row, bool slow) noexcept;

  std::size_t resource_count_;
  std::size_t row_count_ = 0;
  std::size_t stride_ = 0;  // from column to column, in cells: whole blocks and a cache line
  AlignedColumn<std::int64_t> cells_;  // all allocatable columns, then all allocated ones
  AlignedColumn<double> fast_;         // all free columns, then used, then reciprocal
  std::vector<std::uint64_t> slow_;    // a bit per row, a word per kRowBlock
  std::size_t slow_count_ = 0;
  std::vector<std::size_t> absent_count_;  // per resource
};

}  // namespace tightfit
