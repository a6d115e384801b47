// SPDX-License-Identifier: Apache-2.0
// An Option of `suggest` is a whole plan. Its changes say what the user does, and its figures
// compare the forecast with one baseline, in which nothing is changed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "simulate/judgement.hpp"
#include "simulate/suggest/change.hpp"
#include "simulate/suggest/packing_risks.hpp"

namespace tightfit {

// Means over the runs.
struct BeforeAndAfter {
  double before = 0;
  double after = 0;
};

// What an option gains on fixed nodes. Each member is set only for a clear gain.
struct RoomGain {
  std::optional<BeforeAndAfter> pending{};
  std::optional<BeforeAndAfter> wait_minutes{};    // of all pods of a trace together
  std::optional<BeforeAndAfter> usable_devices{};  // see usable_devices()

  bool exists() const { return pending || wait_minutes || usable_devices; }
};

// Trouble that workloads have in more runs than if nothing is changed.
struct Risk {
  enum class Kind : std::uint8_t {
    kShortOfPods,
    kStalled,
    kQuorumOnOneNode,
    kQuorumInOneZone,
    kOnOneNode,
    kInOneZone
  };
  Kind kind = Kind::kShortOfPods;
  std::vector<std::string> workloads;  // titles, the most frequent first
  std::size_t most = 0;                // in one run
  std::size_t runs = 0;
  std::size_t unchanged_runs = 0;  // in which these workloads have it anyway

  bool is_of_quorums() const {
    return kind == Kind::kQuorumOnOneNode || kind == Kind::kQuorumInOneZone;
  }
};

// Nodes without room for a pod of a DaemonSet. A PriorityClass lets such a pod preempt others.
struct DaemonSetRoom {
  // Titles of today's DaemonSets that cannot preempt, and have a node without room for a second
  // pod.
  std::vector<std::string> daemon_sets;
  // The requests of the new DaemonSet that was tried, in milli-CPU and bytes.
  std::int64_t milli_cpu = 250;
  std::int64_t memory = std::int64_t{256} << 20;
  // The nodes that lack room for its pod; the mean of the runs.
  std::int64_t full_nodes = 0;
  std::int64_t full_nodes_today = 0;
};

struct OptionRisks {
  std::size_t runs = 0;  // of the option's forecast
  std::vector<Risk> troubles{};
  std::vector<std::string> single_replicas{};  // workloads that an eviction takes down
  bool may_harm = false;  // the runs have not cleared the option of its verdict's harm
  // The new pods that find no node at first, without the option and with it. It is set only if
  // the option adds some.
  std::optional<BeforeAndAfter> waits_for_nodes{};
  // Workloads that lose pods in most runs, also if they would without the option.
  std::vector<std::string> stopping{};
  std::vector<CrowdedGroup> crowded{};  // only if the scheduler changes
  std::optional<DaemonSetRoom> daemon_sets{};
  std::optional<Overcommitment> memory{};
};

struct Option {
  OptionChanges changes{};
  // Its saving is a share of the baseline's cost. Its harm is against changing nothing.
  Recommendation verdict{};
  bool is_lasting = false;  // The verdict's saving is that of the long forecast.
  Estimate first_saving{};  // in Suggestion::period, or after the restarts
  RoomGain room{};
  // Every order of its changes leads through a harmful option, such as this one; else 0.
  std::size_t harmful_part = 0;
  // The scheduler configuration pays by itself, so `compare` chooses it over today's.
  bool scheduler_pays = false;
  bool is_as_good = false;  // it is worth a change, and not clearly worse than the best option
  // The option is significantly better in these than the chosen one.
  bool evicts_fewer = false;
  bool exposes_fewer = false;  // the failure of one node takes down fewer workloads

  std::vector<std::int64_t> costs{};  // by run, in the unit of Plan::costs()
  // Means over the runs. Evictions are those of the whole period.
  double nodes = 0;
  double evictions = 0;
  double pending = 0;                      // at the end
  std::optional<double> usable_devices{};  // only after restarts
  std::optional<JobWait> job_wait{};       // only with a history
  std::int64_t unplaced_jobs = 0;          // its pods that never get a node, in the best run
  std::vector<NodeFill> end{};             // of its first run
  OptionRisks risks{};                     // only if it is offered, or puts quorums at risk

  // Whether it is worth a change whatever it saves.
  bool gives_room() const {
    return room.exists() || verdict.reason == Recommendation::Reason::kPlacesMore;
  }
};

// Places in a list of options, whose first one is the baseline.
struct OptionChoice {
  std::size_t chosen = 0;  // 0: no option is worth a change
  // An option that is as good as the chosen one. Without such an option, one that is worth a change
  // and serves users who cannot or will not apply the chosen one. 0: there is none.
  std::size_t alternative = 0;
  // The option whose saving is so close to kWorthwhile that the verdict could have been another.
  std::size_t marginal = 0;
  // The option that could have been chosen instead, because a difference is that close.
  std::size_t close_rival = 0;
};

}  // namespace tightfit
