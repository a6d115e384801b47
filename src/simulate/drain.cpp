// SPDX-License-Identifier: Apache-2.0
#include "simulate/drain.hpp"

#include <algorithm>
#include <utility>

#include "schedule/cycle/decide.hpp"
#include "schedule/run/place.hpp"

namespace tightfit {
namespace {

using schedule::kNoNode;
using schedule::NodeId;
using schedule::PodId;

class Drain {
 public:
  Drain(const Scene& scene, const Configuration& configuration, const DrainRules& rules)
      : scene_(scene),
        configuration_(configuration),
        rules_(rules),
        cluster_(scene.cluster()),
        schedulers_(cluster_, configuration.profiles),
        source_(cluster_.pods().size()),
        closed_(scene.node_count()) {
    for (PodId pod = 0; pod < source_.size(); ++pod) {
      source_[pod] = &scene.snapshot_cluster().pod(pod);
    }
    schedule::Texts& texts = cluster_.facts().texts();
    for (const schedule::DisruptionBudget& budget :
         scene.snapshot().surroundings.disruption_budgets) {
      if (auto selector = schedule::make_selector(budget.selector, texts)) {
        budgets_.push_back({&budget, std::move(*selector)});
      }
    }
  }

  DrainedNode drain(NodeId node) {
    DrainedNode drained{node, {}, {}};
    std::vector<PodId> leaving;
    for (const PodId pod : cluster_.node(node).pods) {
      if (belongs_to_node(*source_[pod]) || source_[pod]->terminating) continue;
      leaving.push_back(pod);
      add_holds(*source_[pod], drained.holds);
    }
    if (!drained.holds.empty()) return drained;

    // In the order in which they came to the node.
    std::sort(leaving.begin(), leaving.end());
    std::vector<const SnapshotPod*> pods;
    for (const PodId pod : leaving) pods.push_back(source_[pod]);
    schedule::Trial trial(cluster_);
    const std::vector<const SnapshotPod*> before = source_;
    for (const PodId pod : leaving) cluster_.remove_pod(pod);
    cluster_.cordon(node);
    place(pods, drained);
    if (drained.holds.empty()) {
      trial.commit();
      return drained;
    }
    source_ = before;
    drained.moved.clear();
    return drained;
  }

 private:
  struct Budget {
    const schedule::DisruptionBudget* budget;
    schedule::Selector selector;
  };

  void add_holds(const SnapshotPod& pod, std::vector<Hold>& holds) {
    if (!pod.controller && !rules_.force) holds.push_back({&pod, HoldReason::kNoController, ""});
    if (!pod.empty_dirs.empty() && !rules_.delete_emptydir_data) {
      holds.push_back({&pod, HoldReason::kEmptyDir, pod.empty_dirs.front()});
    }
    if (!profile_of(configuration_, pod)) {
      holds.push_back({&pod, HoldReason::kOtherScheduler, pod.scheduler_name});
    }
    if (rules_.disable_eviction) return;
    schedule::PodFacts& facts = cluster_.facts();
    const schedule::LabelSet labels = facts.labels(facts.labels_of(pod)).labels;
    std::string names;
    std::size_t count = 0;
    bool allowed = true;
    for (const Budget& each : budgets_) {
      if (each.budget->namespace_name != pod.namespace_name ||
          !each.selector.matches(labels, facts.texts())) {
        continue;
      }
      ++count;
      allowed = allowed && each.budget->disruptions_allowed > 0;
      names += (names.empty() ? "" : ", ") + each.budget->name;
    }
    if (count > 1) holds.push_back({&pod, HoldReason::kSeveralBudgets, names});
    if (count == 1 && !allowed) holds.push_back({&pod, HoldReason::kDisruptionBudget, names});
  }

  void place(const std::vector<const SnapshotPod*>& pods, DrainedNode& drained) {
    std::vector<schedule::Pod> waiting;
    waiting.reserve(pods.size());
    std::vector<schedule::QueuedPod> queue;
    for (const SnapshotPod* pod : pods) {
      waiting.push_back(waiting_pod(*pod));
      waiting.back().nominated_node_name.clear();
      queue.push_back({&waiting.back(), *profile_of(configuration_, *pod)});
    }
    placed_.clear();
    for (const std::size_t i : schedule::queue_order(queue)) {
      const schedule::Decision decision = schedulers_.decide(queue[i].profile, waiting[i]);
      if (decision.outcome != schedule::Outcome::kScheduled) {
        drained.holds.push_back(
            {pods[i], HoldReason::kNoNode, message_for(waiting[i], queue[i].profile)});
        return;
      }
      placed_.push_back(put(*pods[i], decision.node));
      drained.moved.push_back({pods[i], decision.node});
    }
  }

  PodId put(const SnapshotPod& pod, NodeId node) {
    const PodId id = cluster_.add_pod(pod, node);
    if (id >= source_.size()) source_.resize(id + 1);
    source_[id] = &pod;
    return id;
  }

  std::string message_for(const schedule::Pod& pod, std::size_t profile) {
    schedule::Account account;
    schedule::Memory memory;
    schedule::decide(cluster_, configuration_.profiles[profile], pod, memory, &account);
    // Nodes that are closed here stand for cordoned nodes.
    const std::size_t cordoned = account.refusals.size();
    account.refusals.push_back({schedule::Plugin::kNodeUnschedulable,
                                {schedule::Code::kUnresolvable, schedule::Reason::kUnschedulable},
                                {}});
    for (schedule::RefusedNode& refused : account.refused) {
      if (closed_[refused.node]) refused.refusal = cordoned;
    }
    return schedule::failure_text(account, cluster_.node_count());
  }

  const Scene& scene_;
  const Configuration& configuration_;
  const DrainRules& rules_;
  schedule::Cluster cluster_;
  schedule::Schedulers schedulers_;
  std::vector<const SnapshotPod*> source_;  // by number in the cluster
  std::vector<Budget> budgets_;
  std::vector<bool> closed_;   // by node
  std::vector<PodId> placed_;  // of the node that is being drained
};

// The share of the node that is requested by pods that would move: of cpu or of memory, whichever
// is larger.
std::int64_t moving_share(const Scene& scene, NodeId node) {
  const schedule::Cluster& cluster = scene.cluster();
  std::int64_t share = 0;
  for (const schedule::ResourceId resource : {schedule::kMilliCpu, schedule::kMemory}) {
    Int128 moving = 0;
    for (const PodId pod : cluster.node(node).pods) {
      if (belongs_to_node(scene.snapshot_cluster().pod(pod))) continue;
      for (const schedule::Amount& amount :
           cluster.facts().load(cluster.pods()[pod].load).requested) {
        if (amount.resource == resource) moving += amount.amount;
      }
    }
    const std::int64_t capacity = std::max<std::int64_t>(1, cluster.allocatable(node, resource));
    share = std::max(share, schedule::saturated(moving * 1'000'000 / capacity));
  }
  return share;
}

}  // namespace

std::vector<NodeId> drain_order(const Scene& scene) {
  std::vector<std::pair<std::int64_t, NodeId>> nodes;
  for (NodeId node = 0; node < scene.node_count(); ++node) {
    if (scene.tenants()[node] == 0 || is_control_plane(scene.node(node))) continue;
    nodes.emplace_back(moving_share(scene, node), node);
  }
  std::sort(nodes.begin(), nodes.end());
  std::vector<NodeId> order;
  for (const auto& [share, node] : nodes) order.push_back(node);
  return order;
}

std::vector<DrainedNode> drain_nodes(const Scene& scene, const Configuration& configuration,
                                     const std::vector<NodeId>& nodes, const DrainRules& rules,
                                     Progress* progress) {
  Drain drain(scene, configuration, rules);
  if (progress != nullptr) progress->total = nodes.size();
  std::vector<DrainedNode> drained;
  for (const NodeId node : nodes) {
    drained.push_back(drain.drain(node));
    if (progress != nullptr) ++progress->done;
  }
  return drained;
}

}  // namespace tightfit
