// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>

#include "base/time.hpp"
#include "hpa/autoscaler_model.hpp"
#include "kube/objects/workload_name.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"
#include "report/render/document_text.hpp"
#include "report/render/table.hpp"

namespace tightfit {

namespace {

constexpr std::size_t kNodesShown = 4;

// Pods of one controller, or the copies of one template.
struct Group {
  const SnapshotPod* first = nullptr;
  std::vector<schedule::NodeId> nodes;  // of each pod
};

std::vector<Group> placed_groups(const Scene& scene, const SimulationRun& run) {
  std::vector<Group> groups;
  std::map<WorkloadName, std::size_t> places;
  for (std::size_t i = 0; i < run.nodes.size(); ++i) {
    if (run.nodes[i] == schedule::kNoNode || !is_asked(scene, run, i)) continue;
    const SnapshotPod& pod = *scene.pods()[i].source;
    const auto [place, is_new] = places.emplace(controller_name(pod), groups.size());
    if (is_new) groups.push_back({&pod, {}});
    groups[place->second].nodes.push_back(run.nodes[i]);
  }
  std::ranges::stable_sort(groups, std::greater(),
                           [](const Group& each) { return each.nodes.size(); });
  return groups;
}

// How many nodes are how full, now and then.
Table fill_table(const std::vector<NodeFill>& now, const std::vector<NodeFill>& then) {
  Table table({{"REQUESTED"}, {"NODES NOW", true}, {"THEN", true}});
  const auto before = histogram(now);
  const auto after = histogram(then);
  for (std::size_t band = 0; band < before.size(); ++band) {
    table.add({{band_name(band)}, {std::to_string(before[band])}, {std::to_string(after[band])}});
  }
  return table;
}

}  // namespace

std::string nodes_text(const Scene& scene, const std::vector<schedule::NodeId>& nodes,
                       const NodeNames& names, std::optional<std::size_t> most) {
  std::vector<std::pair<schedule::NodeId, std::size_t>> counts;
  for (const schedule::NodeId node : nodes) {
    auto known = std::ranges::find(counts, node, [](const auto& each) { return each.first; });
    if (known == counts.end()) known = counts.insert(known, {node, 0});
    ++known->second;
  }
  if (most)
    std::ranges::stable_sort(counts, std::greater(), [](const auto& each) { return each.second; });
  std::vector<std::string> texts;
  for (const auto& [node, pods] : counts) {
    texts.push_back(names.shown(scene.node(node).name));
    if (pods > 1) texts.back() += " (" + std::to_string(pods) + ")";
  }
  return listed_names(texts, most.value_or(SIZE_MAX));
}

Statement simulation_verdict(const Measurer& measurer, const Comparison& comparison) {
  const std::vector<std::int64_t>& now = comparison.now;
  const std::vector<std::int64_t>& then = comparison.configurations.front().runs.front();
  const std::size_t preempted = comparison.configurations.front().first.preempted.size();
  const std::int64_t placed = then[measurer.place(MeasureId::kPodsPlaced)];
  const auto pods = static_cast<std::int64_t>(measurer.scene().asked_count());
  if (pods == 0) return {"No pod needs a node."};
  const std::size_t used = measurer.place(MeasureId::kNodesUsed);
  std::string text = placed != pods ? fmt::format("{} of {}", placed, counted(pods, "pod"))
                     : pods == 1    ? "The pod"
                                    : "All " + counted(pods, "pod");
  text += " would find a node";
  if (preempted > 0) text += ", and " + counted(preempted, "pod") + " would be preempted";
  return {text + ".", false,
          fmt::format("{} of {} would be used, {} {} now.", then[used],
                      counted(measurer.scene().node_count(), "node"), now[used],
                      now[used] == 1 ? "is" : "are")};
}

Answer simulation_text(const StudyView& study) {
  const Scene& scene = study.measurer.scene();
  const SimulationRun& run = study.comparison.configurations.front().first;
  const OutputStyle& style = study.listing.style;
  Answer out{.verdict = simulation_verdict(study.measurer, study.comparison)};
  if (scene.asked_count() == 0) return out;
  const NodeNames names(scene.snapshot(), style);
  Table placed({{"PODS", true}, {"POD"}, {"NODES"}});
  for (const Group& group : placed_groups(scene, run)) {
    placed.add({{std::to_string(group.nodes.size())},
                {pod_title(*group.first)},
                {nodes_text(scene, group.nodes, names,
                            style.format == OutputFormat::kWide ? SIZE_MAX : kNodesShown)}});
  }
  const bool has_placed = !placed.empty();
  add_detail(study, 0, "", std::move(placed), out);
  if (has_placed) out.put(names.legend());
  add_preempted(study, 0, out);
  const std::vector<PendingCause>& causes = study.outcomes.front()->causes;
  tell_causes(causes, "",
              std::ranges::none_of(
                  scene.pods(), [](const ScenePod& pod) { return is_to_be_created(*pod.source); }),
              out);
  if (const auto lost = study.comparison.configurations.front().highest(
          study.measurer.place(MeasureId::kPodsLost))) {
    out.risks = {counted(lost, "running pod") + " would have no node."};
  }
  out.keeps_rows = study.listing.has_all_rows;
  if (!out.keeps_rows && study.measurer.prices().empty()) out.begin_details();
  out.put("\n");
  add_compared_measures(study, price_note(study.measurer, study.comparison), out);
  if (!out.keeps_rows) out.begin_details();
  add_waiting(study, 0, out);
  out.add_section(fill_table(study.fill_now, study.outcomes.front()->fill));
  out.details.push_back(ties_text(study.outcomes.front()->ties));
  return out;
}

namespace {

constexpr std::size_t kChartRows = 8;  // for each chart

// For each measure: its mean over time, the lowest and the highest value.
MeasureColumn summary(const Measurer& measurer, const std::vector<TimelineStep>& steps) {
  MeasureColumn column{"MEAN", {}, {}, {}};
  const std::int64_t span = steps.back().time - steps.front().time;
  for (std::size_t i = 0; i < measurer.measures().size(); ++i) {
    Int128 sum = 0;
    std::int64_t lowest = steps.front().values[i];
    std::int64_t highest = lowest;
    for (std::size_t step = 0; step < steps.size(); ++step) {
      const std::int64_t value = steps[step].values[i];
      lowest = std::min(lowest, value);
      highest = std::max(highest, value);
      if (step + 1 < steps.size()) sum += Int128{value} * (steps[step + 1].time - steps[step].time);
    }
    column.values.push_back(span > 0 ? saturated(sum / span) : steps.back().values[i]);
    column.lowest.push_back(lowest);
    column.highest.push_back(highest);
  }
  return column;
}

// Pods that wait for the same reason.
struct WaitGroup {
  std::size_t pods = 0;
  const Wait* longest = nullptr;
};

std::vector<WaitGroup> wait_groups(const Timeline& timeline) {
  std::map<std::string_view, WaitGroup> by_message;
  for (const Wait& wait : timeline.waits) {
    WaitGroup& group = by_message[wait.message];
    group.pods += static_cast<std::size_t>(wait.pods);
    const bool is_longer =
        group.longest == nullptr || wait.to - wait.from > group.longest->to - group.longest->from;
    if (is_longer) group.longest = &wait;
  }
  auto groups = mapped(by_message, [](const auto& each) { return each.second; });
  std::ranges::stable_sort(groups, std::greater(), &WaitGroup::pods);
  return groups;
}

// "From 7 to 12 of 12 nodes would be used within 20h. 3 pods would wait for one, up to 5m."
Statement headline(const Measurer& measurer, const Timeline& timeline,
                   const MeasureColumn& column) {
  const std::size_t used = measurer.place(MeasureId::kNodesUsed);
  const std::int64_t span = timeline.steps.back().time - timeline.steps.front().time;
  const std::string most = std::to_string(column.highest[used]);
  const std::string first = (column.lowest[used] == column.highest[used]
                                 ? most
                                 : "From " + std::to_string(column.lowest[used]) + " to " + most) +
                            " of " + counted(measurer.scene().node_count(), "node") +
                            " would be used within " + hpa::span_text(span) + ".";

  std::int64_t longest = 0;
  std::int64_t waiting = 0;
  for (const Wait& wait : timeline.waits) {
    waiting += wait.pods;
    longest = std::max(longest, wait.to - wait.from);
  }
  std::string text = timeline.waits.empty()
                         ? "No pod would have to wait for a node."
                         : counted(waiting, "pod") + " would wait for a node, for up to " +
                               hpa::span_text(longest) + ".";
  if (timeline.preempted > 0)
    text += " " + counted(timeline.preempted, "pod") + " would be preempted.";
  return {first, false, text};
}

Table waits_table(const Timeline& timeline) {
  Table table({{"WAITS", true}, {"LONGEST", true}, {"FOR EXAMPLE"}, {"REASON"}});
  for (const WaitGroup& group : wait_groups(timeline)) {
    const Wait& longest = *group.longest;
    table.add({{std::to_string(group.pods), CellStyle::kBad},
               {hpa::span_text(longest.to - longest.from)},
               {pod_title(*longest.pod)},
               {longest.message}});
  }
  return table;
}

Table steps_csv(const Measurer& measurer, const Timeline& timeline) {
  Table table(plain_columns(concatenated({"TIME"}, mapped(measurer.measures(), &Measure::name))));
  for (const TimelineStep& step : timeline.steps) {
    table.add(csv_row({{time_text(step.time)}}, measurer.measures(), step.values));
  }
  return table;
}

Answer timeline_document(const Measurer& measurer, const Timeline& timeline,
                         const StudyListing& listing) {
  Json document = study_document("Timeline", listing);
  document["nodes"] = measurer.scene().node_count();
  add_price_note(document, measurer, {});
  document["preempted"] = timeline.preempted;
  document["steps"] = json_list(timeline.steps, [&](const TimelineStep& step) -> Json {
    return {{"time", time_text(step.time)},
            {"measures", measures_json(measurer.measures(), step.values)}};
  });
  document["waits"] = Json::array();
  constexpr std::int64_t kMostListed = 100'000;
  std::int64_t pods = 0;
  for (const Wait& wait : timeline.waits) pods += wait.pods;
  for (const Wait& wait : timeline.waits) {
    Json item = {{"pod", pod_title(*wait.pod)},
                 {"from", time_text(wait.from)},
                 {"to", time_text(wait.to)},
                 {"reason", wait.message}};
    if (pods > kMostListed) item["pods"] = wait.pods;
    for (std::int64_t i = 0; i < (pods > kMostListed ? 1 : wait.pods); ++i) {
      document["waits"].push_back(item);
    }
  }
  return Answer{.document = std::move(document)};
}

Figure timeline_figure(const Measurer& measurer, const Timeline& timeline) {
  const auto chart = [&](const char* title, MeasureId measure, ChartColor color) {
    Chart made = time_chart(title, mapped(timeline.steps, &TimelineStep::time));
    ChartSeries& series = made.series.emplace_back();
    series.color = color;
    const std::size_t place = measurer.place(measure);
    for (const TimelineStep& step : timeline.steps) {
      series.y.push_back(static_cast<double>(step.values[place]));
    }
    return made;
  };
  std::vector<Chart> charts = {chart("nodes used", MeasureId::kNodesUsed, ChartColor::kBlue)};
  if (!timeline.waits.empty()) {
    charts.push_back(chart("pods without a node", MeasureId::kPodsWaiting, ChartColor::kRed));
  }
  return {std::move(charts), kChartRows};
}

}  // namespace

Answer timeline_report(const Measurer& measurer, const Timeline& timeline,
                       const StudyListing& listing) {
  const OutputStyle& style = listing.style;
  if (style.is_document()) return timeline_document(measurer, timeline, listing);
  if (style.format == OutputFormat::kCsv) return Answer::of(steps_csv(measurer, timeline));
  if (style.format == OutputFormat::kSvg) return Answer::of(timeline_figure(measurer, timeline));
  if (style.format == OutputFormat::kName) return {};
  const MeasureColumn column = summary(measurer, timeline.steps);
  Answer out{.verdict = headline(measurer, timeline, column)};
  out.add_section(waits_table(timeline));
  out.put("\n");
  add_measures(measurer.measures(), {column}, style.format, price_note(measurer, {}), out);
  if (!timeline.waits.empty()) out.begin_details();
  out.put("\n");
  out.add(timeline_figure(measurer, timeline));
  return out;
}

}  // namespace tightfit
