// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "schedule/cycle/decide.hpp"

namespace tightfit::schedule {
namespace {

std::string_view reason_text(Reason reason) {
  switch (reason) {
    case Reason::kNone:
    case Reason::kResources:
    case Reason::kNoCommonNode:
    case Reason::kVolumes:
    case Reason::kDevices:
      break;
    case Reason::kNodeName:
      return "node(s) didn't match the requested node name";
    case Reason::kUnschedulable:
      return "node(s) were unschedulable";
    case Reason::kTaint:
      return "node(s) had untolerated taint(s)";
    case Reason::kAddedNodeAffinity:
      return "node(s) didn't match scheduler-enforced node affinity";
    case Reason::kNodeAffinity:
      return "node(s) didn't match Pod's node affinity/selector";
    case Reason::kConflictingNodeNames:
      return "pod affinity terms conflict";
    case Reason::kPorts:
      return "node(s) didn't have free ports for the requested pod ports";
    case Reason::kSkew:
      return "node(s) didn't match pod topology spread constraints";
    case Reason::kMissingTopologyLabel:
      return "node(s) didn't match pod topology spread constraints (missing required label)";
    case Reason::kPodAffinity:
      return "node(s) didn't match pod affinity rules";
    case Reason::kPodAntiAffinity:
      return "node(s) didn't match pod anti-affinity rules";
    case Reason::kExistingPodsAntiAffinity:
      return "node(s) didn't satisfy existing pods anti-affinity rules";
    case Reason::kInvalidPodAffinity:
      return "parsing pod: a term of its affinity to pods has an invalid selector";
    case Reason::kDeclaredFeatures:
      return "node(s) didn't match Pod's required features";
    case Reason::kInvalidSpreadConstraint:
      return "a topology spread constraint has an invalid selector";
    case Reason::kInvalidPreferredNodeTerm:
      return "a preferred term of node affinity is invalid";
    case Reason::kNoPreparation:
      return "the plugin is enabled without its preFilter or preScore";
  }
  return "";
}

// [a b], as Go prints a list.
std::string plugin_list(const std::set<std::string_view>& names) {
  std::string list;
  for (const std::string_view name : names) {
    list += list.empty() ? "[" : " ";
    list += name;
  }
  return list + "]";
}

// Says which plugins narrowed the list of nodes. The list also names the plugin that refused the
// nominated node.
std::string narrowed_text(const Account& account) {
  std::set<std::string_view> names;
  for (const Plugin plugin : account.narrowed_by) names.insert(plugin_name(plugin));
  if (account.nominated && account.nominated->refusal) {
    names.insert(plugin_name(account.nominated->refusal->plugin));
  }
  return "node(s) didn't satisfy plugin(s) " + plugin_list(names);
}

}  // namespace

void add_refusal(Account& account, NodeId node, Refusal refusal) {
  const auto known = std::find(account.refusals.begin(), account.refusals.end(), refusal);
  const auto place = static_cast<std::size_t>(known - account.refusals.begin());
  if (known == account.refusals.end()) account.refusals.push_back(std::move(refusal));
  account.refused.push_back({node, place});
}

bool tried_nominated_alone(const Account& account) {
  return account.nominated && account.nominated->refusal &&
         account.nominated->refusal->verdict.code != Code::kError &&
         std::none_of(
             account.refused.begin(), account.refused.end(),
             [&](const RefusedNode& refused) { return refused.node == account.nominated->node; });
}

std::vector<std::string> reason_texts(const Refusal& refusal) {
  if (has_own_message(refusal.verdict.reason)) return refusal.messages;
  if (refusal.verdict.reason != Reason::kResources) {
    return {std::string(reason_text(refusal.verdict.reason))};
  }
  std::vector<std::string> texts;
  for (const std::string& resource : refusal.resources) {
    texts.push_back(resource == "pods" ? "Too many pods" : "Insufficient " + resource);
  }
  return texts;
}

std::string failure_text(const Account& account, std::size_t node_count) {
  if (node_count == 0) return "no nodes available to schedule pods";
  std::string text = "0/" + std::to_string(node_count) + " nodes are available:";
  if (account.refused_pod) {
    if (account.refused_pod->verdict.reason == Reason::kNoCommonNode) {
      return text + " " + narrowed_text(account) + " simultaneously.";
    }
    return text + " " + reason_texts(*account.refused_pod).front() + ".";
  }

  std::map<std::string, std::size_t> counts;
  const auto add = [&counts](const Refusal& refusal, std::size_t nodes) {
    for (const std::string& reason : reason_texts(refusal)) counts[reason] += nodes;
  };
  std::vector<std::size_t> nodes(account.refusals.size());
  for (const RefusedNode& refused : account.refused) ++nodes[refused.refusal];
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (nodes[i] > 0) add(account.refusals[i], nodes[i]);
  }
  std::size_t known = account.refused.size();
  if (tried_nominated_alone(account)) {
    add(*account.nominated->refusal, 1);
    ++known;
  }
  if (known < node_count && !account.narrowed_by.empty()) {
    counts[narrowed_text(account)] += node_count - known;
  }
  std::set<std::string> parts;  // sorted as texts, with their numbers
  for (const auto& [reason, count] : counts) parts.insert(std::to_string(count) + " " + reason);
  std::string separator = " ";
  for (const std::string& part : parts) {
    text += separator + part;
    separator = ", ";
  }
  return text + ".";
}

}  // namespace tightfit::schedule
