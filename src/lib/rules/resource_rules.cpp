// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/quantity.hpp"
#include "api/resource_list.hpp"
#include "base/names.hpp"
#include "config/enabled_plugins.hpp"
#include "config/fit_args.hpp"
#include "document/findings.hpp"
#include "rules/edits.hpp"
#include "rules/rules.hpp"
#include "rules/verdict.hpp"

namespace tightfit {

// Whether a node can have a resource of this name that NodeResourcesFit scores.
bool can_be_scored(std::string_view resource);

// The resource of the cluster, or the common one, whose name is most like `resource`. "" if none
// is.
std::string nearest_resource(std::string_view resource, const LintOptions& options);

namespace {

constexpr std::string_view kHugePages = "hugepages-";
constexpr std::string_view kCommon[] = {
    kCpu,         kMemory, kEphemeralStorage, "hugepages-2Mi", "hugepages-1Gi", "nvidia.com/gpu",
    "amd.com/gpu"};

// Other names that people use for resources.
constexpr std::pair<std::string_view, std::string_view> kNicknames[] = {
    {"storage", kEphemeralStorage},
    {"disk", kEphemeralStorage},
    {"hugepages", "hugepages-2Mi"},
    {"ram", kMemory},
    {"mem", kMemory},
    {"gpu", "nvidia.com/gpu"},
    {"gpus", "nvidia.com/gpu"},
};

bool is_size(std::string_view text) {
  const auto size = parse_quantity(text, kDefaultSemantics);
  const auto* quantity = std::get_if<Quantity>(&size);
  return quantity != nullptr && quantity->sign() > 0;
}

}  // namespace

bool can_be_scored(std::string_view resource) {
  if (resource == kCpu || resource == kMemory || resource == kEphemeralStorage) return true;
  if (resource.substr(0, kHugePages.size()) == kHugePages) {
    return is_size(resource.substr(kHugePages.size()));
  }
  return is_scalar_resource_name(resource);
}

std::string nearest_resource(std::string_view resource, const LintOptions& options) {
  std::vector<std::string_view> candidates;
  if (options.cluster) {
    for (const auto& [name, nodes] : options.cluster->nodes_with) {
      if (nodes == 0 || name == kPods || name == resource) continue;
      const std::size_t slash = name.find('/');
      // "gpu" for "nvidia.com/gpu".
      if (slash != std::string::npos && name.substr(slash + 1) == resource) return name;
      candidates.push_back(name);
    }
  } else {
    for (const std::string_view name : kCommon) {
      if (name != resource) candidates.push_back(name);
    }
  }
  for (const auto& [nickname, name] : kNicknames) {
    if (nickname != resource) continue;
    const bool there = !options.cluster || options.cluster->nodes_with.count(name) != 0;
    return there ? std::string(name) : "";
  }
  return std::string(nearest_name(resource, candidates));
}

// The names of the resources that arguments are about.

namespace {

// A place where arguments name a resource.
struct ResourceName {
  const Value& owner;       // of the field
  std::string_view field;   // "name" or "requests"
  const FieldPath& path;    // to the owner
  std::string_view effect;  // what follows if no node has the resource
};
using NameVisitor = std::function<void(const ResourceName&)>;

constexpr std::string_view kNeverScored = "so it is never scored";
constexpr std::string_view kKeptByRule = "so it keeps these pods off no node";

void for_each_name(const RuleInput& input, const Value* owner, std::string_view key,
                   const FieldPath& path, std::string_view effect, const NameVisitor& visit) {
  const FieldPath list = path.child(key);
  const auto& items = list_field(owner, key, input.findings());
  for (std::size_t i = 0; i < items.size(); ++i) {
    const FieldPath entry = list.index(i);
    if (!input.findings().is_bad(items[i])) visit({*items[i], "name", entry, effect});
  }
}

// Visits the scarce resources and those that rules look for; only TightFitArgs have them.
void for_each_own_name(const RuleInput& input, const FitArgs& fit, const NameVisitor& visit) {
  if (!is_tightfit_args(fit.args)) return;
  for_each_name(input, &fit.args, "scarceResources", fit.path, "so it keeps no node free", visit);
  const FieldPath list = fit.path.child("rules");
  const auto& rules = list_field(&fit.args, "rules", input.findings());
  for (std::size_t i = 0; i < rules.size(); ++i) {
    const FieldPath rule = list.index(i);
    for_each_name(input, rules[i], "scarceResources", rule, kKeptByRule, visit);
    if (field(rules[i], "requests", input.findings()) == nullptr) continue;
    visit({*rules[i], "requests", rule, "so the rule never applies"});
  }
}

bool is_pattern(const FitArgs& fit, std::string_view name) {
  return is_tightfit_args(fit.args) && name.ends_with('*');
}

class ResourceChecker {
 public:
  ResourceChecker(const RuleInput& input, const FitArgs& fit) : input_(input), fit_(fit) {}

  void check(const ResourceName& at) {
    const Value* name = field(&at.owner, at.field, input_.findings());
    if (name == nullptr || name->text.empty()) {
      if (at.owner.find(at.field) != nullptr && name == nullptr) return;  // of a wrong type
      input_.problems.add(rules::kUnmatchableResource, field_offset(at.owner, at.field),
                          at.path.child(at.field).str(), "an entry without a name is never scored");
      return;
    }
    if (!is_pattern(fit_, name->text) && !can_be_scored(name->text)) report_unmatchable(*name, at);
    // A rule's list may repeat the names of the list that it replaces.
    if (at.field == "name" && at.effect != kKeptByRule) find_duplicate(*name, at);
  }

 private:
  void report_unmatchable(const Value& name, const ResourceName& at) {
    const std::string nearest = nearest_resource(name.text, input_.options);
    std::string message =
        (name.text == "pods" ? "only the filter counts the resource " : "no node has a resource ") +
        quoted(name.text) + ", " + std::string(at.effect);
    std::vector<Edit> fix;
    if (!nearest.empty()) {
      message += "; did you mean " + quoted(nearest) + "?";
      const auto& listed = list_field(fit_.strategy, "resources", input_.findings());
      if (is_misspelling(name.text, nearest) && !lists_name(listed, nearest, input_.findings())) {
        fix = replace_token(input_.text, name.offset, name.text, nearest);
      }
    }
    input_.problems.add(rules::kUnmatchableResource, name, at.path.child(at.field), message,
                        std::move(fix));
  }

  // In TightFitArgs a resource may be listed again with another type.
  void find_duplicate(const Value& name, const ResourceName& at) {
    const auto common = string_field(fit_.strategy, "type", "", input_.findings()).value_or("");
    const auto type = string_field(&at.owner, "type", common, input_.findings()).value_or("");
    const auto [first, fresh] = seen_.try_emplace({type, name.text}, &name);
    if (fresh) return;
    const TextPosition before = input_.problems.lines().position(first->second->offset);
    input_.problems.add(rules::kDuplicateResource, name, at.path.child(at.field),
                        quoted(name.text) + " is listed at " + std::to_string(before.line) + ":" +
                            std::to_string(before.column) + "; both entries count");
  }

  const RuleInput& input_;
  const FitArgs& fit_;
  std::map<std::pair<std::string_view, std::string_view>, const Value*> seen_;  // by type and name
};

}  // namespace

void lint_resources(const RuleInput& input) {
  for_each_strategy(input, [&](const FitArgs& fit) {
    ResourceChecker checker(input, fit);
    const FieldPath strategy = fit.path.child("scoringStrategy");
    for_each_name(input, fit.strategy, "resources", strategy, kNeverScored,
                  [&](const ResourceName& at) { checker.check(at); });
  });
  for_each_fit_args(input, [&](const FitArgs& fit) {
    ResourceChecker checker(input, fit);
    for_each_own_name(input, fit, [&](const ResourceName& at) { checker.check(at); });
  });
}

// A strategy that scores most pods 0 on every node.

namespace {

// How many pods of the snapshot request none of the resources, at least.
std::size_t pods_without(const RuleInput& input, const FitArgs& fit) {
  const ClusterFacts& cluster = *input.options.cluster;
  const auto pods = cluster.pods.find(scheduler_of(fit));
  if (pods == cluster.pods.end()) return 0;
  const auto& requesting = cluster.pods_requesting.find(pods->first)->second;
  std::size_t with = 0;
  for (const Value* item : list_field(fit.strategy, "resources", input.findings())) {
    const auto found = requesting.find(item->find("name")->text);
    with += found == requesting.end() ? 0 : found->second;
  }
  return pods->second - std::min(with, pods->second);
}

}  // namespace

void lint_extended_resources(const RuleInput& input) {
  for_each_fit_args(input, [&](const FitArgs& fit) {
    if (!scores(fit) || !scores_extended_only(fit, input.findings())) return;
    const auto& resources = list_field(fit.strategy, "resources", input.findings());
    // Names that no node can have are reported already.
    if (std::none_of(resources.begin(), resources.end(),
                     [](const Value* each) { return can_be_scored(each->find("name")->text); })) {
      return;
    }
    std::string pods = "a pod that requests none of these scores";
    if (input.options.cluster) {
      const std::size_t count = pods_without(input, fit);
      if (count == 0) return;
      pods = count == 1 ? "1 pod requests none of these and scores"
                        : std::to_string(count) + " pods request none of these and score";
    } else if (fit.profile == nullptr || scheduler_of(fit) != "default-scheduler") {
      return;  // only pods that want these resources may choose it
    }
    const FieldPath strategy = fit.path.child("scoringStrategy");
    input.problems.add(rules::kExtendedResourcesOnly, field_offset(*fit.strategy, "resources"),
                       strategy.child("resources").str(),
                       pods + " 0 on every node; list cpu and memory too");
  });
}

// NodeResourcesBalancedAllocation compares how full resources are, so it needs two of them.
void lint_balance(const RuleInput& input) {
  const FieldPath top;
  const FieldPath profiles = top.child("profiles");
  for (std::size_t i = 0; i < input.config.profiles.size(); ++i) {
    const DecodedProfile& profile = input.config.profiles[i];
    const PluginArgs* args = profile.args_of(kBalanced);
    if (args == nullptr || !args->readable || !score_weights(profile.plugins).contains(kBalanced)) {
      continue;
    }
    std::set<std::string_view> names;
    for (const Value* item : list_field(args->args, "resources", input.findings())) {
      names.insert(string_field(item, "name", "", input.findings()).value_or(""));
    }
    if (names.size() != 1) continue;
    const FieldPath at = profiles.index(i);
    const FieldPath list = at.child("pluginConfig");
    const FieldPath entry = list.index(args->index);
    const FieldPath path = entry.child("args");
    input.problems.add(rules::kNothingToBalance, field_offset(*args->args, "resources"),
                       path.child("resources").str(),
                       "one resource alone is always balanced, so every node scores the same; list "
                       "another one or disable the plugin");
  }
}

// Compares the resources of a strategy with those of a snapshot.

namespace {

// How many nodes have the resource, or one of those that a pattern stands for. Nothing if no node
// lists it.
std::optional<std::size_t> nodes_with(const ClusterFacts& cluster, std::string_view name,
                                      bool pattern) {
  std::optional<std::size_t> most;
  for (const auto& [resource, nodes] : cluster.nodes_with) {
    const bool found = pattern ? is_scalar_resource_name(resource) && matches_name(name, resource)
                               : name == resource;
    if (found) most = std::max(most.value_or(0), nodes);
  }
  return most;
}

// Whether deviceClasses count devices that nodes have as this resource.
bool has_class_devices(const RuleInput& input, const FitArgs& fit, std::string_view name) {
  if (!is_tightfit_args(fit.args)) return false;
  const auto& classes = list_field(&fit.args, "deviceClasses", input.findings());
  return std::any_of(classes.begin(), classes.end(), [&](const Value* item) {
    const auto text = [&](std::string_view key) {
      return string_field(item, key, "", input.findings()).value_or("");
    };
    return matches_name(name, text("resource")) &&
           input.options.cluster->devices.contains(text("name"));
  });
}

void check_nodes(const RuleInput& input, const FitArgs& fit, const ResourceName& at) {
  const ClusterFacts& cluster = *input.options.cluster;
  if (input.problems.full(rules::kResourceNotOnNodes)) return;
  const Value* name = field(&at.owner, at.field, input.findings());
  if (name == nullptr) return;
  const bool pattern = is_pattern(fit, name->text);
  // Names that no node can have are reported already.
  if (!pattern && !can_be_scored(name->text)) return;
  const auto nodes = nodes_with(cluster, name->text, pattern);
  if (nodes.value_or(0) > 0 || has_class_devices(input, fit, name->text)) return;
  // Kubelets keep listing the devices of a plugin that has stopped, and those of a DeviceClass.
  std::string message = !nodes ? "no node of " + std::to_string(cluster.nodes) + " has " +
                                     quoted(name->text) + ", " + std::string(at.effect)
                               : "every node has 0 allocatable of " + quoted(name->text) + ", " +
                                     std::string(at.effect) +
                                     ": its device plugin may be down, unless a DeviceClass "
                                     "provides it";
  const std::string nearest = pattern ? "" : nearest_resource(name->text, input.options);
  if (ignores_absent_resources(fit.args, input.findings()) &&
      !is_misspelling(name->text, nearest)) {
    return;
  }
  if (!nearest.empty()) message += "; did you mean " + quoted(nearest) + "?";
  input.problems.add(rules::kResourceNotOnNodes, *name, at.path.child(at.field), message);
}

// Whether the strategy lists the resource, or a rule of TightFitArgs has another one for its pods.
bool is_scored(const RuleInput& input, const FitArgs& fit, std::string_view resource) {
  const auto names_it = [&](const Value* owner, std::string_view list, std::string_view key) {
    const auto& items = list_field(owner, list, input.findings());
    return std::any_of(items.begin(), items.end(), [&](const Value* item) {
      const auto name = string_field(item, key, "", input.findings()).value_or("");
      return name == resource || (is_pattern(fit, name) && matches_name(name, resource));
    });
  };
  return names_it(fit.strategy, "resources", "name") ||
         (is_tightfit_args(fit.args) && names_it(&fit.args, "rules", "requests"));
}

// If the GPU is not listed, pods that request one are placed by cpu and memory alone.
void check_pods(const RuleInput& input, const FitArgs& fit) {
  if (!scores(fit) || !packs(fit, input.findings())) return;
  const ClusterFacts& cluster = *input.options.cluster;
  const auto pods = cluster.pods_requesting.find(scheduler_of(fit));
  if (pods == cluster.pods_requesting.end()) return;
  const FieldPath strategy = fit.path.child("scoringStrategy");
  for (const auto& [name, count] : pods->second) {
    if (!is_extended_resource_name(name) || is_scored(input, fit, name)) continue;
    const auto nodes = cluster.nodes_with.find(name);
    if (nodes == cluster.nodes_with.end() || nodes->second == 0) continue;
    input.problems.add(rules::kRequestedNotScored, field_offset(*fit.strategy, "resources"),
                       strategy.child("resources").str(),
                       (count == 1 ? "1 pod requests " : std::to_string(count) + " pods request ") +
                           quoted(name) + ", which is not scored, so nothing packs by it");
  }
}

}  // namespace

void lint_cluster_resources(const RuleInput& input) {
  if (!input.options.cluster) return;
  for_each_fit_args(input, [&](const FitArgs& fit) {
    if (fit.strategy != nullptr) check_pods(input, fit);
  });
  if (input.options.cluster->nodes == 0) return;
  for_each_strategy(input, [&](const FitArgs& fit) {
    // A policy lists its GPU there too, and only TightFit's arguments tell whether DRA provides it.
    if (scores_only_placements(fit, input.findings())) return;
    const FieldPath strategy = fit.path.child("scoringStrategy");
    for_each_name(input, fit.strategy, "resources", strategy, kNeverScored,
                  [&](const ResourceName& at) { check_nodes(input, fit, at); });
  });
  for_each_fit_args(input, [&](const FitArgs& fit) {
    for_each_own_name(input, fit, [&](const ResourceName& at) { check_nodes(input, fit, at); });
  });
}

// ignoredResources and ignoredResourceGroups, which the filter uses for extended resources.

namespace {

std::set<std::string_view> names_in(const RuleInput& input, const FitArgs& fit,
                                    std::string_view key) {
  std::set<std::string_view> names;
  for (const Value* item : list_field(&fit.args, key, input.findings())) names.insert(item->text);
  return names;
}

void check_scored(const RuleInput& input, const FitArgs& fit) {
  const auto ignored = names_in(input, fit, "ignoredResources");
  const auto groups = names_in(input, fit, "ignoredResourceGroups");
  if (ignored.empty() && groups.empty()) return;
  const FieldPath strategy = fit.path.child("scoringStrategy");
  const FieldPath list = strategy.child("resources");
  const auto& items = list_field(fit.strategy, "resources", input.findings());
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (input.problems.full(rules::kIgnoredResourceScored)) return;
    const Value* name = field(items[i], "name", input.findings());
    if (name == nullptr || !is_extended_resource_name(name->text)) continue;
    const std::string_view group = std::string_view(name->text).substr(0, name->text.find('/'));
    const bool by_name = ignored.contains(name->text);
    if (!by_name && !groups.contains(group)) continue;
    const FieldPath entry = list.index(i);
    input.problems.add(rules::kIgnoredResourceScored, *name, entry.child("name"),
                       quoted(name->text) + " is in " +
                           (by_name ? "ignoredResources" : "ignoredResourceGroups") +
                           ", which only the filter uses: it is still scored");
  }
}

void check_native(const RuleInput& input, const FitArgs& fit) {
  const FieldPath list = fit.path.child("ignoredResources");
  const auto& items = list_field(&fit.args, "ignoredResources", input.findings());
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Value& name = *items[i];
    if (input.findings().is_bad(&name) || is_extended_resource_name(name.text)) continue;
    input.problems.add(
        rules::kIgnoredWithoutEffect, name, list.index(i),
        quoted(name.text) + " is not an extended resource, so the filter does not ignore it");
  }
}

}  // namespace

void lint_ignored_resources(const RuleInput& input) {
  for_each_fit_args(input, [&](const FitArgs& fit) {
    check_native(input, fit);
    check_scored(input, fit);
  });
}

}  // namespace tightfit
