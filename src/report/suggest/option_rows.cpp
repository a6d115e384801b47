// SPDX-License-Identifier: Apache-2.0
#include "report/suggest/option_rows.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "report/explain_words.hpp"
#include "report/forecast/recommendation_words.hpp"

namespace tightfit {
namespace {

constexpr double kNodesWithoutTenths = 100;

// Adding 0 turns a negative zero into a plain one.
double tenths_of(double value) { return std::round(std::clamp(value, -1e8, 1e8) * 10) / 10 + 0.0; }

// The action, and what the user changes for it.
std::pair<std::string, std::string> scheduler_change(const SuggestView& view,
                                                     const Candidate& candidate) {
  const std::string policy = policy_name(candidate);
  const std::string_view provider = view.provider().title;
  const std::string setting = fmt::format("{} setting", provider);
  switch (candidate.route) {
    case Route::kEksSetting:
      return {"set the scoring strategy of EKS to " + policy, setting};
    case Route::kAksObject:
      return {"let AKS schedule with " + policy, setting};
    case Route::kPackingProfile:
      return {fmt::format("turn on the profile {} of {}", policy, provider), setting};
    case Route::kSecondScheduler:
      return {"run a second scheduler with " + policy, "new scheduler"};
    case Route::kRelease:
      return {fmt::format("upgrade the release {} to {}", view.options.today.release->name, policy),
              "chart values"};
    default:
      return {"schedule with " + policy, "scheduler"};
  }
}

void describe_changes(const SuggestView& view, const Option& option, OptionRow& row) {
  const OptionChanges& changes = option.changes;
  std::vector<std::string> actions;
  std::vector<std::string> things;
  if (changes.removes_nodes && view.period()) {
    actions.push_back(
        changes.tunes_autoscaler
            ? fmt::format("run cluster-autoscaler with a threshold of {}", kHigherThreshold)
            : "run cluster-autoscaler");
    things.emplace_back("autoscaler");
  } else if (changes.tunes_autoscaler && view.options.has_karpenter()) {
    actions.push_back("let Karpenter consolidate the nodes of " + tuned_pools_text(view));
    things.emplace_back("NodePool");
  } else if (changes.tunes_autoscaler) {
    actions.push_back(fmt::format("raise the autoscaler's threshold to {}", kHigherThreshold));
    things.emplace_back("one flag");
  }
  if (changes.candidate != 0) {
    auto [action, thing] = scheduler_change(view, view.tried(option).candidate);
    actions.push_back(std::move(action));
    things.push_back(std::move(thing));
  }
  if (changes.removes_nodes && !view.period()) {
    actions.emplace_back("remove the nodes that stay empty");
    things.emplace_back("node count");
  }
  row.action = fmt::format("{}", fmt::join(actions, ", and "));
  row.to_change = fmt::format("{}", fmt::join(things, ", "));
}

std::string option_name(const SuggestView& view, const Option& option) {
  const OptionChanges& changes = option.changes;
  const bool has_karpenter = view.options.has_karpenter();
  if (changes.candidate == 0) {
    if (changes.tunes_autoscaler && has_karpenter) return "consolidation";
    if (changes.tunes_autoscaler) return fmt::format("threshold {}", kHigherThreshold);
    if (!changes.removes_nodes) return "change nothing";
    return view.period() ? "cluster-autoscaler" : "remove empty nodes";
  }
  std::string policy = policy_name(view.tried(option).candidate);
  if (!changes.tunes_autoscaler) return policy;
  const bool has_other_policy = std::ranges::any_of(view.suggestion.options, [&](const auto& each) {
    return each.changes.candidate != 0 && each.changes.candidate != changes.candidate;
  });
  if (!has_other_policy) return "both";
  return policy + (has_karpenter ? " + NodePool" : " + threshold");
}

}  // namespace

std::string ShownSaving::percent_text() const { return fmt::format("{}%", std::llround(percent)); }

std::string ShownSaving::range_text() const {
  return std::llround(low) == std::llround(high)
             ? percent_text()
             : fmt::format("{} to {}%", std::llround(low), std::llround(high));
}

std::string ShownSaving::with_range() const {
  return std::llround(low) == std::llround(high)
             ? percent_text()
             : fmt::format("{} ({})", percent_text(), range_text());
}

std::string ShownSaving::monthly_text() const {
  if (money.empty()) return "";
  return fmt::format("{}{}{} a month", money, currency.empty() ? "" : " ", currency);
}

std::string ShownSaving::with_money() const {
  return money.empty() ? percent_text() : fmt::format("{} ({})", percent_text(), monthly_text());
}

ShownSaving shown_saving(const SuggestView& view, const Estimate& share, double monthly) {
  return {tenths_of(share.mean * 100), tenths_of(share.low * 100), tenths_of(share.high * 100),
          view.prices().empty() ? "" : rough_money(share.mean * monthly), view.prices().currency};
}

std::string OptionRow::nodes_text() const {
  return fmt::format("{:.{}f}", nodes, nodes < kNodesWithoutTenths ? 1 : 0);
}

std::vector<OptionRow> option_rows(const SuggestView& view) {
  std::vector<OptionRow> rows;
  rows.reserve(view.suggestion.options.size());
  for (const Option& option : view.suggestion.options) {
    OptionRow& row = rows.emplace_back();
    row.name = option_name(view, option);
    describe_changes(view, option, row);
    row.saving = shown_saving(view, option.verdict.saving.share, view.suggestion.baseline_monthly);
    row.nodes =
        option.nodes < kNodesWithoutTenths ? tenths_of(option.nodes) : std::round(option.nodes);
    if (view.period()) row.evictions = std::llround(option.evictions);
  }
  return rows;
}

std::string policy_name(const Candidate& candidate) {
  return candidate.policy == "default" ? candidate.name() : candidate.policy;
}

std::string node_autoscaler_name(const SuggestView& view) {
  return std::string(autoscaler_name(view.options.autoscaling.main()));
}

std::string tuned_pools_text(const SuggestView& view) {
  std::vector<std::string> names;
  for (const NodePool* pool : pools_to_tune(view.input.scene.snapshot())) {
    names.push_back(pool->name);
  }
  return (names.size() == 1 ? "NodePool " : "the NodePools ") + listed_names(names);
}

}  // namespace tightfit
