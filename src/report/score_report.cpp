// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <map>
#include <utility>

#include "report/cluster_report.hpp"
#include "report/deprecated_members.hpp"
#include "report/explain_report.hpp"
#include "report/explain_words.hpp"

namespace tightfit {

namespace {

Json amounts_json(const schedule::Resources& amounts) {
  Json json = Json::object();
  json[std::string(kCpu)] = amount_json(kCpu, amounts.milli_cpu);
  json[std::string(kMemory)] = amount_json(kMemory, amounts.memory);
  json[std::string(kEphemeralStorage)] = amount_json(kEphemeralStorage, amounts.ephemeral_storage);
  for (const auto& [name, amount] : amounts.scalars) json[name] = amount_json(name, amount);
  return json;
}

Json policy_resources_json(const Policy& policy) {
  Json list = Json::array();
  for (const ResourceSpec& spec : policy.resources) {
    if (spec.strategy == ScoringStrategyType::kCompanion) continue;
    Json resource = {
        {"name", spec.name}, {"weight", spec.weight}, {"strategy", strategy_name(spec.strategy)}};
    if (spec.largest_node > 0) resource["largestNode"] = spec.largest_node;
    if (!spec.shape.empty()) resource["shape"] = shape_json(spec.shape);
    list.push_back(std::move(resource));
  }
  return list;
}

}  // namespace

Json pod_json(const SnapshotPod& pod) {
  Json json = {{"namespace", pod.namespace_name}, {"name", pod.name}};
  if (!pod.workload_kind.empty()) json["workload"] = pod.workload_kind;
  json["node"] = text_or_null(pod.node_name);
  json["requests"] = amounts_json(pod.filter_request);
  json["scored"] = amounts_json(pod.score_request);
  return json;
}

Json profile_json(const Placement& placement) {
  const schedule::Profile& profile = *placement.profile;
  const Json resources = policy_resources_json(schedule::fit_policy(profile, placement.asked));
  Json json = {{"schedulerName", profile.scheduler_name}, {"score", Json::array()}};
  for (const schedule::ScorePlugin& plugin : profile.score) {
    json["score"].push_back(
        {{"plugin", schedule::plugin_name(plugin.plugin)}, {"weight", plugin.weight}});
    if (plugin.plugin == schedule::Plugin::kNodeResourcesFit) {
      json["score"].back()["resources"] = resources;
    }
  }
  const auto weight = schedule::score_weight(profile, schedule::Plugin::kNodeResourcesFit);
  json["weight"] = or_null(weight);  // deprecated, as is the next one
  json["resources"] = resources;
  return json;
}

std::vector<Standing> standings(const Placement& placement) {
  std::vector<Standing> all(placement.ranking.size());
  for (std::size_t rank = 1; rank < all.size(); ++rank) {
    const bool tied = placement.total(rank) == placement.total(rank - 1);
    all[rank] = {tied ? all[rank - 1].place : rank + 1, tied};
    if (tied) all[rank - 1].tied = true;
  }
  return all;
}

Json fitting_json(const SnapshotCluster& cluster, const Placement& placement, std::size_t rank,
                  const Standing& standing) {
  const auto plugin = [&](const schedule::PluginScores& scores) -> Json {
    return {{"name", schedule::plugin_name(scores.plugin)},
            {"weight", scores.weight},
            {"score", scores.normalized[placement.ranking[rank]]}};
  };
  return {{"node", cluster.node(placement.node(rank)).name},
          {"fits", true},
          {"score", or_null(placement.total(rank))},
          {"plugins", json_list(placement.account.scores, plugin)},
          {"rank", standing.place},
          {"tied", standing.tied}};
}

void add_refused_nodes(const SnapshotCluster& cluster, const Placement& placement, Json& nodes) {
  // One pod may lack thousands of resources on thousands of nodes.
  constexpr std::size_t kReasons = 20;
  for (const schedule::RefusedNode& refused : placement.account.refused) {
    const schedule::Refusal& refusal = placement.account.refusals[refused.refusal];
    std::vector<std::string> reasons = schedule::reason_texts(refusal);
    if (reasons.size() > kReasons) reasons.resize(kReasons);
    nodes.push_back({{"node", cluster.node(refused.node).name},
                     {"fits", false},
                     {"plugin", schedule::plugin_name(refusal.plugin)},
                     {"reasons", std::move(reasons)}});
  }
}

namespace {

using schedule::Plugin;

// A short name for columns, which are too narrow for the plugin's whole name.
std::string short_heading(Plugin plugin) {
  switch (plugin) {
    case Plugin::kNodeResourcesFit:
      return "FIT";
    case Plugin::kNodeResourcesBalancedAllocation:
      return "BALANCED";
    case Plugin::kTaintToleration:
      return "TAINTS";
    case Plugin::kNodeAffinity:
      return "NODE-AFFINITY";
    case Plugin::kInterPodAffinity:
      return "POD-AFFINITY";
    case Plugin::kPodTopologySpread:
      return "SPREAD";
    case Plugin::kImageLocality:
      return "IMAGES";
    case Plugin::kTightFitReplicas:
      return "REPLICAS";
    default:
      return heading_name(std::string(schedule::plugin_name(plugin)));
  }
}

Table make_table(const ScoreListing& listing, const std::vector<Plugin>& plugins) {
  std::vector<TableColumn> columns;
  if (listing.several_pods) columns.push_back({"POD"});
  columns.insert(columns.end(), {{"RANK", true}, {"NODE"}, {"SCORE", true}});
  for (const Plugin plugin : plugins) {
    const std::string heading = listing.style.format == OutputFormat::kTable
                                    ? short_heading(plugin)
                                    : std::string(schedule::plugin_name(plugin));
    columns.push_back({heading, true, false, true});
  }
  columns.push_back({"REASON", false, false, true});
  return Table(std::move(columns));
}

const schedule::PluginScores* scores_of(const Placement& placement, Plugin plugin) {
  for (const schedule::PluginScores& scores : placement.account.scores) {
    if (scores.plugin == plugin) return &scores;
  }
  return nullptr;
}

bool sorts_by_resource(const ScoreListing& listing) {
  return listing.sort_by != "score" && listing.sort_by != "name" &&
         !schedule::parse_plugin(listing.sort_by);
}

// In percent, with the pod; -1 if the resource is not scored on the node.
std::int64_t scored_utilization(const FitArithmetic& fit, const std::string& resource) {
  for (const ResourceExplanation& part : fit.node.resources) {
    if (part.spec->name == resource && part.scored()) return part.utilization;
  }
  return -1;
}

}  // namespace

ScoreReport::ScoreReport(ScoreListing listing, std::vector<Plugin> plugins)
    : listing_(std::move(listing)),
      plugins_(std::move(plugins)),
      table_(make_table(listing_, plugins_)) {}

std::vector<ScoreReport::Row> ScoreReport::rows(SnapshotCluster& cluster,
                                                const Placement& placement) {
  if (listing_.style.is_document() || sorts_by_resource(listing_)) {
    const PodAside aside(cluster, *placement.pod);
    fit_ = fit_arithmetic(cluster.scheduled(), *placement.profile, placement.asked,
                          placement.account.feasible);
  }
  const bool grouped = !listing_.all && listing_.style.is_text();
  std::vector<std::size_t> ranks = indexes(placement.ranking.size());
  const bool by_resource = sorts_by_resource(listing_);
  const auto utilization = [&](std::size_t rank) {
    return scored_utilization(fit_[placement.ranking[rank]], listing_.sort_by);
  };
  if (by_resource) {
    std::ranges::stable_sort(ranks, std::greater(), utilization);
  } else if (listing_.sort_by == "name") {
    std::stable_sort(ranks.begin(), ranks.end(), [&](std::size_t a, std::size_t b) {
      return cluster.node(placement.node(a)).name < cluster.node(placement.node(b)).name;
    });
  } else if (const auto plugin = schedule::parse_plugin(listing_.sort_by)) {
    if (const schedule::PluginScores* scores = scores_of(placement, *plugin)) {
      std::stable_sort(ranks.begin(), ranks.end(), [&](std::size_t a, std::size_t b) {
        return scores->normalized[placement.ranking[a]] > scores->normalized[placement.ranking[b]];
      });
    }
  }
  std::vector<Row> rows;
  std::map<std::vector<std::int64_t>, std::size_t> alike;  // the row of these scores
  for (const std::size_t rank : ranks) {
    const bool is_full = listing_.top > 0 && rows.size() == listing_.top;
    if (grouped) {
      std::vector<std::int64_t> key =
          mapped(placement.account.scores, [&](const auto& each) -> std::int64_t {
            return each.normalized[placement.ranking[rank]];
          });
      if (by_resource) key.push_back(utilization(rank));
      const auto [row, is_new] = alike.try_emplace(std::move(key), rows.size());
      if (!is_new) {
        if (row->second < rows.size()) rows[row->second].push_back(rank);
        if (row->second >= rows.size()) ++left_out_;
        continue;
      }
      if (is_full) row->second = ranks.size();  // this row is not shown
    }
    left_out_ += is_full ? 1 : 0;
    if (!is_full) rows.push_back({rank});
  }
  return rows;
}

void ScoreReport::add_to_table(const SnapshotCluster& cluster, const Placement& placement,
                               const std::vector<Row>& listed, std::size_t replicas) {
  const bool plain = listing_.style.format == OutputFormat::kCsv;
  const std::string none = plain ? "" : "-";
  const auto more = [](std::size_t count) {
    return count > 1 ? " (+" + std::to_string(count - 1) + ")" : "";
  };
  std::vector<Cell> front;
  if (listing_.several_pods) front.push_back({pod_title(*placement.pod) + more(replicas)});

  if (!node_names_) node_names_.emplace(cluster.snapshot(), listing_.style);
  const auto name = [&](schedule::NodeId node) {
    return node_names_->shown(cluster.node(node).name);
  };
  const std::vector<Standing> all = standings(placement);
  for (const Row& row : listed) {
    const std::size_t rank = row.front();
    const CellStyle best = all[rank].place == 1 ? CellStyle::kGood : CellStyle::kPlain;
    std::vector<Cell> cells = front;
    cells.push_back({std::to_string(all[rank].place) + (all[rank].tied && !plain ? "=" : "")});
    cells.push_back({name(placement.node(rank)) + more(row.size()), best});
    const std::optional<std::int64_t> total = placement.total(rank);
    cells.push_back({total ? std::to_string(*total) : none, best});
    for (const Plugin plugin : plugins_) {
      const schedule::PluginScores* scores = scores_of(placement, plugin);
      cells.push_back(
          {scores == nullptr
               ? none
               : std::to_string(scores->weight * scores->normalized[placement.ranking[rank]])});
    }
    cells.emplace_back();
    table_.add(std::move(cells));
  }

  const auto add_unscored = [&](const std::string& node, const std::string& reason) {
    std::vector<Cell> cells = front;
    cells.insert(cells.end(), {{none}, {node}, {none}});
    for (std::size_t i = 0; i < plugins_.size(); ++i) cells.push_back({none});
    cells.push_back({reason, CellStyle::kBad});
    table_.add(std::move(cells));
  };
  if (listing_.all) {
    for (const schedule::NodeId node : placement.passed_over) {
      add_unscored(name(node), "fits, but enough other nodes were found");
    }
    for (const schedule::RefusedNode& refused : placement.account.refused) {
      add_unscored(name(refused.node),
                   short_reasons_text(placement.account.refusals[refused.refusal]));
    }
  }
  if (placement.placed()) return;
  if (plain && !listing_.all) add_unscored(none, failure_message(cluster, placement));
  if (!plain) {
    add_unplaced(pod_title(*placement.pod) + more(replicas),
                 short_failure_message(cluster, placement));
  }
}

void ScoreReport::add_unplaced(const std::string& pod, const std::string& message) {
  for (auto& [known, pods] : unplaced_) {
    if (known == message) return pods.push_back(pod);
  }
  unplaced_.push_back({message, {pod}});
}

Json ScoreReport::item(SnapshotCluster& cluster, const Placement& placement) {
  const std::vector<Row> listed = rows(cluster, placement);
  Json item = {{"pod", pod_json(*placement.pod)},
               {"profile", profile_json(placement)},
               {"message", placement.placed() ? Json() : Json(failure_message(cluster, placement))},
               {"nodes", Json::array()}};
  const std::vector<Standing> all = standings(placement);
  for (const Row& row : listed) {
    Json node = fitting_json(cluster, placement, row.front(), all[row.front()]);
    add_deprecated_members(cluster.node(placement.node(row.front())),
                           fit_[placement.ranking[row.front()]], node);
    item["nodes"].push_back(std::move(node));
  }
  if (listing_.all) add_refused_nodes(cluster, placement, item["nodes"]);
  return item;
}

void ScoreReport::add(SnapshotCluster& cluster, const Placement& placement, std::size_t replicas) {
  const OutputStyle& style = listing_.style;
  const std::vector<Row> listed = rows(cluster, placement);
  if (style.format != OutputFormat::kName) {
    return add_to_table(cluster, placement, listed, replicas);
  }
  for (const Row& row : listed) out_.name("node/" + cluster.node(placement.node(row.front())).name);
}

Answer ScoreReport::answer() {
  if (listing_.style.is_document()) {
    Json document = make_document("ScoreList");
    document["semantics"] = semantics_name(listing_.semantics);
    return Answer{.document = std::move(document)};
  }
  if (listing_.style.format == OutputFormat::kName) return std::move(out_);
  if (!table_.empty() || listing_.style.format == OutputFormat::kCsv) {
    out_.add(std::move(table_));
    out_.put(node_names_->legend());
  }
  if (!listing_.style.headers) {
    // Programs get only rows.
  } else if (left_out_ > 0 && listing_.several_pods) {
    out_.put("More nodes with --top N or --all: these are the best for each pod.\n");
  } else if (left_out_ > 0) {
    out_.put(counted(left_out_, "more node") + " with --top N or --all.\n");
  }
  if (!out_.blocks.empty() && !unplaced_.empty()) out_.put("\n");
  for (const auto& [message, pods] : unplaced_) {
    out_.say(listed_names(pods) + (pods.size() == 1 ? " fits" : " fit") + " nowhere: " + message);
  }
  return std::move(out_);
}

}  // namespace tightfit
