// SPDX-License-Identifier: Apache-2.0
#include "cluster/quantity_text.hpp"

#include "api/quantity.hpp"
#include "core/policy.hpp"

namespace tightfit {

bool is_in_bytes(std::string_view resource) {
  return resource == kMemory || resource == kEphemeralStorage || resource.starts_with("hugepages-");
}

std::string quantity_text(std::string_view resource, std::int64_t amount) {
  if (resource == kCpu) return Quantity::of(amount, -3).canonical_text(kDefaultSemantics);
  if (!is_in_bytes(resource)) return std::to_string(amount);
  const bool negative = amount < 0;
  const std::uint64_t magnitude =
      negative ? 0 - static_cast<std::uint64_t>(amount) : static_cast<std::uint64_t>(amount);
  return Quantity(Decimal(negative, Natural(magnitude), 0), QuantityFormat::kBinarySI)
      .canonical_text(kDefaultSemantics);
}

}  // namespace tightfit
