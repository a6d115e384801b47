// SPDX-License-Identifier: Apache-2.0
// A second, simple implementation of scoring: everything in 128 bits, exact fractions, no
// shortcuts. It shares only the structs of a policy with src/lib/core.
#pragma once

#include <cstdint>
#include <vector>

#include "core/policy.hpp"

namespace tightfit::oracle {

__extension__ typedef __int128 Wide;

// Whether the amount times 100 overflows int64. kube-scheduler up to 1.37 wraps then, we do not.
bool wraps_times_100(std::int64_t amount);

// 0..100 at a utilization of 0..100.
std::int64_t shape_score(const std::vector<UtilizationShapePoint>& shape, std::int64_t utilization);

// 0..100 of one resource with a non-zero allocatable.
std::int64_t resource_score(const ResourceSpec& spec, std::int64_t allocatable, Wide requested);

// 0..100 of one node; arrays in the order of policy.resources.
std::int64_t node_score(const Policy& policy, const std::int64_t* allocatable,
                        const std::int64_t* allocated, const std::int64_t* pod_request);

}  // namespace tightfit::oracle
