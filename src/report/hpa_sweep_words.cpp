// SPDX-License-Identifier: Apache-2.0
#include "report/hpa_sweep_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/text.hpp"
#include "hpa/input/metrics_servers.hpp"

namespace tightfit {
namespace {

std::string_view target_field(const hpa::MetricSpec& metric) {
  const hpa::MetricTargetType type = hpa::effective_type(metric);
  if (type == hpa::MetricTargetType::kUtilization) return "averageUtilization";
  return type == hpa::MetricTargetType::kAverageValue ? "averageValue" : "value";
}

// Names the fields in which the setting differs from the current one.
std::string changed_fields(const hpa::MetricSpec& metric, const hpa::SweepSetting& setting,
                           const hpa::SweepSetting& current) {
  std::vector<std::string> fields;
  const auto add = [&](auto member, const std::string& start, const auto& text) {
    const auto& value = setting.*member;
    if (value && value != current.*member) fields.push_back(start + text(*value));
  };
  using Setting = hpa::SweepSetting;
  add(&Setting::target, fmt::format("{}: ", target_field(metric)),
      [&](auto target) { return hpa::target_text(target, metric) + " for " + metric.name; });
  add(&Setting::tolerance, "tolerance: ", plain_number);
  add(&Setting::up_window, "scaleUp.stabilizationWindowSeconds: ", plain_number);
  add(&Setting::down_window, "scaleDown.stabilizationWindowSeconds: ", plain_number);
  add(&Setting::up, "scaleUp.policies ", hpa::policies_text);
  add(&Setting::down, "scaleDown.policies ", hpa::policies_text);
  return fields.empty() ? "the current setting" : joined(fields, " and ");
}

std::string unmet_percent(const hpa::SweepRow& row) {
  return decimal_text(100 * row.totals.unmet_share.value_or(0), 2) + " %";
}

std::string replica_hours_text(const hpa::SweepRow& row) {
  return decimal_text(row.totals.replica_hours, 1);
}

std::string why_no_choice(const std::vector<hpa::SweepRow>& rows) {
  if (rows.size() == 1) {
    return "Only the current setting was replayed. Name others to compare it with, as with "
           "--target.";
  }
  if (std::ranges::any_of(rows, [](const hpa::SweepRow& row) {
        return 2 * row.totals.failed_syncs >= row.totals.syncs;
      })) {
    return "No setting can be chosen, because a metric fails in most syncs.";
  }
  return "No setting can be chosen, because the input does not tell how much a pod can serve.";
}

std::string why_chosen(const hpa::SweepRow& chosen, const hpa::SweepRow& current) {
  if (chosen.current) {
    return fmt::format(
        "It needs {} replica hours and leaves {} of the demand unmet, and no setting "
        "that serves as much is clearly cheaper.",
        replica_hours_text(chosen), unmet_percent(chosen));
  }
  const std::string reversals =
      chosen.totals.reversals == current.totals.reversals
          ? ""
          : fmt::format(" The number of reversals goes from {} to {}.", current.totals.reversals,
                        chosen.totals.reversals);
  return fmt::format(
      "It needs {} replica hours (now {}) and leaves {} of the demand unmet (now {}).{}",
      replica_hours_text(chosen), replica_hours_text(current), unmet_percent(chosen),
      unmet_percent(current), reversals);
}

}  // namespace

Statement sweep_advice(const hpa::MetricSpec& metric, const std::vector<hpa::SweepRow>& rows,
                       const std::optional<hpa::SweepChoice>& choice) {
  if (!choice) return {why_no_choice(rows)};
  const hpa::SweepRow& chosen = rows[choice->chosen];
  const hpa::SweepRow& current = rows[choice->current];
  const auto name = [&](const hpa::SweepRow& row) {
    return changed_fields(metric, row.setting, current.setting);
  };
  std::string text;
  Statement told{fmt::format("{} {}.", chosen.current ? "Keep" : "Take", name(chosen)), false,
                 why_chosen(chosen, current)};
  if (choice->safer) {
    const hpa::SweepRow& row = rows[*choice->safer];
    told.fixes = {{fmt::format("It is safer with {}: {} is unmet, but that takes {} replica hours.",
                               name(row), unmet_percent(row), replica_hours_text(row))}};
    told.add(told.fixes.front().text);
  }
  if (choice->cheaper) {
    text += fmt::format(" Each clearly cheaper setting leaves at least {} unmet.",
                        unmet_percent(rows[*choice->cheaper]));
  }
  if (chosen.setting.target > current.setting.target &&
      std::ranges::none_of(rows, [&](const hpa::SweepRow& row) {
        return row.setting.target > chosen.setting.target;
      })) {
    text += " No higher target was tried.";
  }
  if (hpa::effective_type(metric) == hpa::MetricTargetType::kUtilization &&
      chosen.setting.target.value_or(0) > 100) {
    text += fmt::format(
        " Above 100 %, the pods need {} that their nodes have not reserved for them.", metric.name);
  }
  if (hpa::metrics_api(metric) != hpa::MetricsApi::kResource) {
    text += fmt::format(" This assumes that pods serve no more of {} than the current target.",
                        metric.name);
  }
  told.rest += text;
  told.why = why_chosen(chosen, current) + text;
  return told;
}

}  // namespace tightfit
