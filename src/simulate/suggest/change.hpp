// SPDX-License-Identifier: Apache-2.0
// The changes that an option of `suggest` consists of. A new setting of a node autoscaler needs a
// file like change_threshold.cpp, and a line in kTunings. All of this is immutable and thread-safe.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "simulate/suggest/files.hpp"
#include "simulate/suggest/step.hpp"

namespace tightfit {

struct Option;
struct Scenario;
struct Suggestion;

// In the order in which the user makes the changes, if that order is safe.
enum class ChangeRole : std::uint8_t {
  kPlacement,  // pods go to other nodes
  kRemoval,    // something begins to remove nodes
  kTuning,     // a node autoscaler removes more nodes
};

struct ChangeTraits {
  ChangeRole role = ChangeRole::kTuning;
  int effort = 0;             // only the order of the sums has a meaning
  std::string name{};         // "threshold 0.7"
  std::string short_name{};   // of a tuning, after another name: "threshold"
  std::string action{};       // an imperative: "raise the autoscaler's threshold to 0.7"
  std::string at_start{};     // the same, after the action that starts the autoscaler
  std::string object{};       // what the user changes: "one flag"
  std::string risk{};         // sentences on a risk that it always has
  std::size_t candidate = 0;  // the place in Suggestion::tried; 0 keeps today's scheduler
  bool needs_image = false;   // ours, which the user has to build
  // For a tuning: its value of --autoscaler-flag, if it has one. Then its member of the JSON with
  // the value, and its kind and name in the JSON's `steps`.
  std::string autoscaler_flag{};
  std::string member{};
  std::variant<double, std::string> value{};
  std::string step_kind{};
  std::string step_name{};
};

// One way to apply an option.
struct StepContext {
  const Suggestion& suggestion;
  const Option& option;
  const SuggestedFiles& files;
  bool uses_chart = false;
};

class PlannedChange {
 public:
  explicit PlannedChange(ChangeTraits own) : traits(std::move(own)) {}
  PlannedChange(const PlannedChange&) = delete;
  PlannedChange& operator=(const PlannedChange&) = delete;
  virtual ~PlannedChange() = default;

  // Makes the forecast one with this change.
  virtual void alter(Scenario& scenario) const = 0;
  // Adds its steps after those of earlier changes, and its undo before theirs.
  virtual void add_steps(const StepContext& context, Procedure& out) const = 0;

  const ChangeTraits traits;
};
using OwnedChange = std::unique_ptr<const PlannedChange>;

// Each of these returns null if the change is not available in the suggestion's cluster.
OwnedChange raise_threshold(const Suggestion& suggestion);
OwnedChange consolidate_pools(const Suggestion& suggestion);
OwnedChange ignore_preferences(const Suggestion& suggestion);
inline constexpr std::array kTunings = {raise_threshold, consolidate_pools, ignore_preferences};

// Starts cluster-autoscaler. With fixed nodes it removes those that stay empty.
OwnedChange remove_nodes(const Suggestion& suggestion);
// Applies that candidate, and restarts its workloads. The candidate 0 only restarts them.
OwnedChange change_scheduler(const Suggestion& suggestion, std::size_t candidate);

// The changes of one option, in the order in which the user makes them.
struct OptionChanges {
  std::vector<const PlannedChange*> list{};

  const PlannedChange* find(ChangeRole role) const;  // null if there is none
  bool has(ChangeRole role) const { return find(role) != nullptr; }
  std::size_t candidate() const;
  int effort() const;
  // Both return a copy. A null change is not added.
  OptionChanges with(const PlannedChange* change) const;
  OptionChanges without(ChangeRole role) const;
  bool includes(const OptionChanges& other) const;
  // Whether the two have the same forecast: they differ at most in a kRemoval.
  bool is_like(const OptionChanges& other) const;
};

}  // namespace tightfit
