// SPDX-License-Identifier: Apache-2.0
#include <cstddef>
#include <cstdint>

#include "core/balanced_allocation.hpp"
#include "core/rounding.hpp"

extern "C" {

std::int64_t rounding_balanced_use(const std::int64_t* requested, const std::int64_t* allocatable,
                                   std::size_t count) {
  return tightfit::balanced_use(requested, allocatable, count);
}

double rounding_multiply_add(double a, double b, double c) {
  return tightfit::multiply_add(a, b, c);
}

double rounding_log(double x) { return tightfit::go_log(x); }
}
