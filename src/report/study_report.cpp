// SPDX-License-Identifier: Apache-2.0
// The one report of simulate and compare. A forecast adds its own sentences and members to it.
#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <tuple>

#include "base/text.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"
#include "report/node_map.hpp"
#include "simulate/added_risks.hpp"

namespace tightfit {
namespace {

Json fill_json(const std::vector<NodeFill>& nodes) {
  Json json = Json::object();
  const auto counts = histogram(nodes);
  for (std::size_t band = 0; band < counts.size(); ++band) json[band_name(band)] = counts[band];
  return json;
}

void add_spread(Json& json, const Outcomes& run) {
  json["fill"] = fill_json(run.fill);
  json["ties"] = {{"pods", run.ties.pods}, {"median", run.ties.median}, {"most", run.ties.most}};
}

// A row for the cluster as it is, and one for each run.
Table runs_csv(const StudyView& study) {
  Table table(plain_columns(
      concatenated({"configuration", "run"}, mapped(study.measures, &Measure::name))));
  table.add(csv_row({{""}, {""}}, study.measures, study.comparison.now));
  for (const ComparedConfiguration& compared : study.comparison.configurations) {
    for (std::size_t run = 0; run < compared.runs.size(); ++run) {
      table.add(
          csv_row({{compared.name}, {std::to_string(run)}}, study.measures, compared.runs[run]));
    }
  }
  return table;
}

// The verdict is about the alternative that places the most pods, keeps the quorums, and uses the
// fewest nodes.
std::size_t best_alternative(const StudyView& study) {
  const std::vector<ComparedConfiguration>& all = study.comparison.configurations;
  if (all.size() == 1) return 0;
  const auto rank = [&](const ComparedConfiguration& each) {
    const AddedRisks added = find_added_risks(study.measures, all.front(), each);
    return std::tuple(each.highest(study.measurer.place(MeasureId::kPodsLost)),
                      each.median(study.measurer.place(MeasureId::kPodsWaiting)),
                      added.quorums.excess.is_frequent(),
                      each.median(study.measurer.place(MeasureId::kNodesUsed)));
  };
  return static_cast<std::size_t>(std::ranges::min_element(all.begin() + 1, all.end(), {}, rank) -
                                  all.begin());
}

Answer compared_placements(const StudyView& study) {
  Answer out{.keeps_rows = true};
  const std::size_t best = best_alternative(study);
  tell_comparison(study.measurer, study.comparison, best, out);
  for (std::size_t i = 1; i < study.outcomes.size(); ++i) {
    if (i != best) tell_comparison(study.measurer, study.comparison, i, out);
  }
  tell_causes(study.outcomes[best]->causes,
              "With " + study.comparison.configurations[best].name + ", ", false, out);
  out.remarks.insert(out.remarks.begin(), kNotAForecast);
  out.fixes = {{"Before you decide, make a forecast with --rollouts 3 or --duration 7d."}};
  return out;
}

Answer placement_page(const StudyView& study) {
  const std::vector<ComparedConfiguration>& all = study.comparison.configurations;
  Answer out = study.listing.compares ? compared_placements(study) : Answer();
  PageParts& page = out.page;
  page.facts = fmt::format("{} and {} to place", counted(std::ssize(study.fill_now), "node"),
                           counted(study.pods, "pod"));
  out.assumptions = {
      fmt::format("Pods are placed by the rules of {}.", semantics_name(study.listing.semantics))};
  if (study.listing.compares) {
    page.title = compared_names(study.comparison) + ": all pods placed again";
  } else {
    out.verdict = simulation_verdict(study.measurer, study.comparison);
    page.title = "Where the pods would go";
  }
  NodeMap map;
  map.add("Now", study.fill_now);
  if (const std::size_t orders = all.front().runs.size(); orders > 1) {
    out.assumptions.push_back(
        fmt::format("The figures are the medians of {} runs, with their range in brackets. In each "
                    "run, the pods arrive in another order.",
                    orders));
    map.remark = "The map shows the first of the runs.";
  }
  add_key_figures(study,
                  {MeasureId::kNodesUsed, MeasureId::kMonthlyPrice, MeasureId::kPodsWaiting,
                   MeasureId::kPodsLost},
                  out);
  out.add(Heading{"Side by side"});
  add_compared_measures(study, price_note(study.measurer, study.comparison), out);
  for (std::size_t i = 0; i < all.size(); ++i) {
    add_waiting(study, i, out);
    add_preempted(study, i, out);
    const Outcomes& then = *study.outcomes[i];
    map.add(study.listing.compares ? all[i].name : "Then", then.fill, ties_text(then.ties));
  }
  add_node_map(map, out);
  return out;
}

}  // namespace

std::string compared_names(const Comparison& comparison) {
  return listed_names(mapped(comparison.configurations, &ComparedConfiguration::name));
}

Json study_document(std::string_view kind, const StudyListing& listing, std::string_view caveat) {
  Json document = make_document(kind);
  if (!caveat.empty()) document["caveat"] = caveat;
  document["semantics"] = semantics_name(listing.semantics);
  if (!listing.compares) document["configuration"] = text_or_null(listing.configuration);
  document["notConsidered"] = Json::array();
  return document;
}

void add_study(Json& document, const StudyView& study) {
  const std::vector<ComparedConfiguration>& all = study.comparison.configurations;
  const bool compares = study.listing.compares;
  document["nodes"] = study.fill_now.size();
  if (compares) document["pods"] = study.pods;
  document["now"] = measures_json(study.measures, study.comparison.now);
  if (!compares) document["then"] = measures_json(study.measures, all.front().runs[study.shown]);
  add_price_note(document, study.measurer, study.comparison);
  document["fillNow"] = fill_json(study.fill_now);
  if (compares) {
    for (std::size_t i = 0; i < all.size(); ++i) {
      Json& item = document["configurations"].emplace_back();
      item["name"] = all[i].name;
      item["runs"] = json_list(all[i].runs, std::bind_front(measures_json, study.measures));
      add_spread(item, *study.outcomes[i]);
    }
    return;
  }
  add_spread(document, *study.outcomes.front());
  Json& pods = document["pods"] = Json::array();
  for (const PodOutcome& pod : study.outcomes.front()->pods) {
    pods.push_back({{"pod", pod.title},
                    {"nodeNow", text_or_null(pod.node_now)},
                    {"node", text_or_null(pod.node)},
                    {"reason", text_or_null(pod.reason)}});
  }
  Json& preempted = document["preempted"] = Json::array();
  for (const PreemptionOutcome& each : study.outcomes.front()->preempted) {
    preempted.push_back({{"pod", each.pod}, {"node", each.node}, {"by", each.by}});
  }
}

Answer study_rows(const StudyView& study) {
  const bool is_csv = study.listing.style.format == OutputFormat::kCsv;
  if (study.listing.compares) return is_csv ? Answer::of(runs_csv(study)) : Answer();
  Answer names;
  Table table({{"POD"}, {"NODE-NOW"}, {"NODE"}, {"REASON"}});
  for (const PodOutcome& pod : study.outcomes.front()->pods) {
    if (is_csv) table.add({{pod.title}, {pod.node_now}, {pod.node}, {pod.reason}});
    if (!is_csv && !pod.node.empty()) names.name("pod/" + pod.name);
  }
  return is_csv ? Answer::of(std::move(table)) : std::move(names);
}

void add_detail(const StudyView& study, std::size_t configuration, const std::string& title,
                Table table, Answer& out) {
  constexpr std::size_t kMostPageRows = 1000;
  if (table.empty()) return;
  const bool is_page = study.listing.style.format == OutputFormat::kHtml;
  const bool has_others = study.outcomes.size() > 1;
  const std::string& name = study.comparison.configurations[configuration].name;
  if (is_page) out.add(Heading{has_others ? title + " with " + name : title});
  if (!is_page) out.put("\n" + (has_others ? visible_text(name) + ":\n" : ""));
  const std::size_t more = table.keep_first(is_page ? kMostPageRows : 0);
  out.add(std::move(table));
  if (more > 0) out.put(fmt::format("{} more rows with -o wide.\n", more));
}

void add_preempted(const StudyView& study, std::size_t configuration, Answer& out) {
  const NodeNames names(study.measurer.scene().snapshot(), study.listing.style);
  Table table({{"PREEMPTED"}, {"FROM"}, {"FOR"}});
  for (const PreemptionOutcome& each : study.outcomes[configuration]->preempted) {
    table.add({{each.pod}, {names.shown(each.node)}, {each.by}});
  }
  add_detail(study, configuration, "Preempted pods", std::move(table), out);
}

void tell_causes(const std::vector<PendingCause>& causes, const std::string& start,
                 bool asks_about_old, Answer& out) {
  std::int64_t old = 0;
  for (const PendingCause& each : causes) {
    old += each.is_old && !asks_about_old ? each.pods : 0;
    if (each.is_old && !asks_about_old) continue;
    const std::string others = each.workloads.size() > 2 ? "others" : each.workloads.back();
    out.why.push_back(with_capital(fmt::format(
        "{}{} of {}{} waits: {}.", start,
        each.pods == 1 ? "a pod" : fmt::format("each of {} pods", each.pods),
        each.workloads.front(), each.workloads.size() > 1 ? " and " + others : "", each.clause)));
    const bool has_others = !each.change.empty() && (causes.size() > 1 || !start.empty());
    out.fixes.push_back({(has_others ? each.workloads.front() + ": " : "") + each.change});
    if (each.may_need_node) out.fixes.push_back({kFindNodes});
  }
  if (old == 0) return;
  out.remarks.push_back(
      fmt::format("{}{} {} Pending already, and still {}. tightfit explain says why.", start,
                  counted(old, "pod"), old == 1 ? "is" : "are", old == 1 ? "waits" : "wait"));
}

void add_waiting(const StudyView& study, std::size_t configuration, Answer& out) {
  Table table({{"WAITING", true}, {"FOR EXAMPLE"}, {"REASON"}});
  for (const WaitingPods& each : study.outcomes[configuration]->waiting) {
    table.add({{std::to_string(each.pods), CellStyle::kBad},
               {each.example},
               {study.listing.style.is_text() ? without_long_end(each.message) : each.message}});
  }
  add_detail(study, configuration, "Pods without a node", std::move(table), out);
}

Answer placement_report(const Measurer& measurer, const Comparison& comparison,
                        const StudyListing& listing) {
  const Scene& scene = measurer.scene();
  const OutputStyle& style = listing.style;
  StudyView study{measurer, measurer.measures(), comparison, listing};
  study.pods = scene.asked_count();
  study.fill_now = measurer.fill(nodes_now(scene));
  std::deque<Outcomes> outcomes;
  for (const ComparedConfiguration& each : comparison.configurations) {
    study.outcomes.push_back(&outcomes.emplace_back(
        outcomes_of(measurer, each.first, !listing.compares && !style.is_text())));
  }
  Answer out;
  if (style.is_document()) {
    out.document = listing.compares ? study_document("Comparison", listing, kNotAForecast)
                                    : study_document("Simulation", listing);
    add_study(out.document, study);
    return out;
  }
  if (style.format == OutputFormat::kHtml) return placement_page(study);
  if (style.format == OutputFormat::kName && listing.compares) {
    for (schedule::NodeId node = 0; node < scene.node_count(); ++node) {
      if (!outcomes.back().fill[node].used) out.name("node/" + scene.node(node).name);
    }
    return out;
  }
  if (!style.is_text()) return study_rows(study);
  if (!listing.compares) return simulation_text(study);
  out = compared_placements(study);
  add_compared_measures(study, price_note(measurer, comparison), out);
  out.begin_details();
  for (std::size_t i = 0; i < outcomes.size(); ++i) add_waiting(study, i, out);
  return out;
}

}  // namespace tightfit
