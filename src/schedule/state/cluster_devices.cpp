// SPDX-License-Identifier: Apache-2.0
// The part of Cluster that keeps devices in step with pods and nodes.
#include <algorithm>
#include <memory>

#include "schedule/devices/node_devices.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit::schedule {

PodId Cluster::place_pod(const Pod& pod, NodeId node) {
  const PodId id = make_pod(pod, nodes_[node].name);
  put_on_node(id, node);
  if (pod.devices != 0) take_devices(id, pod, /*returns=*/false);
  return id;
}

// The node's labels must be set.
void Cluster::set_devices(NodeState& state, const Node& node) {
  state.device_amounts = node.device_amounts;
  for (const DeviceAmount& amount : node.device_amounts) {
    if (amount.count.in_use % kWholeDevice != 0) devices_.note_share();
  }
  if (devices_.objects() == nullptr) return;
  Texts& texts = facts_.texts();
  const auto names_node = [&](const SelectorRequirement& field) {
    return field.key == "metadata.name" && field.values.size() == 1 &&
           (field.values.front() == node.name) == (field.op == SelectorOperator::kIn);
  };
  const auto matches = [&](const NodeSelectorTerm& term) {
    const std::optional<Selector> labels = Selector::of({}, term.match_expressions, texts);
    return term != NodeSelectorTerm() && labels && labels->matches(state.labels, texts) &&
           std::all_of(term.match_fields.begin(), term.match_fields.end(), names_node);
  };
  state.devices =
      std::make_shared<const NodeDevices>(find_node_devices(*devices_.objects(), node, matches));
}

void Cluster::take_devices(PodId id, const Pod& pod, bool returns) {
  if (devices_.objects() == nullptr) return;
  record_devices(id, pod.devices);
  const PodState& state = pods_[id];
  devices_.add_pod(id, pod, facts_.texts()[state.node_name],
                   state.node != kNoNode ? nodes_[state.node].devices.get() : nullptr, returns);
}

void Cluster::free_devices(PodId id) {
  record_devices(id, devices_.pods().at(id).needs);
  devices_.remove_pod(id);
}

void Cluster::record_devices(PodId id, std::uint32_t needs) {
  if (!is_recording()) return;
  undo_.emplace_back(
      [saved = devices_.save(id, needs)](Cluster& cluster) { cluster.devices_.restore(saved); });
}

}  // namespace tightfit::schedule
