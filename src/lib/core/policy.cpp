// SPDX-License-Identifier: Apache-2.0
#include "core/policy.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "base/names.hpp"

namespace tightfit {

bool is_sound_shape(const std::vector<UtilizationShapePoint>& shape) noexcept {
  std::int32_t before = -1;
  for (const UtilizationShapePoint& point : shape) {
    if (point.utilization <= before || point.utilization > kMaxUtilization) return false;
    if (point.score < 0 || point.score > kMaxCustomPriorityScore) return false;
    before = point.utilization;
  }
  return true;
}

std::int64_t shape_score(const std::vector<UtilizationShapePoint>& shape,
                         std::int64_t utilization) noexcept {
  constexpr std::int64_t kScale = kMaxNodeScore / kMaxCustomPriorityScore;
  if (shape.empty()) return 0;
  std::size_t right = 0;
  while (right < shape.size() && shape[right].utilization < utilization) ++right;
  if (right == 0) return shape.front().score * kScale;
  if (right == shape.size()) return shape.back().score * kScale;
  const UtilizationShapePoint& a = shape[right - 1];
  const UtilizationShapePoint& b = shape[right];
  const std::int64_t rise = (b.score - a.score) * kScale;
  return a.score * kScale + rise * (utilization - a.utilization) / (b.utilization - a.utilization);
}

ShapeTable evaluate_shape(const std::vector<UtilizationShapePoint>& shape) noexcept {
  ShapeTable table{};
  for (std::size_t u = 0; u < table.size(); ++u) {
    table[u] = static_cast<std::uint8_t>(shape_score(shape, static_cast<std::int64_t>(u)));
  }
  return table;
}

namespace {

std::string out_of_range(std::int64_t least, std::int64_t most, std::int64_t value) {
  return "must be between " + std::to_string(least) + " and " + std::to_string(most) + ", got " +
         std::to_string(value);
}

void check_shape(const std::vector<UtilizationShapePoint>& shape,
                 std::vector<ResourceProblem>& problems) {
  if (shape.empty()) problems.push_back({"shape", "must have at least one point, got none"});
  for (std::size_t i = 0; i < shape.size(); ++i) {
    const std::string point = "shape[" + std::to_string(i) + "].";
    const auto [utilization, score] = shape[i];
    if (utilization < 0 || utilization > kMaxUtilization) {
      problems.push_back({point + "utilization", out_of_range(0, kMaxUtilization, utilization)});
    } else if (i > 0 && utilization <= shape[i - 1].utilization) {
      problems.push_back({point + "utilization", "must be greater than the point before it, " +
                                                     std::to_string(shape[i - 1].utilization) +
                                                     ", got " + std::to_string(utilization)});
    }
    if (score < 0 || score > kMaxCustomPriorityScore) {
      problems.push_back({point + "score", out_of_range(0, kMaxCustomPriorityScore, score)});
    }
  }
}

bool is_cpu_or_memory(std::string_view name) { return name == "cpu" || name == "memory"; }

}  // namespace

std::vector<ResourceProblem> resource_problems(const ResourceSpec& resource) {
  std::vector<ResourceProblem> problems;
  if (resource.strategy == ScoringStrategyType::kPairing && is_cpu_or_memory(resource.name)) {
    problems.push_back({"name", "Pairing is for devices, which it compares with cpu and memory"});
  }
  if (resource.strategy == ScoringStrategyType::kScarce && is_cpu_or_memory(resource.name)) {
    problems.push_back({"name", "every pod needs cpu and memory, so they cannot be scarce"});
  }
  if (resource.weight < 1 || resource.weight > kMaxResourceWeight) {
    problems.push_back({"weight", out_of_range(1, kMaxResourceWeight, resource.weight)});
  }
  if (resource.strategy == ScoringStrategyType::kRequestedToCapacityRatio) {
    check_shape(resource.shape, problems);
  } else if (!resource.shape.empty()) {
    problems.push_back({"shape", "only RequestedToCapacityRatio has a shape"});
  }
  if (resource.strategy == ScoringStrategyType::kBestFit) {
    if (resource.largest_node < 0) {
      problems.push_back({"largestNode", "BestFit needs the size of the largest node, got " +
                                             std::to_string(resource.largest_node)});
    }
  } else if (resource.largest_node != 0) {
    problems.push_back({"largestNode", "only BestFit compares with the largest node"});
  }
  return problems;
}

Policy make_policy(std::vector<ResourceSpec> resources) {
  Policy policy;
  policy.resources = std::move(resources);
  for (ResourceSpec& spec : policy.resources) {
    spec.scalar = spec.pattern || is_scalar_resource_name(spec.name);
    policy.pairs = policy.pairs || spec.strategy == ScoringStrategyType::kPairing;
    if (spec.strategy != ScoringStrategyType::kRequestedToCapacityRatio) continue;
    policy.rounding = Rounding::kHalfAwayFromZero;
    spec.shape_table = evaluate_shape(spec.shape);
  }
  if (!policy.pairs) return policy;
  for (const char* const name : {"cpu", "memory"}) {
    ResourceSpec& companion = policy.resources.emplace_back();
    companion.name = name;
    companion.weight = 0;
    companion.strategy = ScoringStrategyType::kCompanion;
  }
  return policy;
}

bool depends_on_cluster(const ResourceSpec& resource, bool ignores_absent) noexcept {
  if (resource.strategy == ScoringStrategyType::kBestFit && resource.largest_node == 0) return true;
  // kube-scheduler's strategies already leave out what a node lacks.
  return ignores_absent && !is_upstreams(resource.strategy) &&
         resource.strategy != ScoringStrategyType::kCompanion;
}

bool depends_on_cluster(const Policy& policy, bool ignores_absent) noexcept {
  return std::any_of(
      policy.resources.begin(), policy.resources.end(),
      [=](const ResourceSpec& spec) { return depends_on_cluster(spec, ignores_absent); });
}

void set_largest(const ResourceSpec& as_read, std::int64_t largest, ResourceSpec& copy) noexcept {
  copy.absent = largest <= 0;
  if (as_read.strategy == ScoringStrategyType::kBestFit && as_read.largest_node == 0) {
    copy.largest_node = copy.absent ? 0 : largest;
  }
}

Policy for_cluster(Policy policy, std::span<const std::int64_t> largest, bool ignores_absent) {
  for (std::size_t i = 0; i < policy.resources.size(); ++i) {
    ResourceSpec& spec = policy.resources[i];
    if (depends_on_cluster(spec, ignores_absent)) set_largest(spec, largest[i], spec);
  }
  return policy;
}

bool stands_for(const Policy& policy, std::size_t i, std::string_view name) {
  const ResourceSpec& own = policy.resources[i];
  const auto is_scarce = [](const ResourceSpec& spec) {
    return spec.strategy == ScoringStrategyType::kScarce;
  };
  return matches_name(own.name, name) && is_scalar_resource_name(name) &&
         std::none_of(
             policy.resources.begin(), policy.resources.end(), [&](const ResourceSpec& other) {
               return is_scarce(other) == is_scarce(own) && matches_name(other.name, name) &&
                      (!other.pattern || other.name.size() > own.name.size());
             });
}

}  // namespace tightfit
