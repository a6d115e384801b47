// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/arithmetic.hpp"
#include "core/policy.hpp"
#include "core/strategies.hpp"

namespace tightfit {

// Why a resource does not count in a node's score.
enum class LeftOut : std::uint8_t {
  kCounted,         // it does
  kNotRequested,    // a scalar resource that the pod does not request
  kNotAllocatable,  // the node has none of it
  kShapeScoreZero,  // RequestedToCapacityRatio scored it 0
  kRequested,       // a scarce resource that the pod requests
  kCompanion,       // Pairing only compares devices with it
  kAbsent,          // no node of the cluster has it
};

// One resource of one node, scored. Amounts: milli-CPU for cpu, else bytes or counts.
struct ResourceScore {
  LeftOut left_out = LeftOut::kCounted;
  std::int64_t requested = 0;  // allocated and pod request together, saturated
  std::int64_t score = 0;      // 0..100
};

// Whether the resource does not count in the score of a pod with this request, on any node.
inline bool is_left_out(const ResourceSpec& spec, std::int64_t pod_request) noexcept {
  if (spec.absent) return true;
  if (spec.strategy == ScoringStrategyType::kScarce) return pod_request != 0;
  return is_upstreams(spec.strategy) && spec.scalar && pod_request == 0;
}

// How much of one resource a node has, its pods request, and the new pod requests.
struct ResourceAmounts {
  std::int64_t allocatable = 0;
  std::int64_t allocated = 0;
  std::int64_t pod_request = 0;
};

// Scores one resource. All kernels and explanations are tested against it. `free_companions` is for
// Pairing, see the function of that name.
// Source: resource_allocation.go of the in-tree noderesources package; strategies.hpp.
// Always inline: where a compiler also sees its other callers, as cgo's does, it makes a call of
// it, and the scalar kernel takes two fifths more instructions.
[[gnu::always_inline]] inline ResourceScore score_resource(
    const ResourceSpec& spec, const ResourceAmounts& amounts,
    std::int64_t free_companions = kMaxNodeScore) noexcept {
  const auto [allocatable, allocated, pod_request] = amounts;
  ResourceScore result;
  result.requested = saturating_add(allocated, pod_request);
  if (is_upstreams(spec.strategy)) {
    // kube-scheduler leaves a resource out before it looks at the allocated amount.
    if (spec.scalar && pod_request == 0)
      result.left_out = LeftOut::kNotRequested;
    else if (allocatable == 0)
      result.left_out = LeftOut::kNotAllocatable;
    if (result.left_out != LeftOut::kCounted) return result;
  } else if (spec.absent) {
    result.left_out = LeftOut::kAbsent;
    return result;
  }
  switch (spec.strategy) {
    case ScoringStrategyType::kLeastAllocated:
      result.score = least_allocated(result.requested, allocatable);
      break;
    case ScoringStrategyType::kMostAllocated:
      result.score = most_allocated(result.requested, allocatable);
      break;
    case ScoringStrategyType::kRequestedToCapacityRatio:
      result.score = requested_to_capacity_ratio(result.requested, allocatable, spec.shape_table);
      if (result.score == 0) result.left_out = LeftOut::kShapeScoreZero;
      break;
    case ScoringStrategyType::kBestFit:
      result.score = best_fit(result.requested, allocatable,
                              spec.largest_node != 0 ? spec.largest_node : allocatable);
      break;
    case ScoringStrategyType::kPairing:
      result.score = pairing(free_percent(result.requested, allocatable), free_companions);
      break;
    case ScoringStrategyType::kScarce:
      if (pod_request == 0) {
        result.score = scarce(allocated, allocatable);
      } else {
        result.left_out = LeftOut::kRequested;
      }
      break;
    case ScoringStrategyType::kCompanion:
      result.left_out = LeftOut::kCompanion;
      break;
  }
  return result;
}

// For a policy with Pairing: the smaller of the node's free shares of cpu and memory, in percent.
// `amounts` returns the ResourceAmounts of the resource with that index in the policy.
template <typename Amounts>
std::int64_t free_companions(const Policy& policy, const Amounts& amounts) noexcept {
  if (!policy.pairs) return kMaxNodeScore;
  const auto free = [&](std::size_t from_end) {
    const ResourceAmounts of = amounts(policy.resources.size() - from_end);
    return free_percent(saturating_add(of.allocated, of.pod_request), of.allocatable);
  };
  return std::min(free(2), free(1));
}

// Scores one node, 0..100; `amounts` as above.
template <typename Amounts>
std::uint8_t score_node_by(const Policy& policy, const Amounts& amounts) noexcept {
  const std::int64_t companions = free_companions(policy, amounts);
  WeightedMean mean;
  for (std::size_t i = 0; i < policy.resources.size(); ++i) {
    const ResourceSpec& spec = policy.resources[i];
    const ResourceScore resource = score_resource(spec, amounts(i), companions);
    if (resource.left_out == LeftOut::kCounted) mean.add(resource.score, spec.weight);
  }
  return static_cast<std::uint8_t>(mean.value(policy.rounding));
}

// The same from arrays with one amount for each of policy.resources, in that order.
std::uint8_t score_node(const Policy& policy, const std::int64_t* allocatable,
                        const std::int64_t* allocated, const std::int64_t* pod_request) noexcept;

// One resource's part in a node's score.
struct ResourceExplanation {
  const ResourceSpec* spec = nullptr;  // of the policy, which must outlive this
  std::int64_t allocatable = 0;
  std::int64_t allocated = 0;
  std::int64_t pod_request = 0;
  ResourceScore result;
  std::int64_t utilization = 0;  // whole percent; only where `scored`
  std::int64_t term = 0;         // score times weight; 0 where it is left out
  bool in_thousandths = false;   // for the caller to set: the amounts are shares of devices

  bool counted() const { return result.left_out == LeftOut::kCounted; }
  bool scored() const { return counted() || result.left_out == LeftOut::kShapeScoreZero; }
};

// The arithmetic behind score_node for one node.
struct NodeExplanation {
  WeightedMean mean;
  std::int64_t score = 0;
  std::vector<ResourceExplanation> resources;  // in the order of policy.resources
};

// The arrays have one amount for each of policy.resources, in that order.
NodeExplanation explain_node(const Policy& policy, const std::int64_t* allocatable,
                             const std::int64_t* allocated, const std::int64_t* pod_request);

// Why a resource does not count in the score; "" if it does.
std::string_view left_out_text(LeftOut left_out);
std::string_view rounding_text(Rounding rounding);

}  // namespace tightfit
