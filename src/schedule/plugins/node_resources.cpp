// SPDX-License-Identifier: Apache-2.0
// NodeResourcesFit, NodeResourcesBalancedAllocation and NodePorts: what pods use of a node.
#include <algorithm>
#include <limits>
#include <string_view>
#include <utility>

#include "core/arithmetic.hpp"
#include "core/balanced_allocation.hpp"
#include "core/node_score.hpp"
#include "schedule/device_model.hpp"
#include "schedule/plugins/domain_facts.hpp"
#include "schedule/plugins/node_pressure.hpp"
#include "schedule/plugins/plugins.hpp"
#include "schedule/plugins/replica_counts.hpp"
#include "schedule/plugins/replica_facts.hpp"
#include "schedule/plugins/resource_columns.hpp"

namespace tightfit::schedule {

namespace {

class FitFilter : public NodeFilter {
 public:
  explicit FitFilter(const Cycle& cycle) : cluster_(cycle.cluster), request_(cycle) {}
  Verdict filter(NodeId node) const override {
    const Code code = request_.fit(cluster_, node);
    return {code, code == Code::kSuccess ? Reason::kNone : Reason::kResources};
  }

 private:
  const Cluster& cluster_;
  FitRequest request_;
};

class FitScorer : public NodeScorer {
 public:
  // `counted` is the cycle's pod after count_claimed_devices().
  FitScorer(const Cycle& cycle, const Pod& counted)
      : cycle_(cycle),
        replicas_(replica_counter(cycle)),
        pressure_(cycle.cluster, cycle.profile),
        columns_(cycle.cluster, cycle.profile, counted) {}
  std::int64_t score(NodeId node) const override {
    const ResourceColumns::Row row = columns_.row(cycle_.cluster, node);
    return under_pressure(
        score_node(columns_.policy(), row.allocatable, row.allocated, row.pod_request),
        pressure_.of(node));
  }
  void normalize(const std::vector<NodeId>& nodes,
                 std::vector<std::int64_t>& scores) const override {
    DomainFacts domains;
    if (!replicas_ && !has_replica_rule(cycle_.profile) && !domains.find_domains(cycle_)) return;
    std::vector<std::uint8_t> ranked(scores.begin(), scores.end());
    if (replicas_) {
      ReplicaCounts counts;
      counts.count(cycle_.cluster, cycle_.profile, *replicas_, nodes);
      counts.limit(ranked);
    }
    const ReplicaFacts facts(cycle_, nodes);
    rank_with_domains(domains.ask(cycle_, facts, nodes), facts.pod(), facts.nodes(), ranked);
    std::copy(ranked.begin(), ranked.end(), scores.begin());
  }

 private:
  const Cycle& cycle_;
  std::optional<PodCounters::CounterId> replicas_;
  NodePressure pressure_;
  ResourceColumns columns_;
};

}  // namespace

FitRequest::FitRequest(const Cycle& cycle) {
  PodFacts& facts = cycle.cluster.facts();
  amounts_ = facts.amounts_of(cycle.pod.filter_request);
  std::erase_if(amounts_, [&](const Amount& amount) {
    return !is_checked(cycle.profile.fit, facts.resource_name(amount.resource), amount.amount);
  });
  std::sort(amounts_.begin(), amounts_.end(), [&](const Amount& a, const Amount& b) {
    const bool both_scalar = a.resource >= kCommonResources && b.resource >= kCommonResources;
    return both_scalar ? facts.resource_name(a.resource) < facts.resource_name(b.resource)
                       : a.resource < b.resource;
  });
  common_.fill(std::numeric_limits<std::int64_t>::min());
  for (const Amount& amount : amounts_) {
    if (amount.resource < kCommonResources) {
      common_[amount.resource] = amount.amount;
    } else {
      has_scalars_ = true;
    }
  }
  if (const DeviceNeeds* const needs = device_needs(cycle.cluster, cycle.pod)) {
    for (const ExtendedRequest& extended : needs->extended) {
      by_devices_.push_back(facts.resource_id(extended.resource));
    }
  }
}

bool FitRequest::is_provided_by_devices(ResourceId resource) const {
  return std::find(by_devices_.begin(), by_devices_.end(), resource) != by_devices_.end();
}

Code FitRequest::fit(const Cluster& cluster, NodeId node) const {
  const NodeResources& resources = cluster.resources(node);
  Code code = resources.pod_count < resources.allowed_pods ? Code::kSuccess : Code::kUnschedulable;
  for (const Amount& amount : amounts_) {
    const std::int64_t capacity = cluster.allocatable(node, amount.resource);
    if (is_enough(capacity, cluster.requested(node, amount.resource), amount.amount)) continue;
    if (capacity == 0 && is_provided_by_devices(amount.resource)) continue;
    if (amount.amount > capacity) return Code::kUnresolvable;
    code = Code::kUnschedulable;
  }
  return code;
}

bool FitRequest::fits_scalars(const Cluster& cluster, NodeId node) const {
  return std::all_of(amounts_.begin(), amounts_.end(), [&](const Amount& amount) {
    return amount.resource < kCommonResources ||
           is_enough(cluster.allocatable(node, amount.resource),
                     cluster.requested(node, amount.resource), amount.amount);
  });
}

std::vector<Shortage> FitRequest::shortages(const Cluster& cluster, NodeId node) const {
  const NodeResources& resources = cluster.resources(node);
  std::vector<Shortage> found;
  if (resources.pod_count >= resources.allowed_pods) {
    found.push_back({"pods", 1, resources.pod_count, resources.allowed_pods});
  }
  for (const Amount& amount : amounts_) {
    const std::int64_t capacity = cluster.allocatable(node, amount.resource);
    const Int128 used = cluster.requested(node, amount.resource);
    if (is_enough(capacity, used, amount.amount)) continue;
    if (capacity == 0 && is_provided_by_devices(amount.resource)) continue;
    found.push_back({std::string(cluster.facts().resource_name(amount.resource)), amount.amount,
                     saturated(used), capacity});
  }
  return found;
}

FilterPlan filter_node_resources_fit(const Cycle& cycle) {
  return {{}, std::make_unique<FitFilter>(cycle), {}};
}

ScorePlan score_node_resources_fit(const Cycle& cycle) {
  if (cycle.pod.devices == 0) return {{}, std::make_unique<FitScorer>(cycle, cycle.pod)};
  Pod counted = cycle.pod;  // the scorer does not keep it
  count_claimed_devices(cycle.cluster, cycle.profile, counted);
  return {{}, std::make_unique<FitScorer>(cycle, counted)};
}

// NodeResourcesBalancedAllocation

namespace {

class BalancedScorer : public NodeScorer {
 public:
  BalancedScorer(const Cycle& cycle, ResourceColumns columns)
      : cycle_(cycle), columns_(std::move(columns)), requested_(columns_.size()) {}

  std::int64_t score(NodeId node) const override {
    if (columns_.none_requested()) return 0;
    const ResourceColumns::Row row = columns_.row(cycle_.cluster, node);
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      requested_[i] =
          row.allocatable[i] == 0 ? 0 : saturating_add(row.allocated[i], row.pod_request[i]);
    }
    return balanced_allocation(requested_.data(), row.allocated, row.allocatable, columns_.size(),
                               cycle_.profile.semantics);
  }

 private:
  const Cycle& cycle_;
  ResourceColumns columns_;
  mutable std::vector<std::int64_t> requested_;
};

}  // namespace

ScorePlan score_node_resources_balanced_allocation(const Cycle& cycle, bool prepared) {
  ResourceColumns columns = balanced_columns(cycle.cluster, cycle.profile, cycle.pod);
  if (prepared && columns.none_requested()) return {};
  return {{}, std::make_unique<BalancedScorer>(cycle, std::move(columns))};
}

// NodePorts

namespace {

class PortsFilter : public NodeFilter {
 public:
  PortsFilter(const Cycle& cycle, std::vector<Port> wanted)
      : cycle_(cycle), wanted_(std::move(wanted)) {}

  Verdict filter(NodeId node) const override {
    const Cluster& cluster = cycle_.cluster;
    for (const PodId pod : cluster.node(node).pods) {
      for (const Port& used : cluster.facts().load(cluster.pods()[pod].load).ports) {
        for (const Port& port : wanted_) {
          if (ports_clash(port, used, cycle_.texts())) {
            return {Code::kUnschedulable, Reason::kPorts};
          }
        }
      }
    }
    return {};
  }
  bool is_resolvable() const override { return true; }

 private:
  const Cycle& cycle_;
  std::vector<Port> wanted_;
};

}  // namespace

bool ports_clash(const Port& a, const Port& b, const Texts& texts) {
  constexpr std::string_view kAllAddresses = "0.0.0.0";
  return a.number == b.number && a.protocol == b.protocol &&
         (a.ip == b.ip || texts[a.ip] == kAllAddresses || texts[b.ip] == kAllAddresses);
}

FilterPlan filter_node_ports(const Cycle& cycle) {
  std::vector<Port> wanted = cycle.cluster.facts().ports_of(cycle.pod);
  if (wanted.empty()) return {};
  return {{}, std::make_unique<PortsFilter>(cycle, std::move(wanted)), {}};
}

}  // namespace tightfit::schedule
