// SPDX-License-Identifier: Apache-2.0
// Lays the words of `suggest` out for a terminal, a page and a picture.
#include "report/suggest/suggest_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "report/render/amount_text.hpp"
#include "report/suggest/suggest_steps.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kIdleRows = 10;

bool is_recommended(const SuggestView& view, std::size_t option) {
  return view.advice.recommends() && option == view.suggestion.choice.chosen;
}

// Leaves out the columns without any text, which a page would show.
Table table_of_filled_columns(std::vector<TableColumn> columns,
                              std::vector<std::vector<Cell>> rows) {
  for (auto column = std::ssize(columns) - 1; column >= 0; --column) {
    if (std::ranges::any_of(rows, [&](const auto& row) { return !row[column].text.empty(); })) {
      continue;
    }
    columns.erase(columns.begin() + column);
    for (std::vector<Cell>& row : rows) row.erase(row.begin() + column);
  }
  Table table(std::move(columns));
  for (std::vector<Cell>& row : rows) table.add(std::move(row));
  return table;
}

// Beside the baseline and the options that the verdict names, it has at most `others` rows.
Table options_table(const SuggestView& view, const SuggestWords& words,
                    std::size_t others = SIZE_MAX) {
  std::vector<std::size_t> named = view.suggestion.offered();
  named.insert(named.end(),
               {0, view.suggestion.choice.marginal, view.suggestion.choice.close_rival});
  std::size_t unnamed = 0;
  const std::string& currency = view.prices.currency;
  const bool has_waits = view.has_options() && view.option(0).job_wait;
  const Suggestion& found = view.suggestion;
  const bool has_lasting = std::ranges::any_of(found.options, &Option::is_lasting);
  const bool has_savings = found.period ? found.autoscales() : !found.needs_history;
  const bool has_pending = !found.autoscales() && view.has_options() && view.option(0).pending > 0;
  const bool has_devices = std::ranges::any_of(found.options, [&](const Option& each) {
    return each.usable_devices != view.option(0).usable_devices;
  });
  std::vector<std::vector<Cell>> rows;
  for (std::size_t option = 0; option < words.rows.size(); ++option) {
    const OptionRow& row = words.rows[option];
    const OptionChanges& changes = view.option(option).changes;
    if (!has_savings && option != 0 && changes.without(ChangeRole::kRemoval).list.empty()) continue;
    if (std::ranges::count(named, option) == 0 && ++unnamed > others) continue;
    const bool is_harmful = view.option(option).verdict.is_harmful();
    const CellStyle style = is_recommended(view, option) ? CellStyle::kGood
                            : is_harmful                 ? CellStyle::kBad
                                                         : CellStyle::kPlain;
    const Option& own = view.option(option);
    const bool saves = option != 0 && has_savings && (own.is_lasting || !has_lasting);
    const std::optional<JobWait>& wait = view.option(option).job_wait;
    rows.push_back({{row.name, style},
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
  // A terminal of 80 columns has room for the range, for money or for the waits.
  return table_of_filled_columns(
      {{"OPTION"},
       {"SAVES", true},
       {"RANGE", true, has_waits || has_lasting || has_pending || !view.prices.empty()},
       {currency.empty() ? "A MONTH" : currency + "/MONTH", true},
       {"AT FIRST", true},
       {"NODES", true},
       {"PENDING", true},
       {"USABLE GPUS", true},
       {"EVICTIONS", true},
       {"MEAN WAIT", true},
       {"P95 WAIT", true},
       {"YOU CHANGE"}},
      std::move(rows));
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
  const std::size_t told = most == 0 ? SIZE_MAX : 3;
  for (std::size_t i = 0; i < std::min(told, words.scale_outs.size()); ++i) {
    out.add(Paragraph{words.scale_outs[i], Tone::kRisk});
  }
  if (words.scale_outs.size() > told) {
    out.say(fmt::format("-o wide names {} more such HPAs.", words.scale_outs.size() - told));
  }
}

// The risks of the chosen option, and then the further ones of the alternative, by heading.
std::vector<std::pair<std::string, std::vector<std::string>>> risk_lists(
    const SuggestView& view, const SuggestWords& words) {
  std::vector<std::pair<std::string, std::vector<std::string>>> lists;
  const OptionChoice& choice = view.suggestion.choice;
  for (const std::size_t option : {choice.chosen, choice.alternative}) {
    if (option == 0) continue;
    std::vector<std::string> risks = words.risks[option];
    const bool repeats = option != choice.chosen &&
                         std::erase_if(risks, [&](const auto& each) {
                           return std::ranges::count(words.risks[choice.chosen], each) > 0;
                         }) > 0;
    if (risks.empty()) continue;
    lists.emplace_back(fmt::format("{} of the option \"{}\"", repeats ? "Further risks" : "Risks",
                                   words.rows[option].name),
                       std::move(risks));
  }
  return lists;
}

void add_details(const SuggestWords& words, Answer& out) {
  for (const std::string& each : words.details) out.say(each, "- ");
  for (const SavingBound& each : words.bounds) out.say(each.detail, "- ");
}

void add_list(const std::string& heading, const std::vector<std::string>& items, Answer& out) {
  if (items.empty()) return;
  out.put("\n");
  if (!heading.empty()) out.say(heading + ":");
  for (const std::string& each : items) out.say(each, "- ");
}

constexpr const char* kLeftOutHeading = "Workloads that are not restarted";

std::vector<std::string> left_out_sentences(const SuggestView& view) {
  std::vector<std::string> all;
  for (const ListedWorkload* each : left_out_workloads(view)) {
    all.push_back(fmt::format("{} is left out, because {}.", each->title, each->hazard));
  }
  return all;
}

std::string files_sentence(const SuggestView& view) {
  if (view.folder.empty()) return "";
  return fmt::format("The files are in the folder {}. Follow {} there, which also has the undo.",
                     view.folder, kStepsFile);
}

Answer suggest_wide(const SuggestView& view, const SuggestWords& words) {
  Answer out{.caveats = view.own_caveats, .verdict = {words.headline}};
  for (const std::string& each : words.qualifiers) out.say(each);
  if (!words.baseline.empty()) out.put("\n");
  out.say(words.baseline);
  out.add_section(options_table(view, words));
  if (!words.details.empty()) out.put("\n");
  add_details(words, out);
  for (const auto& [heading, risks] : risk_lists(view, words)) add_list(heading, risks, out);
  add_list(kLeftOutHeading, left_out_sentences(view), out);
  add_idle(view, words, 0, out);
  add_list("", words.assumptions, out);
  for (const std::string& each : words.idle_notes) out.say(each);
  add_steps_as_text(view, request_section(view), out);
  for (const StepSection& each : route_sections(view)) add_steps_as_text(view, each, out);
  if (!view.folder.empty()) out.put("\n");
  out.say(files_sentence(view));
  return out;
}

// How many of each of its parts the short answer shows.
struct Excerpt {
  std::size_t rows = 0;  // as options_table() takes them
  std::size_t risks = 0;
  std::size_t requests = 0;  // 0 or 1, as are the next two
  std::size_t baseline = 0;
  std::size_t idle = 0;
  std::size_t details = 0;
  std::size_t bounds = 0;
};

Answer suggest_excerpt(const SuggestView& view, const SuggestWords& words, const Excerpt& shown) {
  Answer out{.caveats = view.own_caveats, .verdict = {words.headline}};
  for (const std::string& each : words.qualifiers) out.say(each);
  if (shown.baseline > 0 && !words.baseline.empty()) {
    out.put("\n");
    out.say(words.baseline);
  }
  std::vector<std::string> omitted;
  const auto omit = [&](std::size_t count, const std::string& what) {
    if (count > 0) omitted.push_back(counted(static_cast<std::int64_t>(count), what));
  };
  const auto first = [](std::vector<std::string> all, std::size_t most) {
    all.resize(std::min(most, all.size()));
    return all;
  };
  Table table = options_table(view, words, shown.rows);
  omit(words.rows.size() - table.rows().size(), "more option");
  out.add_section(std::move(table));
  std::vector<std::string> details = first(words.details, shown.details);
  for (std::size_t i = 0; i < std::min(shown.bounds, words.bounds.size()); ++i) {
    details.push_back(words.bounds[i].detail);
  }
  add_list("", details, out);
  if (const std::size_t chosen = view.suggestion.choice.chosen; chosen != 0) {
    const std::vector<std::string> risks = first(words.risks[chosen], shown.risks);
    add_list(fmt::format("Risks of the option \"{}\"", words.rows[chosen].name), risks, out);
    omit(words.risks[chosen].size() - risks.size(), risks.empty() ? "risk" : "more risk");
  }
  if (shown.idle > 0) {
    add_idle(view, words, kIdleRows, out);
    add_list("", words.idle_notes, out);
  } else if (!view.idle.workloads.empty()) {
    omitted.emplace_back("the idle requests");
  }
  if (shown.requests > 0) add_steps_as_text(view, request_section(view), out);
  if ((view.folder.empty() && !view.advice.routes.empty()) ||
      (shown.requests == 0 && !view.advice.requests.empty())) {
    omitted.emplace_back("the steps");
  }
  if (!view.has_options() && omitted.empty()) return out;
  out.put("\n");
  out.say(files_sentence(view));
  out.say(fmt::format("-o wide adds {}{}all reasons and assumptions.", fmt::join(omitted, ", "),
                      omitted.empty() ? "" : ", and "));
  return out;
}

// The verdict and the caveats always stay. The other parts come by their weight while they fit.
Answer suggest_screen(const SuggestView& view, const SuggestWords& words) {
  constexpr std::ptrdiff_t kScreenLines = 40;
  constexpr std::size_t kAll = 20;
  const auto fits = [&](const Excerpt& tried) {
    Answer answer = suggest_excerpt(view, words, tried);
    answer.caveats = view.advice.caveats;
    const Rendered text = render(std::move(answer), {.width = 80});
    return std::ranges::count(text.out, '\n') <= kScreenLines;
  };
  using Part = std::pair<std::size_t Excerpt::*, std::size_t>;
  Excerpt shown;
  for (const auto& [part, most] : std::initializer_list<Part>{{&Excerpt::risks, 1},
                                                              {&Excerpt::rows, 5},
                                                              {&Excerpt::requests, 1},
                                                              {&Excerpt::details, 1},
                                                              {&Excerpt::risks, 2},
                                                              {&Excerpt::baseline, 1},
                                                              {&Excerpt::risks, 3},
                                                              {&Excerpt::rows, kAll},
                                                              {&Excerpt::details, kAll},
                                                              {&Excerpt::risks, kAll},
                                                              {&Excerpt::bounds, 2},
                                                              {&Excerpt::idle, 1}}) {
    for (Excerpt more = shown; ++(more.*part) <= most && fits(more);) shown = more;
  }
  return suggest_excerpt(view, words, shown);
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
  Answer out{.caveats = view.own_caveats,
             .verdict = {words.headline},
             .page = {.title = view.cluster_name + ": what can it save?",
                      .facts = fmt::format("{}: {}", view.cluster_name, words.facts),
                      .lead = words.qualifiers,
                      .assumptions = words.assumptions}};
  PageParts& page = out.page;
  page.lead.push_back(words.baseline);
  page.assumptions.insert(page.assumptions.end(), words.idle_notes.begin(), words.idle_notes.end());
  if (view.has_options()) {
    page.key_figures = key_figures(view, words);
    page.picture = {Heading{"Options"}, options_figure(view, words)};
    out.add(options_table(view, words));
  }
  add_details(words, out);
  for (const auto& [heading, risks] : risk_lists(view, words)) {
    out.add(Heading{heading});
    for (const std::string& each : risks) out.add(Paragraph{each, Tone::kRisk});
  }
  const std::vector<std::string> left_out = left_out_sentences(view);
  if (!left_out.empty()) out.add(Heading{kLeftOutHeading});
  for (const std::string& each : left_out) out.say(each, "- ");
  add_steps_to_page(view, request_section(view), out);
  for (const StepSection& each : route_sections(view)) add_steps_to_page(view, each, out);
  if (!view.idle.workloads.empty()) out.add(Heading{"Requested but idle"});
  add_idle(view, words, kIdleRows, out);
  return out;
}

Answer suggest_picture(const SuggestView& view, const SuggestWords& words) {
  Figure figure = options_figure(view, words);
  figure.heading = words.verdict();
  if (!words.baseline.empty()) figure.heading += " " + words.baseline;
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
  if (style.format == OutputFormat::kWide) return suggest_wide(view, words);
  if (style.is_text()) return suggest_screen(view, words);
  return suggest_picture(view, words);
}

}  // namespace tightfit
