// SPDX-License-Identifier: Apache-2.0
#include "support/gpu_trace.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <iterator>
#include <numeric>
#include <sstream>
#include <stdexcept>

#include "support/public_data.hpp"

namespace tightfit::testing {
namespace {

constexpr std::int64_t kMilli = 1000;  // of one GPU
constexpr int kFirstSeed = 42;
constexpr int kSeeds = 5;

// The nodes without their ranks, and each pod once, in the order of the files.
Trace read_lists() {
  Trace trace;
  for (const PublicRow& row : read_public_table("openb/openb_node_list_gpu_node.csv")) {
    TraceNode& node = trace.nodes.emplace_back();
    node.cpu = node.free_cpu = std::stoll(row.at("cpu_milli"));
    node.memory = node.free_memory = std::stoll(row.at("memory_mib"));
    node.gpus = std::stoll(row.at("gpu"));
    node.free_gpu_milli = node.gpus * kMilli;
    for (std::int64_t i = 0; i < node.gpus; ++i) node.free.at(static_cast<std::size_t>(i)) = kMilli;
    trace.gpu_milli += node.free_gpu_milli;
  }
  for (const PublicRow& row : read_public_table("openb/openb_pod_list_default.csv")) {
    trace.pods.push_back({std::stoll(row.at("cpu_milli")), std::stoll(row.at("memory_mib")),
                          std::stoll(row.at("num_gpu")), std::stoll(row.at("gpu_milli"))});
  }
  return trace;
}

// `what` is "node_rank" or "pod_order".
std::vector<std::size_t> read_numbers(int seed, const std::string& what) {
  std::istringstream text(read_public_text("openb-fgd-results/default_seed" + std::to_string(seed) +
                                           "_" + what + ".txt"));
  return {std::istream_iterator<std::size_t>(text), std::istream_iterator<std::size_t>()};
}

// The GPUs that a pod would get: the fullest first, and the first of equal ones. Fewer than it
// requests if it does not fit.
std::vector<std::size_t> choose_gpus(const TraceNode& node, const TracePod& pod) {
  std::vector<std::size_t> gpus;
  for (std::size_t i = 0; i < static_cast<std::size_t>(node.gpus); ++i) {
    if (node.free[i] >= pod.milli) gpus.push_back(i);
  }
  std::stable_sort(gpus.begin(), gpus.end(),
                   [&](std::size_t a, std::size_t b) { return node.free[a] < node.free[b]; });
  if (gpus.size() > static_cast<std::size_t>(pod.gpus)) {
    gpus.resize(static_cast<std::size_t>(pod.gpus));
  }
  return gpus;
}

bool fits(const TraceNode& node, const TracePod& pod, bool shared) {
  constexpr std::int64_t kMostPods = 1001;
  if (pod.cpu > node.free_cpu || pod.memory > node.free_memory || node.pods >= kMostPods ||
      pod.gpu_milli() > node.free_gpu_milli) {
    return false;
  }
  if (shared || pod.gpus == 0) return true;
  const auto wide_enough = std::count_if(node.free.begin(), node.free.begin() + node.gpus,
                                         [&](std::int64_t free) { return free >= pod.milli; });
  return wide_enough >= pod.gpus;
}

// Pods that share a GPU, or that have 1, 2, 4 or 8 whole ones.
std::uint32_t kind_of(const TracePod& pod) {
  if (pod.gpus == 0) return 0;
  return pod.milli < kMilli ? 1 : 2U << std::bit_width(static_cast<std::uint64_t>(pod.gpus));
}

std::int64_t best_fit(const TraceNode& node, const TracePod& pod) {
  const auto left = [](std::int64_t free, std::int64_t wanted, double most) {
    return static_cast<double>(free - wanted) / most;
  };
  return static_cast<std::int64_t>(100 * (1 - 0.5 * left(node.free_cpu, pod.cpu, 128'000) -
                                          0.5 * left(node.free_gpu_milli, pod.gpu_milli(), 8'000)));
}

std::int64_t dot_product(const TraceNode& node, const TracePod& pod) {
  const auto product = [](std::int64_t free, std::int64_t wanted, double most) {
    return static_cast<double>(free) / most * (static_cast<double>(wanted) / most);
  };
  return static_cast<std::int64_t>(100 *
                                   (1 - (product(node.free_cpu, pod.cpu, 128'000) +
                                         product(node.free_gpu_milli, pod.gpu_milli(), 8'000)) /
                                            2));
}

std::int64_t gpu_packing(const TraceNode& node, const TracePod& pod) {
  if (pod.gpus == 0) return 0;
  const auto is_free = [&](std::size_t gpu) { return node.free[gpu] == kMilli; };
  const std::int64_t all_free =
      std::count(node.free.begin(), node.free.begin() + node.gpus, kMilli);
  if (all_free == node.gpus) return std::max(33 - all_free, all_free);
  const std::vector<std::size_t> gpus = choose_gpus(node, pod);
  const std::int64_t broken_into = std::count_if(gpus.begin(), gpus.end(), is_free);
  if (broken_into > 0) return std::max<std::int64_t>(50 - broken_into, 33);
  std::int64_t left = 0;
  for (const std::size_t gpu : gpus) left += node.free[gpu] / 10;
  return std::max<std::int64_t>(100 - left / 10, 50);
}

std::int64_t gpu_clustering(const TraceNode& node, const TracePod& pod) {
  if (pod.gpus == 0) return 0;
  const std::int64_t base = 25 * (8'000 - node.free_gpu_milli) / 8'000;
  if (node.kinds == 0) return base + 25;
  if ((node.kinds & kind_of(pod)) == 0) return base;
  return base + (node.kinds == kind_of(pod) ? 75 : 50);
}

double rounded(double value) { return std::round(value * 100) / 100; }

// The mean of all shares for each percent; if there are none, the mean of its neighbours.
std::vector<double> make_curve(const std::vector<std::vector<double>>& shares) {
  std::vector<double> curve;
  const auto mean = [](const std::vector<double>& values) {
    return rounded(std::accumulate(values.begin(), values.end(), 0.0) /
                   static_cast<double>(values.size()));
  };
  for (std::size_t k = 0; k < shares.size(); ++k) {
    std::vector<double> values = shares[k];
    for (std::size_t i = k == 0 ? 0 : k - 1; shares[k].empty() && i < shares.size() && i < k + 2;
         ++i) {
      values.insert(values.end(), shares[i].begin(), shares[i].end());
    }
    curve.push_back(mean(values));
  }
  return curve;
}

}  // namespace

Trace read_trace(int seed) {
  if (seed < kFirstSeed || seed >= kFirstSeed + kSeeds) throw std::out_of_range("seed");
  static const Trace lists = read_lists();
  Trace trace{lists.nodes, {}, lists.gpu_milli};
  const std::vector<std::size_t> ranks = read_numbers(seed, "node_rank");
  for (std::size_t i = 0; i < trace.nodes.size(); ++i) {
    trace.nodes[i].rank = static_cast<std::int64_t>(ranks.at(i));
  }
  for (const std::size_t pod : read_numbers(seed, "pod_order"))
    trace.pods.push_back(lists.pods.at(pod));
  return trace;
}

TracePolicy published_policy(const std::string& name) {
  if (name == "BestFit") return best_fit;
  if (name == "DotProd") return dot_product;
  if (name == "GpuPacking") return gpu_packing;
  if (name == "GpuClustering") return gpu_clustering;
  throw std::invalid_argument(name);
}

TraceResult place_trace(Trace trace, const TracePolicy& policy, bool shared) {
  constexpr std::size_t kPercents = 131;
  std::vector<std::vector<double>> shares(kPercents);
  TraceResult result;
  result.first_refusal = trace.pods.size();
  std::int64_t arrived = 0;
  const auto percent = [&](std::int64_t milli) {
    return 100.0 * static_cast<double>(milli) / static_cast<double>(trace.gpu_milli);
  };
  for (std::size_t i = 0; i < trace.pods.size(); ++i) {
    const TracePod& pod = trace.pods[i];
    TraceNode* best = nullptr;
    std::int64_t highest = 0;
    for (TraceNode& node : trace.nodes) {
      if (!fits(node, pod, shared)) continue;
      const std::int64_t score = policy(node, pod);
      if (best == nullptr || score > highest || (score == highest && node.rank < best->rank)) {
        best = &node;
        highest = score;
      }
    }
    if (best != nullptr) {
      if (!shared) {
        for (const std::size_t gpu : choose_gpus(*best, pod)) best->free[gpu] -= pod.milli;
      }
      best->free_cpu -= pod.cpu;
      best->free_memory -= pod.memory;
      best->free_gpu_milli -= pod.gpu_milli();
      best->kinds |= kind_of(pod);
      ++best->pods;
      ++result.placed;
      result.cpu += pod.cpu;
      result.memory += pod.memory;
      result.gpu_milli += pod.gpu_milli();
    } else if (result.first_refusal == trace.pods.size()) {
      result.first_refusal = i;
    }
    arrived += pod.gpu_milli();
    const auto at = static_cast<std::size_t>(std::lrint(percent(arrived)));  // half to even
    if (at < kPercents) shares[at].push_back(rounded(percent(result.gpu_milli)));
  }
  result.curve = make_curve(shares);
  return result;
}

}  // namespace tightfit::testing
