// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "lint/scoring_change.hpp"
#include "simulate/suggest/shipped_files.hpp"

namespace tightfit {
namespace {

// Returns whether the mapping had the member.
bool erase_setting(Tree& config, const char* map, const char* key) {
  if (!config.contains(map) || !config[map].contains(key)) return false;
  config[map].erase(key);
  if (config[map].empty()) config.erase(map);
  return true;
}

// Makes a configuration of the cluster's scheduler one for the chart's pod. Returns comments on
// what is left out.
std::string fit_to_chart(Tree& config, const Candidate& candidate, const TodaysScheduler& today) {
  std::string comments;
  if (erase_setting(config, "clientConnection", "kubeconfig")) {
    comments +=
        "# clientConnection.kubeconfig is left out: the chart's pod has a service account.\n";
  }
  const std::string& main = candidate.changed_profiles.front();
  const bool is_upgrade = candidate.route == Route::kRelease;
  const std::vector<std::string> served =
      is_upgrade ? today.release->scheduler_names : std::vector<std::string>();
  if (std::ranges::count(served, main) > 0) return comments;
  bool had_lease = false;
  for (const char* key : {"leaderElect", "resourceName", "resourceNamespace"}) {
    had_lease |= erase_setting(config, "leaderElection", key);
  }
  if (had_lease) comments += "# The Lease is left out: each scheduler needs one of its own.\n";
  Tree& profiles = config["profiles"];
  if (profiles.size() > 1) {
    const Tree kept = *std::find_if(profiles.begin(), profiles.end(), [&](const Tree& profile) {
      return profile.value("schedulerName", Tree()) == main;
    });
    profiles = Tree::array({kept});
    comments += "# The cluster's own scheduler goes on serving today's other profiles.\n";
  }
  return comments;
}

// The native cycle looks at all nodes, and at nothing but the plugins that it knows. The chart sets
// a percentage of 100 for a second scheduler that has none.
bool suits_native_cycle(const std::string& config, Semantics semantics) {
  const Tree tree = read_tree(config);
  constexpr const char* kPercentage = "percentageOfNodesToScore";
  const std::vector<schedule::Profile> profiles = load_scheduler_config(config, semantics).profiles;
  const bool is_replacement =
      std::ranges::count(profiles, "default-scheduler", &schedule::Profile::scheduler_name) > 0;
  for (std::size_t i = 0; i < profiles.size(); ++i) {
    const bool is_set =
        is_replacement || tree.contains(kPercentage) || tree["profiles"][i].contains(kPercentage);
    if ((is_set && profiles[i].percentage_of_nodes_to_score != 100) ||
        !profiles[i].unmodelled.empty() || !profiles[i].extenders.empty()) {
      return false;
    }
  }
  return true;
}

// The values beside `config` that a new release needs.
std::string values_of_new_release(const ChartPlan& plan, const Snapshot& snapshot) {
  Tree values;
  if (plan.is_stock) {
    values["stockImage"]["enabled"] = true;
  } else {
    values["image"]["kubernetes"] = plan.minor;
  }
  if (plan.routes) values["routing"]["pods"] = "all";
  values["routing"]["daemonSets"] = true;
  const UnroutedPods& unrouted = plan.unrouted;
  if (!unrouted.resources.empty()) values["routing"]["exceptResources"] = unrouted.resources;
  if (!unrouted.namespaces.empty()) values["routing"]["exceptNamespaces"] = unrouted.namespaces;
  if (plan.has_windows_nodes) values["nodeSelector"]["kubernetes.io/os"] = "linux";
  if (!plan.architecture.empty()) values["nodeSelector"]["kubernetes.io/arch"] = plan.architecture;
  values["clusterSize"] = {{"nodes", snapshot.nodes.size()}, {"pods", snapshot.pods.size()}};
  return "# Values for tightfit's chart. docs/deploy.md in its manual says what routing risks.\n" +
         tree_yaml(values);
}

// Also sets `made.chart`.
std::string chart_values(const Candidate& candidate, const TodaysScheduler& today,
                         Semantics semantics, const Snapshot& snapshot, SuggestedFiles& made) {
  const auto rewritten = [](const std::string& text, const Tree& wanted) {
    return rewrite_document(text, wanted).value_or(tree_yaml(wanted));
  };
  Tree tree = read_tree(candidate.text);
  const std::string comments = fit_to_chart(tree, candidate, today);
  // In two steps, because profiles are told apart by their names.
  std::string config = rewritten(candidate.text, tree);
  const bool is_upgrade = candidate.route == Route::kRelease;
  const std::vector<std::string> served =
      is_upgrade ? today.release->scheduler_names : std::vector<std::string>();
  if (std::ranges::count(served, candidate.changed_profiles.front()) == 0) {
    Tree& profile = tree["profiles"][0];
    set_member(profile, "schedulerName", served.empty() ? kChartProfile : served.front(),
               std::string(profile.begin().key()));
    config = rewritten(config, tree);
  }
  const ChartPlan& plan =
      made.chart.emplace(plan_chart(config, today, is_upgrade, semantics, snapshot));
  std::string values =
      is_upgrade
          ? fmt::format(
                "# Values for the Helm release {}, on top of those that it has (--reuse-values).\n"
                "# `config` takes the place of a policy and of its settings.\n"
                "policy: \"\"\nlargestNode: null\nscarceNodeLabels: []\n",
                visible_text(today.release->title()))
          : values_of_new_release(plan, snapshot);
  if (!plan.is_stock && suits_native_cycle(config, semantics)) values += "cycle: native\n";
  return values + comments + "config:\n" + nested_document(config, 2);
}

// Sets `made.chart` if there are values.
std::vector<SuggestedFile> configuration_files(const Candidate& candidate,
                                               const TodaysScheduler& today, Semantics semantics,
                                               const Snapshot& snapshot, SuggestedFiles& made) {
  const Route route = candidate.route;
  if (route == Route::kPackingProfile || route == Route::kTaint) return {};
  if (route == Route::kEksSetting) return {{"eks.json", candidate.text}};
  const std::string head = fmt::format("# {}, by tightfit suggest.\n", candidate.name());
  // Today's file gets nothing but the new scoring.
  const std::string own_head =
      today.has_file() ? ""
      : candidate.lines_to_add.empty()
          ? head
          : head + "# If your scheduler has a configuration, add these settings to that one.\n";
  const Tree outer = read_tree(candidate.outer_file);
  if (route == Route::kAksObject) {
    if (outer.contains("kind") && outer["kind"] == "SchedulerConfiguration") {
      return {{"aks.yaml", candidate.outer_file}};
    }
    // Microsoft's example names the profile, and we do not know whether AKS fills that in.
    Tree named = read_tree(candidate.text);
    if (Tree& first = named["profiles"][0]; !first.empty() && !first.contains("schedulerName")) {
      set_member(first, "schedulerName", "default-scheduler", std::string(first.begin().key()));
    }
    const std::string config =
        today.has_file() ? candidate.text
                         : rewrite_document(candidate.text, named).value_or(tree_yaml(named));
    return {{"aks.yaml", own_head +
                             "apiVersion: aks.azure.com/v1alpha1\nkind: SchedulerConfiguration\n"
                             "metadata:\n  name: upstream\nspec:\n  rawConfig: |\n" +
                             nested_document(config, 4)}};
  }
  if (outer.contains("config") && route == Route::kRelease) {  // today's file has the values
    made.chart = plan_chart(candidate.text, today, true, semantics, snapshot);
    return {{"scheduler.yaml", nested_document(candidate.text, 0)},
            {"values.yaml", candidate.outer_file}};
  }
  std::vector<SuggestedFile> files = {{"scheduler.yaml", candidate.outer_file.empty()
                                                             ? own_head + candidate.text
                                                             : candidate.outer_file}};
  if (candidate.has_chart) {
    files.push_back(
        {"values.yaml", head + chart_values(candidate, today, semantics, snapshot, made)});
  }
  return files;
}

}  // namespace

SuggestedFiles suggested_files(const Candidate& candidate, const TodaysScheduler& today,
                               Semantics semantics, const Snapshot& snapshot) {
  SuggestedFiles made;
  made.files = configuration_files(candidate, today, semantics, snapshot, made);
  if (made.chart) {
    for (const ShippedFile& file : chart_files()) {
      made.tools.push_back({fmt::format("{}/{}", kChartFolder, file.path), std::string(file.text)});
    }
  }
  if (candidate.route == Route::kAksObject && today.has_file()) {
    const Candidate old = unchanged_candidate(today, candidate.route);
    made.tools.push_back({std::string(kTodaysAksObject),
                          configuration_files(old, today, semantics, snapshot, made).front().text});
  }
  return made;
}

void add_restart_files(const RestartList& list, SuggestedFiles& made) {
  if (std::ranges::none_of(list, &ListedWorkload::is_restarted)) return;
  made.tools.push_back({std::string(kRestartScript), std::string(restart_script())});
  made.tools.push_back({std::string(kRestartList), restart_list_text(list)});
}

}  // namespace tightfit
