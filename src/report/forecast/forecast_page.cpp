// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>

#include "base/text.hpp"
#include "base/time.hpp"
#include "core/policy.hpp"
#include "report/cause_words.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/forecast_report.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kForecastStyle = R"(
.risks { margin: 1rem 0; padding: .2rem 1rem; border-left: .3rem solid var(--bad); max-width: 52rem;
  background: color-mix(in srgb, var(--bad) 9%, var(--page)); }
.risks h2 { margin: .6rem 0 .2rem; color: var(--bad); }
ul { margin: .4rem 0; padding-left: 1.2rem; max-width: 50rem; }
td.bad, tr.bad th { font-weight: 700; }
h1, p, li, td { overflow-wrap: anywhere; }
.chart svg { min-width: 28rem; max-width: 60rem; }
)";

std::string tagged(std::string_view tag, const std::string& text) {
  return fmt::format("<{}>{}</{}>\n", tag, xml_text(text), tag.substr(0, tag.find(' ')));
}

std::string scrolled(const std::string& label, const std::string& content) {
  return fmt::format("<div class=scroll tabindex=0 role=region aria-label=\"{}\">{}</div>\n",
                     xml_text(label), content);
}

std::string facts_line(const ForecastView& view) {
  const loop::LoadedCluster& cluster = view.forecaster.cluster();
  const std::string& currency = view.currency();
  std::string text = fmt::format(
      "{} and {}, {}, by the rules of {}.", counted(std::ssize(cluster.state.nodes()), "node"),
      counted(std::ssize(cluster.state.pods()), "pod"),
      cluster.taken > 0 ? "as of " + time_text(cluster.taken * 1000).substr(0, 10)
                        : "from an input without a date",
      semantics_name(view.listing.semantics));
  if (!view.forecaster.find(MeasureId::kMonthlyPrice)) return text;
  return text + (currency.empty() ? " Prices are in the currency of their source (--currency)."
                                  : " Prices are in " + currency + ".");
}

std::string opening(const ForecastView& view) {
  const std::vector<ForecastSentence> summary = forecast_summary(view);
  std::string out;

  out += tagged(summary.front().is_risk ? "h1 class=bad" : "h1", summary.front().text);
  std::string risks;
  for (std::size_t i = 1; i < summary.size(); ++i) {
    (summary[i].is_risk ? risks : out) += tagged("p", summary[i].text);
  }
  if (!risks.empty()) out += "<section class=risks><h2>Risks</h2>\n" + risks + "</section>\n";
  out += tagged("p class=soft", facts_line(view)) + "<h2>Assumptions</h2>\n<ul>\n";
  for (const std::string& each : forecast_assumptions(view)) out += tagged("li", each);
  return out + "</ul>\n";
}

std::string numbers_table(const ForecastView& view) {
  const auto [measures, columns] = forecast_measures(view, false);
  std::string out = "<table>\n<thead><tr><td></td>";
  for (const MeasureColumn& column : columns) out += tagged("th class=n scope=col", column.heading);
  out += "</tr></thead>\n<tbody>\n";
  for (std::size_t i = 0; i < measures.size(); ++i) {
    const Measure& measure = measures[i];
    const auto text = [&](std::int64_t value) {
      return measure_text(measure, value, OutputFormat::kTable);
    };
    const bool is_harm =
        measure.id == MeasureId::kPodsLost || measure.id == MeasureId::kPodsWaiting ||
        measure.id == MeasureId::kRolloutsStalled || measure.id == MeasureId::kWorkloadsDown;
    out += "<tr>" + tagged("th scope=row", measure.title);
    for (const MeasureColumn& column : columns) {
      const bool has_runs = !column.highest.empty();
      const bool is_bad = is_harm && has_runs && column.highest[i] > columns.front().values[i];
      out += (is_bad ? "<td class=\"n bad\">" : "<td class=n>") + text(column.values[i]);
      if (has_runs && column.lowest[i] != column.highest[i]) {
        out += fmt::format("<span class=less> ({}–{})</span>", text(column.lowest[i]),
                           text(column.highest[i]));
      }
      out += "</td>";
    }
    out += "</tr>\n";
  }
  const std::string note = view.note();
  return "<h2>Side by side</h2>\n<p class=soft>The median of the runs, and their range.</p>\n" +
         scrolled("Side by side", out + "</tbody></table>") +
         (note.empty() ? "" : tagged("p class=soft", note));
}

std::string details_table(const ForecastTable& table, const std::string& title) {
  constexpr std::size_t kMostRows = 500;
  std::string out = "<table>\n<thead><tr>";
  for (const TableColumn& column : table.columns) {
    out += tagged(column.right ? "th class=n scope=col" : "th scope=col",
                  column.heading.substr(0, 1) + lower_case(column.heading.substr(1)));
  }
  out += "</tr></thead>\n<tbody>\n";
  for (std::size_t row = 0; row < std::min(kMostRows, table.rows.size()); ++row) {
    out += "<tr>";
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
      const Cell& cell = table.rows[row][i];
      out += tagged(fmt::format("td class=\"{}{}\"", table.columns[i].right ? "n" : "why",
                                cell.style == CellStyle::kBad ? " bad" : ""),
                    cell.text);
    }
    out += "</tr>\n";
  }
  out = tagged("h2", title) + scrolled(title, out + "</tbody></table>");
  if (table.rows.size() <= kMostRows) return out;
  return out +
         tagged("p", fmt::format("{} more rows with -o wide.", table.rows.size() - kMostRows));
}

}  // namespace

Answer forecast_page(const ForecastView& view) {
  Answer page = Answer::of(Lines{page_head("tightfit forecast", kForecastStyle)});
  const std::string doubts = group_caveat(view.listing.not_considered) +
                             forecast_caveat(view.forecaster) +
                             not_considered_text(view.listing.not_considered);
  if (!doubts.empty())
    std::get<Lines>(page.blocks[0]).text += tagged("p role=note", std::string(trimmed(doubts)));
  std::string out = opening(view);
  const std::vector<Chart> charts = forecast_charts(view);
  if (!charts.empty()) {
    out += "<h2>Over time</h2>\n<p class=soft>One of the runs.</p>\n<div class=chart>" +
           scrolled("Over time", svg_charts(charts)) + "</div>\n";
  }
  out += numbers_table(view);
  for (std::size_t i = 0; i < view.count(); ++i) {
    for (const ForecastTable& table : forecast_tables(view, i)) {
      out += details_table(
          table, table.title + (view.count() > 1 ? " with " + view.compared(i).name : ""));
    }
  }
  page.put(out + "</main>\n</body>\n</html>\n");
  return page;
}

}  // namespace tightfit
