// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/profile.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

// A scheduler configuration to try.
struct Configuration {
  std::string name;
  std::vector<schedule::Profile> profiles;
  // There is one profile, which places all pods whatever their schedulerName.
  bool takes_all = false;
  std::uint64_t fingerprint = 0;  // SchedulerConfig's
};

// The index of the profile that places the pod; nothing if another scheduler does.
std::optional<std::size_t> profile_of(const Configuration& configuration, const schedule::Pod& pod);

// The numbers below `pods`: in order with `seed` 0, otherwise shuffled, alike on all platforms.
std::vector<std::size_t> arrival_order(std::size_t pods, std::uint64_t seed);

// Why a preempted pod is not created again, and why a waiting pod has no node.
inline constexpr char kNotMadeAnew[] = "preempted, and no controller creates it again";
std::string waiting_message(schedule::Cluster& cluster, const schedule::Profile& profile,
                            const schedule::Pod& pod);

}  // namespace tightfit
