// SPDX-License-Identifier: Apache-2.0
#include "report/drain_report.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "report/cluster_report.hpp"
#include "report/document_text.hpp"
#include "report/explain_words.hpp"
#include "report/table.hpp"

namespace tightfit {
namespace {

struct HoldLabel {
  const char* name;  // in documents
  const char* text;  // in tables, followed by the detail and the pods
};

HoldLabel hold_label(HoldReason reason) {
  switch (reason) {
    case HoldReason::kNoController:
      return {"NoController", "no controller (--force)"};
    case HoldReason::kEmptyDir:
      return {"EmptyDir", "emptyDir (--delete-emptydir-data)"};
    case HoldReason::kDisruptionBudget:
      return {"DisruptionBudget", "no disruption allowed by PodDisruptionBudget"};
    case HoldReason::kSeveralBudgets:
      return {"SeveralDisruptionBudgets", "more than one PodDisruptionBudget"};
    case HoldReason::kOtherScheduler:
      return {"OtherScheduler", "no profile for schedulerName"};
    case HoldReason::kNoNode:
      break;
  }
  return {"NoNode", "no other node"};
}

bool names_detail(HoldReason reason) {
  return reason != HoldReason::kNoController && reason != HoldReason::kEmptyDir;
}

// "emptyDir (--delete-emptydir-data): shop/web-1 and 2 more; no other node: ...".
std::string holds_text(const DrainedNode& drained) {
  struct Held {
    const SnapshotPod* first;
    std::size_t pods;
  };
  std::map<std::pair<HoldReason, std::string>, Held> groups;
  for (const Hold& hold : drained.holds) {
    const std::string detail = names_detail(hold.reason) ? hold.detail : "";
    const auto [group, is_new] = groups.emplace(std::pair(hold.reason, detail), Held{hold.pod, 0});
    ++group->second.pods;
  }
  std::string text;
  for (const auto& [key, held] : groups) {
    const auto& [reason, detail] = key;
    text += text.empty() ? "" : "; ";
    text += hold_label(reason).text;
    if (reason != HoldReason::kNoNode && !detail.empty()) text += " " + detail;
    text += ": " + pod_title(*held.first);
    if (held.pods > 1) text += " and " + std::to_string(held.pods - 1) + " more";
    if (reason == HoldReason::kNoNode) text += ": " + detail;
  }
  return text;
}

std::string places_text(const Scene& scene, const DrainedNode& drained, const NodeNames& names) {
  std::vector<std::pair<schedule::NodeId, std::size_t>> nodes;
  for (const MovedPod& moved : drained.moved) {
    const auto known = std::find_if(nodes.begin(), nodes.end(),
                                    [&](const auto& one) { return one.first == moved.to; });
    if (known == nodes.end()) {
      nodes.emplace_back(moved.to, 1);
    } else {
      ++known->second;
    }
  }
  std::string text;
  for (const auto& [node, pods] : nodes) {
    text += (text.empty() ? "" : ", ") + names.shown(scene.node(node).name);
    if (pods > 1) text += " (" + std::to_string(pods) + ")";
  }
  return text;
}

Money price_of(const Scene& scene, const std::vector<DrainedNode>& drained, const Prices& prices) {
  Money price = 0;
  for (const DrainedNode& one : drained) {
    if (one.holds.empty()) price += prices.of(scene.node(one.node)).value_or(0) * kHoursAMonth;
  }
  return price;
}

std::string drain_document(const Scene& scene, const std::vector<DrainedNode>& drained,
                           const DrainListing& listing) {
  Json document = make_document("Drain");
  document["semantics"] = semantics_name(listing.semantics);
  document["notConsidered"] = listing.not_considered;
  if (!listing.prices.empty()) {
    document["monthlySaving"] = money_text(price_of(scene, drained, listing.prices));
  }
  document["nodes"] = Json::array();
  for (const DrainedNode& one : drained) {
    Json item;
    item["name"] = scene.node(one.node).name;
    item["drained"] = one.holds.empty();
    item["pods"] = Json::array();
    for (const MovedPod& moved : one.moved) {
      item["pods"].push_back(
          Json{{"pod", pod_title(*moved.pod)}, {"node", scene.node(moved.to).name}});
    }
    item["holds"] = Json::array();
    for (const Hold& hold : one.holds) {
      item["holds"].push_back(Json{{"pod", pod_title(*hold.pod)},
                                   {"reason", hold_label(hold.reason).name},
                                   {"detail", hold.detail}});
    }
    document["nodes"].push_back(std::move(item));
  }
  return document_text(document, listing.style.format);
}

std::string drain_csv(const Scene& scene, const std::vector<DrainedNode>& drained,
                      const OutputStyle& style) {
  Table table({{"NODE"}, {"POD"}, {"TO"}, {"HELD-BY"}, {"DETAIL"}});
  for (const DrainedNode& one : drained) {
    const std::string& node = scene.node(one.node).name;
    for (const MovedPod& moved : one.moved) {
      table.add({{node}, {pod_title(*moved.pod)}, {scene.node(moved.to).name}, {""}, {""}});
    }
    for (const Hold& hold : one.holds) {
      table.add(
          {{node}, {pod_title(*hold.pod)}, {""}, {hold_label(hold.reason).name}, {hold.detail}});
    }
  }
  return table.text(style);
}

}  // namespace

std::string drain_report(const Scene& scene, const std::vector<DrainedNode>& drained,
                         const DrainListing& listing) {
  const OutputStyle& style = listing.style;
  if (style.format == OutputFormat::kJson || style.format == OutputFormat::kYaml) {
    return drain_document(scene, drained, listing);
  }
  if (style.format == OutputFormat::kCsv) return drain_csv(scene, drained, style);
  std::int64_t count = 0;
  std::string names_of_drained;
  for (const DrainedNode& one : drained) {
    if (!one.holds.empty()) continue;
    ++count;
    names_of_drained += "node/" + visible_text(scene.node(one.node).name) + "\n";
  }
  if (style.format == OutputFormat::kName) return names_of_drained;

  std::string text = drained.empty()
                         ? "No node has a pod that would have to go elsewhere."
                         : std::to_string(count) + " of " +
                               counted(static_cast<std::int64_t>(drained.size()), "node") +
                               " could be drained, one after another.";
  const Money saved = price_of(scene, drained, listing.prices);
  if (saved > 0) text += " It saves " + money_text(saved) + " a month.";
  text = wrapped("", text + not_considered_text(listing.not_considered), style.width);

  const NodeNames names(scene.snapshot(), style);
  Table gone({{"DRAINED"}, {"PODS", true}, {"WHICH GO TO"}});
  Table held({{"HELD"}, {"BY"}});
  for (const DrainedNode& one : drained) {
    const std::string name = names.shown(scene.node(one.node).name);
    if (one.holds.empty()) {
      gone.add({{name, CellStyle::kGood},
                {std::to_string(one.moved.size())},
                {places_text(scene, one, names)}});
    } else {
      held.add({{name}, {holds_text(one)}});
    }
  }
  if (!gone.empty()) text += "\n" + gone.text(style);
  if (!held.empty()) text += "\n" + held.text(style);
  return text + names.legend();
}

}  // namespace tightfit
