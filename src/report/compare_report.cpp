// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"

namespace tightfit {

namespace {

std::string tenths_text(std::int64_t tenths) {
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

// Whether to show the row to people even if nothing changes in it.
bool is_shown(const Measure& measure, const std::vector<MeasureColumn>& columns, std::size_t row) {
  if (measure.id == MeasureId::kPodsPlaced) return false;
  if (measure.name.starts_with("nodes") || measure.id == MeasureId::kPodsWaiting) return true;
  return std::any_of(columns.begin(), columns.end(), [&](const MeasureColumn& column) {
    return column.values[row] != 0 || (!column.highest.empty() && column.highest[row] != 0);
  });
}

}  // namespace

std::string price_note(const Measurer& measurer, const Comparison& comparison, bool with_currency) {
  if (measurer.prices().empty()) return "";
  const std::string& currency = measurer.prices().currency;
  if (comparison.now == comparison.baseline) {
    return currency.empty() || !with_currency ? "" : "Prices are in " + currency + ".";
  }
  return "Prices count only used nodes. With its empty ones, the cluster costs " +
         money_text(comparison.now[measurer.place(MeasureId::kMonthlyPrice)], currency) +
         " a month now.";
}

void add_price_note(Json& json, const Measurer& measurer, const Comparison& comparison,
                    bool with_currency) {
  const std::string& currency = measurer.prices().currency;
  if (with_currency && !currency.empty()) json["currency"] = currency;
  if (comparison.now == comparison.baseline) return;
  json["usedNodesPriceNow"] =
      money_text(comparison.baseline[measurer.place(MeasureId::kMonthlyPrice)]);
}

bool is_harm(const Measure& measure) {
  return measure.id == MeasureId::kPodsLost || measure.id == MeasureId::kPodsWaiting ||
         measure.id == MeasureId::kRolloutsStalled || measure.id == MeasureId::kWorkloadsDown;
}

std::string measure_text(const Measure& measure, std::int64_t value, OutputFormat format) {
  switch (measure.unit) {
    case MeasureUnit::kCount:
      break;
    case MeasureUnit::kPercent:
      return tenths_text(value) + (format == OutputFormat::kCsv ? "" : "%");
    case MeasureUnit::kMoney:
      return money_text(value);
    case MeasureUnit::kAmount:
      return amount_text(measure.resource(), value, format);
  }
  return std::to_string(value);
}

Json measures_json(const std::vector<Measure>& measures, const std::vector<std::int64_t>& values) {
  Json json;
  for (std::size_t i = 0; i < measures.size(); ++i) {
    const Measure& measure = measures[i];
    Json value = values[i];
    if (measure.unit == MeasureUnit::kPercent) value = static_cast<double>(values[i]) / 10;
    if (measure.unit == MeasureUnit::kMoney) value = money_text(values[i]);
    if (measure.unit == MeasureUnit::kAmount) value = amount_json(measure.resource(), values[i]);
    if (measure.resource().empty()) {
      json[measure.name] = std::move(value);
    } else {
      json[std::string(measure.group())][std::string(measure.resource())] = std::move(value);
    }
  }
  return json;
}

std::string band_name(std::size_t band) {
  if (band == 0) return "not used";
  constexpr std::size_t kWidth = 100 / (NodeFill::kBands - 1);
  return std::to_string((band - 1) * kWidth) + "-" + std::to_string(band * kWidth) + "%";
}

Table fill_table(const std::vector<NodeFill>& now, const std::vector<NodeFill>& then) {
  Table table({{"REQUESTED"}, {"NODES NOW", true}, {"THEN", true}});
  const auto before = histogram(now);
  const auto after = histogram(then);
  for (std::size_t band = 0; band < before.size(); ++band) {
    table.add({{band_name(band)}, {std::to_string(before[band])}, {std::to_string(after[band])}});
  }
  return table;
}

std::string ties_text(const TieWidth& width) {
  if (width.pods == 0) return "";
  return counted(width.pods, "pod") + " had a tie between up to " + std::to_string(width.most) +
         " nodes.";
}

Json fill_json(const std::vector<NodeFill>& nodes) {
  Json json = Json::object();
  const auto counts = histogram(nodes);
  for (std::size_t band = 0; band < counts.size(); ++band) json[band_name(band)] = counts[band];
  return json;
}

void add_spread(Json& json, const std::vector<NodeFill>& fill, const TieWidth& ties) {
  json["fill"] = fill_json(fill);
  json["ties"] = {{"pods", ties.pods}, {"median", ties.median}, {"most", ties.most}};
}

void add_measures(const std::vector<Measure>& measures, const std::vector<MeasureColumn>& columns,
                  OutputFormat format, const std::string& note, Answer& out) {
  std::vector<TableColumn> headings = {{""}};
  for (const MeasureColumn& column : columns) headings.push_back({column.heading, true});
  Table table(std::move(headings));
  for (std::size_t i = 0; i < measures.size(); ++i) {
    const Measure& measure = measures[i];
    if (format == OutputFormat::kTable && !is_shown(measure, columns, i)) continue;
    std::vector<Cell> cells = {{measure.title}};
    const auto text = [&](std::int64_t value) { return measure_text(measure, value, format); };
    for (const MeasureColumn& column : columns) {
      const bool is_worse = is_harm(measure) && &column != &columns.front() &&
                            !column.highest.empty() &&
                            column.highest[i] > columns.front().values[i];
      std::string& cell =
          cells.emplace_back(Cell{"", is_worse ? CellStyle::kBad : CellStyle::kPlain}).text;
      cell = text(column.values[i]);
      if (column.lowest.empty() || column.lowest[i] == column.highest[i]) continue;
      cell += " (" + text(column.lowest[i]) + "-" + text(column.highest[i]) + ")";
    }
    table.add(std::move(cells));
  }
  out.add(std::move(table));
  if (!note.empty()) out.put("\n");
  out.say(note);
}

namespace {

Answer comparison_document(const Measurer& measurer, const Comparison& comparison,
                           const StudyListing& listing) {
  const std::vector<Measure>& measures = measurer.measures();
  Json document = study_document("Comparison", listing, kNotAForecast);
  document["nodes"] = measurer.scene().node_count();
  document["pods"] = measurer.scene().asked_count();
  document["now"] = measures_json(measures, comparison.now);
  add_price_note(document, measurer, comparison);
  document["fillNow"] = fill_json(measurer.fill(nodes_now(measurer.scene())));
  document["configurations"] = Json::array();
  for (const ComparedConfiguration& compared : comparison.configurations) {
    Json item;
    item["name"] = compared.name;
    item["runs"] = Json::array();
    for (const auto& run : compared.runs) item["runs"].push_back(measures_json(measures, run));
    add_spread(item, measurer.fill(compared.first.nodes), tie_width(compared.first));
    document["configurations"].push_back(std::move(item));
  }
  return Answer{.document = std::move(document)};
}

MeasureColumn column_of(const ComparedConfiguration& compared, std::size_t measures) {
  MeasureColumn column{compared.name.empty() ? "THEN" : compared.name, {}, {}, {}};
  for (std::size_t i = 0; i < measures; ++i) {
    column.values.push_back(compared.median(i));
    column.lowest.push_back(compared.lowest(i));
    column.highest.push_back(compared.highest(i));
  }
  return column;
}

}  // namespace

void add_compared_measures(const Measurer& measurer, const Comparison& comparison,
                           OutputFormat format, Answer& out) {
  std::vector<MeasureColumn> columns = {{"NOW", comparison.baseline, {}, {}}};
  for (const ComparedConfiguration& compared : comparison.configurations) {
    columns.push_back(column_of(compared, measurer.measures().size()));
  }
  add_measures(measurer.measures(), columns, format, price_note(measurer, comparison), out);
}

Table comparison_csv(const std::vector<Measure>& measures, const Comparison& comparison) {
  std::vector<TableColumn> columns = {{"configuration"}, {"run"}};
  for (const Measure& measure : measures) columns.push_back({measure.name});
  Table table(std::move(columns));
  const auto add = [&](const std::string& name, const std::string& run,
                       const std::vector<std::int64_t>& values) {
    std::vector<Cell> cells = {{name}, {run}};
    for (std::size_t i = 0; i < measures.size(); ++i) {
      cells.push_back({measure_text(measures[i], values[i], OutputFormat::kCsv)});
    }
    table.add(std::move(cells));
  };
  add("", "", comparison.now);
  for (const ComparedConfiguration& compared : comparison.configurations) {
    for (std::size_t run = 0; run < compared.runs.size(); ++run) {
      add(compared.name, std::to_string(run), compared.runs[run]);
    }
  }
  return table;
}

Answer comparison_report(const Measurer& measurer, const Comparison& comparison,
                         const StudyListing& listing) {
  const OutputStyle& style = listing.style;
  if (style.is_document()) return comparison_document(measurer, comparison, listing);
  if (style.format == OutputFormat::kHtml) return comparison_page(measurer, comparison, listing);
  if (style.format == OutputFormat::kCsv) {
    return Answer::of(comparison_csv(measurer.measures(), comparison));
  }

  const std::vector<ComparedConfiguration>& all = comparison.configurations;
  Answer out;
  if (style.format == OutputFormat::kName) {
    const std::vector<NodeFill> fill = measurer.fill(all.back().first.nodes);
    for (schedule::NodeId node = 0; node < fill.size(); ++node) {
      if (!fill[node].used) out.name("node/" + measurer.scene().node(node).name);
    }
    return out;
  }
  for (const std::string& sentence : comparison_verdicts(measurer, comparison)) out.say(sentence);
  out.put("\n");
  add_compared_measures(measurer, comparison, style.format, out);
  for (const ComparedConfiguration& compared : all) {
    if (compared.first.refused.empty()) continue;
    out.put("\n" + visible_text(compared.name) + ":\n");
    out.add(refused_table(measurer.scene(), compared.first.refused));
  }
  return out;
}

}  // namespace tightfit
