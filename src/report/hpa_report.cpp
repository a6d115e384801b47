// SPDX-License-Identifier: Apache-2.0
#include "report/hpa_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <string>

#include "hpa/autoscaler_model.hpp"
#include "hpa/explain.hpp"
#include "report/hpa_diagnosis_words.hpp"
#include "report/hpa_sweep_words.hpp"
#include "report/render/document_text.hpp"
#include "report/render/table.hpp"

namespace tightfit {

std::string autoscaler_line(const std::string& autoscaler) {
  return "horizontalpodautoscaler.autoscaling/" +
         visible_text(autoscaler.substr(autoscaler.find('/') + 1)) + "\n";
}

namespace {

// If the input lacks the metrics, the status knows more than a sync does.
std::vector<std::string> verdict_lines(const hpa::Explanation& each, std::string reason) {
  const hpa::Decision& decision = each.decision;
  bool agrees = !each.failure || decision.path != hpa::SyncPath::kEvaluated || !reason.empty();
  const bool lacks_values = std::ranges::any_of(decision.metrics, [](const auto& metric) {
    return metric.error && metric.error->kind == hpa::MetricErrorKind::kApiFailed;
  });
  if (each.failure && lacks_values && decision.path == hpa::SyncPath::kMetricsFailed &&
      reason.empty()) {
    if (decision.failed_metrics == decision.metrics.size()) {
      return {each.autoscaler + ": " + each.failure->text()};
    }
    // Whether the controller gets the values that the input lacks, only the status tells.
    const std::optional<std::size_t> failing = each.diagnosis.failing_in_status;
    agrees = failing.has_value();
    if (failing)
      reason = "nothing scales down while " + decision.metrics[*failing].shown() + " fails";
  }
  auto lines = hpa::explain_lines(decision, each.autoscaler, each.notes.empty() && agrees, reason);
  if (each.failure) lines.push_back("its status: " + each.failure->text());
  return lines;
}

// Says in few words what the sync would do, because the reasons that follow are long.
std::string sync_verdict(const std::vector<hpa::Explanation>& explanations) {
  std::size_t scaling = 0;
  std::size_t lacking = 0;
  bool is_sure = true;
  for (const hpa::Explanation& each : explanations) {
    if (each.decision.rescale) ++scaling;
    if (each.decision.path == hpa::SyncPath::kMetricsFailed) ++lacking;
    is_sure = is_sure && each.notes.empty() && !each.failure && !each.is_from_status;
  }
  const char* const would = is_sure ? "would" : "would probably";
  if (explanations.size() != 1) {
    return fmt::format("{} of {} autoscalers {} scale{}", scaling, explanations.size(), would,
                       lacking == 0 ? ""
                                    : fmt::format(", and {} {} a metric", lacking,
                                                  lacking == 1 ? "lacks" : "lack"));
  }
  const std::string& name = explanations.front().autoscaler;
  const hpa::Decision& decision = explanations.front().decision;
  if (lacking > 0) return name + " lacks a metric";
  if (scaling == 0) return fmt::format("{} {} not scale", name, would);
  return fmt::format("{} {} scale from {} to {} replicas", name, would, decision.current_replicas,
                     decision.desired_replicas);
}

// Returns "" unless something keeps the autoscaler from the size that its metrics ask for.
std::string trouble_text(const hpa::Explanation& each) {
  const hpa::Decision& decision = each.decision;
  if (each.keda && each.keda->decides) return "";
  if (decision.path == hpa::SyncPath::kSelectorUnusable) return "its selector is unusable";
  if (each.failure) return "fails: " + each.failure->reason;
  if (decision.failed_metrics > 0 && each.notes.empty()) return "a metric fails";
  if (!decision.normalized || decision.normalized->desired <= decision.range.max) return "";
  return fmt::format("needs {}; maxReplicas is {}", decision.normalized->desired,
                     decision.range.max);
}

std::vector<Cell> autoscaler_row(const hpa::Explanation& each) {
  const hpa::Decision& decision = each.decision;
  std::string metric = "-";
  std::string state = decision.failed_metrics > 0 ? "lacks a metric" : "stays";
  if (decision.winner != hpa::kNoMetric) {
    const hpa::MetricOutcome& own = decision.metrics[decision.winner];
    metric = own.status.average_utilization
                 ? fmt::format("{} {}% / {}%", own.shown(), own.proposal.utilization,
                               own.target.average_utilization.value_or(0))
                 : fmt::format("{} at {:.2f} times its target", own.shown(), own.proposal.ratio);
    if (own.proposal.replicas != decision.current_replicas)
      state += fmt::format("; asks for {}", own.proposal.replicas);
  }
  if (decision.rescale) state = fmt::format("scales to {}", decision.desired_replicas);
  const std::string trouble = trouble_text(each);
  return {{each.autoscaler},
          {std::to_string(decision.current_replicas)},
          {metric},
          trouble.empty() ? Cell{state} : Cell{trouble, CellStyle::kBad}};
}

void add_calculation(const hpa::Explanation& each, bool is_alone, Answer& out) {
  const hpa::KedaExplanation keda = each.keda.value_or(hpa::KedaExplanation());
  const auto line = [&](const std::string& text) {
    if (!text.empty()) out.add(Paragraph{text, Tone::kPlain, is_alone ? "" : "  ", true});
  };
  const std::vector<std::string> lines = verdict_lines(each, keda.decides ? keda.message : "");
  out.put("\n");
  is_alone ? out.why.push_back(lines.front()) : out.say(lines.front());
  std::for_each(lines.begin() + 1, lines.end(), line);
  if (!keda.decides && !keda.message.empty()) line("KEDA: " + keda.message);
  std::string text = each.foreign.empty()
                         ? ""
                         : "the selector also matches " + hpa::foreign_pods_text(each.foreign);
  for (const auto& [resource, share] : each.foreign_usage) {
    text += ", with " + decimal_text(100 * share, 0) + " % of the " + resource + " usage";
  }
  line(text);
  std::ranges::for_each(each.equivalents, line);
  line(deciding_usage_text(each));
  for (const WordedCause& cause : worded_causes(each)) {
    if (!cause.has_remedy) line(cause.message);
    if (cause.has_remedy)
      out.fixes.push_back(
          {(is_alone ? "" : each.autoscaler + ": ") + cause.message, cause.is_untried});
  }
}

Answer explanation_text(std::vector<hpa::Explanation> all, hpa::Millis now) {
  const bool is_dated = std::ranges::none_of(all, &hpa::Explanation::is_from_status);
  Answer out{
      .verdict = {(is_dated ? "At " + time_text(now) + ", " : "") + sync_verdict(all) + "."}};
  if (all.size() > 1) {
    const auto fine = std::ranges::stable_partition(
        all, [](const auto& each) { return !trouble_text(each).empty(); });
    if (fine.size() < all.size()) {
      out.details = {out.verdict.sentence};
      out.verdict = {fmt::format("{} of {} autoscalers cannot scale as they should.",
                                 all.size() - fine.size(), all.size())};
    }
    Table table({{"HPA"}, {"REPLICAS", true}, {"DECIDING METRIC"}, {"STATE"}});
    for (const hpa::Explanation& each : all) table.add(autoscaler_row(each));
    out.add(std::move(table));
    out.remarks = {"tightfit hpa explain NAME shows the calculation."};
    out.begin_details();
  }
  for (const hpa::Explanation& each : all) add_calculation(each, all.size() == 1, out);
  return out;
}

void add_hpa_diagnosis(const hpa::Explanation& explanation, Json& entry) {
  if (const std::optional<hpa::PodsUsage>& usage = explanation.diagnosis.pods) {
    for (const hpa::PodsUsage::Pod& pod : usage->pods) {
      Json item = {{"name", pod.name}, {"usageMilli", pod.usage}};
      if (pod.base > 0) item["baseMilli"] = pod.base;
      if (pod.limit > 0) item["limitMilli"] = pod.limit;
      entry["winnerPods"].push_back(std::move(item));
    }
  }
  for (const WordedCause& cause : worded_causes(explanation)) {
    entry["diagnosis"].push_back({{"reason", cause.reason}, {"message", cause.message}});
  }
}

}  // namespace

Answer hpa_explanation_report(const std::vector<hpa::Explanation>& explanations, hpa::Millis now,
                              const OutputStyle& style) {
  Answer out = style.is_document() ? Answer() : explanation_text(explanations, now);
  if (std::ranges::any_of(explanations, &hpa::Explanation::is_from_status)) {
    out.caveats = {
        {CaveatKind::kAssumption,
         "the input has no metrics, so this takes the averages in status.currentMetrics"}};
  }
  if (!style.is_document()) return out;
  Json& document = out.document = make_document("HPAExplanation");
  document["autoscalers"] = Json::array();
  for (const hpa::Explanation& each : explanations) {
    document["autoscalers"].push_back(
        Json::parse(hpa::explain_json(each.decision, each.autoscaler,
                                      {.conditions = each.conditions,
                                       .equivalents = each.equivalents,
                                       .assumptions = each.notes,
                                       .calendar = true})));
    Json& entry = document["autoscalers"].back();
    for (const hpa::ForeignPod& pod : each.foreign) {
      entry["foreignPods"].push_back({{"name", pod.name}, {"owner", text_or_null(pod.owner)}});
    }
    for (const auto& [resource, share] : each.foreign_usage)
      entry["foreignUsageShare"][resource] = share;
    if (const auto& failure = each.failure) {
      entry["statusFailure"] = {{"reason", failure->reason},
                                {"message", failure->message},
                                {"since", or_null(failure->since, time_text)}};
    }
    add_hpa_diagnosis(each, entry);
    if (!each.keda) continue;
    entry["keda"] = {{"scaledObject", each.keda->scaled_object},
                     {"active", or_null(each.keda->active)},
                     {"decides", each.keda->decides}};
    if (!each.keda->message.empty()) entry["keda"]["message"] = each.keda->message;
  }
  return out;
}

namespace {

using hpa::ReplayTotals;

std::string_view change_name(hpa::ReplicaChange change) {
  switch (change) {
    case hpa::ReplicaChange::kCreated:
      return "Created";
    case hpa::ReplicaChange::kReady:
      return "Ready";
    case hpa::ReplicaChange::kDeleted:
      return "Deleted";
    case hpa::ReplicaChange::kGone:
      return "Gone";
  }
  return "";
}

Json totals_json(const ReplayTotals& totals) {
  return {{"syncs", totals.syncs},
          {"failedSyncs", totals.failed_syncs},
          {"spanSeconds", static_cast<double>(totals.span) / 1000},
          {"leastReplicas", totals.least},
          {"mostReplicas", totals.most},
          {"replicaHours", totals.replica_hours},
          {"scalings", totals.scalings},
          {"reversals", totals.reversals},
          {"limitedSeconds", static_cast<double>(totals.limited) / 1000},
          {"aboveTargetSeconds", static_cast<double>(totals.above_target) / 1000},
          {"unmetShare", or_null(totals.unmet_share)}};
}

Json replay_json(const NamedReplay& replay) {
  Json json = {{"autoscaler", replay.autoscaler},
               {"target", replay.target},
               {"totals", totals_json(replay.result.totals)}};
  json["metricFailures"] =
      json_list(replay.result.totals.failures, [&](const hpa::MetricFailure& each) -> Json {
        return {{"metric", each.name},
                {"syncs", each.syncs},
                {"firstTime", time_text(each.first)},
                {"error", each.error}};
      });
  json["scalings"] = Json::array();
  for (const hpa::Scaling& each : replay.result.scalings) {
    Json scaling = {{"time", time_text(each.at)},
                    {"from", each.from},
                    {"to", each.to},
                    {"cause", hpa::cause_name(each.cause)}};
    if (!each.metric.empty()) scaling["metric"] = each.metric;
    json["scalings"].push_back(std::move(scaling));
  }
  json["replicaEvents"] =
      json_list(replay.result.replica_events, [&](const hpa::ReplicaEvent& each) -> Json {
        return {{"time", time_text(each.at)},
                {"replica", each.replica},
                {"change", change_name(each.change)}};
      });
  return json;
}

double share_of_time(hpa::Millis part, const ReplayTotals& totals) {
  return static_cast<double>(part) / static_cast<double>(totals.span);
}

// A fraction as "12.3 %", or "-" if it is unknown. In CSV it is a number, or "".
std::string share_text(std::optional<double> share, int decimals, bool csv) {
  if (!share) return csv ? "" : "-";
  return csv ? plain_number(*share) : decimal_text(100 * *share, decimals) + " %";
}

// CSV has plain numbers, and so two columns for the range of the replicas.
Table totals_table(const std::vector<NamedReplay>& replays, bool csv) {
  Table table({{"AUTOSCALER"},
               {csv ? "LEAST" : "REPLICAS", true},
               {"MOST", true, false, true},
               {"REPLICA-HOURS", true},
               {"SCALINGS", true},
               {"REVERSALS", true},
               {"UNMET", true},
               {"ABOVE-TARGET", true, true},
               {"LIMITED", true, true},
               {"FAILED", true},
               {"SYNCS", true, false, true}});
  for (const NamedReplay& replay : replays) {
    const ReplayTotals& totals = replay.result.totals;
    table.add(
        {{replay.autoscaler},
         {csv ? std::to_string(totals.least) : fmt::format("{}-{}", totals.least, totals.most)},
         {csv ? std::to_string(totals.most) : ""},
         {csv ? plain_number(totals.replica_hours) : decimal_text(totals.replica_hours, 1)},
         {std::to_string(totals.scalings)},
         {std::to_string(totals.reversals)},
         {share_text(totals.unmet_share, 1, csv)},
         {share_text(share_of_time(totals.above_target, totals), 1, csv)},
         {share_text(share_of_time(totals.limited, totals), 1, csv)},
         {std::to_string(totals.failed_syncs)},
         {csv ? std::to_string(totals.syncs) : ""}});
  }
  return table;
}

void tell_replays(const std::vector<NamedReplay>& replays, Answer& out) {
  const NamedReplay& worst = *std::ranges::max_element(
      replays, {}, [](const auto& each) { return each.result.totals.unmet_share; });
  const ReplayTotals& totals = worst.result.totals;
  out.verdict = {fmt::format(
      "{} runs {} to {} replicas{}.", worst.autoscaler, totals.least, totals.most,
      totals.unmet_share
          ? ", and leaves " + share_text(totals.unmet_share, 1, false) + " of the demand unmet"
          : "")};
  if (replays.size() > 1 && totals.unmet_share) out.verdict.add("No other autoscaler leaves more.");
  out.keeps_rows = replays.size() > 1;
  if (totals.failed_syncs > 0)
    out.why.push_back(fmt::format("{} of its {} syncs fail.", totals.failed_syncs, totals.syncs));
  if (totals.limited > 0) {
    out.why.push_back(fmt::format("Its bounds or policies hold it back for {} of the time.",
                                  share_text(share_of_time(totals.limited, totals), 1, false)));
  }
  if (totals.unmet_share > 0.001) out.fixes = {{"tightfit hpa sweep tries other settings."}};
}

Table scalings_table(const std::vector<hpa::Scaling>& scalings, bool wide) {
  Table table({{"TIME"}, {"FROM", true}, {"TO", true}, {"CAUSE"}, {"METRIC"}});
  for (const hpa::Scaling& each : scalings) {
    table.add({{time_text(each.at)},
               {std::to_string(each.from)},
               {std::to_string(each.to)},
               {std::string(hpa::cause_name(each.cause))},
               {wide ? each.metric : each.label}});
  }
  return table;
}

}  // namespace

Answer replay_report(const std::vector<NamedReplay>& replays, const OutputStyle& style) {
  if (style.is_document()) {
    Json document = make_document("HPAReplay");
    document["autoscalers"] = json_list(replays, replay_json);
    return Answer{.document = std::move(document)};
  }
  Answer out;
  if (style.format == OutputFormat::kName) {
    for (const NamedReplay& replay : replays) out.put(autoscaler_line(replay.autoscaler));
    return out;
  }
  if (style.format == OutputFormat::kCsv) return Answer::of(totals_table(replays, true));
  if (style.headers && !replays.empty()) tell_replays(replays, out);
  out.add(totals_table(replays, false));
  const bool all = style.format == OutputFormat::kWide;
  for (const NamedReplay& replay : replays) {
    const auto& scalings = replay.result.scalings;
    if (scalings.empty() || (replays.size() > 1 && !all)) continue;
    out.put('\n' + (replays.size() > 1 ? replay.autoscaler + '\n' : std::string()));
    out.add(scalings_table(scalings, all));
  }
  return out;
}

namespace {

using hpa::SweepRow;
using hpa::SweepSetting;

// A setting's name in tables and JSON, and its text. Empty if the sweep does not change it.
struct Axis {
  const char* heading;
  const char* key;
  std::string text;
  bool is_number = true;
};

// Tables have a target as the spec has it, and CSV has a plain number.
std::vector<Axis> axes_of(const SweepSetting& s, const hpa::MetricSpec& metric, bool csv) {
  const auto seconds = [](const auto& window) { return window ? std::to_string(*window) : ""; };
  std::string target = s.target ? hpa::target_text(*s.target, metric) : "";
  if (s.target && csv && hpa::effective_type(metric) != hpa::MetricTargetType::kUtilization) {
    target = plain_number(static_cast<double>(*s.target) / 1000);
  }
  return {{"TARGET", "target", target},
          {"TOLERANCE", "tolerance", s.tolerance ? plain_number(*s.tolerance) : ""},
          {"UP-WINDOW", "scaleUpStabilizationWindowSeconds", seconds(s.up_window)},
          {"DOWN-WINDOW", "scaleDownStabilizationWindowSeconds", seconds(s.down_window)},
          {"UP-POLICIES", "scaleUpPolicies", s.up ? hpa::policies_text(*s.up) : "", false},
          {"DOWN-POLICIES", "scaleDownPolicies", s.down ? hpa::policies_text(*s.down) : "", false}};
}

// Returns the places of the axes that the sweep changes.
std::vector<std::size_t> swept_axes(const std::vector<Axis>& first) {
  std::vector<std::size_t> swept = indexes(first.size());
  std::erase_if(swept, [&](std::size_t i) { return first[i].text.empty(); });
  return swept;
}

// Indexes sorted by replica hours; equal ones keep their order.
std::vector<std::size_t> by_cost(const std::vector<SweepRow>& rows) {
  std::vector<std::size_t> order = indexes(rows.size());
  std::ranges::stable_sort(order, {}, [&](std::size_t i) { return rows[i].totals.replica_hours; });
  return order;
}

Answer document(const std::string& autoscaler, const hpa::MetricSpec& metric,
                const std::vector<SweepRow>& rows) {
  Json json = make_document("HPASweep");
  json["autoscaler"] = autoscaler;
  const std::optional<hpa::SweepChoice> choice = hpa::choose_setting(rows);
  json["advice"] = sweep_advice(metric, rows, choice).text();
  json["settings"] = Json::array();
  const auto swept = swept_axes(axes_of(rows.front().setting, metric, false));
  for (const std::size_t i : by_cost(rows)) {
    const hpa::ReplayTotals& totals = rows[i].totals;
    Json row;
    const std::vector<Axis> axes = axes_of(rows[i].setting, metric, false);
    for (const std::size_t axis : swept) row[axes[axis].key] = axes[axis].text;
    row["replicaHours"] = totals.replica_hours;
    row["unmetShare"] = or_null(totals.unmet_share);
    row["reversals"] = totals.reversals;
    row["scalings"] = totals.scalings;
    row["mostReplicas"] = totals.most;
    row["failedSyncs"] = totals.failed_syncs;
    row["pareto"] = rows[i].pareto;
    row["current"] = rows[i].current;
    row["best"] = choice && choice->chosen == i;
    json["settings"].push_back(std::move(row));
  }
  return Answer{.document = std::move(json)};
}

}  // namespace

Answer sweep_report(const std::string& autoscaler, const hpa::MetricSpec& metric,
                    const std::vector<SweepRow>& rows, const OutputStyle& style) {
  if (style.is_document()) return document(autoscaler, metric, rows);
  if (style.format == OutputFormat::kName) return Answer::of(Lines{autoscaler_line(autoscaler)});
  const std::vector<Axis> first = axes_of(rows.front().setting, metric, false);
  const std::vector<std::size_t> swept = swept_axes(first);
  std::vector<TableColumn> columns{{"CURRENT"}};
  for (const std::size_t i : swept) columns.push_back({first[i].heading, first[i].is_number});
  columns.insert(columns.end(), {{"REPLICA-HOURS", true},
                                 {"UNMET", true},
                                 {"REVERSALS", true},
                                 {"SCALINGS", true, true},
                                 {"MOST", true},
                                 {"BEST"}});
  Table table(std::move(columns));
  const bool csv = style.format == OutputFormat::kCsv;
  const std::optional<hpa::SweepChoice> choice = hpa::choose_setting(rows);
  for (const std::size_t i : by_cost(rows)) {
    const SweepRow& row = rows[i];
    std::vector<Cell> cells{{csv ? (row.current ? "yes" : "no") : (row.current ? "*" : "")}};
    const std::vector<Axis> axes = axes_of(row.setting, metric, csv);
    for (const std::size_t axis : swept) cells.push_back({axes[axis].text});
    cells.push_back(
        {csv ? plain_number(row.totals.replica_hours) : decimal_text(row.totals.replica_hours, 1)});
    cells.push_back({share_text(row.totals.unmet_share, 2, csv)});
    cells.push_back({std::to_string(row.totals.reversals)});
    cells.push_back({std::to_string(row.totals.scalings)});
    cells.push_back({std::to_string(row.totals.most)});
    const bool best = choice && choice->chosen == i;
    cells.push_back({best ? "yes" : "no", best ? CellStyle::kGood : CellStyle::kPlain});
    table.add(std::move(cells));
  }
  if (csv || !style.headers) return Answer::of(std::move(table));
  const Statement advice = sweep_advice(metric, rows, choice);
  Answer out{
      .verdict = {advice.sentence}, .why = {advice.why}, .fixes = advice.fixes, .keeps_rows = true};
  out.add_section(std::move(table));
  return out;
}

namespace {

LintedFile& file_of(std::vector<LintedFile>& files, const std::string& name) {
  const auto found = std::ranges::find(files, name, &LintedFile::name);
  return found == files.end() ? files.emplace_back(LintedFile{name, {}, {}}) : *found;
}

}  // namespace

const Linter& autoscaler_linter() {
  static const Linter kLinter{"tightfit hpa lint",
                              {std::begin(hpa::rules::kAll), std::end(hpa::rules::kAll)}};
  return kLinter;
}

Answer autoscaler_findings(const std::vector<LintedFile>& files,
                           const std::vector<Finding>& findings, const OutputStyle& style) {
  if (style.is_document()) {
    Json report = lint_document(files);
    report["findings"] = Json::array();  // deprecated: programs for the first release read it
    for (const Finding& each : findings) {
      report["findings"].push_back({{"autoscaler", each.object},
                                    {"rule", each.rule->name},
                                    {"file", each.place.file},
                                    {"line", each.place.line},
                                    {"column", each.place.column},
                                    {"field", each.field},
                                    {"message", each.message}});
    }
    return Answer{.document = std::move(report)};
  }
  std::set<std::string> names;
  Table table({{"PLACE"}, {"AUTOSCALER"}, {"RULE"}, {"FIELD"}, {"MESSAGE"}});
  for (const Finding& each : findings) {
    names.insert(autoscaler_line(each.object));
    table.add({{to_string(each.place)},
               {each.object},
               {std::string(each.rule->name)},
               {each.field},
               {each.message}});
  }
  if (style.format == OutputFormat::kCsv) return Answer::of(std::move(table));
  Answer out;
  for (const std::string& line : names) out.put(line);
  return out;
}

std::vector<LintedFile> linted_autoscalers(const hpa::Cluster& cluster,
                                           const std::vector<Finding>& findings) {
  std::vector<LintedFile> files;
  for (const hpa::AutoscalerObject& each : cluster.autoscalers) file_of(files, each.file);
  for (const Finding& finding : findings) {
    file_of(files, finding.place.file).report.problems.push_back(finding);
  }
  return files;
}

namespace {

using hpa::ReplayStep;

template <typename Value>
std::vector<double> values(const std::vector<ReplayStep>& steps, Value value) {
  return mapped(
      steps, [&](const ReplayStep& step) { return static_cast<double>(std::invoke(value, step)); });
}

std::vector<double> level(const std::vector<ReplayStep>& steps, double value) {
  return std::vector<double>(steps.size(), value);
}

}  // namespace

std::vector<Chart> replay_charts(const std::string& autoscaler, const hpa::AutoscalerSpec& spec,
                                 const hpa::Tolerances& tolerances,
                                 const std::vector<ReplayStep>& steps) {
  std::vector<std::int64_t> times = mapped(steps, &ReplayStep::at);
  Chart replicas = time_chart(autoscaler + ": replicas", times);
  Chart metric = time_chart(autoscaler + ": usage in percent of the target", std::move(times));
  replicas.series = {
      {"replicas", '#', ChartColor::kBlue, false, values(steps, &ReplayStep::replicas)},
      {"ready", 'o', ChartColor::kGreen, false, values(steps, &ReplayStep::ready)},
      {"recommended by the metrics", '.', ChartColor::kOrange, false,
       values(steps, &ReplayStep::asked)},
      {"maxReplicas", '-', ChartColor::kGrey, true, level(steps, spec.max_replicas)},
      {"minReplicas", '_', ChartColor::kGrey, true, level(steps, spec.min_replicas)},
  };
  metric.series = {
      {"metric with the highest recommendation", '#', ChartColor::kRed, false,
       values(steps, [](auto& s) { return 100 * s.ratio; })},
      {"target", '-', ChartColor::kGrey, false, level(steps, 100)},
      {"tolerance up", '^', ChartColor::kGrey, true, level(steps, 100 * (1 + tolerances.up))},
      {"tolerance down", 'v', ChartColor::kGrey, true, level(steps, 100 * (1 - tolerances.down))},
  };
  return {std::move(replicas), std::move(metric)};
}

std::string replay_steps_csv(const std::vector<ReplayStep>& steps) {
  std::string out = "time,replicas,ready,asked,ratio,limited,failed\n";
  for (const ReplayStep& step : steps) {
    out += fmt::format("{},{},{},{},{},{},{}\n", time_text(step.at), step.replicas, step.ready,
                       step.asked, std::isfinite(step.ratio) ? decimal_text(step.ratio, 4) : "",
                       step.limited, step.failed);
  }
  return out;
}

}  // namespace tightfit
