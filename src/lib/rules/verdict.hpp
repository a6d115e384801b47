// SPDX-License-Identifier: Apache-2.0
// The one verdict on a configuration, for the library, the scheduler and `tightfit validate`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "config/embedded_config.hpp"
#include "config/scheduler_config.hpp"
#include "core/semantics.hpp"
#include "rules/problems.hpp"

namespace tightfit {

// What the rules need to know about a cluster.
struct ClusterFacts {
  std::size_t nodes = 0;
  // Resources that nodes list as allocatable: how many nodes have more than 0 of it.
  std::map<std::string, std::size_t, std::less<>> nodes_with;
  std::map<std::string, std::int64_t, std::less<>> largest;  // what the largest node has of each
  // By schedulerName.
  std::map<std::string, std::size_t, std::less<>> pods;
  std::set<std::string, std::less<>> served;  // the schedulerNames of pods that have a node
  // By schedulerName: what its pods request more than 0 of, and how many of them do.
  std::map<std::string, std::map<std::string, std::size_t>, std::less<>> pods_requesting;
  std::set<std::string, std::less<>> label_keys;  // of nodes
  // By the name of a DeviceClass: the most devices that a node has of it.
  std::map<std::string, std::int64_t, std::less<>> devices;
  std::map<std::string, std::string> device_only_zones;  // see find_device_only_zones()
  std::string unconfigured_scheduler;  // the pod of kube-scheduler, if it has no --config
  std::string kubelet_version;         // of one node; it names some installers

  // Nodes that some pods require and need much of. collect_facts() leaves this list empty.
  struct NeededNodes {
    std::vector<std::string> keys;  // the labels that select them
    std::string text;               // which pods, which nodes and how much, without a full stop
  };
  std::vector<NeededNodes> needed_nodes;
};

// The scheduler or service that will read the configuration.
enum class TargetKind : std::uint8_t {
  kTightFit,  // tightfit-scheduler: kube-scheduler with the plugin TightFit
  kUpstream,  // kube-scheduler
  kEks,       // Amazon EKS
  kAks,       // Azure AKS
};

struct Target {
  TargetKind kind = TargetKind::kTightFit;
  Semantics semantics = kDefaultSemantics;
};

// Whether EKS's scoring strategy may list the resource.
bool eks_scores_resource(std::string_view name);

// What is wrong with a scheduler configuration, and what is valid but probably a mistake.

struct LintOptions {
  Target target;
  std::vector<std::string> plugins;     // plugins that were built into the scheduler
  std::optional<ClusterFacts> cluster;  // if there is a snapshot
  std::string_view how_to_name_plugins = "use --plugin";
  // An unknown plugin counts as built in, unless its name is a slip or a retired one.
  bool assumes_own_plugins = false;
};

struct LintReport {
  std::vector<Finding> problems;  // in the order of the text
  std::size_t silenced = 0;       // by comments; these are not among `problems`

  // Whether kube-scheduler, or the target, refuses the file.
  bool refused() const;
  std::size_t count(Severity severity) const;
};

// The configuration that a rule checks, and where it reports problems. Rules skip values that
// kube-scheduler refuses: the functions of document/findings.hpp do that.
struct RuleInput {
  std::string_view text;
  const CheckedConfig& config;
  const LintOptions& options;
  Problems& problems;

  const Findings& findings() const { return config.findings; }
  const Value* root() const { return config.document.root; }
};

// Adds warnings and notes, but no error. `embedded` is the configuration's place in `file`, or
// null.
using MoreRules = void(const RuleInput& input, const EmbeddedConfig* embedded,
                       std::string_view file);

/*
 * Checks a configuration, or each configuration within another file such as a ConfigMap. In the
 * latter case fields and positions refer to the whole file, and problems have no fix.
 *
 * Reports what load_scheduler_config finds, then the findings of the rules. A comment `# tightfit:
 * ignore RULE[, RULE] -- reason` silences warnings and notes on its line, or on the next line with
 * a value if it stands alone; `ignore-file` does so for the whole text. At most
 * Problems::kMaxPerRule problems of a rule. Without `more` the comments themselves are not judged,
 * because they may name rules that have not run. Thread-safe.
 */
LintReport judge_configuration(std::string_view text, const LintOptions& options,
                               MoreRules* more = nullptr);

// Gives a finding about an embedded configuration its place and its field in the whole file.
void place_in_file(const EmbeddedConfig& config, const TextLines& file, Finding& finding);

// The rules, by subject.
void lint_verdict(const RuleInput& input, std::vector<Finding> findings);
void lint_startup(const RuleInput& input);
void lint_plugin_names(const RuleInput& input);
void lint_disabled_plugins(const RuleInput& input);
void lint_scored_twice(const RuleInput& input);
void lint_bind_order(const RuleInput& input);
void lint_plugin_args(const RuleInput& input);
void lint_resources(const RuleInput& input);
void lint_extended_resources(const RuleInput& input);
void lint_balance(const RuleInput& input);
void lint_ignored_resources(const RuleInput& input);
void lint_cluster_resources(const RuleInput& input);
void lint_later_documents(const RuleInput& input);
void lint_eks(const RuleInput& input);
void lint_aks(const RuleInput& input);

}  // namespace tightfit
