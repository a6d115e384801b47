// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/device_taint.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "cluster/node_fit.hpp"
#include "explain/phrases.hpp"
#include "lint/rewrite.hpp"
#include "schedule/plugins/plugins.hpp"
#include "simulate/loop/cluster_state.hpp"

namespace tightfit {
namespace {

// Tells the pods that get a toleration.
struct NeedsTaintedNodes {
  std::vector<PolicySuggestion::Device> devices;
  std::vector<const SnapshotPod*> confined{};  // Their selectors allow no other node.

  bool operator()(const schedule::Pod& pod) const {
    const auto is_requested = [&](const auto& each) {
      return amount_of(pod.filter_request, each.resource) > 0;
    };
    const auto selects_alike = [&](const SnapshotPod* other) {
      return pod.node_selector == other->node_selector &&
             pod.node_affinity.required == other->node_affinity.required &&
             pod.tolerations == other->tolerations;
    };
    return pod.devices != 0 || is_owned_by(pod, "DaemonSet") ||
           std::ranges::any_of(devices, is_requested) ||
           std::ranges::any_of(confined, selects_alike);
  }
};

bool tolerates_already(const schedule::Pod& pod, const schedule::Taint& taint) {
  return std::ranges::any_of(pod.tolerations,
                             [&](const auto& each) { return schedule::tolerates(each, taint); });
}

// A required addedAffinity filters as a taint does, and leaves the snapshot as it is.
void add_profiles_for_others(const schedule::NodeSelectorTerm& untainted,
                             Configuration& configuration) {
  for (schedule::Profile profile : std::vector(configuration.profiles)) {
    auto& terms = profile.added_affinity.required;
    if (!terms) terms.emplace(1);
    for (schedule::NodeSelectorTerm& term : *terms) {
      std::ranges::copy(untainted.match_expressions, std::back_inserter(term.match_expressions));
      std::ranges::copy(untainted.match_fields, std::back_inserter(term.match_fields));
    }
    configuration.profiles.push_back(std::move(profile));
  }
}

// A Job's template cannot be changed, and a pod without a controller has none.
bool has_editable_template(const SnapshotPod& pod) {
  return pod.controller && workload_name(pod).kind != "Job";
}

std::vector<std::string> needy_workloads(const DeviceTaint& taint) {
  std::set<std::string> titles;
  for (const SnapshotPod* pod : taint.needy) {
    if (has_editable_template(*pod)) titles.insert(workload_title(workload_name(*pod)));
  }
  return {titles.begin(), titles.end()};
}

}  // namespace

std::optional<Candidate> taint_candidate(const Scene& scene, const Suggestion& suggestion) {
  const PolicySuggestion& by_nodes = suggestion.by_nodes;
  // New nodes can be told apart only by a label.
  if (by_nodes.device.empty() || (suggestion.autoscales() && !by_nodes.nodes_without_device)) {
    return std::nullopt;
  }
  Candidate made{"taint GPU nodes", "", "", Route::kTaint};
  DeviceTaint& own = made.taint;
  own.taint = {by_nodes.device, "present"};
  schedule::NodeSelectorTerm untainted;
  for (const SnapshotNode& node : scene.snapshot().nodes) {
    if (amount_of(node.allocatable, by_nodes.device) <= 0) continue;
    if (has_taint(node, own.taint.key)) continue;
    own.nodes.insert(node.name);
    untainted.match_fields.push_back(
        {"metadata.name", schedule::SelectorOperator::kNotIn, {node.name}});
  }
  if (suggestion.autoscales()) untainted = {{*by_nodes.nodes_without_device}, {}};

  NeedsTaintedNodes needs{by_nodes.devices};
  schedule::Cluster cluster = scene.cluster();
  bool has_guests = false;
  for (const SnapshotPod& pod : scene.snapshot().pods) {
    const bool is_there = pod.state == PodState::kBound && own.nodes.contains(pod.node_name);
    if ((!is_there && pod.state != PodState::kPending) || pod.terminating || is_static(pod) ||
        tolerates_already(pod, own.taint)) {
      continue;
    }
    if (!needs(pod)) {
      const auto allowed = NodeRules(cluster, nullptr, pod).allowed();
      const auto is_tainted = [&](auto node) { return own.nodes.contains(scene.node(node).name); };
      if (allowed.empty() || !std::ranges::all_of(allowed, is_tainted)) {
        has_guests = has_guests || is_there;
        continue;
      }
      needs.confined.push_back(&pod);
    }
    own.needy.push_back(&pod);
  }
  if (!has_guests) return std::nullopt;

  made.configuration = suggestion.situation->today.configuration;
  made.configuration.name = made.policy;
  add_profiles_for_others(untainted, made.configuration);
  made.configuration.lacks_toleration = [needs, taint = own.taint](const schedule::Pod& pod) {
    return !needs(pod) && !tolerates_already(pod, taint);
  };
  return made;
}

RestartList restarts_for_taint(RestartList list, const loop::ClusterState& state,
                               const Candidate& candidate) {
  const auto is_there = [&](loop::PodIndex pod) {
    return candidate.taint.nodes.contains(state.pod(pod).source->node_name);
  };
  for (ListedWorkload& each : list) {
    each.is_foreign |= std::ranges::none_of(state.workload(each.index).pods, is_there);
  }
  return list;
}

std::string taint_risk(const DeviceTaint& taint) {
  const std::vector<std::string> workloads = needy_workloads(taint);
  return fmt::format(
      "A new pod that requests {} stays Pending unless it tolerates the taint, and other pods can "
      "no longer use the cpu and memory of {}.{}",
      taint.taint.key, counted(std::ssize(taint.nodes), "node"),
      workloads.empty() ? ""
                        : fmt::format(" Adding the toleration starts a rollout of {}.",
                                      listed_names(workloads, 3)));
}

void add_taint_steps(const DeviceTaint& taint, bool autoscales, Procedure& out) {
  const std::string& key = taint.taint.key;
  const Tree toleration = {{"key", key}, {"operator", "Exists"}, {"effect", "NoSchedule"}};
  const std::vector<std::string> workloads = needy_workloads(taint);
  out.steps.push_back({fmt::format(
      "Add the toleration {} to the manifests of all future Jobs and pods that request {}.{}",
      toleration.dump(), key,
      workloads.empty() ? ""
                        : fmt::format(" Add it also to these workloads, and apply them: {}.",
                                      fmt::join(workloads, ", ")))});
  std::set<std::string> jobs;
  for (const SnapshotPod* pod : taint.needy) {
    if (is_owned_by(*pod, "Job")) jobs.insert(workload_title(controller_name(*pod)));
  }
  if (!jobs.empty()) {
    out.steps.push_back({fmt::format(
        "Later pods of today's Jobs would lack the toleration, and stay Pending. If one of these "
        "Jobs has completions left or may retry, create it again with the toleration: {}.",
        fmt::join(jobs, ", "))});
  }
  UserStep patch{
      "The template of a Job cannot be changed, so give these Pending pods the toleration."};
  for (const SnapshotPod* pod : taint.needy) {
    if (pod->state != PodState::kPending || (pod->controller && !ends_by_itself(*pod))) continue;
    const bool has_list = !pod->tolerations.empty();
    const Tree change = {{"op", "add"},
                         {"path", has_list ? "/spec/tolerations/-" : "/spec/tolerations"},
                         {"value", has_list ? toleration : Tree::array({toleration})}};
    patch.calls.push_back({Tool::kKubectl,
                           {"patch", "-n", pod->namespace_name, "pod/" + pod->name, "--type",
                            "json", "-p", Tree::array({change}).dump()}});
  }
  if (!patch.calls.empty()) out.steps.push_back(std::move(patch));
  if (autoscales) {
    out.change({"Add the taint of the next step to the node groups of those nodes, so that new "
                "nodes have it too."},
               {"Take the taint out of the node groups."});
  }
  const auto kubectl = [&](const std::string& change) {
    ToolCall call{Tool::kKubectl, {"taint", "nodes"}};
    call.arguments.insert(call.arguments.end(), taint.nodes.begin(), taint.nodes.end());
    call.arguments.emplace_back(change);
    return call;
  };
  out.change({"Taint the nodes. No running pod is evicted.",
              {kubectl(fmt::format("{}={}:NoSchedule", key, taint.taint.value))}},
             {"Remove the taint. The tolerations can stay.", {kubectl(key + ":NoSchedule-")}});
}

}  // namespace tightfit
