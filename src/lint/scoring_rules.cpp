// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "config/fit_args.hpp"
#include "core/policy.hpp"
#include "document/findings.hpp"
#include "lint/lint.hpp"
#include "rules/edits.hpp"
#include "rules/rules.hpp"

namespace tightfit {

// Weights of plugins and of resources.

namespace {

constexpr std::string_view kWeight = "weight";

bool is_weighted(std::optional<ExtensionPoint> point) {
  return !point || *point == ExtensionPoint::kScore || *point == ExtensionPoint::kPlacementScore;
}

// Whether the plugin may score. An unknown plugin may. A weight for a plugin that scores only in
// later releases is no mistake, because one file can serve several releases.
bool may_score(std::string_view plugin, Semantics semantics) {
  return !is_known_plugin(plugin, semantics) ||
         implements(plugin, ExtensionPoint::kScore, semantics) ||
         implements(plugin, ExtensionPoint::kScore, kDefaultSemantics) ||
         implements(plugin, ExtensionPoint::kPlacementScore, semantics);
}

// The plugins that score in a profile, by name.
using Weights = std::map<std::string_view, std::int64_t>;

// An unknown plugin may score through multiPoint.
std::string effective_weight(const PluginEntry& entry, const Weights& weights) {
  const auto found = weights.find(entry.name);
  if (found != weights.end()) return "; it scores with weight " + std::to_string(found->second);
  const bool known = is_known_plugin(entry.name, entry.profile.plugins.semantics);
  return known ? "; it does not score in this profile" : "";
}

// Whether `score` enables or disables the plugin, which overrides multiPoint.
bool score_decides(const PluginEntry& entry) {
  const PluginSet& score =
      entry.profile.plugins.at[static_cast<std::size_t>(ExtensionPoint::kScore)];
  return score.disables(entry.name) ||
         std::any_of(score.enabled.begin(), score.enabled.end(),
                     [&](const EnabledPlugin& plugin) { return plugin.name == entry.name; });
}

// Why a weight that is not 0 has no effect; empty if it has one.
std::string reason(const PluginEntry& entry, const Weights& weights, Semantics semantics) {
  const std::string name = quoted(entry.name);
  if (!entry.enabled) return "a weight under disabled has no effect";
  if (!is_weighted(entry.point)) {
    return "a weight counts only under score and multiPoint, not under " +
           std::string(point_name(entry.point)) + effective_weight(entry, weights);
  }
  if (!may_score(entry.name, semantics))
    return name + " does not score, so its weight has no effect";
  if (!entry.point && score_decides(entry)) {
    return "score overrides multiPoint for " + name + effective_weight(entry, weights);
  }
  return "";
}

bool has_no_default_weight(std::string_view name, Semantics semantics) {
  const auto plugins = default_plugins(semantics);
  return std::any_of(plugins.begin(), plugins.end(), [name](const DefaultPlugin& plugin) {
    return plugin.name == name && plugin.weight == 0;
  });
}

void check_plugin(const RuleInput& input, const PluginEntry& entry, const Weights& weights) {
  if (input.problems.full(rules::kWeightWithoutEffect)) return;
  const auto weight = int_field(&entry.value, kWeight, -1, input.findings());
  const Value* value = field(&entry.value, kWeight, input.findings());
  if (value == nullptr || !weight || entry.name.empty()) return;
  const Semantics semantics = input.options.target.semantics;
  const auto effective = weights.find(entry.name);
  // The written weight is the effective one.
  if (entry.enabled && effective != weights.end() && effective->second == *weight) return;
  const FieldPath path = entry.path.child(kWeight);
  const std::string why = reason(entry, weights, semantics);
  // kube-scheduler prints its defaults with a weight of 0 for plugins without one.
  if (*weight == 0) {
    if (!why.empty() || (!entry.point && has_no_default_weight(entry.name, semantics))) return;
    input.problems.add(
        rules::kWeightZero, *value, path,
        "0 is read as 1; to switch off " + quoted(entry.name) + " name it under disabled");
  } else if (!why.empty()) {
    // If the plugin scores, only the author knows which weight is right.
    const bool moot = effective == weights.end() && is_known_plugin(entry.name, semantics);
    input.problems.add(rules::kWeightWithoutEffect, *value, path, why,
                       moot ? remove_entry(input.text, entry.value, kWeight) : std::vector<Edit>());
  }
}

void check_resources(const RuleInput& input, const FitArgs& fit) {
  const FieldPath strategy_path = fit.path.child("scoringStrategy");
  const FieldPath list = strategy_path.child("resources");
  const auto& items = list_field(fit.strategy, "resources", input.findings());
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Value* weight = field(items[i], kWeight, input.findings());
    if (weight == nullptr || weight->integer != 0) continue;
    const FieldPath entry = list.index(i);
    input.problems.add(rules::kWeightZero, *weight, entry.child(kWeight),
                       "0 is read as 1; to leave out a resource do not list it");
  }
}

}  // namespace

void lint_weights(const RuleInput& input) {
  const DecodedProfile* profile = nullptr;
  Weights weights;
  for_each_plugin_entry(input, [&](const PluginEntry& entry) {
    if (profile != &entry.profile) weights = score_weights(entry.profile.plugins);
    profile = &entry.profile;
    check_plugin(input, entry, weights);
  });
  for_each_strategy(input, [&](const FitArgs& fit) { check_resources(input, fit); });
}

// Shapes that probably do something else than their author expects.

namespace {

ShapeTable evaluate(const std::vector<ShapePoint>& points) {
  std::vector<UtilizationShapePoint> shape;
  for (const ShapePoint& point : points) {
    shape.push_back(
        {static_cast<std::int32_t>(point.utilization), static_cast<std::int32_t>(point.score)});
  }
  return evaluate_shape(shape);
}

std::string percent(std::int64_t utilization) { return std::to_string(utilization) + " %"; }

class ShapeChecker {
 public:
  ShapeChecker(const RuleInput& input, const FitArgs& fit, const std::vector<ShapePoint>& points)
      : input_(input),
        fit_(fit),
        points_(points),
        strategy_(fit.path.child("scoringStrategy")),
        ratio_(strategy_.child("requestedToCapacityRatio")),
        list_(ratio_.child("shape")) {}

  void check() {
    const bool flat = std::all_of(points_.begin(), points_.end(), [this](const ShapePoint& point) {
      return point.score == points_.front().score;
    });
    if (flat) {
      report(rules::kShapeFlat, 0, "score", "every utilization scores the same, so all nodes do");
      return;
    }
    check_range();
    check_zeros();
    check_falls();
    for (std::size_t i = 1; i < points_.size(); ++i) check_plateau(i);
    check_redundant();
  }

 private:
  void report(const Rule& rule, std::size_t index, std::string_view field, std::string message) {
    const Value& point = *points_[index].value;
    const FieldPath at = list_.index(index);
    input_.problems.add(rule, field_offset(point, field), at.child(field).str(),
                        std::move(message));
  }

  void check_range() {
    const ShapePoint& first = points_.front();
    const ShapePoint& last = points_.back();
    if (first.utilization > 0) {
      report(rules::kShapePartialRange, 0, "utilization",
             "every utilization below " + percent(first.utilization) + " scores " +
                 std::to_string(first.score));
    }
    if (last.utilization < kMaxUtilization) {
      report(rules::kShapePartialRange, points_.size() - 1, "utilization",
             "every utilization above " + percent(last.utilization) + " scores " +
                 std::to_string(last.score));
    }
  }

  // A resource with a score of 0 is left out of the average, which matters if there are several.
  void check_zeros() {
    if (!several_resources()) return;
    std::size_t i = 0;
    while (points_[i].score == 0) ++i;
    if (i > 0) {
      report(rules::kShapeStartsAtZero, i - 1, "score",
             "a resource at " + percent(points_[i - 1].utilization) +
                 " is left out of the average, so that using more of it can lower a node's score; "
                 "start at 1 to avoid that");
    }
    for (; i < points_.size(); ++i) {
      if (points_[i].score != 0) continue;
      report(rules::kShapeReachesZero, i, "score",
             "a resource at " + percent(points_[i].utilization) +
                 " is left out of the average, so that a fuller node can win; end at 1 or more");
      return;
    }
  }

  void check_falls() {
    for (std::size_t i = 1; i < points_.size(); ++i) {
      if (points_[i].score >= points_[i - 1].score) continue;
      report(rules::kShapeFalls, i, "score",
             "the score falls from " + std::to_string(points_[i - 1].score) + " at " +
                 percent(points_[i - 1].utilization) + " to " + std::to_string(points_[i].score) +
                 " at " + percent(points_[i].utilization));
      return;
    }
  }

  void check_plateau(std::size_t i) {
    const ShapePoint& before = points_[i - 1];
    const ShapePoint& here = points_[i];
    if (before.score != here.score) return;
    report(rules::kShapePlateau, i, "score",
           "every utilization from " + percent(before.utilization) + " to " +
               percent(here.utilization) + " scores " + std::to_string(here.score));
  }

  void check_redundant() {
    const ShapeTable all = evaluate(points_);
    for (std::size_t i = 1; i + 1 < points_.size(); ++i) {
      std::vector<ShapePoint> others = points_;
      others.erase(others.begin() + static_cast<std::ptrdiff_t>(i));
      if (evaluate(others) != all) continue;
      report(rules::kShapeRedundantPoint, i, "utilization",
             "the score at " + percent(points_[i].utilization) + " is the same without this point");
    }
  }

  bool several_resources() const {
    // Without a list these are cpu and memory.
    return list_field(fit_.strategy, "resources", input_.findings()).size() != 1;
  }

  const RuleInput& input_;
  const FitArgs& fit_;
  const std::vector<ShapePoint>& points_;
  FieldPath strategy_;
  FieldPath ratio_;
  FieldPath list_;
};

}  // namespace

void lint_shapes(const RuleInput& input) {
  for_each_strategy(input, [&](const FitArgs& fit) {
    const auto points = read_shape_points(fit, input.findings());
    if (!points.empty()) ShapeChecker(input, fit, points).check();
  });
}

// Packing strategies that other plugins outvote.

namespace {

// A plugin that scores nodes for every pod by something else than packing, and the largest
// difference between the scores of two nodes. Plugins that score what a pod or node asks for, such
// as affinity, are left out: they should win.
struct Opponent {
  std::string_view plugin;
  std::int64_t range;  // of its scores, before its weight
};

// NodeResourcesBalancedAllocation gives 50 to 100 to every pod that requests something.
constexpr Opponent kOpponents[] = {
    {kSpread, kMaxNodeScore}, {kBalanced, kMaxNodeScore / 2}, {"ImageLocality", kMaxNodeScore}};

// The largest difference between the strategy's scores of two nodes.
std::int64_t range_of(const FitArgs& fit, const Findings& findings) {
  constexpr std::int64_t kOfShapeScore = kMaxNodeScore / 10;
  const std::vector<ShapePoint> points = read_shape_points(fit, findings);
  if (points.empty()) return kMaxNodeScore;
  const auto [least, most] = std::minmax_element(
      points.begin(), points.end(),
      [](const ShapePoint& a, const ShapePoint& b) { return a.score < b.score; });
  return (most->score - least->score) * kOfShapeScore;
}

void check_packing(const RuleInput& input, const FitArgs& fit, const Rule& rule) {
  const auto weights = score_weights(fit.profile->plugins);
  const std::int64_t own = weights.find(fit.plugin)->second;
  const std::int64_t range = range_of(fit, input.findings());
  std::int64_t against = 0;
  std::string names;
  bool spreads = false;
  std::string others;
  const auto add = [&](const Opponent& opponent, std::int64_t weight) {
    against += weight * opponent.range;
    names += (names.empty() ? "" : ", ") + std::string(opponent.plugin) + " with " +
             std::to_string(weight);
    if (opponent.plugin == kSpread) {
      spreads = true;
    } else {
      others += (others.empty() ? "" : ", ") + std::string(opponent.plugin);
    }
  };
  for (const Opponent& opponent : kOpponents) {
    const auto found = weights.find(opponent.plugin);
    if (found == weights.end()) continue;
    if (opponent.plugin == kSpread &&
        default_spreading(*fit.profile, input.findings()) != DefaultSpreading::kOverNodes) {
      continue;
    }
    add(opponent, found->second);
  }
  // It is not known how a plugin that was built into the scheduler scores.
  for (const auto& [plugin, weight] : weights) {
    if (!is_known_plugin(plugin, input.options.target.semantics)) {
      add({plugin, kMaxNodeScore}, weight);
    }
  }
  if (own * range > against || range == 0) return;
  // No weight is advised: a small pod adds so few points that it would take a weight which also
  // outvotes the pods' own preferences.
  std::string advice = others.empty() ? "" : "disable " + others + " under score";
  if (spreads) {
    advice += others.empty() ? "" : ", and ";
    advice +=
        "give PodTopologySpread defaultingType: List without a default constraint for nodes; to "
        "keep replicas apart, ";
    advice += is_tightfit_args(fit.args) ? "set protectReplicas"
                                         : "list a constraint for zones, but with a single zone "
                                           "all replicas can then share a node";
  }
  const FieldPath strategy = fit.path.child("scoringStrategy");
  input.problems.add(rule, *fit.strategy->find("type"), strategy.child("type"),
                     std::string(fit.plugin) + " packs with weight " + std::to_string(own) +
                         ", against " + names + ": pods may still spread; " + advice);
}

}  // namespace

void lint_packing(const RuleInput& input) {
  std::set<const Value*> checked;  // one finding for arguments with several strategies
  const auto check = [&](const FitArgs& fit, const Rule& rule) {
    if (fit.profile != nullptr && scores(fit) && checked.insert(&fit.args).second) {
      check_packing(input, fit, rule);
    }
  };
  for_each_fit_args(input, [&](const FitArgs& fit) {
    if (packs(fit, input.findings()) && !scores_extended_only(fit, input.findings())) {
      check(fit, rules::kPackingOutvoted);
    }
  });
  for_each_strategy(input, [&](const FitArgs& fit) {
    if (fills_nodes(fit, input.findings())) check(fit, rules::kPackingOutvotedNote);
  });
}

// Packing strategies that see only some of the nodes.

namespace {

constexpr std::string_view kPercentage = "percentageOfNodesToScore";
constexpr std::int64_t kAll = 100;

// How many feasible nodes kube-scheduler looks for among `nodes`.
// Source: numFeasibleNodesToFind of pkg/scheduler/schedule_one.go; the same in 1.34 to 1.38.
std::int64_t sample_size(std::int64_t nodes, std::int64_t percentage) {
  constexpr std::int64_t kAlwaysScored = 100;
  constexpr std::int64_t kMinPercentage = 5;
  if (nodes < kAlwaysScored || percentage >= kAll) return nodes;
  if (percentage == 0) percentage = std::max(kMinPercentage, 50 - nodes / 125);
  return std::max(kAlwaysScored, nodes * percentage / 100);
}

struct Setting {
  const Value* value = nullptr;  // null: not set
  std::int64_t percentage = 0;
  std::string field;
};

Setting find_setting(const RuleInput& input, const FitArgs& fit) {
  const FieldPath top;
  const FieldPath profiles = top.child("profiles");
  const FieldPath profile = profiles.index(fit.profile_index);
  if (const Value* value = field(fit.profile->value, kPercentage, input.findings())) {
    return {value, value->integer, profile.child(kPercentage).str()};
  }
  if (const Value* value = field(input.root(), kPercentage, input.findings())) {
    return {value, value->integer, top.child(kPercentage).str()};
  }
  return {nullptr, 0, fit.path.child("scoringStrategy").str() + ".type"};
}

constexpr const char* kAdvice = " for each pod; set percentageOfNodesToScore to 100 to pack";

void check_sampling(const RuleInput& input, const FitArgs& fit) {
  const Setting setting = find_setting(input, fit);
  if (setting.percentage < 0 || setting.percentage >= kAll) return;
  if (cycle_mode(*fit.profile) == "native" && has_plugin(input.options, kCyclePlugin)) return;
  const Value& place = setting.value == nullptr ? *fit.strategy->find("type") : *setting.value;
  if (input.options.cluster) {
    const auto nodes = static_cast<std::int64_t>(input.options.cluster->nodes);
    const std::int64_t size = sample_size(nodes, setting.percentage);
    if (size >= nodes) return;
    input.problems.add(rules::kSamplingDefeatsPacking, place.offset, setting.field,
                       "at most " + std::to_string(size) + " of " + std::to_string(nodes) +
                           " nodes are scored" + kAdvice);
  } else if (setting.percentage > 0) {
    input.problems.add(rules::kSamplingDefeatsPacking, place.offset, setting.field,
                       "with more than 100 nodes, only " + std::to_string(setting.percentage) +
                           " % (at least 100) are scored" + kAdvice);
  } else {
    input.problems.add(rules::kPackingSamples, place.offset, setting.field,
                       std::string("with more than 100 nodes, only some are scored") + kAdvice);
  }
}

}  // namespace

void lint_sampling(const RuleInput& input) {
  for_each_fit_args(input, [&](const FitArgs& fit) {
    if (fit.profile != nullptr && scores(fit) && packs(fit, input.findings())) {
      check_sampling(input, fit);
    }
  });
}

}  // namespace tightfit
