// SPDX-License-Identifier: Apache-2.0
// These are texts and not documents, so that they read like the ready-made policies. Each of those
// ends with the arguments of the plugin that scores resources, and more is appended there.
#include "simulate/suggest/candidates.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "cluster/quantity_text.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kHead =
    "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";
constexpr std::string_view kOnlyArgs = "profiles:\n  - pluginConfig:\n";
constexpr std::string_view kUsualDevice = "nvidia.com/gpu";

void replace_all(std::string& text, std::string_view what, std::string_view by) {
  for (std::size_t at = text.find(what); at != std::string::npos;
       at = text.find(what, at + by.size())) {
    text.replace(at, what.size(), by);
  }
}

// Removes a field of the arguments with all that belongs to it, and a comment above it.
void remove_argument(std::string& text, std::string_view name) {
  std::size_t begin = text.find(fmt::format("\n          {}:", name));
  if (begin == std::string::npos) return;
  std::size_t end = text.find('\n', begin + 1);
  while (text.compare(end, 12, "\n           ") == 0) end = text.find('\n', end + 1);
  const std::size_t above = text.rfind('\n', begin - 1);
  if (text.compare(above, 12, "\n          #") == 0) begin = above;
  text.erase(begin, end - begin);
}

// A ready-made policy with the cluster's device and sizes, and without its introduction.
std::string filled_in(std::string_view policy, const PolicySuggestion& cluster) {
  std::string text(ready_policy(policy));
  text.erase(0, text.find("\napiVersion:") + 1);
  const bool has_devices = text.find(kUsualDevice) != std::string::npos;
  if (has_devices && (cluster.device != kUsualDevice || !cluster.device_class.empty())) {
    remove_argument(text, "deviceClasses");
    replace_all(text, kUsualDevice, cluster.device);
    if (!cluster.device_class.empty()) {
      text += fmt::format("{0}deviceClasses:\n{0}  - name: \"{1}\"\n{0}    resource: {2}\n",
                          "          ", cluster.device_class, cluster.device);
    }
  }
  for (const auto& [resource, amount] : cluster.largest_node) {
    const std::string field = "name: " + resource + "\n                largestNode: ";
    const std::size_t found = text.find(field);
    if (found == std::string::npos || amount <= 0) continue;
    const std::size_t at = found + field.size();
    text.replace(at, text.find('\n', at) - at, quantity_text(resource, amount));
  }
  return text;
}

// The value of EKS's kubeSchedulerConfig. `device`: scored besides cpu and memory, unless it is "".
std::string eks_setting(std::string_view type, std::string_view device) {
  std::string resources;
  for (const std::string_view name : {kCpu, kMemory, device}) {
    if (name.empty()) continue;
    resources += resources.empty() ? R"({"name": )" : R"(, {"name": )";
    append_json_string(resources, name);
    resources += R"(, "weight": 1})";
  }
  return fmt::format(
      R"({{"nodeResourcesFit": {{"scoringStrategy": {{"type": "{}", "resources": [{}]}}}}}}{})",
      type, resources, '\n');
}

// Packing that needs no TightFit. It lists the device if pods can request it.
Candidate in_tree_packing(const PolicySuggestion& cluster, TargetKind target) {
  const std::string device = cluster.only_claims ? "" : cluster.device;
  if (target == TargetKind::kEks) {
    return {"MostAllocated", "", eks_setting("MostAllocated", device)};
  }
  Candidate made{"pack-nodes", "", filled_in("pack-nodes", cluster)};
  if (!device.empty()) {
    made.text += fmt::format("{0}- name: {1}\n{0}  weight: 1\n", "              ", device);
  }
  return made;
}

std::string_view operator_name(schedule::SelectorOperator op) {
  switch (op) {
    case schedule::SelectorOperator::kIn:
      return "In";
    case schedule::SelectorOperator::kNotIn:
      return "NotIn";
    case schedule::SelectorOperator::kExists:
      return "Exists";
    default:
      return "DoesNotExist";
  }
}

// Keys and values are valid, so they need no escapes. Quotes keep "true" and "1" texts.
std::string preferred_term(const schedule::NodeSelectorTerm& term, std::int64_t weight) {
  constexpr std::string_view kIndent = "              ";
  std::string text = fmt::format("{0}- weight: {1}\n{0}  preference:\n{0}    matchExpressions:\n",
                                 kIndent, weight);
  for (const schedule::SelectorRequirement& wanted : term.match_expressions) {
    text += fmt::format("{0}      - key: \"{1}\"\n{0}        operator: {2}\n", kIndent, wanted.key,
                        operator_name(wanted.op));
    if (wanted.values.empty()) continue;
    text +=
        fmt::format("{}        values: [\"{}\"]\n", kIndent, fmt::join(wanted.values, "\", \""));
  }
  return text;
}

// An entry of pluginConfig that prefers the nodes outside each set; "" if there is no term.
std::string added_affinity(const std::vector<RequiredNodes>& sets) {
  std::string terms;
  for (std::size_t i = 0; i < std::min(sets.size(), kMostSets); ++i) {
    for (const schedule::NodeSelectorTerm& term : sets[i].other_nodes) {
      terms += preferred_term(term, std::clamp<std::int64_t>(sets[i].pressure, 1, 100));
    }
  }
  if (terms.empty()) return "";
  return "      - name: NodeAffinity\n"
         "        args:\n"
         "          addedAffinity:\n"
         "            preferredDuringSchedulingIgnoredDuringExecution:\n" +
         terms;
}

// The policy with at least NodeAffinity's weight. With less, the terms alone would decide, and pods
// would fill the nodes with the lowest pressure, which some pods require too.
std::string weighing_two(std::string policy) {
  constexpr std::string_view kScore = " score:\n        enabled:\n          - name: TightFit\n";
  constexpr std::string_view kWeight = "            weight: ";
  const std::size_t found = policy.find(kScore);
  if (found == std::string::npos) return policy;
  const std::size_t end = found + kScore.size();
  if (policy.compare(end, kWeight.size(), kWeight) != 0) {
    policy.insert(end, fmt::format("{}2\n", kWeight));
  }
  return policy;
}

// The field of TightFitArgs; "" if there is no label.
std::string scarce_node_labels(const std::vector<RequiredNodes>& sets) {
  constexpr std::size_t kMostLabels = 4;  // their pressures add up, and soon reach the limit
  std::set<std::string> keys;
  for (std::size_t i = 0; i < std::min(sets.size(), kMostSets); ++i) {
    for (std::string& key : sets[i].keys()) {
      if (keys.size() < kMostLabels) keys.insert(std::move(key));
    }
  }
  if (keys.empty()) return "";
  return fmt::format("          scarceNodeLabels: [\"{}\"]\n", fmt::join(keys, "\", \""));
}

}  // namespace

Candidate default_candidate(TargetKind target) {
  return {"default", "",
          target == TargetKind::kEks ? eks_setting("LeastAllocated", "") : std::string(kHead)};
}

std::vector<std::vector<Candidate>> make_candidates(const PolicySuggestion& suggestion,
                                                    const std::vector<RequiredNodes>& sets,
                                                    TargetKind target) {
  std::vector<Candidate> policies;
  if (target == TargetKind::kTightFit) {
    const std::string other = suggestion.device.empty()          ? "best-fit"
                              : suggestion.policy == "pack-gpus" ? "pack-gpus-spread-cpu"
                                                                 : "pack-gpus";
    for (const std::string& policy : {suggestion.policy, other}) {
      policies.push_back({policy, "", filled_in(policy, suggestion)});
    }
    // It may do as well for GPUs, and needs no plugin.
    if (!suggestion.device.empty()) policies.push_back(in_tree_packing(suggestion, target));
  } else {
    policies.push_back(in_tree_packing(suggestion, target));
  }
  const std::string terms = target == TargetKind::kEks ? "" : added_affinity(sets);
  const std::string labels = scarce_node_labels(sets);
  const bool is_pressed = !sets.empty() && sets.front().pressure >= kHighPressure;
  std::vector<std::vector<Candidate>> all;
  for (const Candidate& plain : policies) {
    std::vector<Candidate>& list = all.emplace_back();
    if (!terms.empty()) {
      list.push_back({plain.policy, "addedAffinity", weighing_two(plain.text) + terms});
    }
    if (!labels.empty() && plain.text.find("kind: TightFitArgs") != std::string::npos) {
      list.push_back({plain.policy, "scarceNodeLabels", plain.text + labels});
    }
    list.insert(is_pressed ? list.end() : list.begin(), plain);
  }
  if (!terms.empty()) {
    const std::string text = fmt::format("{}{}{}", kHead, kOnlyArgs, terms);
    all.push_back({{"default", "addedAffinity", text}});
  }
  return all;
}

}  // namespace tightfit
