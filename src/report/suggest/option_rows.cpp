// SPDX-License-Identifier: Apache-2.0
#include "report/suggest/option_rows.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "report/explain_words.hpp"
#include "report/saving_words.hpp"

namespace tightfit {
namespace {

constexpr double kNodesWithoutTenths = 100;

// Adding 0 turns a negative zero into a plain one.
double tenths_of(double value) { return std::round(std::clamp(value, -1e8, 1e8) * 10) / 10 + 0.0; }

void describe_changes(const OptionChanges& changes, OptionRow& row) {
  bool has_started = false;
  for (const PlannedChange* each : changes.list) {
    const ChangeTraits& traits = each->traits;
    if (has_started && !traits.at_start.empty()) {
      row.action += traits.at_start;
      continue;
    }
    has_started = traits.role == ChangeRole::kRemoval;
    row.action += (row.action.empty() ? "" : ", and ") + traits.action;
    row.to_change += (row.to_change.empty() ? "" : ", ") + traits.object;
  }
}

std::string option_name(const OptionChanges& changes) {
  if (changes.list.empty()) return "change nothing";
  std::vector<const PlannedChange*> named = changes.without(ChangeRole::kRemoval).list;
  if (named.size() <= 1) return (named.empty() ? changes.list : named).front()->traits.name;
  std::ranges::stable_sort(named, {}, [](const auto* each) { return each->traits.role; });
  const auto name = [](const PlannedChange* each) {
    return each->traits.short_name.empty() ? each->traits.name : each->traits.short_name;
  };
  return joined(mapped(named, name), " + ");
}

// Returns whether `changes` are two, and no option has a third.
bool is_only_pair(const Suggestion& suggestion, const OptionChanges& changes) {
  const auto is_part = [&](const Option& each) { return changes.includes(each.changes); };
  return changes.without(ChangeRole::kRemoval).list.size() == 2 &&
         std::ranges::all_of(suggestion.options, is_part);
}

}  // namespace

std::string ShownSaving::percent_text() const { return fmt::format("{}%", std::llround(percent)); }

std::string ShownSaving::range_text() const {
  return std::llround(low) == std::llround(high)
             ? percent_text()
             : fmt::format("{} to {}%", std::llround(low), std::llround(high));
}

std::string ShownSaving::with_range() const {
  return percent_text() + (range_text() == percent_text() ? "" : " (" + range_text() + ")");
}

std::string ShownSaving::monthly_text() const {
  return money.empty() ? "" : joined({money, currency, "a month"});
}

std::string ShownSaving::with_money() const {
  return money.empty() ? percent_text() : fmt::format("{} ({})", percent_text(), monthly_text());
}

ShownSaving shown_saving(const SuggestView& view, const Estimate& share, double monthly) {
  return {tenths_of(share.mean * 100), tenths_of(share.low * 100), tenths_of(share.high * 100),
          view.prices.empty() ? "" : rough_money(share.mean * monthly), view.prices.currency};
}

std::string OptionRow::nodes_text() const {
  return fmt::format("{:.{}f}", nodes, nodes < kNodesWithoutTenths ? 1 : 0);
}

std::vector<OptionRow> option_rows(const SuggestView& view) {
  std::vector<OptionRow> rows;
  rows.reserve(view.suggestion.options.size());
  for (const Option& option : view.suggestion.options) {
    OptionRow& row = rows.emplace_back();
    row.name = option_name(option.changes);
    row.json_name = is_only_pair(view.suggestion, option.changes) ? "both" : row.name;
    describe_changes(option.changes, row);
    row.first = shown_saving(view, option.first_saving, view.suggestion.baseline_monthly);
    row.saving = option.is_lasting ? shown_saving(view, option.verdict.saving.share,
                                                  *view.suggestion.lasting_monthly)
                                   : row.first;
    row.nodes =
        option.nodes < kNodesWithoutTenths ? tenths_of(option.nodes) : std::round(option.nodes);
    if (view.suggestion.autoscales()) row.evictions = std::llround(option.evictions);
  }
  return rows;
}

std::string node_autoscaler_name(const SuggestView& view) {
  const auto names = mapped(view.cluster().autoscaling.running, &NodeAutoscaler::name);
  return fmt::to_string(fmt::join(names, " or "));
}

}  // namespace tightfit
