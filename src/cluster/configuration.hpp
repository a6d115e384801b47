// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/profile.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

using SchedulerNames = std::set<std::string, std::less<>>;

// A scheduler configuration to try.
struct Configuration {
  std::string name;
  std::vector<schedule::Profile> profiles;
  // There is one profile, which places all pods whose schedulerName is not in `unserved`.
  bool takes_all = false;
  std::uint64_t fingerprint = 0;  // SchedulerConfig's
  // The names without a profile, from assign_other_names().
  SchedulerNames others{};    // a scheduler runs for them: the last profile stands in for it
  SchedulerNames unserved{};  // none seems to run, so their pods stay Pending
  // The profiles that stand in for a release of our chart without its ConfigMap: by name, the
  // release as NAMESPACE/NAME.
  std::map<std::string, std::string, std::less<>> assumed{};
  // By schedulerName: the resources that its profile is assumed to ignore, see
  // cluster/unlisted_resources.hpp.
  std::map<std::string, std::set<std::string>, std::less<>> unlisted{};
  // If it is set, a taint keeps some pods off some nodes. The second half of `profiles` then
  // repeats the first with an affinity that excludes those nodes, and serves the pods that this
  // returns true for. Thread-safe.
  std::function<bool(const schedule::Pod&)> lacks_toleration{};
};

// The index of the profile that places the pod; nothing if no scheduler does.
std::optional<std::size_t> profile_of(const Configuration& configuration, const schedule::Pod& pod);

// The numbers below `pods`: in order with `seed` 0, otherwise shuffled, alike on all platforms.
std::vector<std::size_t> arrival_order(std::size_t pods, std::uint64_t seed);

// Why a preempted pod is not created again, and why a waiting pod has no node.
inline constexpr char kNotMadeAnew[] = "preempted, and no controller creates it again";
std::string waiting_message(schedule::Cluster& cluster, const schedule::Profile& profile,
                            const schedule::Pod& pod);

}  // namespace tightfit
