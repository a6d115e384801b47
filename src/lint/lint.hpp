// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/scheduler_config.hpp"
#include "core/semantics.hpp"
#include "kube/objects/snapshot.hpp"
#include "lint/problems.hpp"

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

  // Nodes that some pods require and need much of. collect_facts() leaves this list empty.
  struct NeededNodes {
    std::vector<std::string> keys;  // the labels that select them
    std::string text;               // which pods, which nodes and how much, without a full stop
  };
  std::vector<NeededNodes> needed_nodes;
};

ClusterFacts collect_facts(const Snapshot& snapshot);

// The text of a file in configs/policies, by its name without the extension; "" for other names.
// CMake makes the function of the files.
std::string_view ready_policy(std::string_view name);

// A policy that has changed since release 0.2 is kept as it was, with this suffix to its name.
inline constexpr std::string_view kFormerPolicySuffix = "-0.2";

// Which of the ready-made policies (configs/policies) fits a cluster.
struct PolicySuggestion {
  std::string policy;  // the name of the file without its extension
  std::string reason;  // a sentence without a full stop
  std::string device;  // the main one of `devices`; "" if there is none

  struct Device {
    std::string resource;
    std::string device_class;  // whose devices count as `resource`; "": none
    // The class has no extended resource, so `resource` is a made-up name.
    bool only_claims = false;
  };
  std::vector<Device> devices;  // the main device and all other accelerators
  // Selects the nodes without the main device. Nothing if no label does, or if all other pods stay
  // off the nodes with that device anyway.
  std::optional<schedule::SelectorRequirement> nodes_without_device;
  // All nodes have a zone, and the untainted nodes and those of each device are in several zones.
  bool has_zones = false;
};

// Goes by the accelerators that pods request, and by the nodes that have them. In an input without
// pods, those of the nodes count. Thread-safe.
PolicySuggestion suggest_policy(const Snapshot& snapshot);

// Returns, by resource, a zone in which all untainted nodes have that device. A device is left out
// if the untainted nodes of every zone have it. Thread-safe.
std::map<std::string, std::string> find_device_only_zones(const Snapshot& snapshot);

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

// "upstream-1.34" to "upstream-1.38", "eks", "aks".
std::vector<std::string> target_names();
// Reads one of these names, or a release as parse_release() does.
std::optional<Target> parse_target(std::string_view name);

// Whether EKS's scoring strategy may list the resource.
bool eks_scores_resource(std::string_view name);

// What is wrong with a scheduler configuration, and what is valid but probably a mistake.

struct LintOptions {
  Target target;
  std::vector<std::string> plugins;     // plugins that were built into the scheduler
  std::optional<ClusterFacts> cluster;  // if there is a snapshot
};

struct LintReport {
  std::vector<Finding> problems;  // in the order of the text
  std::size_t silenced = 0;       // by comments; these are not among `problems`

  // Whether kube-scheduler, or the target, refuses the file.
  bool refused() const;
  std::size_t count(Severity severity) const;
};

/*
 * Checks a configuration, or each configuration within another file such as a ConfigMap. In the
 * latter case fields and positions refer to the whole file, and problems have no fix.
 *
 * Reports what load_scheduler_config finds, then the findings of the rules. A comment `# tightfit:
 * ignore RULE[, RULE] -- reason` silences warnings and notes on its line, or on the next line with
 * a value if it stands alone; `ignore-file` does so for the whole text. At most
 * Problems::kMaxPerRule problems of a rule. Thread-safe.
 */
LintReport lint_configuration(std::string_view text, const LintOptions& options);

/*
 * For commands that use a configuration: one line on what in it changes scores in a way that its
 * author may not know, such as
 *   scheduler.yaml:6:50: 0 is read as 1; ... [weight-zero]; 2 more: see tightfit validate
 * "" if there is nothing of the kind. `file` names the text. Thread-safe.
 */
std::string findings_line(std::string_view text, std::string_view file, Semantics semantics);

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

// The rules, by subject.
void lint_verdict(const RuleInput& input, std::vector<Finding> findings);
void lint_startup(const RuleInput& input);
void lint_plugin_names(const RuleInput& input);
void lint_disabled_plugins(const RuleInput& input);
void lint_scored_twice(const RuleInput& input);
void lint_bind_order(const RuleInput& input);
void lint_plugin_args(const RuleInput& input);
void lint_weights(const RuleInput& input);
void lint_resources(const RuleInput& input);
void lint_extended_resources(const RuleInput& input);
void lint_balance(const RuleInput& input);
void lint_ignored_resources(const RuleInput& input);
void lint_cluster_labels(const RuleInput& input);
void lint_cluster_profiles(const RuleInput& input);
void lint_cluster_resources(const RuleInput& input);
void lint_shapes(const RuleInput& input);
void lint_tightfit_args(const RuleInput& input);
void lint_packing(const RuleInput& input);
void lint_crowding(const RuleInput& input);
void lint_sampling(const RuleInput& input);
void lint_later_documents(const RuleInput& input);
void lint_eks(const RuleInput& input);
void lint_aks(const RuleInput& input);

}  // namespace tightfit
