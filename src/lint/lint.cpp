// SPDX-License-Identifier: Apache-2.0
#include "lint/lint.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "api/pod_request.hpp"
#include "base/names.hpp"
#include "config/embedded_config.hpp"
#include "core/semantics.hpp"
#include "kube/devices/device_counts.hpp"
#include "kube/objects/own_scheduler.hpp"
#include "lint/deployment_rules.hpp"
#include "rules/rules.hpp"

namespace tightfit {

namespace {

void advise(const RuleInput& input, const EmbeddedConfig* embedded, std::string_view file) {
  lint_weights(input);
  lint_extended_resources(input);
  lint_balance(input);
  lint_ignored_resources(input);
  lint_cluster_resources(input);
  lint_cluster_labels(input);
  lint_cluster_profiles(input);
  lint_unloaded_config(input);
  lint_resource_filter(input);
  lint_shapes(input);
  lint_tightfit_args(input);
  lint_crowding(input);
  if (input.options.target.kind != TargetKind::kEks) {
    // Both advise settings that EKS does not have.
    lint_packing(input);
    lint_sampling(input);
  }
  if (!input.problems.has_error()) lint_deployment(input, embedded, file);
}

}  // namespace

LintReport lint_configuration(std::string_view text, const LintOptions& options) {
  return judge_configuration(text, options, advise);
}

namespace {

// What changes the scores of pods, or which profile they get.
const Rule* const kChangeScores[] = {&rules::kStartUp,
                                     &rules::kUnknownPluginIgnored,
                                     &rules::kRetiredPlugin,
                                     &rules::kRetiredPluginIgnored,
                                     &rules::kDisabledWithoutEffect,
                                     &rules::kScoredTwice,
                                     &rules::kUnusedArgs,
                                     &rules::kUnusedArgsInvalid,
                                     &rules::kWeightZero,
                                     &rules::kWeightWithoutEffect,
                                     &rules::kDuplicateResource,
                                     &rules::kUnmatchableResource,
                                     &rules::kExtendedResourcesOnly,
                                     &rules::kNothingToBalance,
                                     &rules::kRuleWithoutEffect,
                                     &rules::kLaterDocument,
                                     &rules::kTargetEks};

bool changes_scores(const Finding& problem) {
  // An unknown plugin may be built into the scheduler.
  if (problem.rule == &rules::kUnknownPlugin) return !problem.fix.empty();
  return std::find(std::begin(kChangeScores), std::end(kChangeScores), problem.rule) !=
         std::end(kChangeScores);
}

}  // namespace

std::string findings_line(std::string_view text, std::string_view file, Semantics semantics) {
  LintOptions options;
  options.target.semantics = semantics;
  std::string line;
  std::size_t others = 0;
  for (Finding& problem : lint_configuration(text, options).problems) {
    if (!changes_scores(problem)) continue;
    if (!line.empty()) {
      ++others;
      continue;
    }
    problem.place.file = file;
    line = to_string(problem.place) + ": " + problem.message + " [" +
           std::string(problem.rule->name) + "]";
  }
  if (others > 0) line += "; " + std::to_string(others) + " more: see tightfit validate";
  return line;
}

namespace {

constexpr std::string_view kUpstream = "upstream-";
constexpr std::string_view kSemantics = "k8s-";

}  // namespace

std::vector<std::string> target_names() {
  std::vector<std::string> names;
  for (const std::string_view name : kSemanticsNames) {
    names.push_back(std::string(kUpstream) + std::string(name.substr(kSemantics.size())));
  }
  names.insert(names.end(), {"eks", "aks"});
  return names;
}

std::optional<Target> parse_target(std::string_view name) {
  if (name == "eks") return Target{TargetKind::kEks, kDefaultSemantics};
  if (name == "aks") return Target{TargetKind::kAks, kDefaultSemantics};
  const auto semantics = parse_release(name);
  if (!semantics) return std::nullopt;
  return Target{TargetKind::kUpstream, *semantics};
}

ClusterFacts collect_facts(const Snapshot& snapshot) {
  ClusterFacts facts;
  facts.nodes = snapshot.nodes.size();
  if (const SnapshotPod* const own = own_scheduler(snapshot, /*has_config=*/false)) {
    facts.unconfigured_scheduler = own->name;
  }
  if (!snapshot.nodes.empty()) facts.kubelet_version = snapshot.nodes.front().kubelet_version;
  facts.device_only_zones = find_device_only_zones(snapshot);
  for (const SnapshotNode& node : snapshot.nodes) {
    const schedule::Resources& resources = node.allocatable;
    const auto count = [&](std::string_view name, std::int64_t amount) {
      facts.nodes_with[std::string(name)] += amount > 0 ? 1 : 0;
      std::int64_t& largest = facts.largest[std::string(name)];
      largest = std::max(largest, amount);
    };
    for (const schedule::Label& label : node.labels) facts.label_keys.insert(label.key);
    count(kCpu, resources.milli_cpu);
    count(kMemory, resources.memory);
    count(kEphemeralStorage, resources.ephemeral_storage);
    for (const auto& [name, amount] : resources.scalars) count(name, amount);
  }
  for (const NodeDeviceCount& count : count_devices(snapshot)) {
    facts.devices[count.device_class] = std::max(facts.devices[count.device_class], count.total);
  }
  // A workload's template counts only if no pod requests the same resources from its scheduler.
  std::set<std::pair<std::string_view, std::vector<std::string>>> of_pods;
  for (const bool is_template : {false, true}) {
    for (const SnapshotPod& pod : snapshot.pods) {
      if (pod.state == PodState::kTerminal || is_template != (pod.state == PodState::kTemplate)) {
        continue;
      }
      std::vector<std::string> names;
      for (const auto& [name, amount] : pod_requests(pod.pod, {})) {
        if (amount.sign() > 0) names.push_back(name);
      }
      if (!pod.node_name.empty()) facts.served.insert(pod.scheduler_name);
      if (is_template && of_pods.contains({pod.scheduler_name, names})) continue;
      if (!is_template) of_pods.emplace(pod.scheduler_name, names);
      ++facts.pods[pod.scheduler_name];
      auto& requesting = facts.pods_requesting[pod.scheduler_name];
      for (const std::string& name : names) ++requesting[name];
    }
  }
  return facts;
}

}  // namespace tightfit
