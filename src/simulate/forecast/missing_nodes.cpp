// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/missing_nodes.hpp"

#include <algorithm>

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
    const auto* const volume = claim != nullptr ? volumes.volume(claim->volume_name) : nullptr;
    if (volume != nullptr && volume->node_affinity) all.push_back(*volume->node_affinity);
  }
  return all;
}

// No new node can be that one.
bool asks_for_one_node(const schedule::NodeSelectorTerm& term) {
  return !term.match_fields.empty() || std::ranges::count(term.match_expressions, kHostnameLabel,
                                                          &schedule::SelectorRequirement::key) > 0;
}

}  // namespace

std::vector<MissingNode> find_missing_nodes(const loop::ClusterState& state,
                                            const loop::NodeGroups& groups) {
  schedule::Cluster offered;
  for (const loop::NodeShape& shape : groups.shapes()) {
    loop::add_node_like(offered, shape, loop::shape_name(shape));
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
