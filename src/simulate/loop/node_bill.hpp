// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

#include "simulate/loop/live_objects.hpp"

namespace tightfit::loop {

inline constexpr std::int64_t kMostNodesInAll = 15'000;  // for groups without a maximum

// Nodes that are paid for: from when they are asked for until they are deleted.
struct Bill {
  std::int64_t nodes = 0;  // now
  Money price = 0;         // of these, an hour
  Int128 node_millis = 0;  // so far
  Int128 price_millis = 0;
  Millis until = 0;  // the time up to which these sums go

  // `now` must not be before `until`.
  Bill at(Millis now) const {
    return {nodes, price, node_millis + Int128{nodes} * (now - until),
            price_millis + Int128{price} * (now - until), now};
  }
  // `sign`: 1 for a node that comes, and -1 for one that goes.
  void count(Millis now, Money node_price, int sign) {
    *this = at(now);
    nodes += sign;
    price += node_price * sign;
  }
};

}  // namespace tightfit::loop
