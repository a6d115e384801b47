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
#include "lint/deployment_rules.hpp"
#include "lint/rules.hpp"

namespace tightfit {

namespace {

void lint_all(const RuleInput& input) {
  lint_startup(input);
  lint_plugin_names(input);
  lint_disabled_plugins(input);
  lint_scored_twice(input);
  lint_bind_order(input);
  lint_plugin_args(input);
  lint_weights(input);
  lint_resources(input);
  lint_extended_resources(input);
  lint_balance(input);
  lint_ignored_resources(input);
  lint_cluster_resources(input);
  lint_cluster_labels(input);
  lint_cluster_profiles(input);
  lint_shapes(input);
  lint_tightfit_args(input);
  lint_crowding(input);
  if (input.options.target.kind == TargetKind::kEks) {
    lint_eks(input);
  } else {
    // Both advise settings that EKS does not have.
    lint_packing(input);
    lint_sampling(input);
  }
  if (input.options.target.kind == TargetKind::kAks) lint_aks(input);
}

void sort_problems(std::vector<Finding>& problems) {
  std::stable_sort(problems.begin(), problems.end(),
                   [](const Finding& a, const Finding& b) { return a.offset < b.offset; });
}

}  // namespace

bool LintReport::refused() const { return count(Severity::kError) > 0; }

std::size_t LintReport::count(Severity severity) const {
  return static_cast<std::size_t>(
      std::count_if(problems.begin(), problems.end(),
                    [severity](const Finding& p) { return p.rule->severity == severity; }));
}

namespace {

LintReport lint_text(std::string_view file, const EmbeddedConfig* embedded,
                     const LintOptions& options) {
  const std::string_view text = embedded != nullptr ? std::string_view(embedded->text) : file;
  CheckedConfig config = check_scheduler_config(text, options.target.semantics, true);
  Problems problems(text);
  const RuleInput input{text, config, options, problems};
  lint_verdict(input, config.findings.take());
  // For load_scheduler_config an empty text means no configuration, but kube-scheduler refuses an
  // empty file.
  if (text.empty()) problems.add(rules::kObjectKind, 0, "kind", "the file is empty");
  if (config.decoded) lint_all(input);
  if (!problems.has_error()) lint_deployment(input, embedded, file);
  lint_later_documents(input);
  LintReport report;
  report.problems = problems.take();
  report.silenced = apply_ignores(input, report.problems);
  std::vector<Finding> about_comments = problems.take();
  std::move(about_comments.begin(), about_comments.end(), std::back_inserter(report.problems));
  sort_problems(report.problems);
  return report;
}

// Adds what was found in a configuration within `file`, at its place there.
void add_embedded(const EmbeddedConfig& config, LintReport found, const TextLines& file,
                  LintReport& report) {
  for (Finding& problem : found.problems) {
    problem.offset = config.offsets[std::min(problem.offset, config.text.size())];
    file.locate(problem);
    constexpr std::string_view kArgs = "profiles[0].pluginConfig[0].args";
    if (config.origin == EmbeddedConfig::Origin::kEks && problem.field.starts_with(kArgs)) {
      problem.field.replace(0, kArgs.size(), "nodeResourcesFit");
    }
    problem.field =
        config.field + (config.field.empty() || problem.field.empty() ? "" : ".") + problem.field;
    problem.fix.clear();  // its edits are for the text alone
    report.problems.push_back(std::move(problem));
  }
  report.silenced += found.silenced;
}

}  // namespace

LintReport lint_configuration(std::string_view text, const LintOptions& options) {
  const std::vector<EmbeddedConfig> embedded = find_embedded_configs(text);
  if (embedded.empty()) return lint_text(text, nullptr, options);
  LintReport report;
  const TextLines lines(text);
  for (const EmbeddedConfig& config : embedded) {
    LintOptions own = options;
    if (config.origin == EmbeddedConfig::Origin::kEks) own.target.kind = TargetKind::kEks;
    add_embedded(config, lint_text(text, &config, own), lines, report);
  }
  sort_problems(report.problems);
  return report;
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
  for (const SnapshotPod& pod : snapshot.pods) {
    if (pod.state == PodState::kTerminal) continue;
    ++facts.pods[pod.scheduler_name];
    if (!pod.node_name.empty()) facts.served.insert(pod.scheduler_name);
    auto& requesting = facts.pods_requesting[pod.scheduler_name];
    for (const auto& [name, amount] : pod_requests(pod.pod, {})) {
      if (amount.sign() > 0) ++requesting[name];
    }
  }
  return facts;
}

}  // namespace tightfit
