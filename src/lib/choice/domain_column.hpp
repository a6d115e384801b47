// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tightfit {

// Numbers the values that the rows have for one node label. Rows without the label have the domain
// 0. Allows any number of readers or one writer.
class DomainColumn {
 public:
  explicit DomainColumn(std::string_view key) : key_(key) {}

  const std::string& key() const noexcept { return key_; }
  // All domains are below this number.
  std::size_t domain_count() const noexcept { return slots_.size(); }
  // The domain of each row that prepare() has seen, and of the rows before it.
  const std::uint32_t* domains() const noexcept { return of_row_.data(); }

  // Returns the value's domain for the next assign(), and changes no row. Throws std::bad_alloc.
  std::uint32_t prepare(std::size_t row, std::string_view value);
  void assign(std::size_t row, std::uint32_t domain) noexcept;

 private:
  struct Slot {
    std::string value{};
    std::size_t rows = 0;  // It is not kept for the domain 0.
  };

  std::string key_;
  std::map<std::string, std::uint32_t, std::less<>> numbers_;
  std::vector<Slot> slots_ = std::vector<Slot>(1);
  std::size_t used_slots_ = 1;
  std::vector<std::uint32_t> of_row_;
};

}  // namespace tightfit
