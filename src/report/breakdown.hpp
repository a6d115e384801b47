// SPDX-License-Identifier: Apache-2.0
// A number that decides something, taken apart: what it is a share of, and who makes most of it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace tightfit {

// All amounts have one unit, which only `amount_text` knows. None is negative.
struct Breakdown {
  struct Part {
    std::string name;  // "shop/web-1"
    std::int64_t amount = 0;
    std::string remark{};  // follows the amount: "is being deleted"
  };

  std::vector<Part> parts;  // in any order; their sum is the total
  std::int64_t whole = 0;   // what the total is a share of; 0: nothing
  std::function<std::string(std::int64_t)> amount_text;
  std::string unit{};  // It follows the total: " cores".
};

// "3Gi of 4Gi: shop/db-0 (2Gi), shop/web-1 (512Mi) and 4 more (512Mi)": the total, the whole, and
// the `most` biggest parts. Equal parts keep their order, and parts of 0 are left out. The caller
// supplies the sentence around it. REQUIRES: `amount_text` is set.
std::string breakdown_text(const Breakdown& breakdown, std::size_t most = 3);

}  // namespace tightfit
