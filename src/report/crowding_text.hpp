// SPDX-License-Identifier: Apache-2.0
// Sentences about nodes that some pods require and others fill. These functions are thread-safe.
#pragma once

#include <string>

#include "simulate/comparison.hpp"
#include "simulate/required_nodes.hpp"

namespace tightfit {

// "3 pods, such as shop/search-0, can run only on the 3 nodes with disk=ssd and request 75% of
// their cpu"
std::string required_nodes_text(const RequiredNodes& set);

// " NAME puts 14 other pods on the 3 nodes with disk=ssd, where 3 pods that require them then lack
// room: see validate --suggest." if in its first run `other` leaves more such pods without a node
// than `first` does; otherwise "".
std::string crowding_text(const Scene& scene, const ComparedConfiguration& first,
                          const ComparedConfiguration& other);

}  // namespace tightfit
