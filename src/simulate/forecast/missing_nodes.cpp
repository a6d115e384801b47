// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/missing_nodes.hpp"

#include <algorithm>

#include "api/label_selector.hpp"
#include "cluster/node_fit.hpp"
#include "cluster/node_names.hpp"
#include "cluster/selector_text.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit {
namespace {

using NodeTerms = std::vector<schedule::NodeSelectorTerm>;

// A node must match a term of each.
std::vector<NodeTerms> required_terms(const schedule::Pod& pod, const schedule::Volumes& volumes) {
  std::vector<NodeTerms> all = pod.volume_node_selectors;
  const auto require = [&](const schedule::Label& label) {
    all.emplace_back().emplace_back().match_expressions = {
        {label.key, schedule::SelectorOperator::kIn, {label.value}}};
  };
  for (const schedule::Label& label : pod.node_selector) require(label);
  if (pod.node_affinity.required) all.push_back(*pod.node_affinity.required);
  for (const schedule::PodClaim& each : pod.claims) {
    const auto* const claim = volumes.claim(pod.namespace_name, each.name);
    const auto* const volume = claim != nullptr ? volumes.volume_of(*claim) : nullptr;
    if (volume != nullptr && volume->node_affinity) all.push_back(*volume->node_affinity);
  }
  return all;
}

// No new node can be that one.
bool asks_for_one_node(const schedule::NodeSelectorTerm& term) {
  const auto names_nodes = [](const schedule::SelectorRequirement& each) {
    return each.op == schedule::SelectorOperator::kIn &&
           (is_key_of_node_name(each.key) || each.key == "metadata.name");
  };
  return std::ranges::any_of(term.match_fields, names_nodes) ||
         std::ranges::any_of(term.match_expressions, names_nodes);
}

// Whether a new node could be near the pods that the term asks for.
bool may_have_company(const loop::ClusterState& state, const schedule::Pod& pod,
                      const schedule::PodAffinityTerm& term) {
  if (!term.label_selector) return false;
  bool has_any = false;
  for (const loop::LivePod& other : state.pods()) {
    if (!other.is_running() || !selects(*term.label_selector, other.spec->labels)) continue;
    if (term.topology_key != kHostnameLabel || belongs_to_node(*other.source)) return true;
    has_any = true;
  }
  return !has_any && selects(*term.label_selector, pod.labels);  // as the first of its kind
}

}  // namespace

bool new_nodes_may_help(loop::EventLoop& events, const schedule::Pod& pod) {
  const auto profile = profile_of(events.configuration(), pod);
  if (!profile || pod.gated) return false;
  schedule::Cluster& cluster = events.state().cluster();
  const schedule::Cycle cycle = make_cycle(cluster, events.configuration().profiles[*profile], pod);
  // The second has a filter only if another pod has one of its ReadWriteOncePod claims.
  if (schedule::NodeFilters(cycle).refused_pod() ||
      schedule::filter_volume_restrictions(cycle).filter != nullptr) {
    return false;
  }
  const auto names_nodes = [](const NodeTerms& terms) {
    return std::ranges::all_of(terms, asks_for_one_node);
  };
  return std::ranges::none_of(required_terms(pod, cluster.volumes()), names_nodes) &&
         std::ranges::all_of(pod.pod_affinity.required, [&](const auto& term) {
           return may_have_company(events.state(), pod, term);
         });
}

std::vector<MissingNode> find_missing_nodes(const loop::ClusterState& state,
                                            const loop::NodeGroups& groups) {
  schedule::Cluster offered;
  for (const NodeShape& shape : groups.shapes()) {
    add_node_like(offered, shape, shape_name(shape));
  }
  schedule::Texts& texts = offered.facts().texts();
  const auto is_missing = [&](const NodeTerms& terms) {
    const schedule::RequiredNodeAffinity affinity({}, {terms, {}}, texts);
    return !terms.empty() && std::ranges::none_of(terms, asks_for_one_node) &&
           std::ranges::none_of(offered.nodes(), [&](const schedule::NodeState& node) {
             return node.exists && affinity.matches(node, texts);
           });
  };
  std::vector<MissingNode> missing;
  for (const loop::LiveWorkload& workload : state.workloads()) {
    const schedule::Pod* tried = nullptr;
    for (const loop::PodIndex index : workload.pods) {
      const loop::LivePod& pod = state.pod(index);
      if (pod.phase != loop::Phase::kPending || pod.spec == tried) continue;
      tried = pod.spec;
      const std::vector<NodeTerms> all = required_terms(*pod.spec, state.cluster().volumes());
      const auto terms = std::ranges::find_if(all, is_missing);
      if (terms == all.end()) continue;
      missing.push_back({workload.facts->title, node_terms_text(*terms)});
      break;
    }
  }
  return missing;
}

}  // namespace tightfit
