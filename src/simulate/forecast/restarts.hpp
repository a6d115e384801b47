// SPDX-License-Identifier: Apache-2.0
// Rollouts that change nothing but the place of pods. None of this is thread-safe.
#pragma once

#include <cstdint>
#include <vector>

#include "simulate/forecast/scenario.hpp"
#include "simulate/loop/event_loop.hpp"
#include "simulate/loop/node_bill.hpp"
#include "simulate/loop/node_groups.hpp"

namespace tightfit {

// The cluster at one point of a forecast.
struct Sample {
  std::int64_t nodes = 0;  // that are paid for; during restarts, that are used
  Money price = 0;         // of these, an hour
  std::int64_t waiting = 0;
  Money capacity = 0;  // in a period: capacity_of_nodes()
};

// The Deployments and StatefulSets that the configuration schedules, as kubectl lists them.
std::vector<loop::WorkloadIndex> restartable_workloads(const loop::ClusterState& state,
                                                       const Configuration& configuration);

// As `kubectl rollout restart` and `rollout status` for each of them but the `exempt` ones, until
// the cluster is at rest. Returns a sample for each percent of the rollouts, from 0 to 100.
std::vector<Sample> restart_all(loop::EventLoop& events, const Restarts& restarts,
                                const std::set<loop::WorkloadIndex>& exempt,
                                const RunObserver& observer);

inline constexpr std::int64_t kPeriodSamples = 168;

struct PeriodResult {
  loop::Bill bill;
  std::vector<Sample> samples;  // at its beginning, and after each of kPeriodSamples equal parts
};

// Lets the period pass, and then what is under way come to an end, which is not billed. Each
// workload but the `exempt` ones is restarted at its own time of the rollout interval.
PeriodResult run_period(loop::EventLoop& events, const loop::NodeGroups& groups,
                        const Period& period, const std::set<loop::WorkloadIndex>& exempt,
                        const RunObserver& observer);

}  // namespace tightfit
