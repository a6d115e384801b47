// SPDX-License-Identifier: Apache-2.0
// Lays the words of `suggest` out for a terminal, a page and a picture.
#include "report/suggest/suggest_report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/text.hpp"
#include "report/render/page.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kIdleRows = 10;

bool is_recommended(const SuggestView& view, const SuggestWords& words, std::size_t option) {
  return words.recommends() && option == view.suggestion.choice.chosen;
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

Table options_table(const SuggestView& view, const SuggestWords& words) {
  const std::string& currency = view.prices().currency;
  const bool has_waits = view.has_options() && view.option(0).job_wait;
  std::vector<std::vector<Cell>> rows;
  for (std::size_t option = 0; option < words.rows.size(); ++option) {
    const OptionRow& row = words.rows[option];
    const bool is_harmful = view.option(option).verdict.is_harmful();
    const CellStyle style = is_recommended(view, words, option) ? CellStyle::kGood
                            : is_harmful                        ? CellStyle::kBad
                                                                : CellStyle::kPlain;
    const bool saves = option != 0;
    const std::optional<JobWait>& wait = view.option(option).job_wait;
    rows.push_back({{row.name, style},
                    {saves ? row.saving.percent_text() : "-", style},
                    {saves ? row.saving.range_text() : ""},
                    {saves ? row.saving.money : ""},
                    {row.nodes_text()},
                    {row.evictions ? std::to_string(*row.evictions) : ""},
                    {wait ? fmt::format("{}s", wait->mean) : ""},
                    {wait ? fmt::format("{}s", wait->p95) : ""},
                    {is_harmful ? "(does harm)" : row.to_change}});
  }
  // A terminal of 80 columns has room for the range, for money or for the waits.
  return table_of_filled_columns({{"OPTION"},
                                  {"SAVES", true},
                                  {"RANGE", true, has_waits || !view.prices().empty()},
                                  {currency.empty() ? "A MONTH" : currency + "/MONTH", true},
                                  {"NODES", true},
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
    const ShownSaving& saving = option == 0 ? words.baseline_cost : row.saving;
    std::string value = (option == 0 ? "costs " : "saves ") + saving.percent_text();
    if (!saving.money.empty()) value += ", " + saving.monthly_text();
    Bar bar{row.name, value, 0, 1 - row.saving.percent / 100};
    if (is_recommended(view, words, option)) {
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

// Long commands go on in the next line.
std::vector<std::string> shell_lines(const std::vector<std::string>& commands) {
  constexpr std::size_t kWidth = 76;
  std::vector<std::string> lines;
  lines.reserve(commands.size());
  for (const std::string& command : commands) {
    std::string rest = visible_text(command);
    // A quoted word may have spaces.
    while (!rest.starts_with('#') && rest.size() > kWidth) {
      const std::size_t at = rest.rfind(" -", std::min(kWidth - 2, rest.find('\'')));
      if (at == std::string::npos || at < 2) break;
      lines.push_back(fmt::format("{} \\", rest.substr(0, at)));
      rest.replace(0, at, " ");
    }
    lines.push_back(std::move(rest));
  }
  return lines;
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

std::vector<std::string> lines_to_add(const SuggestWords& words) {
  std::vector<std::string> lines;
  for (std::string_view rest = words.lines_to_add; !rest.empty();) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    lines.push_back(visible_text(rest.substr(0, end)));
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return lines;
}

void add_indented(const std::string& heading, const std::vector<std::string>& lines, Answer& out) {
  if (lines.empty()) return;
  std::string text = fmt::format("\n{}:\n", heading);
  for (const std::string& line : lines) text += line.empty() ? "\n" : fmt::format("  {}\n", line);
  out.put(std::move(text));
}

void add_details(const SuggestWords& words, Answer& out) {
  for (const std::string& each : words.details) out.say(each, "- ");
  for (const SavingBound& each : words.bounds) out.say(each.detail, "- ");
}

Answer suggest_text(const SuggestView& view, const SuggestWords& words, bool is_wide) {
  Answer out{.caveats = view.own_caveats, .verdict = {words.headline}};
  for (const std::string& each : words.qualifiers) out.say(each);
  if (!words.baseline.empty()) out.put("\n");
  out.say(words.baseline);
  out.add_section(options_table(view, words));
  if (!words.details.empty()) out.put("\n");
  add_details(words, out);
  for (const auto& [heading, risks] : risk_lists(view, words)) {
    out.put("\n");
    out.say(heading + ":");
    for (const std::string& each : risks) out.say(each, "- ");
  }
  add_idle(view, words, is_wide ? 0 : kIdleRows, out);
  if (view.has_options() || !words.idle_notes.empty()) out.put("\n");
  if (is_wide) {
    for (const std::string& each : words.assumptions) out.say(each, "- ");
  } else {
    out.say(words.basis);
  }
  for (const std::string& each : words.idle_notes) out.say(each);
  // The commands come last.
  Caveats notes = out.caveats;
  std::erase_if(notes, std::mem_fn(&Caveat::decides));
  std::erase_if(out.caveats, std::not_fn(&Caveat::decides));
  for (const std::string& each : caveat_sentences(notes)) out.say(each, "note: ");
  add_indented(words.lines_heading, lines_to_add(words), out);
  add_indented("Next", shell_lines(words.next), out);
  add_indented("To undo what Helm has done", shell_lines(words.undo), out);
  return out;
}

void add_code(const std::string& heading, const std::vector<std::string>& lines, Answer& out) {
  if (lines.empty()) return;
  out.add(Heading{heading});
  std::string html;
  for (const std::string& each : lines) {
    html += element(each.starts_with('#') ? "span class=soft" : "code", each);
    html += '\n';
  }
  out.add(Markup{"<pre>" + html + "</pre>\n"});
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
    if (option == 0 || !words.recommends()) continue;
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
  add_code(words.lines_heading, lines_to_add(words), out);
  add_code("Next steps", shell_lines(words.next), out);
  add_code("To undo what Helm has done", shell_lines(words.undo), out);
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
  if (style.is_text()) return suggest_text(view, words, style.format == OutputFormat::kWide);
  return suggest_picture(view, words);
}

}  // namespace tightfit
