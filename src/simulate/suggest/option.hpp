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

// Trouble that workloads have at the end of more runs than if nothing is changed.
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

struct OptionRisks {
  std::size_t runs = 0;  // of the option's forecast
  std::vector<Risk> troubles{};
  std::vector<std::string> single_replicas{};  // workloads that an eviction takes down
  bool may_harm = false;         // the runs have not cleared the option of its verdict's harm
  bool waits_for_nodes = false;  // pods wait longer for new nodes
  // Workloads that lose pods in most runs, also if they would without the option.
  std::vector<std::string> stopping{};
  PackingRisks packing{};  // only if the scheduler changes
  std::optional<Overcommitment> memory{};
};

struct Option {
  OptionChanges changes{};
  // Its saving is a share of the baseline's cost. Its harm is against changing nothing.
  Recommendation verdict{};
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
  std::optional<JobWait> job_wait{};  // only with a history
  std::int64_t unplaced_jobs = 0;     // its pods that never get a node, in the best run
  OptionRisks risks{};                // only if it is offered, or puts quorums at risk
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
