// SPDX-License-Identifier: Apache-2.0
// The configurations that `suggest` chooses from. A TodaysScheduler is where it starts, a Route is
// a way to change that scheduler, and a Candidate is today's configuration with the scoring of a
// policy that the route accepts. All functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cluster/chart_release.hpp"
#include "cluster/configuration.hpp"
#include "cluster/provider.hpp"
#include "explain/caveat.hpp"
#include "lint/lint.hpp"
#include "simulate/required_nodes.hpp"

namespace tightfit {

struct TodaysScheduler {
  enum class Source : std::uint8_t {
    kAssumed,         // kube-scheduler's defaults; if it has a file, we lack it
    kBuiltIn,         // a name such as pack-nodes, or arguments alone; we lack the file too
    kFile,            // of -c
    kRelease,         // the ConfigMap of our chart
    kReleaseAssumed,  // our chart runs, and kAssumedPolicy stands in for its configuration
    kPackingProfile,  // the provider's own, which is on
  };
  Source source = Source::kAssumed;
  std::string file{};  // the whole text, in which the configuration may be embedded; may be ""
  Configuration configuration{};          // ready to be forecast
  std::optional<ChartRelease> release{};  // set whenever our chart runs
  Caveats caveats{};                      // about what stands in for a configuration
  Provider provider = Provider::kSelfManaged;

  // Whether a written file can take the place of today's.
  bool has_file() const { return source == Source::kFile || source == Source::kRelease; }
};

// Returns the profile that stands in for the provider's packing profile.
schedule::Profile packing_profile(const Snapshot& snapshot, Provider provider, Semantics semantics);

// How a change gets into the cluster.
enum class Route : std::uint8_t {
  kSchedulerFile,  // a file for kube-scheduler, with in-tree plugins
  kFileOrChart,    // a file for tightfit-scheduler, or a new release of the chart
  kEksSetting,
  kAksObject,
  kPackingProfile,   // the switch of GKE or OpenShift
  kSecondScheduler,  // a new release of the chart
  kRelease,          // new values for the release that runs
  kTaint,            // none: the nodes with devices get a taint instead
};

// Returns the routes that the provider allows, the one with the least effort first. There is none
// on Autopilot, and none for a release whose configuration is not known. `only_in_tree`: the user
// will not run our scheduler.
std::vector<Route> allowed_routes(Provider provider, const TodaysScheduler& today,
                                  bool only_in_tree = false);

// Returns a clause on why a new release of the chart cannot run today's configuration, or "".
std::string why_no_chart(const TodaysScheduler& today, Semantics semantics);

// Refers to the snapshot.
struct DeviceTaint {
  schedule::Taint taint{};
  std::set<std::string> nodes{};
  // The pods that have to run on these nodes, and do not tolerate the taint yet.
  std::vector<const SnapshotPod*> needy{};
};

struct Candidate {
  std::string policy;    // "pack-nodes", "default"
  std::string addition;  // the field that keeps required nodes free; "": none
  std::string text;      // a KubeSchedulerConfiguration; for EKS its own setting, as a line of JSON
  Route route = Route::kFileOrChart;
  bool needs_plugin = false;      // kube-scheduler lacks a plugin that it scores with
  Configuration configuration{};  // ready to be forecast
  // By schedulerName. The first one that changes is the main profile.
  std::vector<std::string> changed_profiles{};
  std::vector<std::string> kept_profiles{};
  // If we lack today's file and the route takes one: the lines that belong into that file.
  std::string lines_to_add{};
  // Today's file with `text` in it, if that file embeds its configuration; else "".
  std::string outer_file{};
  bool has_chart = false;  // a release of the chart can run it
  DeviceTaint taint{};     // of Route::kTaint

  std::string name() const { return addition.empty() ? policy : policy + " + " + addition; }
  // The policy alone, since a table has no room for its addition.
  std::string short_name() const { return policy == "default" ? name() : policy; }
};

// From this pressure on, in percent, a set of nodes is worth keeping free even where a simulation
// shows no harm.
inline constexpr std::int64_t kHighPressure = 25;

// Of the sets with the highest pressure, so many get terms and count for scarceNodeLabels.
inline constexpr std::size_t kMostSets = 20;

// Returns today's configuration as a candidate. Its policy is the name of that configuration.
Candidate unchanged_candidate(const TodaysScheduler& today, Route route);

// Returns the name of the policy that scores as today's configuration does; "" if none of those
// that suit the cluster does.
std::string todays_policy(const Snapshot& snapshot, const PolicySuggestion& suggestion,
                          const TodaysScheduler& today, Semantics semantics);

// Returns a list for each policy that the route accepts, with and without additions for `sets`.
// Both levels are in the order of preference. Candidates that score as today's configuration does
// are left out, so there may be no list; no list is empty.
//
// The main profile changes: default-scheduler, or the profile with most pods if no pod uses that.
// So does each profile that scores resources as the main one does, because its pods would go on
// spreading over the nodes that are to be freed. A profile with another scoring was made for that
// scoring, and stays. A second scheduler takes over only the main profile.
//
// Fails, in one line, rather than change anything but the scoring.
Result<std::vector<std::vector<Candidate>>, std::string> make_candidates(
    const Snapshot& snapshot, const PolicySuggestion& suggestion,
    const std::vector<RequiredNodes>& sets, const TodaysScheduler& today, Route route,
    Semantics semantics);

// Returns the candidate with that name() that `suggest` would make from kube-scheduler's defaults,
// such as "balance-gpus"; nothing if it has none for this cluster.
std::optional<Candidate> find_candidate(const Snapshot& snapshot, std::string_view name,
                                        Semantics semantics);

}  // namespace tightfit
