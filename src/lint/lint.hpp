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
#include "rules/verdict.hpp"

namespace tightfit {

ClusterFacts collect_facts(const Snapshot& snapshot);

// The text of a file in configs/policies, by its name without the extension; "" for other names.
// CMake makes the function of the files.
std::string_view ready_policy(std::string_view name);

// A policy that has changed is kept as each release had it, with one of these suffixes to its name.
inline constexpr std::string_view kFormerPolicySuffixes[] = {"-0.3", "-0.2"};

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

// "upstream-1.34" to "upstream-1.38", "eks", "aks".
std::vector<std::string> target_names();
// Reads one of these names, or a release as parse_release() does.
std::optional<Target> parse_target(std::string_view name);

// judge_configuration() with all rules of `tightfit validate`. Thread-safe.
LintReport lint_configuration(std::string_view text, const LintOptions& options);

/*
 * For commands that use a configuration: one line on what in it changes scores in a way that its
 * author may not know, such as
 *   scheduler.yaml:6:50: 0 is read as 1; ... [weight-zero]; 2 more: see tightfit validate
 * "" if there is nothing of the kind. `file` names the text. Thread-safe.
 */
std::string findings_line(std::string_view text, std::string_view file, Semantics semantics);

// The rules that only the command line has, by subject.
void lint_weights(const RuleInput& input);
void lint_cluster_labels(const RuleInput& input);
void lint_cluster_profiles(const RuleInput& input);
void lint_unloaded_config(const RuleInput& input);
void lint_resource_filter(const RuleInput& input);
void lint_shapes(const RuleInput& input);
void lint_tightfit_args(const RuleInput& input);
void lint_packing(const RuleInput& input);
void lint_crowding(const RuleInput& input);
void lint_sampling(const RuleInput& input);

}  // namespace tightfit
