// SPDX-License-Identifier: Apache-2.0
// The number of replicas of workloads over time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kube/snapshot.hpp"

namespace tightfit {

struct ScaleChange {
  std::int64_t time = 0;     // ms since 1970
  std::size_t workload = 0;  // in Trace::workloads
  std::int64_t replicas = 0;
};

struct Trace {
  std::vector<std::string> workloads;  // "NAMESPACE/NAME" or "NAMESPACE/KIND/NAME"
  std::vector<ScaleChange> changes;    // in the order of time
};

// Reads a table with the columns time, workload and replicas, or what `tightfit hpa replay -o json`
// prints. Returns the errors; if there are any, do not use `trace`. `time_format`: as TimeColumn
// takes it.
std::vector<Finding> read_trace(std::string_view text, const std::string& file, Trace& trace,
                                std::string_view time_format = {});

// The first workload without a pod or a template in the snapshot; "" if there is none.
std::string missing_workload(const Snapshot& snapshot, const Trace& trace);

}  // namespace tightfit
