// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/names.hpp"

namespace tightfit {

// How the resources of nodes are scored: as NodeResourcesFit of one profile does, and by strategies
// of TightFit's own.

inline constexpr std::int64_t kMaxNodeScore = 100;
inline constexpr std::int32_t kMaxUtilization = 100;
inline constexpr std::int32_t kMaxCustomPriorityScore = 10;  // the scale that a shape is written in

enum class ScoringStrategyType : std::uint8_t {
  kLeastAllocated,
  kMostAllocated,
  kRequestedToCapacityRatio,
  // TightFit's own, see strategies.hpp:
  kBestFit,    // how little stays free, compared with the largest node
  kPairing,    // free CPU and memory beside free devices
  kScarce,     // how much is allocated already of what the pod does not request
  kCompanion,  // cpu or memory, to compare devices with for Pairing: not scored itself
};

constexpr bool is_upstreams(ScoringStrategyType strategy) noexcept {
  return strategy <= ScoringStrategyType::kRequestedToCapacityRatio;
}

// A point of a RequestedToCapacityRatio shape, as configured: utilization 0..100, score 0..10.
struct UtilizationShapePoint {
  std::int32_t utilization = 0;
  std::int32_t score = 0;
  bool operator==(const UtilizationShapePoint&) const = default;
};

// The shape's value, 0..100, at each utilization 0..100.
using ShapeTable = std::array<std::uint8_t, kMaxUtilization + 1>;

// One scored resource. NodeResourcesFit gives all resources of a profile the same strategy and
// shape; a policy keeps them per resource.
struct ResourceSpec {
  std::string name;
  std::int64_t weight = 1;  // 1..100
  ScoringStrategyType strategy = ScoringStrategyType::kLeastAllocated;
  // Extended resources, hugepages and attachable volumes count only for pods that request them.
  bool scalar = false;
  // The name ends in *: it stands for all scalar resources whose names begin like that (see
  // stands_for), and amounts are their sums.
  bool pattern = false;
  bool absent = false;  // it does not count, because no node has it: see for_cluster()
  // BestFit only: what the largest node has. With 0, for_cluster() fills it in. Until then each
  // node counts as the largest one.
  std::int64_t largest_node = 0;
  std::vector<UtilizationShapePoint> shape;  // RequestedToCapacityRatio only: as configured
  ShapeTable shape_table{};                  // and evaluated
};

// How the node's score is made from the weighted mean of its resources' scores.
enum class Rounding : std::uint8_t {
  kTruncate,          // LeastAllocated, MostAllocated
  kHalfAwayFromZero,  // RequestedToCapacityRatio
};

// It does not change once it is made: any number of threads may score with it.
struct Policy {
  std::vector<ResourceSpec> resources;
  Rounding rounding = Rounding::kTruncate;
  bool pairs = false;  // has Pairing: then the last two resources are its companions
  // Not part of scoring, kept so that the whole arguments can be written out again.
  std::vector<std::string> ignored_resources;
  std::vector<std::string> ignored_resource_groups;
};

// The value of scoringStrategy.type in NodeResourcesFitArgs and TightFitArgs. Strategies that
// cannot be configured have a name for explanations.
constexpr std::string_view strategy_name(ScoringStrategyType strategy) noexcept {
  switch (strategy) {
    case ScoringStrategyType::kLeastAllocated:
      return "LeastAllocated";
    case ScoringStrategyType::kMostAllocated:
      return "MostAllocated";
    case ScoringStrategyType::kRequestedToCapacityRatio:
      return "RequestedToCapacityRatio";
    case ScoringStrategyType::kBestFit:
      return "BestFit";
    case ScoringStrategyType::kPairing:
      return "Pairing";
    case ScoringStrategyType::kScarce:
      return "Scarce";
    case ScoringStrategyType::kCompanion:
      return "Companion";
  }
  return "";
}

// The strategy with exactly this name, or nothing.
constexpr std::optional<ScoringStrategyType> parse_strategy(std::string_view name) noexcept {
  for (const ScoringStrategyType strategy :
       {ScoringStrategyType::kLeastAllocated, ScoringStrategyType::kMostAllocated,
        ScoringStrategyType::kRequestedToCapacityRatio, ScoringStrategyType::kBestFit,
        ScoringStrategyType::kPairing}) {
    if (strategy_name(strategy) == name) return strategy;
  }
  return std::nullopt;
}

// Whether the utilizations strictly rise within 0..100 and all scores are within 0..10. A shape
// without points is valid.
bool is_sound_shape(const std::vector<UtilizationShapePoint>& shape) noexcept;

// The piecewise linear function through a sound `shape`, 0..100 at `utilization` 0..100. Scores are
// multiplied by 10 before interpolating; the division truncates toward zero, so a falling segment
// rounds up. Left of the first point and right of the last one the function is flat; without
// points it is 0.
// Source: helper/shape_score.go of the in-tree plugins.
std::int64_t shape_score(const std::vector<UtilizationShapePoint>& shape,
                         std::int64_t utilization) noexcept;

// shape_score at every utilization: what scoring reads.
ShapeTable evaluate_shape(const std::vector<UtilizationShapePoint>& shape) noexcept;

inline constexpr std::int64_t kMaxResourceWeight = 100;

// What is wrong with the values of a resource. `field` is that of a resource in TightFitArgs, such
// as "weight" or "shape[1].score".
struct ResourceProblem {
  std::string field;
  std::string message;  // what was expected, what came
};

// Checks name, weight, strategy, shape and largest_node. All code that makes a policy from values
// checks their ranges here.
std::vector<ResourceProblem> resource_problems(const ResourceSpec& resource);

// Makes the policy of resources that have no such problems, and fills in what follows from their
// values. If a resource has Pairing, cpu and memory are added at the end as its companions.
Policy make_policy(std::vector<ResourceSpec> resources);

// Whether for_cluster() can change the resource, or any resource of the policy.
bool depends_on_cluster(const ResourceSpec& resource, bool ignores_absent) noexcept;
bool depends_on_cluster(const Policy& policy, bool ignores_absent) noexcept;

// Returns the policy for a cluster. `largest` has, for each resource of the policy, the largest
// allocatable amount of a node. That amount replaces a missing largestNode, and if it is 0 the
// resource does not count. With `ignores_absent`, no strategy counts a resource whose amount is 0.
Policy for_cluster(Policy policy, std::span<const std::int64_t> largest, bool ignores_absent);

// The same for the copy of one resource that depends on the cluster. It can be called repeatedly.
void set_largest(const ResourceSpec& as_read, std::int64_t largest, ResourceSpec& copy) noexcept;

// Whether the i-th resource of a policy, which is a pattern, stands for the resource `name`. The
// longest matching pattern or name wins, separately among scarce resources and among all others.
bool stands_for(const Policy& policy, std::size_t i, std::string_view name);

}  // namespace tightfit
