// SPDX-License-Identifier: Apache-2.0
#include "lint/scoring_change.hpp"

#include <algorithm>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <utility>

#include "base/names.hpp"
#include "lint/lint.hpp"

namespace tightfit {
namespace {

constexpr const char* kInTreeScorer = "NodeResourcesFit";
constexpr const char* kOwnScorer = "TightFit";
constexpr const char* kSample = "percentageOfNodesToScore";

// Returns a null value if a key is missing.
const Tree& below(const Tree& tree, std::initializer_list<const char*> keys) {
  static const Tree kNull;
  const Tree* at = &tree;
  for (const char* key : keys) {
    if (!at->contains(key)) return kNull;
    at = &(*at)[key];
  }
  return *at;
}

// Returns the end of the list if no item has that name.
template <typename List>
auto find_named(List& list, std::string_view name) {
  return std::find_if(list.begin(), list.end(),
                      [&](const Tree& item) { return below(item, {"name"}) == std::string(name); });
}

bool lists_plugin(const Tree& profile, const char* point, const char* list, std::string_view name) {
  const Tree& plugins = below(profile, {"plugins", point, list});
  return find_named(plugins, name) != plugins.end();
}

bool disables_plugin(const Tree& profile, const char* point, std::string_view name) {
  return lists_plugin(profile, point, "disabled", name) ||
         lists_plugin(profile, point, "disabled", "*");
}

// Whether the plugin runs at the point, which it must implement. All plugins but ours are taken for
// default plugins.
bool runs_at(const Tree& profile, const char* point, std::string_view name) {
  if (lists_plugin(profile, point, "enabled", name)) return true;
  if (disables_plugin(profile, point, name)) return false;
  return lists_plugin(profile, "multiPoint", "enabled", name) ||
         (name != kOwnScorer && !disables_plugin(profile, "multiPoint", name));
}

// Returns 0 if the plugin does not score.
std::int64_t weight_of_scorer(const Tree& profile, std::string_view name) {
  if (!runs_at(profile, "score", name)) return 0;
  for (const char* point : {"score", "multiPoint"}) {
    const Tree& enabled = below(profile, {"plugins", point, "enabled"});
    const auto found = find_named(enabled, name);
    if (found == enabled.end()) continue;
    const Tree& weight = below(*found, {"weight"});
    return weight.is_number() ? std::max<std::int64_t>(1, weight.get<std::int64_t>()) : 1;
  }
  return 1;
}

const char* scorer_of(const Tree& profile) {
  return scores_with_tightfit(profile) ? kOwnScorer : kInTreeScorer;
}

Tree& plugin_set(Tree& profile, const char* point) {
  if (!profile.contains("plugins")) set_member(profile, "plugins", Tree::object(), "pluginConfig");
  return profile["plugins"][point];
}

// Returns the plugin's entry in the list.
Tree& list_plugin(Tree& profile, const char* point, const char* list, const char* name) {
  Tree& plugins = plugin_set(profile, point)[list];
  const auto found = find_named(plugins, name);
  if (found != plugins.end()) return *found;
  plugins.push_back({{"name", name}});
  return plugins.back();
}

void unlist_plugin(Tree& profile, const char* point, const char* list, const char* name) {
  while (lists_plugin(profile, point, list, name)) {
    Tree& set = plugin_set(profile, point);
    set[list].erase(find_named(set[list], name));
    if (set[list].empty()) set.erase(list);
  }
}

void choose_scorer(Tree& profile, const char* scorer, std::int64_t least_weight) {
  // A higher weight is the author's answer to other plugins that outvote the scorer.
  const std::int64_t weight = std::max(least_weight, weight_of_scorer(profile, scorer_of(profile)));
  for (const char* point : {"preScore", "score"}) {
    if (!runs_at(profile, point, scorer)) {
      unlist_plugin(profile, point, "disabled", scorer);
      if (!runs_at(profile, point, scorer)) list_plugin(profile, point, "enabled", scorer);
    }
    if (std::string_view(scorer) == kInTreeScorer) continue;
    unlist_plugin(profile, point, "enabled", kInTreeScorer);
    if (runs_at(profile, point, kInTreeScorer)) {
      list_plugin(profile, point, "disabled", kInTreeScorer);
    }
  }
  if (weight_of_scorer(profile, scorer) != weight) {
    list_plugin(profile, "score", "enabled", scorer)["weight"] = weight;
  }
}

// Appends the items of `added` for which `list` has no item with the same `identity`.
template <typename Identity>
void append_new(Tree& list, const Tree& added, Identity identity) {
  for (const Tree& item : added) {
    const auto is_same = [&](const Tree& old) { return same_tree(identity(old), identity(item)); };
    if (std::none_of(list.begin(), list.end(), is_same)) list.push_back(item);
  }
}

// Whether the member `key` of any item names the resource, also by a pattern.
bool lists_resource(const Tree& list, const char* key, std::string_view resource) {
  return std::any_of(list.begin(), list.end(), [&](const Tree& item) {
    const Tree& name = below(item, {key});
    return name.is_string() && matches_name(name.get<std::string>(), resource);
  });
}

void change_own_args(Tree& args, const Tree& policy, const Tree& stock_rules) {
  if (args.contains("rules")) {
    Tree kept = Tree::array();
    for (const Tree& rule : args["rules"]) {
      const auto is_rule = [&](const Tree& stock) { return same_tree(stock, rule); };
      if (std::none_of(stock_rules.begin(), stock_rules.end(), is_rule)) kept.push_back(rule);
    }
    args["rules"] = std::move(kept);
  }
  for (const auto& entry : policy.items()) {
    const std::string& key = entry.key();
    if (key == "rules") {
      append_new(args[key], entry.value(),
                 [](const Tree& rule) { return below(rule, {"requests"}); });
    } else if (key == "deviceClasses") {
      append_new(args[key], entry.value(), [](const Tree& item) { return below(item, {"name"}); });
    } else if (key == "protectReplicas") {
      const Tree former = read_tree(ready_policy("pack-gpus-0.3"));
      if (same_tree(below(args, {"replicaLimits"}),
                    find_plugin_args(former["profiles"][0], kOwnScorer)["replicaLimits"])) {
        args.erase("replicaLimits");
      }
      if (below(args, {"replicaLimits"}).empty()) args[key] = entry.value();
    } else if (key == "scarceResources") {
      const Tree todays = std::exchange(args[key], entry.value());
      for (const Tree& item : todays) {
        const Tree& name = below(item, {"name"});
        if (name.is_string() && !lists_resource(args[key], "name", name.get<std::string>())) {
          args[key].push_back(item);
        }
      }
    } else if (key == "scarceNodeLabels") {
      append_new(args[key], entry.value(), [](const Tree& label) { return label; });
    } else if (key != "packDomains" || !args.contains(key)) {
      args[key] = entry.value();
    }
  }
  if (args.contains("rules") && args["rules"].empty()) args.erase("rules");
}

// Gives the other plugins that the policy weighs at least the policy's ratio to the scorer, and at
// least today's ratio.
void weigh_other_plugins(Tree& profile, const Tree& today, const Tree& policy) {
  for (const Tree& entry : below(policy, {"plugins", "multiPoint", "enabled"})) {
    const std::string name = entry["name"];
    if (!runs_at(profile, "score", name)) continue;
    const auto scaled = [&](const Tree& from) {
      return weight_of_scorer(from, name) * weight_of_scorer(profile, scorer_of(profile)) /
             std::max<std::int64_t>(1, weight_of_scorer(from, scorer_of(from)));
    };
    const std::int64_t weight = std::max(scaled(policy), scaled(today));
    const char* point = lists_plugin(profile, "score", "enabled", name) ? "score" : "multiPoint";
    list_plugin(profile, point, "enabled", name.c_str())["weight"] = weight;
  }
}

// Default constraints that filter nodes are not part of the scoring, so they stay.
void change_default_spreading(Tree& args, const Tree& policy) {
  Tree constraints = Tree::array();
  for (const Tree& each : below(args, {"defaultConstraints"})) {
    if (below(each, {"whenUnsatisfiable"}) == "DoNotSchedule") constraints.push_back(each);
  }
  for (const Tree& each : below(policy, {"defaultConstraints"})) constraints.push_back(each);
  args["defaultingType"] = "List";
  args["defaultConstraints"] = std::move(constraints);
}

// Lists today's devices in new arguments that lack them. `keeps_weights`: also where they have
// them, a device gets at least today's weight.
void keep_devices(Tree& args, const Tree& todays_args, bool keeps_weights) {
  Tree& resources = args["scoringStrategy"]["resources"];
  for (const Tree& entry : below(todays_args, {"scoringStrategy", "resources"})) {
    if (!below(entry, {"name"}).is_string()) continue;
    const std::string name = entry["name"];
    const bool is_pattern = name.ends_with('*') && below(todays_args, {"kind"}) == "TightFitArgs";
    if (!is_pattern && !is_scalar_resource_name(name)) continue;
    const Tree weight = std::max(below(entry, {"weight"}), Tree(1));
    if (!scores_resource(args, name)) {
      resources.push_back({{"name", name}, {"weight", weight}});
      if (args["scoringStrategy"]["type"] != "MostAllocated") {
        resources.back()["type"] = "MostAllocated";
      }
    } else if (const auto listed = find_named(resources, name);
               keeps_weights && listed != resources.end() && below(*listed, {"weight"}) < weight) {
      (*listed)["weight"] = weight;
    }
  }
}

void change_profile_scoring(Tree& profile, const Tree& policy, const Tree& stock_rules) {
  const Tree today = profile;
  const bool is_own = scores_with_tightfit(policy) || scores_with_tightfit(profile);
  const Tree& strategy = below(find_plugin_args(policy, kInTreeScorer), {"scoringStrategy"});
  const Tree& own_args = find_plugin_args(policy, kOwnScorer);
  if (!strategy.is_null() || !own_args.is_null()) {
    choose_scorer(profile, is_own ? kOwnScorer : kInTreeScorer,
                  weight_of_scorer(policy, scorer_of(policy)));
  }
  // Beside TightFit, the strategy of NodeResourcesFit scores the placements of pod groups.
  if (!strategy.is_null() && (!is_own || !own_args.is_null())) {
    plugin_args(profile, kInTreeScorer)["scoringStrategy"] = strategy;
  }
  if (is_own && (!own_args.is_null() || !strategy.is_null())) {
    change_own_args(plugin_args(profile, kOwnScorer),
                    own_args.is_null() ? Tree{{"scoringStrategy", strategy}} : own_args,
                    stock_rules);
  }
  if (!strategy.is_null() || !own_args.is_null()) {
    keep_devices(plugin_args(profile, scorer_of(profile)),
                 find_plugin_args(today, scorer_of(today)), own_args.is_null());
  }
  weigh_other_plugins(profile, today, policy);
  if (const Tree& args = find_plugin_args(policy, "PodTopologySpread");
      !args.is_null() && runs_at(profile, "score", "PodTopologySpread")) {
    change_default_spreading(plugin_args(profile, "PodTopologySpread"), args);
  }
  constexpr const char* kBalancer = "NodeResourcesBalancedAllocation";
  if (const Tree& args = find_plugin_args(policy, kBalancer);
      !args.is_null() && runs_at(profile, "score", kBalancer)) {
    Tree& resources = plugin_args(profile, kBalancer)["resources"];
    append_new(resources, args["resources"],
               [](const Tree& item) { return below(item, {"name"}); });
  }
  constexpr const char* kPreferred = "preferredDuringSchedulingIgnoredDuringExecution";
  const Tree& terms =
      below(find_plugin_args(policy, "NodeAffinity"), {"addedAffinity", kPreferred});
  if (terms.is_null()) return;
  append_new(plugin_args(profile, "NodeAffinity")["addedAffinity"][kPreferred], terms,
             [](const Tree& term) { return below(term, {"preference"}); });
}

}  // namespace

void set_member(Tree& map, const std::string& key, Tree value, std::string_view before) {
  Tree made = Tree::object();
  for (const auto& entry : map.items()) {
    if (entry.key() == before && !map.contains(key)) made[key] = nullptr;
    made[entry.key()] = entry.value();
  }
  made[key] = std::move(value);
  map = std::move(made);
}

Tree& plugin_args(Tree& profile, std::string_view plugin) {
  Tree& entries = profile["pluginConfig"];
  const auto found = find_named(entries, plugin);
  if (found != entries.end()) return (*found)["args"];
  entries.push_back({{"name", plugin}});
  return entries.back()["args"];
}

const Tree& find_plugin_args(const Tree& profile, std::string_view plugin) {
  static const Tree kNull;
  const Tree& entries = below(profile, {"pluginConfig"});
  const auto found = find_named(entries, plugin);
  return found != entries.end() ? below(*found, {"args"}) : kNull;
}

bool scores_with_tightfit(const Tree& profile) { return runs_at(profile, "score", kOwnScorer); }

bool scores_resource(const Tree& args, std::string_view resource) {
  return lists_resource(below(args, {"scoringStrategy", "resources"}), "name", resource) ||
         lists_resource(below(args, {"rules"}), "requests", resource);
}

bool score_resources_alike(const Tree& a, const Tree& b) {
  const std::string_view scorer = scorer_of(a);
  const auto has_same = [&](const char* key) {
    return same_tree(below(find_plugin_args(a, scorer), {key}),
                     below(find_plugin_args(b, scorer), {key}));
  };
  return scorer == scorer_of(b) && weight_of_scorer(a, scorer) == weight_of_scorer(b, scorer) &&
         has_same("scoringStrategy") && has_same("rules");
}

void change_scoring(Tree& config, const std::vector<std::size_t>& places, const Tree& policy,
                    const Tree& stock_rules, bool may_set_top) {
  // kube-scheduler's one profile has no entry of its own.
  if (below(config, {"profiles"}).empty()) config["profiles"] = Tree::array({Tree::object()});
  const Tree& sample = below(policy, {kSample});
  const bool sets_sample = !sample.is_null() && below(config, {kSample}).is_null();
  const bool sets_top = sets_sample && may_set_top && places.size() == config["profiles"].size();
  if (sets_top) set_member(config, kSample, sample, "profiles");
  for (const std::size_t place : places) {
    Tree& profile = config["profiles"][place];
    if (profile.is_null()) profile = Tree::object();
    change_profile_scoring(profile, policy["profiles"][0], stock_rules);
    if (sets_sample && !sets_top && below(profile, {kSample}).is_null()) {
      set_member(profile, kSample, sample, "plugins");
    }
  }
}

}  // namespace tightfit
