// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/placement.hpp"
#include "explain/curve.hpp"
#include "explain/pod_answer.hpp"
#include "explain/request_explanation.hpp"
#include "report/render/amount_text.hpp"
#include "report/render/answer.hpp"

namespace tightfit {

struct FitRanking;

// What a report has beyond the answer.
struct ExplainDetail {
  // In tables: NodeResourcesFit's arithmetic for so many groups of nodes with equal amounts.
  std::size_t groups = 0;
  const FitRanking* fit_ranking = nullptr;  // for the deprecated members of JSON and YAML
};

// A table fits on one screen; kWide adds the arithmetic of
// all plugins. JSON, YAML and CSV have all nodes; kName prints the node, or nothing.
Answer explain_report(const SnapshotCluster& cluster, const PodAnswer& answer,
                      const OutputStyle& style, const ExplainDetail& detail = {});

// What one pod requests: in one line, and then by container, with the sums that are compared and
// the one that counts.
Answer requests_detail(const PodRequests& requests, Semantics semantics, const OutputStyle& style);

// One row for each pod with the requests that count now. `sort_by`: "name", or a resource, the
// largest request first.
Answer requests_list(std::vector<PodRequests> pods, Semantics semantics, const std::string& sort_by,
                     const OutputStyle& style);

// All resources that any of the pods requests.
ResourceColumnChoice resources_of(const std::vector<PodRequests>& pods);

// A chart for each of the profile's curves, with the nodes on it.
Answer curves_report(const std::vector<Curve>& curves, const schedule::Profile& profile,
                     const OutputStyle& style);
inline constexpr char kCurvesUnused[] =
    "NodeResourcesFit does not score in this profile: the curves have no effect";

struct ScoreListing {
  OutputStyle style;
  Semantics semantics = kDefaultSemantics;
  bool several_pods = false;
  // Also show the nodes that refuse the pod, and each node in its own row. Otherwise nodes with the
  // same scores share a row in tables.
  bool all = false;
  std::size_t top = 0;  // rows of nodes where the pod fits, for each pod; 0: all
  // "score", "name", a plugin to sort by its scores, or a resource: the fullest node first.
  std::string sort_by = "score";
};

// Reports the scores of nodes for pods. Pods are added one after another, so that placements need
// not be kept.
class ScoreReport {
 public:
  // `plugins`: the columns, for all profiles together.
  ScoreReport(ScoreListing listing, std::vector<schedule::Plugin> plugins);

  // `replicas`: how many equal pods this is the answer for.
  void add(SnapshotCluster& cluster, const Placement& placement, std::size_t replicas = 1);
  // For a document, in place of add(): returns the pod's item for Answer::next_item.
  Json item(SnapshotCluster& cluster, const Placement& placement);
  // Below the table it says what was left out. Call it once.
  Answer answer();

 private:
  // Ranks of nodes with the same scores.
  using Row = std::vector<std::size_t>;
  std::vector<Row> rows(SnapshotCluster& cluster, const Placement& placement);
  void add_to_table(const SnapshotCluster& cluster, const Placement& placement,
                    const std::vector<Row>& listed, std::size_t replicas);
  void add_unplaced(const std::string& pod, const std::string& message);

  ScoreListing listing_;
  std::vector<schedule::Plugin> plugins_;
  Table table_;
  std::optional<NodeNames> node_names_;  // for the cluster
  std::vector<FitArithmetic> fit_;       // of the pod being added, if needed; as in PodAnswer
  Answer out_;
  std::size_t left_out_ = 0;  // nodes that `top` has no rows for
  // Pods that fit nowhere, by kube-scheduler's message.
  std::vector<std::pair<std::string, std::vector<std::string>>> unplaced_;
};

// How NodeResourcesFit scores a node: a row for each resource, the division, and remarks on what is
// unusual.
void add_fit_table(const FitArithmetic& arithmetic, Rounding rounding, OutputFormat format,
                   Answer& out);

// How NodeResourcesBalancedAllocation scores a node, in one sentence.
std::string balance_text(const BalanceArithmetic& arithmetic);

// For plugins that count something and compare the counts of all nodes: one row each, with the
// counts for the nodes of two ranks, whose names are `names`. It may be empty.
Table count_table(const Placement& placement, const std::vector<std::size_t>& ranks,
                  const std::vector<std::string>& names);

}  // namespace tightfit
