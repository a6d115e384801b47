// SPDX-License-Identifier: Apache-2.0
// The number of replicas of workloads over time, or the jobs that have run.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/snapshot.hpp"
#include "simulate/history/job_history.hpp"

namespace tightfit {

// A month of 5,000 nodes stays below these, even if all of its 150,000 pods are replaced each day.
inline constexpr std::size_t kMostTraceRows = 5'000'000;
inline constexpr std::size_t kMostTraceSteps = 500'000;     // different times
inline constexpr std::int64_t kMostPodEvents = 20'000'000;  // creations and deletions
inline constexpr std::int64_t kMostLivePods = 5'000'000;

struct ScaleChange {
  std::int64_t time = 0;     // ms since 1970
  std::size_t workload = 0;  // in Trace::workloads
  std::int64_t replicas = 0;
};

// It has either changes or jobs.
struct Trace {
  std::vector<std::string> workloads;  // "NAMESPACE/NAME" or "NAMESPACE/KIND/NAME"
  std::vector<ScaleChange> changes;    // in the order of time
  JobHistory jobs;
  // Of the first and the last change, or of the first start and the last end; in ms since 1970.
  std::int64_t begin = 0;
  std::int64_t end = 0;
};

// Reads a table with the columns time, workload and replicas, what `tightfit hpa replay -o json`
// prints, or a history of jobs for the cluster `snapshot`. Returns the errors; if there are any, do
// not use `trace`. `time_format`: as TimeColumn takes it.
std::vector<Finding> read_trace(ByteSource& source, const std::string& file,
                                const Snapshot& snapshot, Trace& trace,
                                std::string_view time_format = {});

}  // namespace tightfit
