// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.hpp"
#include "hpa/autoscaler_model.hpp"
#include "hpa/controller_config.hpp"
#include "hpa/input/series.hpp"
#include "hpa/input/sync_view.hpp"
#include "hpa/sync.hpp"

namespace tightfit::hpa {

// What a replay assumes about the cluster around the controller.

struct ReplayModel {
  Millis sync_period = 15'000;    // of the controller
  Millis scrape_period = 15'000;  // between two samples of the metrics pipeline
  Millis scrape_delay = 10'000;   // from measuring a sample to the API that returns it
  Millis window = 30'000;  // the time that a sample averages over; a younger pod has no sample
  // The time until a pod is Ready, drawn uniformly for each pod.
  Millis start_min = 20'000;
  Millis start_max = 40'000;
  Millis stop = 30'000;  // from a pod's deletion to its end
  // A pod's share of the demand is drawn once, uniformly within 1 +- imbalance; 0 to 0.9.
  double imbalance = 0;
  // A point of a series is valid until the next one, but not longer than this.
  Millis max_gap = 300'000;
  std::uint64_t seed = 1;
};

// SplitMix64 (Steele, Lea, Flood 2014): it is small and gives the same numbers on every machine,
// which the distributions of the standard library do not guarantee.
class Random {
 public:
  explicit Random(std::uint64_t seed) : state_(seed) {}

  std::uint64_t next() noexcept {
    std::uint64_t z = state_ += 0x9e3779b97f4a7c15;
    z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9;
    z = (z ^ (z >> 27)) * 0x94d049bb133111eb;
    return z ^ (z >> 31);
  }

  // Uniform from 0 to below 1, in steps of 2^-53.
  double unit() noexcept { return static_cast<double>(next() >> 11) * 0x1.0p-53; }

  // Uniform from low to high, both included. Returns low if high is not above it.
  std::int64_t between(std::int64_t low, std::int64_t high) noexcept {
    if (high <= low) return low;
    return low + static_cast<std::int64_t>(unit() * static_cast<double>(high - low + 1));
  }

 private:
  std::uint64_t state_;
};

// A different seed for each name (FNV-1a).
inline std::uint64_t seed_for(std::uint64_t seed, std::string_view name) noexcept {
  std::uint64_t hash = 0xcbf29ce484222325 ^ seed;
  for (const char c : name) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return hash;
}

// What happens to a replica. The simulation of a cluster over time uses these events.
enum class ReplicaChange : std::uint8_t {
  kCreated,  // must be placed; its requests count from now on
  kReady,
  kDeleted,  // does not serve any more, but its requests still count
  kGone,     // its requests do not count any more
};

struct ReplicaEvent {
  Millis at = 0;
  std::uint32_t replica = 0;  // counted from 0 in the order of creation
  ReplicaChange change = ReplicaChange::kCreated;

  friend bool operator==(const ReplicaEvent&, const ReplicaEvent&) = default;
};

struct Replica {
  std::uint32_t number = 0;
  Millis created = 0;
  Millis ready = 0;   // when it becomes ready
  double weight = 1;  // its share of the demand
};

// The pods of one target.
class Fleet {
 public:
  Fleet(const ReplayModel& model, std::uint64_t seed) : model_(model), random_(seed) {}

  // Creates pods that have been Ready for a long time.
  void begin(std::int32_t count, Millis at);
  // Creates or deletes pods. It first deletes those that are not Ready, then the newest.
  void scale(std::int32_t count, Millis at);

  const std::vector<Replica>& replicas() const noexcept { return replicas_; }
  // The sum of the weights of the pods that serve, and their number.
  double serving_weight(Millis at) const noexcept;
  std::int64_t serving(Millis at) const noexcept;

  // The events up to `end`, in the order of time, then of creation. Pods that are deleted shortly
  // before `end` are gone only after it.
  std::vector<ReplicaEvent> take_events(Millis end);

 private:
  void create(Millis at, Millis ready);
  void remove(std::size_t excess, Millis at);
  void note_ready(const Replica& replica, Millis now);

  const ReplayModel& model_;
  Random random_;
  std::uint32_t created_ = 0;
  std::vector<Replica> replicas_;  // in the order of creation
  std::vector<ReplicaEvent> events_;
};

// The sum of some series, for times that must be queried in order.
class Demand {
 public:
  // The series must outlive this. `max_gap`: ReplayModel.
  Demand(std::vector<const Series*> series, Millis max_gap);

  // The sum of the latest points at or before `at`, saturated. Empty if all of them are too old.
  // `at` must not be before that of the last call.
  std::optional<std::int64_t> at(Millis at);

  bool empty() const noexcept { return series_.empty(); }

 private:
  std::vector<const Series*> series_;
  std::vector<std::size_t> next_;  // by series: the first point after the last `at`
  Millis max_gap_;
};

// What an autoscaler would have done with a recorded demand. The total usage of the pods is taken
// from the recording, whatever their number, and is divided among the pods that are Ready.

// Larger replays are refused, because they would take too long.
inline constexpr std::int64_t kMaxReplaySyncs = 10'000'000;  // and samples
inline constexpr std::int32_t kMaxReplayReplicas = 100'000;

struct ReplayInput {
  std::string name{};  // namespace/name; part of the seed for random numbers
  const AutoscalerSpec* spec = nullptr;
  UtilizationBasis basis = UtilizationBasis::kRequest;
  AutoscaledPod pod_template{};
  std::int32_t replicas = 1;  // at the beginning
  AutoscalerStatus status{};  // at the beginning
  // The spec whose targets define how much a pod can serve; null: `spec`. A sweep changes the
  // targets, but not what pods can serve.
  const AutoscalerSpec* rated = nullptr;
  // By metric of the spec: the series whose sum is its demand (Resource, ContainerResource, Pods)
  // or that are its values (Object: their sum; External). Without any, the metric always fails.
  std::vector<std::vector<const Series*>> demand{};
  const ScaledObject* keda = nullptr;  // if KEDA's operator scales the target, too
};

struct Scaling {
  Millis at = 0;
  std::int32_t from = 0;
  std::int32_t to = 0;
  Cause cause = Cause::kNone;
  std::string metric{};  // the metric that caused it, if any, as in reasons
  std::string label{};   // a short form: its name in the spec, and the container if it has one
};

// One sync, for plots.
struct ReplayStep {
  Millis at = 0;
  std::int32_t replicas = 0;  // after it
  std::int32_t ready = 0;
  std::int32_t asked = 0;  // what the metrics recommend; the replicas if none was read
  // Usage as a fraction of the target, for the metric with the highest recommendation. NaN if none
  // was read.
  double ratio = 0;
  bool limited = false;
  bool failed = false;
};

// A metric that failed at some syncs.
struct MetricFailure {
  std::size_t metric = 0;  // its index in the spec
  std::string name{};      // in short, as Scaling::label
  std::int64_t syncs = 0;
  Millis first = 0;
  std::string error{};  // of the first
  bool gap = false;     // there was no point within ReplayModel::max_gap
};

// Values are summed up as constant during each sync period.
struct ReplayTotals {
  std::int64_t syncs = 0;
  std::int64_t failed_syncs = 0;  // syncs without a decision
  Millis span = 0;
  std::int32_t least = 0;  // replicas
  std::int32_t most = 0;
  double replica_hours = 0;
  std::int64_t scalings = 0;
  std::int64_t reversals = 0;  // scalings in the other direction than the one before
  Millis limited = 0;          // ScalingLimited was True
  Millis above_target = 0;     // some metric's ratio was above 1
  // The share of the demand that the Ready pods cannot serve, for the metric where it is the
  // largest. A pod can serve its limit of a resource or, without one, its request. For other
  // metrics it can serve its share of the target; for a Value target that is the share of one of
  // the pods at the beginning. Empty if none of this is known.
  std::optional<double> unmet_share{};
  std::vector<MetricFailure> failures{};  // by metric
};

struct ReplayResult {
  ReplayTotals totals{};
  std::vector<Scaling> scalings{};
  std::vector<ReplicaEvent> replica_events{};
  std::vector<ReplayStep> steps{};  // if kept
};

// How many syncs a replay will have; it may be off by one.
std::uint64_t expected_syncs(const ReplayInput& input, const ReplayModel& model);

// Errors: kInvalidArgument for durations and numbers of replicas beyond the bounds; kNotFound
// without points, or if the series end before the first sync. The result depends only on the
// arguments. Thread-safe. Syncs are added to progress->done.
Result<ReplayResult> replay(const ReplayInput& input, const ReplayModel& model,
                            const ControllerConfig& config, bool keep_steps,
                            Progress* progress = nullptr);

// Runs all replays on up to `threads` threads (0: one for each processor). Results are in the order
// of the inputs and do not depend on the number of threads. Progress counts syncs.
std::vector<Result<ReplayResult>> replay_all(std::span<const ReplayInput> inputs,
                                             const ReplayModel& model,
                                             const ControllerConfig& config, bool keep_steps,
                                             unsigned threads, Progress* progress = nullptr);

struct ReplayInputs {
  std::vector<ReplayInput> inputs;  // one per autoscaler, in the cluster's order
  std::vector<std::string> notes;   // assumptions, one line each
};

// Matches series with autoscalers. A series belongs to the autoscaler that it names, or else to
// every autoscaler that has a metric of that name and no series of its own for it. A series with a
// container belongs only to that container's metric, if there is one. Pods look like the target's
// template or, without one, like the first pod that it selects. A replay begins with the current
// replicas of the target. The inputs point into both arguments.
ReplayInputs replay_inputs(const Cluster& cluster, const SeriesSet& set,
                           const ViewOptions& options);

}  // namespace tightfit::hpa
