// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "hpa/autoscaler_loader.hpp"
#include "hpa/sync.hpp"

namespace tightfit::hpa {

// Everything that a sync reads besides the autoscaler itself, by value.
struct KeptInputs {
  explicit KeptInputs(std::size_t metrics = 0);

  ScaleCounts scale{1, 1};
  SelectorState selector = SelectorState::kUsable;
  std::string selector_detail;
  std::vector<ObservedPods> observed;         // by the metric's index in the spec
  std::vector<MetricAnswer> answers;          // the same
  std::vector<const ObservedPods*> prepared;  // of `observed`
  std::vector<AutoscaledPod> pods;            // only their names, if they are kept
};

// An autoscaler from sync to sync: its spec, its inputs, the controller's memory, and the last
// decision.
struct LiveAutoscaler {
  LiveAutoscaler() = default;
  explicit LiveAutoscaler(LoadedAutoscaler loaded);
  LiveAutoscaler(const LiveAutoscaler&) = delete;
  LiveAutoscaler& operator=(const LiveAutoscaler&) = delete;
  LiveAutoscaler(LiveAutoscaler&&) = default;
  LiveAutoscaler& operator=(LiveAutoscaler&&) = default;

  // One sync, and the result of writing its scale, as the functions in sync.hpp.
  void decide(const ControllerConfig& config, bool texts, Millis now);
  void complete_rescale(const ControllerConfig& config, const std::string& error, bool texts,
                        Millis now);
  SyncInput input(bool texts) const;

  std::string name;  // namespace/name; empty before there is an object
  AutoscalerSpec spec;
  std::int64_t generation = 0;
  UtilizationBasis basis = UtilizationBasis::kRequest;
  KeptInputs inputs;
  ControllerMemory memory;
  AutoscalerStatus status;
  Decision decision;
  bool scaled = false;  // the result of writing that decision's scale is known
};

// What a line of a record has besides the inputs of a sync.
struct RecordedOutcome {
  Millis at = 0;
  // The write of the scale, if there was one.
  struct Written {
    Millis at = 0;
    std::string error;  // empty: successful
  };
  std::optional<Written> written{};
  std::string_view decision{};  // as it is in the text; empty if it is absent
};

struct RecordOptions {
  LoadOptions load;
  bool names = false;  // keep the names of pods, for explanations
};

// Reads a line of a record (docs/autoscaler.md): what the next sync of one autoscaler reads. The
// object, which only has to be there when it has changed, is one that the API server has stored, so
// it is not validated again. Returns what is wrong with the line, or "". If something is, or if
// memory runs out, `autoscaler` does not change.
std::string take_sync(std::string_view line, const RecordOptions& options,
                      LiveAutoscaler& autoscaler, RecordedOutcome* outcome = nullptr);

// The same for a line that is parsed already.
std::string take_sync(std::string_view line, const Value& root, const RecordOptions& options,
                      LiveAutoscaler& autoscaler, RecordedOutcome* outcome);

// Names the format version of a line if this release does not know it; otherwise "".
std::string unknown_record_version(const Value& line);

// A record may hold a large workload: 50,000 pods with three metrics are 1.2 million values.
inline constexpr DocumentLimits kRecordLimits{.text_bytes = std::size_t{64} << 20,
                                              .values = 5'000'000};

// The memory as a line has it.
std::string memory_json(const ControllerMemory& memory);

}  // namespace tightfit::hpa
