// SPDX-License-Identifier: Apache-2.0
#include "choice/domain_column.hpp"

namespace tightfit {

std::uint32_t DomainColumn::prepare(std::size_t row, std::string_view value) {
  if (row >= of_row_.size()) of_row_.resize(row + 1);
  if (value.empty()) return 0;
  if (const auto known = numbers_.find(value); known != numbers_.end()) return known->second;
  // Numbers are used again, so that a table whose nodes come and go does not grow.
  if (used_slots_ == slots_.size()) slots_.emplace_back();
  auto domain = static_cast<std::uint32_t>(slots_.size() - 1);
  while (slots_[domain].rows > 0) --domain;
  std::string own(value);
  numbers_.emplace(own, domain);
  numbers_.erase(std::exchange(slots_[domain].value, std::move(own)));
  return domain;
}

void DomainColumn::assign(std::size_t row, std::uint32_t domain) noexcept {
  if (domain != 0) used_slots_ += slots_[domain].rows++ == 0 ? 1 : 0;
  const std::uint32_t former = std::exchange(of_row_[row], domain);
  if (former != 0) used_slots_ -= --slots_[former].rows == 0 ? 1 : 0;
}

}  // namespace tightfit
