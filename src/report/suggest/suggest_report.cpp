// SPDX-License-Identifier: Apache-2.0
#include "report/suggest/suggest_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "report/forecast/recommendation_words.hpp"
#include "report/render/page.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kIdleRows = 10;

std::string line_money(const SuggestView& view, double share, const std::string& currency = "") {
  return rough_money(share * static_cast<double>(view.suggestion.monthly), currency);
}

std::string line_saving(const StepLine& line) {
  if (!line.saving) return "-";
  return (line.is_bound() ? "up to " : "") + percent_text(line.saving->mean);
}

Table steps_table(const SuggestView& view, const SuggestWords& words) {
  const std::string& currency = view.prices().currency;
  Table table({{"STEP"},
               {"ADVICE"},
               {"SAVES", true},
               {"RANGE", true, false, true},
               {currency.empty() ? "A MONTH" : currency + "/MONTH", true, false, true},
               {"NODES", true},
               {"EVICTIONS", true, true, true}});
  table.add(
      {{"today"}, {""}, {""}, {""}, {""}, {std::to_string(view.input.scene.node_count())}, {""}});
  for (const StepLine& line : words.steps) {
    const CellStyle style = line.advice == "skip" ? CellStyle::kFaint : CellStyle::kPlain;
    const bool has_range = line.saving && !line.is_bound();
    table.add(
        {{line.name, style},
         {line.advice, line.advice == "do" ? CellStyle::kGood : style},
         {line_saving(line), style},
         {has_range ? interval_text(*line.saving) : "", style},
         {line.saving && !view.prices().empty() ? line_money(view, line.saving->mean) : "", style},
         {line.nodes ? fmt::format("{:.{}f}", *line.nodes, *line.nodes < 100 ? 1 : 0) : "", style},
         {line.evictions ? fmt::format("{:.0f}", *line.evictions) : "", style}});
  }
  return table;
}

// `most`: rows; 0: all.
void add_idle(const SuggestView& view, const SuggestWords& words, std::size_t most, Answer& out) {
  const bool knows_autoscalers = view.idle.has_autoscalers;
  Table table({{"IDLE REQUESTS OF"}, {"PODS", true}, {"CPU", true}, {"MEMORY", true}, {"HPA"}});
  for (const IdleWorkload& each : view.idle.workloads) {
    const auto change = [](std::string_view resource, const IdleAmount& amount) -> Cell {
      if (amount.idle == 0) return {"-"};
      return {fmt::format("{} -> {}", amount_text(resource, amount.request),
                          amount_text(resource, amount.lowered))};
    };
    table.add({{each.title},
               {std::to_string(each.pods)},
               change(kCpu, each.cpu),
               change(kMemory, each.memory),
               each.scale_out             ? Cell{"scales out", CellStyle::kBad}
               : !each.autoscaler.empty() ? Cell{"yes"}
                                          : Cell{knows_autoscalers ? "no" : "not in input"}});
  }
  table.keep_first(most);
  out.add_section(std::move(table));
  const std::size_t told = most == 0 ? SIZE_MAX : 3;
  for (std::size_t i = 0; i < std::min(told, words.scale_outs.size()); ++i) {
    out.add(Paragraph{words.scale_outs[i], Tone::kRisk});
  }
  if (words.scale_outs.size() > told) {
    out.say(fmt::format("-o wide names {} more such HPAs.", words.scale_outs.size() - told));
  }
}

// Each step begins where those before it that count have ended.
Figure steps_figure(const SuggestView& view, const SuggestWords& words) {
  const auto with_money = [&](const std::string& text, double share) {
    if (view.prices().empty()) return text;
    return fmt::format("{}, {} a month", text, line_money(view, share, view.prices().currency));
  };
  Figure figure;
  figure.bars.push_back({"today", with_money("100%", 1), 0, 1, ChartColor::kBlue});
  double left = 1;
  for (const StepLine& line : words.steps) {
    if (!line.counts() || !line.saving) continue;
    const Estimate& saving = *line.saving;
    const bool saves = saving.mean >= 0;
    const Estimate shown = saves ? saving : Estimate{-saving.mean, -saving.high, -saving.low};
    figure.bars.push_back({line.name, (saves ? "saves " : "adds ") + estimate_text(shown), left,
                           left - saving.mean, saves ? ChartColor::kGreen : ChartColor::kOrange});
    left -= saving.mean;
  }
  if (figure.bars.size() > 1) {
    figure.bars.push_back(
        {"then", with_money(percent_text(left), left), 0, left, ChartColor::kBlue});
  }
  for (const StepLine& line : words.steps) {
    if (line.counts() || !line.saving) continue;
    figure.bars.push_back({line.name,
                           (line.is_bound() ? "to check: " : "not suggested: ") + line_saving(line),
                           left, left - line.saving->mean, ChartColor::kGrey});
  }
  return figure;
}

// Long commands go on in the next line.
std::vector<std::string> shell_lines(const std::vector<std::string>& commands) {
  constexpr std::size_t kWidth = 76;
  std::vector<std::string> lines;
  lines.reserve(commands.size());
  for (const std::string& command : commands) {
    std::string rest = visible_text(command);
    // A quoted word may have spaces.
    const bool may_fold = !rest.starts_with('#') && rest.find('\'') == std::string::npos;
    while (may_fold && rest.size() > kWidth) {
      const std::size_t at = rest.rfind(" -", kWidth - 2);
      if (at == std::string::npos || at < 2) break;
      lines.push_back(fmt::format("{} \\", rest.substr(0, at)));
      rest.replace(0, at, " ");
    }
    lines.push_back(std::move(rest));
  }
  return lines;
}

void add_details(const SuggestWords& words, Answer& out) {
  for (const StepLine& line : words.steps) out.say(line.detail, "- ");
}

Answer suggest_text(const SuggestView& view, const SuggestWords& words, bool is_wide) {
  Answer out{.caveats = suggest_caveats(view)};
  out.say(words.verdict);
  out.add_section(steps_table(view, words));
  out.put("\n");
  add_details(words, out);
  if (!words.risks.empty()) out.put("\nRisks:\n");
  for (const std::string& each : words.risks) out.say(each, "- ");
  add_idle(view, words, is_wide ? 0 : kIdleRows, out);
  out.put("\n");
  if (is_wide) {
    for (const std::string& each : words.assumptions) out.say(each, "- ");
  } else {
    out.say(words.basis);
  }
  // The commands come last.
  Caveats notes = out.caveats;
  std::erase_if(notes, std::mem_fn(&Caveat::decides));
  std::erase_if(out.caveats, std::not_fn(&Caveat::decides));
  for (const std::string& each : caveat_sentences(notes)) out.say(each, "note: ");
  if (words.next.empty()) return out;
  out.put(fmt::format("\nNext:\n  {}\n", fmt::join(shell_lines(words.next), "\n  ")));
  return out;
}

Answer suggest_page(const SuggestView& view, const SuggestWords& words) {
  Answer out{.caveats = suggest_caveats(view), .title = view.cluster_name + ": what can it save?"};
  out.add(Paragraph{fmt::format("{}: {}", view.cluster_name, words.facts), Tone::kAside});
  // The headline is the first sentence.
  const std::size_t end = std::min(words.verdict.find(". "), words.verdict.size() - 1) + 1;
  out.say(words.verdict.substr(0, end));
  out.say(words.verdict.substr(std::min(end + 1, words.verdict.size())));
  out.add(Heading{"Steps"});
  out.add(steps_figure(view, words));
  add_details(words, out);
  if (!words.risks.empty()) out.add(Heading{"Risks"});
  for (const std::string& each : words.risks) out.add(Paragraph{each, Tone::kRisk});
  if (!words.next.empty()) {
    out.add(Heading{"Next step"});
    std::string html;
    for (const std::string& each : shell_lines(words.next)) {
      html += element(each.starts_with('#') ? "span class=soft" : "code", each);
      html += '\n';
    }
    out.add(Markup{"<pre tabindex=0>" + html + "</pre>\n"});
  }
  if (!view.idle.workloads.empty()) out.add(Heading{"Requested but idle"});
  add_idle(view, words, kIdleRows, out);
  out.add(Heading{"Assumptions"});
  for (const std::string& each : words.assumptions) out.say(each, "- ");
  return out;
}

double tenths_of(double value) { return std::round(value * 10) / 10 + 0.0; }

Json estimate_json(const SuggestView& view, const Estimate& share) {
  return {{"percent", tenths_of(share.mean * 100)},
          {"lowPercent", tenths_of(share.low * 100)},
          {"highPercent", tenths_of(share.high * 100)},
          {"monthlyPrice", view.prices().empty() ? Json() : Json(line_money(view, share.mean))}};
}

Json idle_json(const IdleWorkload& workload) {
  Json json = {{"workload", workload.title}, {"pods", workload.pods}};
  for (const auto& [resource, amount] :
       {std::pair(kCpu, workload.cpu), std::pair(kMemory, workload.memory)}) {
    json[std::string(resource)] = {{"request", amount_json(resource, amount.request)},
                                   {"lowered", amount_json(resource, amount.lowered)}};
  }
  json["autoscaler"] = text_or_null(workload.autoscaler);
  json["scalesOut"] = workload.scale_out.has_value();
  return json;
}

Answer suggest_document(const SuggestView& view, const SuggestWords& words) {
  const Suggestion& suggestion = view.suggestion;
  const Candidate& best = suggestion.tried[suggestion.best].candidate;
  const auto number = [](const std::optional<double>& value) {
    return value ? Json(tenths_of(*value)) : Json();
  };
  Json json = make_document("Suggestion");
  json["certain"] = true;
  json["cluster"] = view.cluster_name;
  json["verdict"] = words.verdict;
  json["configuration"] = suggestion.best == 0 ? Json() : Json(best.name());
  json["needsPlugin"] = suggestion.best != 0 && needs_plugin(best);
  json["threshold"] = suggestion.takes(Step::Kind::kThreshold) ? Json(kHigherThreshold) : Json();
  json["nodes"] = view.input.scene.node_count();
  json["runs"] = suggestion.runs;
  json["currency"] = text_or_null(view.prices().currency);
  json["saving"] =
      estimate_json(view, suggestion.steps.front().is_taken ? suggestion.total : Estimate());
  json["steps"] = Json::array();
  for (const StepLine& line : words.steps) {
    json["steps"].push_back({{"kind", line.kind},
                             {"name", line.name},
                             {"advice", line.advice},
                             {"saving", line.saving ? estimate_json(view, *line.saving) : Json()},
                             {"nodes", number(line.nodes)},
                             {"evictions", number(line.evictions)},
                             {"detail", line.detail}});
  }
  json["risks"] = words.risks;
  json["blockingWorkloads"] = Json::array();
  for (const BlockingWorkload& each : view.blocked.workloads) {
    json["blockingWorkloads"].push_back(
        {{"workload", each.name}, {"nodes", each.nodes.size()}, {"rule", each.example.rule}});
  }
  json["idleRequests"] = Json::array();
  for (const IdleWorkload& each : view.idle.workloads) {
    json["idleRequests"].push_back(idle_json(each));
  }
  json["folder"] = text_or_null(view.folder);
  json["files"] = Json::array();
  for (const SuggestedFile& each : view.files) {
    json["files"].push_back({{"name", each.name}, {"text", each.text}});
  }
  json["next"] = words.next;
  json["assumptions"] = words.assumptions;
  return Answer{.caveats = suggest_caveats(view), .document = std::move(json)};
}

}  // namespace

Answer suggest_report(const SuggestView& view, const OutputStyle& style) {
  const SuggestWords words(view);
  if (style.is_document()) return suggest_document(view, words);
  if (style.format == OutputFormat::kHtml) return suggest_page(view, words);
  if (style.is_text()) return suggest_text(view, words, style.format == OutputFormat::kWide);
  Figure figure = steps_figure(view, words);
  figure.heading = words.verdict;
  Answer out = Answer::of(std::move(figure));
  out.caveats = suggest_caveats(view);
  return out;
}

}  // namespace tightfit
