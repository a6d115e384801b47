// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/arithmetic.hpp"
#include "core/policy.hpp"
#include "report/explain_report.hpp"
#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"
#include "report/render/document_text.hpp"
#include "report/replica_words.hpp"

namespace tightfit {

namespace {

std::string curve_text(const ResourceSpec& spec) {
  switch (spec.strategy) {
    case ScoringStrategyType::kLeastAllocated:
      return "free share";
    case ScoringStrategyType::kMostAllocated:
      return "used share";
    case ScoringStrategyType::kRequestedToCapacityRatio:
      return shape_text(spec.shape);
    case ScoringStrategyType::kBestFit:
      return "100 - free / largest node";
    case ScoringStrategyType::kPairing:
      return "100 - free alone";
    case ScoringStrategyType::kScarce:
      return "used share, kept free";
    case ScoringStrategyType::kCompanion:
      return "for Pairing";
  }
  return "";
}

// "(50 x 1 + 51 x 1) / (1 + 1) = 101 / 2 = 50.50, truncated: 50".
std::string division_text(const NodeExplanation& node, Rounding rounding) {
  const WeightedMean& mean = node.mean;
  if (mean.weight_sum == 0) return "No resource counts: the score is 0.";
  std::vector<std::string> terms;
  std::vector<std::int64_t> weights;
  for (const ResourceExplanation& resource : node.resources) {
    if (!resource.counted()) continue;
    terms.push_back(fmt::format("{} x {}", resource.result.score, resource.spec->weight));
    weights.push_back(resource.spec->weight);
  }
  const std::string text = fmt::format(
      fmt::runtime(terms.size() == 1 ? "{} / {}" : "({}) / ({}) = {} / {}"),
      fmt::join(terms, " + "), fmt::join(weights, " + "), mean.weighted_sum, mean.weight_sum);
  const std::int64_t rest = mean.weighted_sum % mean.weight_sum;
  if (rest == 0) return fmt::format("{} = {}", text, mean.value(rounding));
  return fmt::format("{} = {}.{:02}{}, {}: {}", text, mean.weighted_sum / mean.weight_sum,
                     rest * 100 / mean.weight_sum, rest * 100 % mean.weight_sum != 0 ? "..." : "",
                     rounding == Rounding::kTruncate ? "truncated" : "rounded",
                     mean.value(rounding));
}

// A remark if something is unusual about a resource, or "". `requested` is what pods on the node
// request without defaults.
std::string remark(const ResourceExplanation& resource, std::int64_t requested) {
  const std::string& name = resource.spec->name;
  if (resource.result.left_out == LeftOut::kCompanion) return "";  // its row says this already
  if (resource.result.left_out == LeftOut::kAbsent) return "";     // it has no row
  if (!resource.counted()) {
    return name + " is left out: " + std::string(left_out_text(resource.result.left_out)) + ".";
  }
  if (resource.result.requested <= resource.allocatable || resource.allocatable == 0) return "";
  const bool only_defaults =
      saturating_add(requested, resource.pod_request) <= resource.allocatable;
  return name + " counts as full: the sum is more than the allocatable amount" +
         (only_defaults ? ", only because of defaults for containers without a request." : ".");
}

}  // namespace

void add_fit_table(const FitArithmetic& arithmetic, Rounding rounding, OutputFormat format,
                   Answer& out) {
  Table table({{"RESOURCE"},
               {"USED", true},
               {"+DEFAULTS", true},
               {"+POD", true},
               {"=SUM", true},
               {"ALLOCATABLE", true},
               {"UTIL", true},
               {"CURVE", false, true},
               {"SCORE", true},
               {"xWEIGHT", true},
               {"=TERM", true}});

  std::vector<std::string> sizes;
  for (std::size_t i = 0; i < arithmetic.node.resources.size(); ++i) {
    const ResourceExplanation& resource = arithmetic.node.resources[i];
    const std::string& name = resource.spec->name;
    const auto amount = [&](std::int64_t value) {
      return resource.in_thousandths ? device_share_text(value) : amount_text(name, value, format);
    };
    if (resource.result.left_out == LeftOut::kAbsent) continue;
    if (const std::int64_t largest = arithmetic.largest[i]; largest != 0) {
      sizes.push_back(fmt::format("{} {}", amount(largest), name));
    }
    const bool scored = resource.scored();
    const std::int64_t requested = arithmetic.requested[i];
    const std::int64_t defaults = arithmetic.defaults(i);
    const CellStyle faint = resource.counted() ? CellStyle::kPlain : CellStyle::kFaint;
    table.add({{name, faint},
               {amount(requested), faint},
               {defaults == 0 ? "-" : amount(defaults), faint},
               {amount(resource.pod_request), faint},
               {scored ? amount(resource.result.requested) : "-", faint},
               {amount(arithmetic.allocatable[i]), faint},
               {scored ? std::to_string(resource.utilization) + "%" : "-", faint},
               {curve_text(*resource.spec), faint},
               {scored ? std::to_string(resource.result.score) : "-", faint},
               {std::to_string(resource.spec->weight), faint},
               {resource.counted() ? std::to_string(resource.term) : "-", faint}});
  }
  out.add(std::move(table));
  out.say(division_text(arithmetic.node, rounding));
  if (!sizes.empty()) out.say("The largest nodes have " + listed_names(sizes) + ".");
  if (arithmetic.pressure > 0) {
    out.say(fmt::format(
        "Pods that require a scarce node label put a pressure of {0} on this node: "
        "{1} x (200 - {0}) / 200 = {2}",
        arithmetic.pressure, arithmetic.node.mean.value(rounding), arithmetic.score_by_resources));
  }
  add_replica_arithmetic(arithmetic, out);
  for (std::size_t i = 0; i < arithmetic.node.resources.size(); ++i) {
    out.say(remark(arithmetic.node.resources[i], arithmetic.requested[i]));
  }
}

std::string balance_text(const BalanceArithmetic& arithmetic) {
  const auto shares = mapped(arithmetic.shares, [](const BalanceArithmetic::Share& share) {
    return fmt::format("{} {}% to {}%", share.resource, share.without_pod, share.with_pod);
  });
  const auto text =
      fmt::format("{}: {} for how even that is", joined(shares, ", "), arithmetic.with_pod);
  if (!arithmetic.by_change) return text + ".";
  return fmt::format("{0}, {1} without the pod; 50 + (50 + {2} - {1}) / 2 = {3}", text,
                     arithmetic.without_pod, arithmetic.with_pod, arithmetic.score);
}

namespace {

// What a plugin counts, and how it turns counts into scores from 0 to 100.
struct Count {
  schedule::Plugin plugin;
  std::string_view what;
  std::string_view score;
};
constexpr Count kCounts[] = {
    {schedule::Plugin::kTaintToleration, "PreferNoSchedule taints that it does not tolerate",
     "100 - 100 x N / MOST"},
    {schedule::Plugin::kNodeAffinity, "weights of preferred terms that match", "100 x N / MOST"},
    {schedule::Plugin::kPodTopologySpread, "similar pods nearby, weighted by topology",
     "100 x (MOST + LEAST - N) / MOST"},
    {schedule::Plugin::kInterPodAffinity, "weights of terms that match pods nearby",
     "100 x (N - LEAST) / (MOST - LEAST)"},
};

}  // namespace

Table count_table(const Placement& placement, const std::vector<std::size_t>& ranks,
                  const std::vector<std::string>& names) {
  std::vector<TableColumn> columns = {{"PLUGIN"}, {"COUNTS"}};
  for (const std::string& name : names) columns.push_back({name, true});
  columns.insert(columns.end(), {{"LEAST", true}, {"MOST", true}, {"SCORE"}});
  Table table(std::move(columns));
  for (const schedule::PluginScores& scores : placement.account.scores) {
    const auto* const count = std::ranges::find(kCounts, scores.plugin, &Count::plugin);
    if (count == std::end(kCounts)) continue;
    std::vector<Cell> row = {{std::string(schedule::plugin_name(scores.plugin))},
                             {std::string(count->what)}};
    for (const std::size_t rank : ranks) {
      row.push_back({std::to_string(scores.raw[placement.ranking[rank]])});
    }
    const auto [least, most] = std::minmax_element(scores.raw.begin(), scores.raw.end());
    row.insert(row.end(),
               {{std::to_string(*least)}, {std::to_string(*most)}, {std::string(count->score)}});
    table.add(std::move(row));
  }
  return table;
}

namespace {

bool pairs(const Curve& curve) { return curve.spec->strategy == ScoringStrategyType::kPairing; }

std::string place_text(const CurveDot& dot, const Curve& curve) {
  constexpr std::size_t kNamesShown = 20;
  return std::to_string(dot.percent) + (pairs(curve) ? "% free alone" : "% used") + ", score " +
         std::to_string(dot.score) + ": " + listed_names(dot.nodes, kNamesShown);
}

// `ruled`: other curves are for pods that a rule applies to.
Chart curve_chart(const Curve& curve, bool ruled) {
  Chart chart;
  chart.title = curve.spec->name + ": score, weight " + std::to_string(curve.spec->weight);
  chart.subtitle = strategy_text(curve.spec->strategy, curve.spec->shape);
  if (curve.rule != nullptr) {
    chart.subtitle += ", for " + pods_text(curve.rule->pods);
  } else if (ruled) {
    chart.subtitle += ", for all other pods";
  }
  chart.x_title =
      pairs(curve) ? "free without as much free cpu and memory" : "requested of allocatable";
  chart.reach = kMaxUtilization;
  ChartSeries& scores = chart.series.emplace_back();
  scores.mark = '*';
  for (const std::int64_t score : curve.scores) {
    chart.x.push_back(static_cast<std::int64_t>(chart.x.size()));
    scores.y.push_back(static_cast<double>(score));
  }
  std::size_t nodes = 0;
  for (const CurveDot& dot : curve.dots) {
    nodes += dot.nodes.size();
    chart.marks.push_back(
        {dot.percent, static_cast<double>(dot.score), dot.nodes.size(), place_text(dot, curve)});
  }
  chart.marked = counted(nodes, "node");
  if (curve.absent > 0) {
    chart.note = nodes > 0 ? std::to_string(curve.absent) + " have none of it" : "no node has it";
  }
  return chart;
}

Json curves_document(const std::vector<Curve>& curves, bool scored) {
  Json document = make_document("CurveList");
  document["scored"] = scored;
  document["items"] = Json::array();
  for (const Curve& curve : curves) {
    Json item;
    if (curve.rule != nullptr) item["pods"] = pods_text(curve.rule->pods);
    item["resource"] = curve.spec->name;
    item["strategy"] = strategy_name(curve.spec->strategy);
    item["weight"] = curve.spec->weight;
    if (!curve.spec->shape.empty()) item["shape"] = shape_json(curve.spec->shape);
    item["scores"] = curve.scores;
    item["nodes"] = Json::array();
    for (const CurveDot& dot : curve.dots) {
      const char* const axis = pairs(curve) ? "freeAlone" : "utilization";
      item["nodes"].push_back({{axis, dot.percent}, {"score", dot.score}, {"names", dot.nodes}});
    }
    item["nodesWithout"] = curve.absent;
    document["items"].push_back(std::move(item));
  }
  return document;
}

}  // namespace

Answer curves_report(const std::vector<Curve>& curves, const schedule::Profile& profile,
                     const OutputStyle& style) {
  const bool scored = score_weight(profile, schedule::Plugin::kNodeResourcesFit).has_value();
  if (style.is_document()) return Answer{.document = curves_document(curves, scored)};
  const bool ruled = std::ranges::any_of(curves, &Curve::rule);
  Figure figure;
  const auto has_nodes = [](const Curve& curve) { return !curve.dots.empty(); };
  const bool draws_all = curves.size() <= 3 || (!ruled && std::ranges::any_of(curves, has_nodes));
  Table table({{"FOR"}, {"RESOURCE"}, {"STRATEGY"}, {"WEIGHT", true}, {"SCORE", true}});
  for (const Curve& curve : curves) {
    // Among many curves only a shape needs a chart. A picture has at least one.
    const bool is_new_shape =
        curve.spec->shape.size() > 2 &&
        std::ranges::find(curves, curve.scores, &Curve::scores)->spec == curve.spec;
    if (draws_all || is_new_shape || (!style.is_text() && figure.charts.empty())) {
      figure.charts.push_back(curve_chart(curve, ruled));
    }
    if (draws_all) continue;
    const bool opens = &curve == curves.data() || (&curve - 1)->rule != curve.rule;
    const std::string pods = curve.rule != nullptr ? pods_text(curve.rule->pods)
                             : ruled               ? "all other pods"
                                                   : "all pods";
    const std::string strategy = strategy_text(curve.spec->strategy, curve.spec->shape);
    table.add({{opens ? pods : ""},
               {curve.spec->name},
               {strategy},
               {std::to_string(curve.spec->weight)},
               {fmt::format("{} to {}", curve.scores.front(), curve.scores.back())}});
    if (opens) figure.captions.push_back("For " + pods + ":");
    figure.captions.push_back(
        fmt::format("- {}: {}, weight {}", curve.spec->name, strategy, curve.spec->weight));
  }
  const std::string& name = profile.scheduler_name;
  figure.heading =
      scored ? "NodeResourcesFit" + (name.empty() ? "" : " of " + name) : kCurvesUnused;
  Answer out;
  if (!scored && style.is_text()) out.put(figure.heading + ".\n\n");
  out.add(std::move(figure));
  if (table.empty()) return out;
  out.say(
      "Scores go from an empty node to a full one. For Pairing, they go from no stranded device to "
      "all. Name a pod to see its own curves.");
  out.add_section(std::move(table));
  return out;
}

}  // namespace tightfit
