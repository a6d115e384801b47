// SPDX-License-Identifier: Apache-2.0
// Sentences about nodes that some pods require and others fill. These functions are thread-safe.
#pragma once

#include <string>

#include "simulate/placement_check.hpp"

namespace tightfit {

// "3 pods, such as shop/search-0, can run only on the 3 nodes with disk=ssd and request 75% of
// their cpu"
std::string required_nodes_text(const RequiredNodes& set);

// "puts 14 other pods on the 3 nodes with disk=ssd, where 3 pods that require them lack room: see
// tightfit suggest."
std::string crowding_advice(const Crowding& crowding);

// "leaves no room for shop/statefulset/search (up to 3 more pods Pending in 9 of 11 runs)"
// REQUIRES: the placement has a loss.
std::string loss_text(const PlacementVerdict& placement);

// " NAME puts ..." if in its first run `other` leaves more pods that require some nodes without one
// than `first` does; otherwise "".
std::string crowding_text(const Scene& scene, const ComparedConfiguration& first,
                          const ComparedConfiguration& other);

}  // namespace tightfit
