// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/names.hpp"
#include "config/enabled_plugins.hpp"
#include "document/document.hpp"
#include "rules/verdict.hpp"

namespace tightfit {

// NodeResourcesFit's or TightFit's arguments, in a profile or alone.
struct FitArgs {
  const Value& args;
  const Value* strategy;          // null if it is absent or invalid
  const FieldPath& path;          // to args
  const DecodedProfile* profile;  // null for arguments alone
  std::size_t profile_index;
  std::string_view plugin;
};

// Visits all arguments that can be read, in order, also those of a disabled plugin.
void for_each_fit_args(const RuleInput& input, const std::function<void(const FitArgs&)>& visit);

// The same with the strategies of TightFitArgs' rules: for these, `strategy` and `path` are of the
// rule.
void for_each_strategy(const RuleInput& input, const std::function<void(const FitArgs&)>& visit);

// Whether the plugin of the arguments scores.
bool scores(const FitArgs& fit);

// Whether these are NodeResourcesFit's arguments for the placements of pod groups, in a profile
// whose nodes TightFit scores. Placements are always scored by MostAllocated.
bool scores_only_placements(const FitArgs& fit, const Findings& findings);

// The name that pods give as their schedulerName to be placed by it.
std::string_view scheduler_of(const FitArgs& fit);

// Whether only extended resources and huge pages are scored, so that a pod without them scores 0 on
// every node.
bool scores_extended_only(const FitArgs& fit, const Findings& findings);

// Whether the strategy prefers a node that is in use to an empty one.
bool packs(const FitArgs& fit, const Findings& findings);
// The same, and also true for BestFit.
bool fills_nodes(const FitArgs& fit, const Findings& findings);

// How PodTopologySpread spreads the pods that have no constraints of their own. Spreading over
// zones or regions leaves the choice of the node to packing.
enum class DefaultSpreading : std::uint8_t { kNone, kOverZones, kOverNodes };
DefaultSpreading default_spreading(const DecodedProfile& profile, const Findings& findings);

struct ShapePoint {
  std::int64_t utilization = 0;
  std::int64_t score = 0;
  const Value* value = nullptr;  // the point in the text
};

// The points of a RequestedToCapacityRatio shape. Empty for other strategies and for a shape that
// kube-scheduler refuses.
std::vector<ShapePoint> read_shape_points(const FitArgs& fit, const Findings& findings);

// Removes the problems that comments in the text silence and returns how many. Reports what is
// wrong with the comments to `input`.
std::size_t apply_ignores(const RuleInput& input, std::vector<Finding>& problems);

// An entry of `enabled` or `disabled` somewhere in a profile.
struct PluginEntry {
  const DecodedProfile& profile;
  std::optional<ExtensionPoint> point;  // empty: multiPoint
  bool enabled = true;
  std::string_view name;
  const Value& value;
  const Value& name_value;
  const FieldPath& path;  // ends with the entry's index
  const std::vector<const Value*>& list;
};

using PluginEntryVisitor = std::function<void(const PluginEntry&)>;

// All entries with a name of all profiles, in the order of the extension points.
void for_each_plugin_entry(const RuleInput& input, const PluginEntryVisitor& visit);

// "score", "multiPoint".
std::string_view point_name(std::optional<ExtensionPoint> point);

// Whether `written` is `meant` with a typing error of one or two letters, so that it is safe to
// correct. In short names one letter can make another valid name, such as tpu and cpu.
inline bool is_misspelling(std::string_view written, std::string_view meant) {
  constexpr std::size_t kFewChanges = 2;
  constexpr std::size_t kLettersPerChange = 4;
  return name_distance(written, meant) <= std::min(kFewChanges, meant.size() / kLettersPerChange);
}

// How to fix something that kube-scheduler refuses.
struct Hint {
  std::string text;       // continues the message; may be empty
  std::vector<Edit> fix;  // may be empty
};

class Hints {
 public:
  explicit Hints(const RuleInput& input);

  Hint find(const Finding& finding, std::size_t offset) const;

 private:
  const RuleInput& input_;
  // By the offset of the finding.
  std::map<std::size_t, Hint> types_;
  std::map<std::size_t, Hint> fields_;
};

// Adds hints for values of a wrong type and for fields that do not exist, by their offsets.
void collect_type_hints(const RuleInput& input, std::map<std::size_t, Hint>& types,
                        std::map<std::size_t, Hint>& fields);

Hint api_version_hint(const RuleInput& input, const Finding& finding, std::size_t offset);
Hint kind_hint(const RuleInput& input, const Finding& finding, std::size_t offset);
// The hint for a value of the right type.
Hint value_hint(const RuleInput& input, const FindingDetail& detail, std::size_t offset);

inline constexpr std::string_view kFit = "NodeResourcesFit";
inline constexpr std::string_view kLeast = "LeastAllocated";  // its strategy unless one is named
inline constexpr std::string_view kRatio = "RequestedToCapacityRatio";
inline constexpr std::string_view kInter = "InterPodAffinity";
inline constexpr std::string_view kSpread = "PodTopologySpread";
inline constexpr std::string_view kBalanced = "NodeResourcesBalancedAllocation";
inline constexpr std::string_view kTightFit = "TightFit";

// Whether the target scheduler has the plugin.
bool has_plugin(const LintOptions& options, std::string_view name);

// The plugin of the target scheduler whose name is most like `name`, or "".
std::string nearest_plugin(const LintOptions& options, std::string_view name);

// A plugin that kube-scheduler once had, or a predicate or priority of a Policy (read up
// to Kubernetes 1.22).
struct RetiredPlugin {
  std::string_view name;
  std::string_view successor;  // the plugin that does its work today; "" if there is none
  std::string_view strategy;   // of NodeResourcesFit, if that is the successor
  std::string_view advice;     // what to write instead
};

// The advice, or "use SUCCESSOR".
std::string advice_on(const RetiredPlugin& retired);

// Null for other names.
const RetiredPlugin* find_retired_plugin(std::string_view name);
const RetiredPlugin* find_predicate(std::string_view name);
const RetiredPlugin* find_priority(std::string_view name);

}  // namespace tightfit
