// SPDX-License-Identifier: Apache-2.0
#include "report/input_notice.hpp"

#include <fmt/format.h>

#include "kube/source/input_gaps.hpp"

namespace tightfit {
namespace {

bool is_unsupported_release(const InputRecord& record) {
  return !record.version.empty() && !parse_release(record.version);
}

Json input_member(const InputRecord& record, const std::string& notice) {
  Json input = {{"complete", record.gaps.empty()}, {"warning", notice}, {"missing", Json::array()}};
  for (const InputGap& gap : record.gaps) {
    input["missing"].push_back({{"reason", gap_traits(gap.reason).name}, {"message", gap.message}});
  }
  if (is_unsupported_release(record)) input["unsupportedRelease"] = record.version;
  return input;
}

}  // namespace

std::string gaps_text(const InputRecord& record) {
  if (record.gaps.empty()) return "";
  const bool certain = has_gap(record, GapLevel::kProvable) || has_gap(record, GapLevel::kDropped);
  std::string text = certain ? "the input is incomplete: " : "the input is probably incomplete: ";
  for (const InputGap& gap : record.gaps) {
    if (&gap != &record.gaps.front()) text += "; ";
    text += gap.remedy.empty() ? gap.message : fmt::format("{} ({})", gap.message, gap.remedy);
  }
  return text;
}

std::string input_notice(const InputRecord& record, Semantics semantics) {
  std::string text = gaps_text(record);
  if (!is_unsupported_release(record)) return text;
  const std::string_view rules = semantics_name(semantics);
  return fmt::format(
      "{}{}the cluster runs Kubernetes {} (by its {}); this answer follows {}, the nearest "
      "supported release",
      text, text.empty() ? "" : "; ", record.version, record.version_source,
      rules.substr(rules.find('-') + 1));
}

void add_input_notice(const InputRecord& record, const std::string& notice, Answer& answer) {
  answer.notice = notice;
  answer.input = input_member(record, notice);
}

}  // namespace tightfit
