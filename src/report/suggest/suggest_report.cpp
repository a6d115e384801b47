// SPDX-License-Identifier: Apache-2.0
// Lays the words of `suggest` out for a terminal, a page and a picture.
#include "report/suggest/suggest_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "report/node_map.hpp"
#include "report/render/amount_text.hpp"
#include "report/suggest/suggest_steps.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kIdleRows = 10;

bool is_recommended(const SuggestView& view, std::size_t option) {
  return view.advice.recommends() && option == view.suggestion.choice.chosen;
}

Table options_table(const SuggestView& view, const SuggestWords& words) {
  const std::string& currency = view.prices.currency;
  const bool has_waits = view.has_options() && view.option(0).job_wait;
  const Suggestion& found = view.suggestion;
  const bool has_lasting = std::ranges::any_of(found.options, &Option::is_lasting);
  const bool has_savings = found.period ? found.autoscales() : !found.needs_history;
  const bool has_pending = !found.autoscales() && view.has_options() && view.option(0).pending > 0;
  const bool has_devices = std::ranges::any_of(found.options, [&](const Option& each) {
    return each.usable_devices != view.option(0).usable_devices;
  });
  const auto number = [](std::string heading, bool wide_only = false) {
    return TableColumn{std::move(heading), true, wide_only, true};
  };
  // A terminal of 80 columns has room for the range, for money or for the waits.
  Table table({{"OPTION"},
               number("SAVES"),
               number("RANGE", has_waits || has_lasting || has_pending || !view.prices.empty()),
               number(currency.empty() ? "A MONTH" : currency + "/MONTH"),
               number("AT FIRST"),
               number("NODES"),
               number("PENDING"),
               number("USABLE GPUS"),
               number("EVICTIONS"),
               number("MEAN WAIT"),
               number("P95 WAIT"),
               {"YOU CHANGE", false, false, true}});
  for (std::size_t option = 0; option < words.rows.size(); ++option) {
    const OptionRow& row = words.rows[option];
    const OptionChanges& changes = view.option(option).changes;
    if (!has_savings && option != 0 && changes.without(ChangeRole::kRemoval).list.empty()) continue;
    const bool is_harmful = view.option(option).verdict.is_harmful();
    const CellStyle style = is_recommended(view, option) ? CellStyle::kGood
                            : is_harmful                 ? CellStyle::kBad
                                                         : CellStyle::kPlain;
    const Option& own = view.option(option);
    const bool saves = option != 0 && has_savings && (own.is_lasting || !has_lasting);
    const std::optional<JobWait>& wait = view.option(option).job_wait;
    table.add({{row.name, style},
               {saves         ? row.saving.percent_text()
                : has_savings ? "-"
                              : "",
                style},
               {saves ? row.saving.range_text() : ""},
               {saves ? row.saving.money : ""},
               {has_lasting && option != 0 ? row.first.percent_text() : ""},
               {has_savings ? row.nodes_text() : ""},
               {has_pending ? mean_text(own.pending) : ""},
               {has_devices ? mean_text(own.usable_devices.value_or(0)) : ""},
               {row.evictions ? std::to_string(*row.evictions) : ""},
               {wait ? fmt::format("{}s", wait->mean) : ""},
               {wait ? fmt::format("{}s", wait->p95) : ""},
               {is_harmful ? "(does harm)" : row.to_change}});
  }
  return table;
}

// Each bar is what the cluster costs with that option.
Figure options_figure(const SuggestView& view, const SuggestWords& words) {
  Figure figure;
  for (std::size_t option = 0; option < words.rows.size(); ++option) {
    const OptionRow& row = words.rows[option];
    // The rounded cost and the rounded saving add up to 100.
    std::string value = fmt::format("costs {}%", 100 - std::llround(row.saving.percent));
    const double baseline =
        view.suggestion.lasting_monthly.value_or(view.suggestion.baseline_monthly);
    const ShownSaving money = option == 0 ? shown_saving(view, {1, 1, 1}, baseline) : row.saving;
    if (!money.money.empty()) value += (option == 0 ? ", " : ", saves ") + money.monthly_text();
    Bar bar{row.name, value, 0, 1 - row.saving.percent / 100};
    if (is_recommended(view, option)) {
      bar.name += " (recommended)";
      bar.color = ChartColor::kGreen;
    } else if (view.option(option).verdict.is_harmful()) {
      bar.name += " (does harm)";
      bar.color = ChartColor::kOrange;
    } else if (option == 0) {
      bar.color = ChartColor::kGrey;
    }
    figure.bars.push_back(std::move(bar));
  }
  return figure;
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
  for (const std::string& each : words.scale_outs) {
    out.risks.push_back("Lowering idle requests can add pods. " + each);
  }
}

std::string follow_text(const SuggestView& view) {
  return view.advice.recommends() ? "Follow" : "Only if the doubt does not apply, follow";
}

// The parts that text and pages share.
Answer shaped_suggestion(const SuggestView& view, const SuggestWords& words) {
  Answer out{.caveats = view.own_caveats,
             .verdict = {words.headline},
             .why = words.qualifiers,
             .remarks = words.refusals,
             .assumptions = words.assumptions,
             .keeps_rows = true};
  const OptionChoice& choice = view.suggestion.choice;
  if (choice.chosen == 0) append(out.why, words.refusals);
  // Placed pods count before any saving, and the table does not show them.
  if (choice.chosen != 0 && view.tried(view.suggestion.chosen()).placement.places_more()) {
    std::erase(out.why, "");
    out.why.insert(out.why.begin() + (out.why.empty() ? 0 : 1), words.row_details[choice.chosen]);
  }
  out.why.push_back(words.baseline);
  if (!view.folder.empty()) {
    out.fixes.push_back(
        {fmt::format("The files are in the folder {}. {} {} there, which also has the undo.",
                     view.folder, follow_text(view), kStepsFile)});
  }
  out.fixes.push_back({by_draining(view)});
  for (const SavingBound& each : words.bounds) out.remarks.push_back(each.detail);
  out.remarks.insert(out.remarks.end(), words.details.begin(), words.details.end());
  if (choice.chosen != 0) out.risks = words.risks[choice.chosen];
  for (const std::string& each :
       choice.alternative != 0 ? words.risks[choice.alternative] : out.risks) {
    if (std::ranges::count(out.risks, each) > 0) continue;
    out.details.push_back(
        fmt::format("A risk of the option \"{}\": {}", words.rows[choice.alternative].name, each));
  }
  for (const ListedWorkload* each : left_out_workloads(view)) {
    out.details.push_back(
        fmt::format("{} is not restarted, because {}.", each->title, each->hazard));
  }
  out.assumptions.insert(out.assumptions.end(), words.idle_notes.begin(), words.idle_notes.end());
  return out;
}

Answer suggest_text(const SuggestView& view, const SuggestWords& words, OutputFormat format) {
  Answer out = shaped_suggestion(view, words);
  if (format == OutputFormat::kTable && view.folder.empty() && !view.advice.routes.empty()) {
    out.fixes.insert(out.fixes.begin(), {follow_text(view) + " the steps that -o wide lists."});
  }
  if (format == OutputFormat::kTable && view.has_options() && !view.advice.recommends() &&
      !view.advice.requests.empty()) {
    out.fixes.insert(out.fixes.begin(),
                     {"Add what the input lacks, and ask again. -o wide has the commands."});
  }
  out.add_section(options_table(view, words));
  if (view.has_options()) out.begin_details();
  add_steps(view, request_section(view), false, out);
  out.begin_details();
  add_idle(view, words, 0, out);
  for (const StepSection& each : route_sections(view)) add_steps(view, each, false, out);
  return out;
}

// Compares the chosen option with the first one, which changes nothing.
std::vector<KeyFigure> key_figures(const SuggestView& view, const SuggestWords& words) {
  std::vector<std::size_t> options = {0};
  if (view.suggestion.choice.chosen != 0) options.push_back(view.suggestion.choice.chosen);
  KeyFigure saving{"saving", {}};
  KeyFigure nodes{view.period() ? "nodes on average" : "nodes", {}};
  KeyFigure evictions{"evictions", {}};
  for (const std::size_t option : options) {
    const OptionRow& row = words.rows[option];
    nodes.values.push_back({row.nodes_text(), row.name});
    if (row.evictions) evictions.values.push_back({std::to_string(*row.evictions), row.name});
    // A saving in large type would read as a recommendation.
    if (option == 0 || !view.advice.recommends()) continue;
    saving.values.push_back({row.saving.percent_text(), row.name});
    if (row.saving.money.empty()) continue;
    saving.values.push_back({row.saving.money, row.saving.currency + " a month"});
  }
  std::vector<KeyFigure> figures = {saving, nodes, evictions};
  std::erase_if(figures, [](const KeyFigure& each) { return each.values.empty(); });
  return figures;
}

Answer suggest_page(const SuggestView& view, const SuggestWords& words) {
  Answer out = shaped_suggestion(view, words);
  PageParts& page = out.page;
  page = {view.cluster_name + ": what can it save?",
          fmt::format("{}: {}", view.cluster_name, words.facts)};
  if (view.has_options()) {
    page.key_figures = key_figures(view, words);
    NodeMap map;
    map.remark = "The map shows the end of the first run.";
    map.add("Now", view.suggestion.fill);
    for (const std::size_t each : std::set<std::size_t>{0, view.suggestion.choice.chosen}) {
      if (!view.option(each).end.empty()) map.add(words.rows[each].name, view.option(each).end);
    }
    add_node_map(map, out);
    page.picture.insert(page.picture.end(), {Heading{"Options"}, options_figure(view, words),
                                             options_table(view, words)});
  }
  add_steps(view, request_section(view), true, out);
  for (const StepSection& each : route_sections(view)) add_steps(view, each, true, out);
  if (!view.idle.workloads.empty()) out.add(Heading{"Requested but idle"});
  add_idle(view, words, kIdleRows, out);
  return out;
}

Answer suggest_picture(const SuggestView& view, const SuggestWords& words) {
  Figure figure = options_figure(view, words);
  figure.heading = view.advice.recommends() ? "Change nothing" : "No option is recommended";
  if (const std::size_t chosen = view.suggestion.choice.chosen;
      chosen != 0 && view.advice.recommends()) {
    const OptionRow& row = words.rows[chosen];
    figure.heading = view.option(chosen).verdict.reason == Recommendation::Reason::kSaves
                         ? fmt::format("{} saves {}", row.name, row.saving.percent_text())
                         : "Choose " + row.name;
  }
  figure.captions = {words.verdict()};
  std::erase(figure.captions.front(), '`');
  Answer out = Answer::of(std::move(figure));
  out.caveats = view.own_caveats;
  return out;
}

}  // namespace

Answer suggest_report(const SuggestView& view, const OutputStyle& style) {
  const SuggestWords words(view);
  if (style.is_document()) {
    return {.caveats = view.own_caveats, .document = suggestion_json(view, words)};
  }
  if (style.format == OutputFormat::kHtml) return suggest_page(view, words);
  if (style.is_text()) return suggest_text(view, words, style.format);
  return suggest_picture(view, words);
}

}  // namespace tightfit
