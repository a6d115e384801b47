// SPDX-License-Identifier: Apache-2.0
#include "schedule/plugins/replica_facts.hpp"

#include <algorithm>
#include <memory>
#include <string_view>

#include "api/label_selector.hpp"
#include "api/workload_kind.hpp"
#include "schedule/plugins/domain_facts.hpp"
#include "schedule/plugins/plugins.hpp"
#include "schedule/plugins/replica_counts.hpp"
#include "schedule/plugins/resource_columns.hpp"

namespace tightfit::schedule {
namespace {

constexpr std::string_view kReplicaZoneKey = "topology.kubernetes.io/zone";

// Sentence 5 replaces the pod's preferences, so it applies only if it serves all of them.
void read_preferences(const Pod& pod, Replica& replica) {
  bool over_nodes = false;
  bool wants_more = !pod.node_affinity.preferred.empty() || !pod.pod_affinity.preferred.empty();
  const auto note = [&](std::string_view key, const std::optional<LabelSelector>& selector) {
    over_nodes |= key == kHostnameKey;
    replica.spreads_over_zones |= key == kReplicaZoneKey;
    wants_more |= (key != kHostnameKey && key != kReplicaZoneKey) || !selector ||
                  !selects(*selector, pod.labels);
  };
  for (const auto& [weight, term] : pod.pod_anti_affinity.preferred) {
    note(term.topology_key, term.label_selector);
    wants_more |=
        term.namespace_selector ||
        std::ranges::count(term.namespaces, pod.namespace_name) < std::ssize(term.namespaces);
  }
  for (const TopologySpreadConstraint& each : pod.spread_constraints) {
    if (!each.do_not_schedule) note(each.topology_key, each.label_selector);
  }
  replica.only_spreads_itself = over_nodes && !wants_more;
}

class ReplicasScorer : public NodeScorer {
 public:
  explicit ReplicasScorer(const Cycle& cycle) : cycle_(cycle) {}
  std::int64_t score(NodeId /*node*/) const override { return kMaxNodeScore; }
  void normalize(const std::vector<NodeId>& nodes,
                 std::vector<std::int64_t>& scores) const override {
    if (!ranks_before_preferences(cycle_.pod)) return;
    const ReplicaFacts facts(cycle_, nodes);
    std::vector<std::uint8_t> points(nodes.size());
    spread_with_domains(DomainFacts().ask(cycle_, facts, nodes), facts.pod(), facts.nodes(),
                        points);
    std::ranges::copy(points, scores.begin());
  }

 private:
  const Cycle& cycle_;
};

}  // namespace

bool ranks_before_preferences(const Pod& pod) {
  return has_replicas(workload_kind_of(pod)) && pod.pod_affinity.preferred.empty();
}

ReplicaFacts::ReplicaFacts(const Cycle& cycle, std::span<const NodeId> nodes) {
  read_pod(cycle);
  read_nodes(cycle, nodes);
  if (cycle.profile.avoided_resources.empty()) return;
  Pod counted = cycle.pod;
  count_claimed_devices(cycle.cluster, cycle.profile, counted);
  const ResourceColumns amounts(cycle.cluster, cycle.profile, counted);
  for (std::size_t column = 0; column < amounts.size(); ++column) {
    if (!avoids_nodes_with(cycle.profile, amounts.policy().resources[column],
                           amounts.request(column))) {
      continue;
    }
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      nodes_[i].is_avoided |= allocatable_amount(cycle.cluster, nodes[i], amounts.columns()[column],
                                                 amounts.devices()) > 0;
    }
  }
}

const PodsByNode& ReplicaFacts::replicas(Cluster& cluster) const {
  return of_services_ ? cluster.counters().pods(*of_services_)
                      : cluster.replica_index().replicas(owner_);
}

bool ReplicaFacts::read_pod(const Cycle& cycle) {
  pod_ = {};
  if (!cycle.profile.protects_replicas) return false;
  const WorkloadKind kind = workload_kind_of(cycle.pod);
  if (!has_replicas(kind)) return false;
  Cluster& cluster = cycle.cluster;
  owner_ = cluster.facts().owner_of(cycle.pod);
  of_services_.reset();
  if (replicas(cluster).entries().empty() && may_count_by_services(cycle.pod)) {
    of_services_ = default_spread_counter(cycle);
  }
  for (const auto& [node, pods] : replicas(cluster).entries()) {
    pod_.placed += pods;
    pod_.lone_nodes += pods == 1 ? 1 : 0;
  }
  pod_.is_stateful = kind == WorkloadKind::kStateful;
  // Some operators give each member a Deployment of one replica. Its anti-affinity is meant for the
  // other members, so it keeps its preferences, also beside the pod that it replaces.
  const std::uint32_t deployment = cluster.facts().deployment_of(owner_);
  if (!pod_.is_stateful &&
      (pod_.placed > 0 || cluster.replica_index().pods_of_all_revisions(deployment) > 1)) {
    read_preferences(cycle.pod, pod_);
  }
  return pod_.placed > 0 || pod_.only_spreads_itself;
}

std::span<ReplicaNode> ReplicaFacts::read_nodes(const Cycle& cycle, std::span<const NodeId> nodes) {
  Cluster& cluster = cycle.cluster;
  nodes_.assign(nodes.size(), {});
  if (pod_.placed > 0) {
    PodCounters& counters = cluster.counters();
    const TextId key = cluster.facts().texts().insert(kReplicaZoneKey);
    const Topology& zones = counters.topology(counters.topology(key, cluster.nodes()));
    on_node_.assign(cluster.nodes().size(), 0);
    in_zone_.assign(zones.size, 0);
    for (const auto& [node, pods] : replicas(cluster).entries()) {
      on_node_[node] = pods;
      in_zone_[zones.domains[node]] += pods;
    }
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      nodes_[i].on_node = on_node_[nodes[i]];
      nodes_[i].in_zone = in_zone_[zones.domains[nodes[i]]];
    }
  }
  if (pod_.only_spreads_itself) {
    const ReplicaIndex& index = cluster.replica_index();
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      nodes_[i].is_empty = index.is_empty(nodes[i]);
      nodes_[i].has_soft_taint =
          untolerated_preferences(cluster.node(nodes[i]).taints, cycle.pod.tolerations) > 0;
    }
  }
  return nodes_;
}

ScorePlan score_tightfit_replicas(const Cycle& cycle, bool prepared) {
  if (prepared && !ranks_before_preferences(cycle.pod)) return {};
  return {{}, std::make_unique<ReplicasScorer>(cycle)};
}

}  // namespace tightfit::schedule
