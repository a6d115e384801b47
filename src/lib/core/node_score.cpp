// SPDX-License-Identifier: Apache-2.0
#include "core/node_score.hpp"

#include <cstddef>

#include "core/strategies.hpp"

namespace tightfit {

std::uint8_t score_node(const Policy& policy, const std::int64_t* allocatable,
                        const std::int64_t* allocated, const std::int64_t* pod_request) noexcept {
  return score_node_by(policy, [=](std::size_t i) {
    return ResourceAmounts{allocatable[i], allocated[i], pod_request[i]};
  });
}

std::string_view left_out_text(LeftOut left_out) {
  switch (left_out) {
    case LeftOut::kCounted:
      return "";
    case LeftOut::kNotRequested:
      return "the pod does not request it";
    case LeftOut::kNotAllocatable:
      return "the node has none of it";
    case LeftOut::kShapeScoreZero:
      return "the shape scores it 0";
    case LeftOut::kRequested:
      return "the pod requests it, so the node need not be kept free";
    case LeftOut::kCompanion:
      return "Pairing only compares devices with it";
    case LeftOut::kAbsent:
      return "no node of the cluster has it";
  }
  return "";
}

std::string_view rounding_text(Rounding rounding) {
  return rounding == Rounding::kTruncate ? "truncated" : "half away from zero";
}

NodeExplanation explain_node(const Policy& policy, const std::int64_t* allocatable,
                             const std::int64_t* allocated, const std::int64_t* pod_request) {
  NodeExplanation node;
  const auto amounts = [=](std::size_t i) {
    return ResourceAmounts{allocatable[i], allocated[i], pod_request[i]};
  };
  const std::int64_t companions = free_companions(policy, amounts);
  for (std::size_t i = 0; i < policy.resources.size(); ++i) {
    ResourceExplanation& resource = node.resources.emplace_back();
    resource.spec = &policy.resources[i];
    resource.allocatable = allocatable[i];
    resource.allocated = allocated[i];
    resource.pod_request = pod_request[i];
    resource.result = score_resource(*resource.spec, amounts(i), companions);
    if (resource.scored() && allocatable[i] != 0) {
      resource.utilization = utilization_percent(resource.result.requested, allocatable[i]);
    }
    if (resource.counted()) {
      node.mean.add(resource.result.score, resource.spec->weight);
      resource.term = resource.result.score * resource.spec->weight;
    }
  }
  node.score = node.mean.value(policy.rounding);
  return node;
}

}  // namespace tightfit
