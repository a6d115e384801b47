// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "cluster/placement.hpp"
#include "core/semantics.hpp"
#include "explain/capacity.hpp"
#include "explain/pod_answer.hpp"
#include "report/render/amount_text.hpp"
#include "report/render/answer.hpp"
#include "simulate/comparison.hpp"
#include "simulate/forecast/timeline.hpp"
#include "simulate/free_gpus.hpp"
#include "simulate/measures.hpp"
#include "simulate/simulation.hpp"

namespace tightfit {

struct NodeListing {
  OutputStyle style;
  Semantics semantics = kDefaultSemantics;
  std::string pool_label;  // "": by node; otherwise pools by the value of this label
  std::string sort_by;     // "name", "pods" or a resource, the fullest first
  std::vector<FreeGpus> gpus{};
};

// One row for each node or pool of the snapshot, and their sum.
Answer node_report(const Snapshot& snapshot, std::vector<NodeUse> uses, const NodeListing& listing);

// All resources that are allocatable or requested somewhere.
ResourceColumnChoice resources_of(const std::vector<NodeUse>& uses);

struct CapacityListing {
  OutputStyle style;
  Semantics semantics = kDefaultSemantics;
  std::string pool_label;  // "": by node
  std::size_t top = 0;     // rows; 0: all
  // The names of the shapes: "shop/deployment/web".
  std::vector<std::string> shapes;
  // What could change how many fit.
  Caveats caveats;
};

// How many pods fit, in one line, then where, and what runs out first there.
Answer capacity_report(const SnapshotCluster& cluster, const Capacity& capacity,
                       const CapacityListing& listing);

// How simulate and compare answer.
struct StudyListing {
  OutputStyle style;
  Semantics semantics = kDefaultSemantics;
  bool compares = false;      // otherwise there is one configuration
  std::string configuration;  // the first one; "": kube-scheduler's defaults
  bool has_all_rows = false;
};

// What simulate or compare found, by placing pods or by a forecast. Refers to its members.
struct StudyView {
  const Measurer& measurer;
  const std::vector<Measure>& measures;
  const Comparison& comparison;
  const StudyListing& listing;
  std::vector<const Outcomes*> outcomes{};  // by configuration: of the run that is shown
  std::size_t shown = 0;                    // its number, for the first configuration
  std::size_t pods = 0;
  std::vector<NodeFill> fill_now{};
};

// The answer of a study that places pods, in the listing's format.
Answer placement_report(const Measurer& measurer, const Comparison& comparison,
                        const StudyListing& listing);

// Its first sentences for simulate: "7 of 9 pods would find a node, and 2 pods would be preempted.
// 8 of 12 nodes would be used, 7 are now."
Statement simulation_verdict(const Measurer& measurer, const Comparison& comparison);
// That, then where the pods would go by group, which would wait, and the measures.
Answer simulation_text(const StudyView& study);

// "worker-1 (2), worker-3", for the nodes of some pods. With `most`: that many, the fullest first.
std::string nodes_text(const Scene& scene, const std::vector<schedule::NodeId>& nodes,
                       const NodeNames& names, std::optional<std::size_t> most = {});

// CSV has the pods of simulate, or the runs of compare; kName the pods that have a node.
Answer study_rows(const StudyView& study);

// The members with which the documents of simulate and compare begin.
Json study_document(std::string_view kind, const StudyListing& listing,
                    std::string_view caveat = {});

// The members of a Simulation or a Comparison that follow those.
void add_study(Json& document, const StudyView& study);

// Adds the first rows of a table about a configuration, unless it has none; on a page with a title.
void add_detail(const StudyView& study, std::size_t configuration, const std::string& title,
                Table table, Answer& out);
// The same for the pods that would be preempted, and for those that would wait.
void add_preempted(const StudyView& study, std::size_t configuration, Answer& out);
void add_waiting(const StudyView& study, std::size_t configuration, Answer& out);

// Says why pods wait, after `start`. Those that are Pending already get one remark, unless the
// question is about them.
void tell_causes(const std::vector<PendingCause>& causes, const std::string& start,
                 bool asks_about_old, Answer& out);

// Parts of documents about where pods go.

Json pod_json(const SnapshotPod& pod);
Json profile_json(const Placement& placement);
// Appends each node that refuses the pod, with the plugin that does.
void add_refused_nodes(const SnapshotCluster& cluster, const Placement& placement, Json& nodes);

// 1 + the number of nodes with a higher score; and whether another node shares it.
struct Standing {
  std::size_t place = 1;
  bool tied = false;
};
// The standings of all ranks.
std::vector<Standing> standings(const Placement& placement);
// A node where the pod fits, with the scores of all plugins.
Json fitting_json(const SnapshotCluster& cluster, const Placement& placement, std::size_t rank,
                  const Standing& standing);

// What a cluster would look like over time: in one or two lines, as curves, which pods would wait
// and why, and each measure's mean with its range. CSV and documents have every step, and SVG
// has only the curves.
Answer timeline_report(const Measurer& measurer, const Timeline& timeline,
                       const StudyListing& listing);

// Measures of placements, for people and for programs.

// Whether it counts pods, rollouts or workloads that find no room, or quorums at risk.
bool is_harm(const Measure& measure);

// "12", "61.4%", "1562.20", "1.5Gi". In kCsv plain numbers.
std::string measure_text(const Measure& measure, std::int64_t value, OutputFormat format);

// Returns the cells of a row of CSV, followed by one for each measure.
std::vector<Cell> csv_row(std::vector<Cell> cells, const std::vector<Measure>& measures,
                          const std::vector<std::int64_t>& values);

// Members by the names of the measures. Those of resources are grouped: "stranded": {"cpu": 1.5}.
Json measures_json(const std::vector<Measure>& measures, const std::vector<std::int64_t>& values);

// A band of NodeFill: "not used", "0-20%".
std::string band_name(std::size_t band);

// "14 pods had a tie between up to 9 nodes."; "" if there were none.
std::string ties_text(const TieWidth& width);

// A column with one or more placements.
struct MeasureColumn {
  std::string heading;
  std::vector<std::int64_t> values;  // by measure
  std::vector<std::int64_t> lowest;  // the same; empty without a range
  std::vector<std::int64_t> highest;
};

// A row for each measure, in kTable without those that tell little; then the note, unless it is "".
void add_measures(const std::vector<Measure>& measures, const std::vector<MeasureColumn>& columns,
                  OutputFormat format, const std::string& note, Answer& out);

// The same for the cluster as it is and for each configuration: the measures at these places, in
// this order, or else all.
void add_compared_measures(const StudyView& study, const std::string& note, Answer& out,
                           std::vector<std::size_t> places = {});

// Adds those of these measures that the study has to the key figures of a page.
void add_key_figures(const StudyView& study, const std::vector<MeasureId>& ids, Answer& out);

// Lists the names of the configurations, for the title of a page.
std::string compared_names(const Comparison& comparison);

inline constexpr char kFindNodes[] = "--add-nodes auto looks for nodes that would help.";
inline constexpr char kNotAForecast[] = "Not a forecast: all pods are placed again at one moment.";

// Says what NOW leaves out to count the price as the runs do, and the currency;
// "" if there is nothing to say.
std::string price_note(const Measurer& measurer, const Comparison& comparison,
                       bool with_currency = true);
// The same as members of a document, where they apply.
void add_price_note(Json& json, const Measurer& measurer, const Comparison& comparison);

// Says what a configuration would do, and how that differs from the first one.
void tell_comparison(const Measurer& measurer, const Comparison& comparison,
                     std::size_t configuration, Answer& out);

}  // namespace tightfit
