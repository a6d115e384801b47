// SPDX-License-Identifier: Apache-2.0
#include "report/deprecated_members.hpp"

#include <fmt/format.h>

#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"

namespace tightfit {

namespace {

// An amount of the i-th resource.
Json scored_amount_json(const FitArithmetic& fit, std::size_t i, std::int64_t amount) {
  return fit.node.resources[i].in_thousandths
             ? share_json(amount)
             : amount_json(fit.node.resources[i].spec->name, amount);
}

Json scored_resource_json(const FitArithmetic& fit, std::size_t i) {
  const ResourceExplanation& resource = fit.node.resources[i];
  const std::string& name = resource.spec->name;
  Json json = {{"name", name}, {"counted", resource.counted()}};
  if (!resource.scored()) return json;
  json["requested"] = scored_amount_json(fit, i, resource.result.requested);
  json["allocatable"] = scored_amount_json(fit, i, resource.allocatable);
  json["utilization"] = resource.utilization;
  json["score"] = resource.result.score;
  return json;
}

Json candidate_resources_json(const FitArithmetic& fit) {
  Json list = Json::array();
  for (std::size_t i = 0; i < fit.node.resources.size(); ++i) {
    const ResourceExplanation& resource = fit.node.resources[i];
    if (resource.result.left_out == LeftOut::kCompanion) continue;
    Json json = scored_resource_json(fit, i);
    json["used"] = scored_amount_json(fit, i, fit.requested[i]);
    json["defaults"] = scored_amount_json(fit, i, fit.defaults(i));
    json["podRequest"] = scored_amount_json(fit, i, resource.pod_request);
    json["allocatable"] = scored_amount_json(fit, i, fit.allocatable[i]);
    json["weight"] = resource.spec->weight;
    if (resource.counted()) {
      json["term"] = resource.term;
    } else {
      json["leftOut"] = left_out_text(resource.result.left_out);
    }
    list.push_back(std::move(json));
  }
  return list;
}

Json candidates_json(const SnapshotCluster& cluster, const FitRanking& ranking) {
  const auto& all = ranking.candidates;
  Json list = Json::array();
  std::size_t first = 0;  // with the same score
  for (std::size_t i = 0; i < all.size(); ++i) {
    const NodeExplanation& node = all[i].fit.node;
    if (node.score != all[first].fit.node.score) first = i;
    Json json = {{"node", cluster.node(all[i].node).name},
                 {"rank", first + 1},
                 {"tied", first + 1 < all.size() && all[first + 1].fit.node.score == node.score},
                 {"score", node.score}};
    if (cluster.node(all[i].node).unschedulable) json["unschedulable"] = true;
    json["weightedSum"] = node.mean.weighted_sum;
    json["weightSum"] = node.mean.weight_sum;
    json["resources"] = candidate_resources_json(all[i].fit);
    list.push_back(std::move(json));
  }
  return list;
}

Json filtered_json(const SnapshotCluster& cluster, const FitRanking& ranking) {
  Json list = Json::array();
  for (const FitRanking::Filtered& filtered : ranking.filtered) {
    Json json = {{"node", cluster.node(filtered.node).name}};
    for (const auto& [name, requested, used, allocatable] : filtered.shortages) {
      json["reasons"].push_back(
          {{"reason", name == "pods" ? "Too many pods" : "Insufficient " + name},
           {"resource", name},
           {"requested", amount_json(name, requested)},
           {"used", amount_json(name, used)},
           {"capacity", amount_json(name, allocatable)},
           {"unresolvable", name != "pods" && requested > allocatable}});
    }
    list.push_back(std::move(json));
  }
  return list;
}

std::string changed_request_text(const Counterfactual& change, const Pod& pod) {
  const std::string& name = change.resource;
  std::string text = "a request of " + name + " " + exact_text(name, change.to);
  if (change.requester == Requester::kPod) {
    text += " by the pod as a whole";
  } else if (pod.containers.size() > 1) {
    text += " by all containers together";
  }
  text += " instead of " + (change.stated.stated ? exact_text(name, change.from) : "nothing");
  if (change.stated.counted == change.stated.amount) return text;
  return text + ", which counts as " + exact_text(name, change.stated.counted);
}

std::string changed_use_text(const Counterfactual& change, const std::string& node) {
  const std::string& name = change.resource;
  const bool more = change.to > change.from;
  return exact_text(name, more ? change.to - change.from : change.from - change.to) +
         (more ? " more " : " less ") + name + " in use on " + node + ", counted as " +
         exact_text(name, change.to) + " instead of " + exact_text(name, change.from);
}

Json counterfactual_json(const SnapshotCluster& cluster, const Pod& pod,
                         const Counterfactual& change) {
  const std::string& name = change.resource;
  const auto amount = [&](std::int64_t value) { return amount_json(name, value); };
  Json json;
  std::string text;
  switch (change.kind) {
    case Counterfactual::Kind::kWeight:
      json = {{"kind", "Weight"}, {"resource", name}, {"from", change.from}, {"to", change.to}};
      text = fmt::format("weight of {} {} instead of {}", name, change.to, change.from);
      break;
    case Counterfactual::Kind::kRequest:
      json = {{"kind", "Request"},
              {"resource", name},
              {"requester", change.requester == Requester::kPod ? "Pod" : "Containers"},
              {"from", amount(change.from)},
              {"counted", amount(change.stated.counted)},
              {"to", amount(change.to)}};
      text = changed_request_text(change, pod);
      break;
    case Counterfactual::Kind::kNodeUse:
      json = {{"kind", "NodeUse"},
              {"resource", name},
              {"node", cluster.node(change.node).name},
              {"from", amount(change.from)},
              {"to", amount(change.to)}};
      text = changed_use_text(change, cluster.node(change.node).name);
      break;
    case Counterfactual::Kind::kStrategy:
      json = {{"kind", "Strategy"}, {"strategy", strategy_name(change.strategy)}};
      if (!change.shape.empty()) json["shape"] = shape_json(change.shape);
      text = "strategy " + strategy_text(change.strategy, change.shape);
      break;
  }
  json["runnerUpScore"] = change.runner_up_score;
  json["ties"] = change.ties;
  json["winnerScore"] = or_null(change.winner_score);
  json["text"] = text;
  return json;
}

// Who wins, then a sentence for each resource that counts on the winner or the runner-up.
std::vector<std::string> why_sentences(const SnapshotCluster& cluster, const FitRanking& ranking,
                                       const std::vector<std::string>& winners) {
  if (winners.empty()) return {"No node has room for the pod."};
  const FitRanking::Candidate& first = ranking.candidates.front();
  std::vector<std::string> sentences = {"By NodeResourcesFit alone, " + listed_names(winners) +
                                        (winners.size() == 1 ? " wins." : " tie.")};
  if (!ranking.runner_up) return sentences;
  const FitRanking::Candidate& second = ranking.candidates[*ranking.runner_up];
  for (std::size_t i = 0; i < first.fit.node.resources.size(); ++i) {
    if (!first.fit.node.resources[i].counted() && !second.fit.node.resources[i].counted()) continue;
    const auto side = [&](const FitRanking::Candidate& candidate) {
      const ResourceExplanation& part = candidate.fit.node.resources[i];
      return (part.counted() ? std::to_string(part.result.score) : "left out") + " on " +
             cluster.node(candidate.node).name;
    };
    const ResourceSpec& spec = *first.fit.node.resources[i].spec;
    sentences.push_back(spec.name + ": " + side(first) + ", " + side(second) + " (weight " +
                        std::to_string(spec.weight) + ").");
  }
  return sentences;
}

}  // namespace

void add_deprecated_members(const SnapshotCluster& cluster, const Placement& placement,
                            const FitRanking& ranking, Json& explanation) {
  const auto name = [&](std::size_t i) { return cluster.node(ranking.candidates[i].node).name; };
  const std::vector<std::string> winners = mapped(indexes(ranking.winners), name);
  explanation["filtered"] = filtered_json(cluster, ranking);
  explanation["candidates"] = candidates_json(cluster, ranking);
  explanation["winners"] = winners;
  explanation["runnerUp"] = or_null(ranking.runner_up, name);
  explanation["why"] = why_sentences(cluster, ranking, winners);
  explanation["counterfactuals"] =
      json_list(ranking.counterfactuals, [&](const Counterfactual& change) {
        return counterfactual_json(cluster, placement.pod->pod, change);
      });
  explanation["notes"] = ranking.notes;
  explanation["scope"] = Json::array(
      {"Requests count, real load does not.",
       "filtered, candidates, winners, runnerUp, why and counterfactuals are deprecated and "
       "consider only NodeResourcesFit. Read node and nodes for the scheduler's decision."});
}

void add_deprecated_members(const SnapshotNode& node, const FitArithmetic& fit, Json& scored) {
  if (node.unschedulable) scored["unschedulable"] = true;
  Json& resources = scored["resources"] = Json::array();
  for (std::size_t i = 0; i < fit.node.resources.size(); ++i) {
    if (fit.node.resources[i].result.left_out == LeftOut::kCompanion) continue;
    resources.push_back(scored_resource_json(fit, i));
  }
}

}  // namespace tightfit
