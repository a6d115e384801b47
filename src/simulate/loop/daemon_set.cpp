// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "cluster/node_fit.hpp"
#include "cluster/snapshot_cluster.hpp"
#include "simulate/loop/controllers.hpp"

namespace tightfit::loop {
namespace {

// The pods of a DaemonSet on one node.
struct NodeDaemons {
  PodIndex updated = kNoIndex;
  PodIndex outdated = kNoIndex;
  bool terminating = false;

  bool empty() const { return updated == kNoIndex && outdated == kNoIndex && !terminating; }
};

// Whether a pod may stay on a node that would get no new one: NoSchedule taints do not count.
// Source: shouldContinueRunning of nodeShouldRunDaemonPod.
bool keeps_daemon(ClusterState& state, WorkloadIndex index, schedule::NodeId node) {
  const LiveWorkload& workload = state.workload(index);
  const SnapshotPod& source = *workload.revisions[workload.current].source;
  if (state.nodes()[node].source == nullptr ||
      (source.pinned && state.cluster().node_name(node) != source.node_name)) {
    return false;
  }
  schedule::Pod pod = state.spec_of(index, workload.current, -1);
  pod.tolerations.push_back(
      {"", schedule::TolerationOperator::kExists, "", schedule::TaintEffect::kNoSchedule});
  return NodeRules(state.cluster(), nullptr, pod).allow(node);
}

class DaemonSetSync {
 public:
  DaemonSetSync(ClusterState& state, WorkloadIndex index)
      : state_(state),
        index_(index),
        workload_(state.workload(index)),
        limits_(daemon_set_limits(*workload_.strategy, workload_.replicas)),
        nodes_(workload_.nodes.size()) {
    for (const PodIndex each : std::vector(workload_.pods)) {
      const LivePod& pod = state.pod(each);
      if (pod.ordinal < 0) continue;
      const auto node = static_cast<std::size_t>(pod.ordinal);
      const bool is_known = node < nodes_.size();
      if (pod.is_active() &&
          !(is_known && (workload_.nodes[node] ||
                         keeps_daemon(state, index, static_cast<schedule::NodeId>(node))))) {
        state.delete_pod(each);
      }
      if (!is_known || pod.phase == Phase::kGone) continue;
      if (!pod.is_active()) {
        nodes_[node].terminating = true;
      } else {
        (pod.revision == workload_.current ? nodes_[node].updated : nodes_[node].outdated) = each;
      }
    }
  }

  void run() {
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
      const NodeDaemons& pods = nodes_[node];
      const bool is_missing = pods.updated == kNoIndex && pods.outdated == kNoIndex;
      if (workload_.nodes[node] && is_missing && (limits_.surge > 0 || !pods.terminating)) {
        create(node);
      }
    }
    if (!workload_.rolling || workload_.strategy->type == UpdateStrategy::Type::kOnDelete) return;
    // The controller takes nodes in the order of a Go map.
    const std::size_t start =
        state_.is_random() && !nodes_.empty() ? state_.random() % nodes_.size() : 0;
    if (limits_.surge > 0) return surge(start);
    replace(start);
  }

 private:
  bool is_available(PodIndex pod) const {
    return pod != kNoIndex && state_.pod(pod).phase == Phase::kAvailable;
  }
  void create(std::size_t node) {
    nodes_[node].updated =
        state_.create_pod(index_, workload_.current, static_cast<std::int64_t>(node));
  }

  void replace(std::size_t start) {
    // A node with a terminating pod is unavailable even if it should have no pod.
    std::int64_t budget = limits_.unavailable;
    for (std::size_t node = 0; node < nodes_.size(); ++node) {
      const NodeDaemons& pods = nodes_[node];
      if (!workload_.nodes[node] && pods.empty()) continue;
      if (!is_available(pods.updated) && !is_available(pods.outdated)) --budget;
    }
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      const PodIndex old = nodes_[(start + i) % nodes_.size()].outdated;
      if (old != kNoIndex && (!is_available(old) || budget-- > 0)) state_.delete_pod(old);
    }
  }

  void surge(std::size_t start) {
    std::int64_t budget = limits_.surge;
    std::int64_t spare = -workload_.replicas;  // nodes with an available pod, beyond those needed
    for (const NodeDaemons& pods : nodes_) {
      if (is_available(pods.outdated != kNoIndex ? pods.outdated : pods.updated)) ++spare;
      if (pods.outdated == kNoIndex || pods.updated == kNoIndex) continue;
      if (is_available(pods.updated)) {
        state_.delete_pod(pods.outdated);
      } else {
        --budget;
      }
    }
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      const std::size_t node = (start + i) % nodes_.size();
      const NodeDaemons& pods = nodes_[node];
      if (pods.outdated == kNoIndex || pods.updated != kNoIndex) continue;
      if (!workload_.nodes[node]) {
        if (!is_available(pods.outdated) || spare-- > 0) state_.delete_pod(pods.outdated);
      } else if (!is_available(pods.outdated) || budget-- > 0) {
        create(node);
      }
    }
  }

  ClusterState& state_;
  WorkloadIndex index_;
  const LiveWorkload& workload_;
  RollingLimits limits_;
  std::vector<NodeDaemons> nodes_;  // by NodeId
};

}  // namespace

void sync_daemon_set(ClusterState& state, WorkloadIndex index) {
  DaemonSetSync(state, index).run();
}

bool wants_daemon(ClusterState& state, WorkloadIndex index, schedule::NodeId node,
                  const NodeShape* shape) {
  const LiveWorkload& workload = state.workload(index);
  const SnapshotPod& source = *workload.revisions[workload.current].source;
  if (source.state != PodState::kTemplate) {
    // Its pods have lost the node affinity of their template, so the model node tells best.
    if (shape != nullptr && shape->like != schedule::kNoNode) {
      return workload.facts->members.contains(shape->like);
    }
    if (is_static(source)) return false;
  } else if ((!workload.applied && workload.facts->members.empty()) ||
             (source.pinned && state.cluster().node_name(node) != source.node_name)) {
    return false;  // it is not applied yet, the input lacks its pods, or it is for another node
  }
  return NodeRules(state.cluster(), nullptr, state.spec_of(index, workload.current, -1))
      .allow(node);
}

schedule::NodeId join_node(ClusterState& state, const NodeShape& shape) {
  const schedule::NodeId node = state.add_node(shape);
  for (WorkloadIndex index = 0; index < state.workloads().size(); ++index) {
    LiveWorkload& workload = state.workload(index);
    if (workload.kind != WorkloadKind::kDaemonSet || !wants_daemon(state, index, node, &shape)) {
      continue;
    }
    workload.nodes.resize(state.nodes().size());
    workload.nodes[node] = true;
    state.set_replicas(index, workload.replicas + 1);
    const PodIndex pod = state.create_pod(index, workload.current, node);
    if (state.pod(pod).phase == Phase::kPending &&
        has_room(state.cluster().room(node), *state.pod(pod).spec)) {
      state.bind(pod, node, nullptr);
    }
  }
  return node;
}

void delete_node(ClusterState& state, schedule::NodeId node) {
  state.remove_node(node);
  for (WorkloadIndex index = 0; index < state.workloads().size(); ++index) {
    LiveWorkload& workload = state.workload(index);
    if (node >= workload.nodes.size() || !workload.nodes[node]) continue;
    workload.nodes[node] = false;
    state.set_replicas(index, workload.replicas - 1);
    // Before a new node gets its id.
    for (const PodIndex pod : std::vector(workload.pods)) {
      if (state.pod(pod).ordinal == node) state.delete_pod(pod);
    }
  }
}

}  // namespace tightfit::loop
