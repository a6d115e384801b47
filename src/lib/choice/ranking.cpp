// SPDX-License-Identifier: Apache-2.0
#include "choice/ranking.hpp"

#include <algorithm>
#include <bit>

namespace tightfit {
namespace {

static_assert(kChoiceBlock == kRowBlock);

// Without an index to keep, compilers use vector instructions here.
RowKey greatest_key(const RowKey* keys) noexcept {
  std::int16_t most = 0;
  for (std::size_t i = 0; i < kChoiceBlock; ++i) {
    most = std::max(most, static_cast<std::int16_t>(keys[i]));
  }
  return static_cast<RowKey>(most);
}

}  // namespace

Ranking::Ranking(const Kernel& kernel, const FitColumns& columns, const Policy& filter,
                 const SinglePod& pod, const ScoreBatch& scored)
    : kernel_(kernel), columns_(columns), scored_(scored), blocks_(columns.block_count()) {
  has_plan_ = kernel.vectors != nullptr && make_plan(scored, plan_);
  terms_.reserve(4 + pod.requests().scalars.size());
  // Every pod needs one of "pods", which also rejects the rows after the last one.
  for_each_need(pod.requests(), [&](std::string_view name, std::int64_t amount) {
    if (!schedule::is_checked(filter, name, amount)) return;
    const FitColumns::Column* const column = columns.find(name);
    if (column == nullptr) {
      blocks_ = 0;
      return;
    }
    const std::uint16_t rounded = rounded_amount(amount);
    terms_.push_back({column->rounded.data(), rounded});
    if (rounded_amount(amount - 1) == rounded) rounded_needs_.push_back({column, amount, rounded});
  });
}

// Runs the kernel, and scores in integers the rows that it cannot score exactly.
void Ranking::run(std::size_t first, std::size_t count, RowKey* keys,
                  RowKey* leaders) const noexcept {
  const ScorePlan* const plan = has_plan_ && plan_.term_count > 0 ? &plan_ : nullptr;
  kernel_.choose({terms_.data(), terms_.size(), columns_.precedence(), plan}, first, count, keys,
                 leaders);
  if (has_plan_ && scored_.table->slow_count() == 0) return;
  for (std::size_t i = 0; i < count; ++i, keys += kChoiceBlock) {
    std::uint64_t slow = has_plan_ ? scored_.table->slow_rows(first + i) : ~std::uint64_t{0};
    if (leaders[i] == 0 || slow == 0) continue;
    for (; slow != 0; slow &= slow - 1) {
      const auto lane = static_cast<std::size_t>(std::countr_zero(slow));
      if (keys[lane] == 0) continue;
      const int score = score_row(scored_, (first + i) * kChoiceBlock + lane);
      keys[lane] = static_cast<RowKey>(score * kKeyPerPoint + keys[lane] % kKeyPerPoint);
    }
    leaders[i] = greatest_key(keys);
  }
}

// REQUIRES: the kernel has let the row pass.
bool Ranking::fits(std::size_t row) const noexcept {
  return std::ranges::all_of(rounded_needs_, [&](const Need& need) {
    return need.column->rounded[row] > need.rounded ||
           schedule::is_enough(columns_.free(*need.column, row), 0, need.amount);
  });
}

// If the block's leader has passed only by rounding, this drops all such rows of the block.
RowKey Ranking::exact_leader(std::size_t block, RowKey* keys, RowKey leader) const noexcept {
  if (leader == 0 || fits(columns_.row_of(block, leader))) return leader;
  for (std::size_t lane = 0; lane < kChoiceBlock; ++lane) {
    if (keys[lane] != 0 && !fits(block * kChoiceBlock + lane)) keys[lane] = 0;
  }
  return greatest_key(keys);
}

std::optional<Ranking::Ranked> Ranking::best() const noexcept {
  alignas(kCacheLine) RowKey keys[kChoiceRun * kChoiceBlock];
  RowKey leaders[kChoiceRun];
  Ranked winner{0, -1};
  for (std::size_t first = 0; first < blocks_; first += kChoiceRun) {
    const std::size_t count = std::min(kChoiceRun, blocks_ - first);
    run(first, count, keys, leaders);
    for (std::size_t i = 0; i < count; ++i) {
      if (leaders[i] == 0 || leaders[i] / kKeyPerPoint < winner.score) continue;
      if (!is_better(ranked(first + i, leaders[i]), winner)) continue;
      const RowKey leader = exact_leader(first + i, keys + i * kChoiceBlock, leaders[i]);
      if (leader != 0 && is_better(ranked(first + i, leader), winner)) {
        winner = ranked(first + i, leader);
      }
    }
  }
  return winner.score < 0 ? std::nullopt : std::optional(winner);
}

std::vector<Ranking::Ranked> Ranking::first(std::size_t count) const {
  std::vector<RowKey> keys(blocks_ * kChoiceBlock);
  std::vector<RowKey> leaders(blocks_);
  run(0, blocks_, keys.data(), leaders.data());
  return merge(count, keys, leaders);
}

std::vector<RowKey> Ranking::exact_keys() const {
  std::vector<RowKey> keys(blocks_ * kChoiceBlock);
  std::vector<RowKey> leaders(blocks_);
  run(0, blocks_, keys.data(), leaders.data());
  for (const Need& need : rounded_needs_) {
    for (std::size_t row = 0; row < keys.size(); ++row) {
      if (need.column->rounded[row] == need.rounded && keys[row] != 0 && !fits(row)) keys[row] = 0;
    }
  }
  return keys;
}

std::vector<Ranking::Ranked> Ranking::first(std::size_t count, std::vector<RowKey> keys) const {
  std::vector<RowKey> leaders(blocks_);
  for (std::size_t block = 0; block < blocks_; ++block) {
    leaders[block] = greatest_key(&keys[block * kChoiceBlock]);
  }
  return merge(count, keys, leaders);
}

// Merges the blocks: a heap holds the best remaining row of each.
std::vector<Ranking::Ranked> Ranking::merge(std::size_t count, std::vector<RowKey>& keys,
                                            const std::vector<RowKey>& leaders) const {
  std::vector<Ranked> heap;
  heap.reserve(blocks_);
  const auto is_worse = [&](const Ranked& a, const Ranked& b) { return is_better(b, a); };
  for (std::size_t block = 0; block < blocks_; ++block) {
    const RowKey leader = exact_leader(block, &keys[block * kChoiceBlock], leaders[block]);
    if (leader != 0) heap.push_back(ranked(block, leader));
  }
  std::make_heap(heap.begin(), heap.end(), is_worse);
  std::vector<Ranked> found;
  found.reserve(std::min(count, keys.size()));
  while (found.size() < count && !heap.empty()) {
    std::pop_heap(heap.begin(), heap.end(), is_worse);
    Ranked& next = heap.back();
    const std::size_t block = next.row / kChoiceBlock;
    RowKey* const own = &keys[block * kChoiceBlock];
    RowKey leader = 0;
    // Among equal nodes one block wins many times in a row, which needs no work on the heap.
    do {
      keys[found.emplace_back(next).row] = 0;
      leader = exact_leader(block, own, greatest_key(own));
      if (leader != 0) next = ranked(block, leader);
    } while (leader != 0 && found.size() < count && is_better(next, heap.front()));
    if (leader == 0) {
      heap.pop_back();
    } else {
      std::push_heap(heap.begin(), heap.end(), is_worse);
    }
  }
  return found;
}

}  // namespace tightfit
