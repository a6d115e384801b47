// SPDX-License-Identifier: Apache-2.0
// The public GPU cluster trace OpenB, placed as in its authors' simulator: pods arrive one by one
// and never leave, each GPU is shared in thousandths, and pods that fit nowhere are dropped.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace tightfit::testing {

struct TracePod {
  std::int64_t cpu = 0;     // milli-CPU
  std::int64_t memory = 0;  // MiB
  std::int64_t gpus = 0;
  std::int64_t milli = 0;  // of each GPU
  std::int64_t gpu_milli() const { return gpus * milli; }
};

struct TraceNode {
  static constexpr std::size_t kMostGpus = 8;
  std::int64_t cpu = 0;
  std::int64_t memory = 0;
  std::int64_t gpus = 0;
  std::int64_t rank = 0;  // the lowest wins among equals
  std::int64_t free_cpu = 0;
  std::int64_t free_memory = 0;
  std::int64_t free_gpu_milli = 0;
  std::array<std::int64_t, kMostGpus> free = {};  // by GPU
  std::int64_t pods = 0;
  std::uint32_t kinds = 0;  // of GPU pods that it has, as bits
};

struct Trace {
  std::vector<TraceNode> nodes;
  std::vector<TracePod> pods;  // as they arrive
  std::int64_t gpu_milli = 0;  // of all nodes
};

// `seed`: 42 to 46. Throws if TIGHTFIT_DATA lacks the files; see public_data.hpp.
Trace read_trace(int seed);

// The highest score wins. The pod fits.
using TracePolicy = std::function<std::int64_t(const TraceNode&, const TracePod&)>;
// "BestFit", "DotProd", "GpuPacking" or "GpuClustering".
TracePolicy published_policy(const std::string& name);

struct TraceResult {
  std::int64_t placed = 0;
  std::size_t first_refusal = 0;  // index of the arrival, or their number if none was refused
  std::int64_t cpu = 0;
  std::int64_t memory = 0;
  std::int64_t gpu_milli = 0;
  // The percentage of GPUs that are allocated, by the percentage that was requested so far.
  std::vector<double> curve;
};

// `shared`: a pod may get its thousandths from any GPUs of the node, as kube-scheduler counts an
// extended resource.
TraceResult place_trace(Trace trace, const TracePolicy& policy, bool shared = false);

}  // namespace tightfit::testing
