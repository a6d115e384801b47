// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "core/semantics.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"

namespace tightfit {

// In the order in which releases added them, see extension_point_count.
enum class ExtensionPoint : std::uint8_t {
  kPreEnqueue,
  kQueueSort,
  kPreFilter,
  kFilter,
  kPostFilter,
  kPreScore,
  kScore,
  kReserve,
  kPermit,
  kPreBind,
  kBind,
  kPostBind,
  kPlacementGenerate,
  kPlacementScore,
  kPodGroupPostFilter,
  kPlacementFeasible,
};
inline constexpr std::size_t kExtensionPointCount = 16;

// How many extension points a release has.
constexpr std::size_t extension_point_count(Semantics semantics) noexcept {
  if (semantics < Semantics::k136) return 12;
  if (semantics < Semantics::k137) return 14;
  return semantics < Semantics::k138 ? 15 : kExtensionPointCount;
}

// The field of `plugins`, such as "preFilter".
std::string_view extension_point_name(ExtensionPoint point);

inline constexpr std::string_view kDeletionCostPlugin = "TightFitDeletionCost";
inline constexpr std::string_view kReplicasPlugin = "TightFitReplicas";

// The in-tree plugins of kube-scheduler, TightFit and these two.
bool is_known_plugin(std::string_view plugin, Semantics semantics);

// Their names.
std::vector<std::string_view> known_plugins(Semantics semantics);

// Whether a known plugin implements the point.
bool implements(std::string_view plugin, ExtensionPoint point, Semantics semantics);

struct DefaultPlugin {
  std::string_view name;
  std::int64_t weight;  // 0: none given
};
// The plugins that multiPoint enables by default, in order, with the default feature gates.
// Source: getDefaultPlugins of pkg/scheduler/apis/config/v1.
std::vector<DefaultPlugin> default_plugins(Semantics semantics);

struct EnabledPlugin {
  std::string_view name;
  std::int64_t weight = 0;       // 0: not given
  const Value* value = nullptr;  // where it was enabled; null for a default
  std::size_t index = 0;         // in the configured list
};

struct PluginSet {
  std::vector<EnabledPlugin> enabled;
  std::vector<std::string_view> disabled;

  bool disables(std::string_view name) const;  // by name or by "*"
};

// The plugins of a profile, merged with kube-scheduler's defaults.
// Source: mergePlugins of pkg/scheduler/apis/config/v1, default feature gates.
struct ProfilePlugins {
  PluginSet multi_point;
  PluginSet at[kExtensionPointCount];
  Semantics semantics = kDefaultSemantics;

  bool enables(std::string_view name) const;  // at any point
  bool enables_at(std::string_view name, ExtensionPoint point) const;
};

// `plugins` is the profile's field, checked against the schema; it may be null. The result refers
// to its texts.
ProfilePlugins merge_plugins(const Value* plugins, Semantics semantics, const Findings& findings);

// The plugins that run at an extension point, in their order: first those that are enabled both at
// the point and in multiPoint, in the order of the point; then the rest of multiPoint; then the
// others enabled at the point. The result refers to `plugins`. Source: expandMultiPointPlugins of
// pkg/scheduler/framework/runtime.
std::vector<EnabledPlugin> plugins_at(const ProfilePlugins& plugins, ExtensionPoint point);

// Whether TightFitDeletionCost is asked to bind pods: DefaultBinder leaves none to later plugins.
bool sets_deletion_cost(const ProfilePlugins& plugins);

// The plugins at the extension point Score and their weights: `score` takes precedence over
// multiPoint, and a weight of 0 becomes 1.
// Source: getValidScoreWeights of pkg/scheduler/framework/runtime.
std::map<std::string_view, std::int64_t> score_weights(const ProfilePlugins& plugins);

}  // namespace tightfit
