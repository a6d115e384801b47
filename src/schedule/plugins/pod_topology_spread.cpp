// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "core/rounding.hpp"
#include "schedule/plugins/plugin.hpp"
#include "schedule/plugins/plugins.hpp"

#if defined(__FAST_MATH__)
#error "the score depends on the exact rounding of each operation"
#endif

namespace tightfit::schedule {

namespace {

// Source: systemDefaultConstraints of the plugin.
std::vector<TopologySpreadConstraint> system_defaults() {
  std::vector<TopologySpreadConstraint> constraints(2);
  constraints[0].topology_key = kHostnameKey;
  constraints[0].max_skew = 3;
  constraints[1].topology_key = "topology.kubernetes.io/zone";
  constraints[1].max_skew = 5;
  for (TopologySpreadConstraint& constraint : constraints) constraint.do_not_schedule = false;
  return constraints;
}

SpreadConstraint compile(const TopologySpreadConstraint& constraint, Selector selector,
                         Texts& texts) {
  return {constraint.max_skew,
          texts.insert(constraint.topology_key),
          constraint.topology_key == kHostnameKey,
          std::move(selector),
          constraint.min_domains,
          constraint.honor_node_affinity,
          constraint.honor_node_taints};
}

// The pods that the constraint selects.
AffinityTerm term_of(const Cycle& cycle, const SpreadConstraint& constraint) {
  return {0, constraint.selector, {cycle.labels.namespace_name}, Selector::nothing()};
}

}  // namespace

std::optional<Selector> default_spread_selector(const Cycle& cycle) {
  Texts& texts = cycle.cluster.facts().texts();
  if (cycle.pod.default_selector) return make_selector(cycle.pod.default_selector, texts);
  return cycle.cluster.objects().default_selector(cycle.pod, cycle.labels.labels, texts);
}

std::optional<std::vector<SpreadConstraint>> spread_constraints(const Cycle& cycle,
                                                                bool do_not_schedule) {
  Texts& texts = cycle.cluster.facts().texts();
  std::vector<SpreadConstraint> constraints;
  if (!cycle.pod.spread_constraints.empty()) {
    for (const TopologySpreadConstraint& constraint : cycle.pod.spread_constraints) {
      if (constraint.do_not_schedule != do_not_schedule) continue;
      const auto selector = make_selector(constraint.label_selector, texts);
      if (!selector) return std::nullopt;
      constraints.push_back(compile(constraint, *selector, texts));
    }
    return constraints;
  }
  const SpreadDefaults& spread = cycle.profile.spread;
  const auto defaults = spread.system ? system_defaults() : spread.constraints;
  const bool any = std::any_of(defaults.begin(), defaults.end(), [&](const auto& constraint) {
    return constraint.do_not_schedule == do_not_schedule;
  });
  if (!any) return constraints;
  const auto selector = default_spread_selector(cycle);
  if (!selector) return std::nullopt;
  if (selector->is_empty()) return constraints;
  for (const TopologySpreadConstraint& constraint : defaults) {
    if (constraint.do_not_schedule != do_not_schedule) continue;
    constraints.push_back(compile(constraint, *selector, texts));
  }
  return constraints;
}

bool has_all_topologies(const NodeState& node, const std::vector<SpreadConstraint>& constraints) {
  return std::all_of(constraints.begin(), constraints.end(), [&](const auto& constraint) {
    return find_label(node.labels, constraint.topology_key) != nullptr;
  });
}

SpreadEligibility::SpreadEligibility(const Cycle& cycle)
    : cycle_(cycle),
      affinity_(cycle.pod.node_selector, cycle.pod.node_affinity, cycle.cluster.facts().texts()) {}

bool SpreadEligibility::counts(const NodeState& node, const SpreadConstraint& constraint) const {
  if (constraint.honor_node_affinity && !affinity_.matches(node, cycle_.texts())) return false;
  return !constraint.honor_node_taints ||
         untolerated_taint(node.taints, cycle_.pod.tolerations) == nullptr;
}

std::vector<std::int64_t> count_selected_pods(const Cycle& cycle,
                                              const SpreadConstraint& constraint) {
  const Cluster& cluster = cycle.cluster;
  std::vector<std::int64_t> counts(cluster.nodes().size(), 0);
  // Up to 1.37 a selector that selects everything counts no pods.
  if (constraint.selector.is_empty() && cycle.profile.semantics < Semantics::k138) return counts;
  const AffinityTerm term = term_of(cycle, constraint);
  each_matching(cluster, term, [&](const PodLabels& /*labels*/, const PodsOfKind& pods) {
    for (const auto& [node, count] : pods.running.entries()) counts[node] += count;
  });
  return counts;
}

namespace {

using DomainCounts = std::unordered_map<TextId, std::int64_t>;  // by the label's value

// By NodeId: whether the node has the keys of all constraints. Computed once, as there may be many
// nodes and constraints.
std::vector<bool> complete_nodes(const Cluster& cluster,
                                 const std::vector<SpreadConstraint>& constraints) {
  std::vector<bool> complete;
  complete.reserve(cluster.nodes().size());
  for (const NodeState& node : cluster.nodes()) {
    complete.push_back(node.exists && has_all_topologies(node, constraints));
  }
  return complete;
}

class SpreadFilter : public NodeFilter {
 public:
  SpreadFilter(const Cycle& cycle, std::vector<SpreadConstraint> constraints)
      : cycle_(cycle),
        constraints_(std::move(constraints)),
        eligibility_(cycle),
        domains_(constraints_.size()),
        min_(constraints_.size()),
        has_heeded_(cycle.cluster.nodes().size(), false) {
    std::vector<std::uint8_t> complete(cycle.cluster.nodes().size(), 1);
    for (const SpreadConstraint& constraint : constraints_) {
      const std::uint8_t* const has_label = topology_of(constraint).has_label.data();
      std::transform(complete.begin(), complete.end(), has_label, complete.begin(),
                     std::bit_and<std::uint8_t>());
    }
    is_resolvable_ = static_cast<std::size_t>(std::count(complete.begin(), complete.end(), 1)) ==
                     cycle.cluster.node_count();
    for (std::size_t i = 0; i < constraints_.size(); ++i) {
      self_.push_back(constraints_[i].selector.matches(cycle.labels.labels, cycle.texts()) ? 1 : 0);
      count_domains(i, complete);
      find_min(i);
      each_matching(cycle.cluster, term_of(cycle, constraints_[i]),
                    [&](const PodLabels& /*labels*/, const PodsOfKind& pods) {
                      pods.each(true, [&](NodeId node, int /*pods*/) { has_heeded_[node] = true; });
                    });
    }
  }

  Verdict filter(NodeId node) const override {
    for (std::size_t i = 0; i < constraints_.size(); ++i) {
      const SpreadConstraint& constraint = constraints_[i];
      const TextId* domain = find_label(cycle_.cluster.node(node).labels, constraint.topology_key);
      if (domain == nullptr) return {Code::kUnresolvable, Reason::kMissingTopologyLabel};
      const auto found = domains_[i].find(*domain);
      const std::int64_t count = found != domains_[i].end() ? found->second : 0;
      if (count + self_[i] - min_[i] > constraint.max_skew) {
        return {Code::kUnschedulable, Reason::kSkew};
      }
    }
    return {};
  }

  // Unlike the count over the cluster, this has no special rules for terminating pods and empty
  // selectors. Source: updateWithPod of the plugin.
  void count_pod(PodId pod, int sign) override {
    const Cluster& cluster = cycle_.cluster;
    const PodState& state = cluster.pods()[pod];
    const NodeState& node = cluster.node(state.node);
    const PodLabels& labels = cluster.facts().labels(state.labels);
    if (labels.namespace_name != cycle_.labels.namespace_name) return;
    if (!has_all_topologies(node, constraints_)) return;
    for (std::size_t i = 0; i < constraints_.size(); ++i) {
      if (!constraints_[i].selector.matches(labels.labels, cycle_.texts())) continue;
      if (!eligibility_.counts(node, constraints_[i])) continue;
      domains_[i][*find_label(node.labels, constraints_[i].topology_key)] += sign;
      find_min(i);
    }
  }

  bool heeds(const PodState& other) const override {
    const PodLabels& labels = cycle_.cluster.facts().labels(other.labels);
    return labels.namespace_name == cycle_.labels.namespace_name &&
           std::any_of(constraints_.begin(), constraints_.end(), [&](const auto& constraint) {
             return constraint.selector.matches(labels.labels, cycle_.texts());
           });
  }

  bool may_heed_pods_on(NodeId node) const override { return has_heeded_[node]; }
  bool is_resolvable() const override { return is_resolvable_; }

 private:
  const Topology& topology_of(const SpreadConstraint& constraint) const {
    PodCounters& counters = cycle_.cluster.counters();
    return counters.topology(counters.topology(constraint.topology_key, cycle_.cluster.nodes()));
  }

  // `complete`, by NodeId: the node has the labels of all constraints.
  void count_domains(std::size_t i, const std::vector<std::uint8_t>& complete) {
    const Cluster& cluster = cycle_.cluster;
    const SpreadConstraint& constraint = constraints_[i];
    const std::vector<std::int64_t> counts = count_selected_pods(cycle_, constraint);
    const Topology& topology = topology_of(constraint);
    const bool all_count = !constraint.honor_node_taints && cycle_.pod.node_selector.empty() &&
                           !cycle_.pod.node_affinity.required;
    std::vector<std::int64_t*> sums(topology.size, nullptr);
    for (NodeId node = 0; node < counts.size(); ++node) {
      if (complete[node] == 0) continue;
      if (!all_count && !eligibility_.counts(cluster.node(node), constraint)) continue;
      std::int64_t*& sum = sums[topology.domains[node]];
      if (sum == nullptr) {
        sum = &domains_[i][*find_label(cluster.node(node).labels, constraint.topology_key)];
      }
      *sum += counts[node];
    }
  }

  void find_min(std::size_t i) {
    const DomainCounts& domains = domains_[i];
    if (static_cast<std::int64_t>(domains.size()) < constraints_[i].min_domains) {
      min_[i] = 0;
      return;
    }
    min_[i] = std::numeric_limits<std::int32_t>::max();
    for (const auto& [domain, count] : domains) min_[i] = std::min(min_[i], count);
  }

  const Cycle& cycle_;
  std::vector<SpreadConstraint> constraints_;
  SpreadEligibility eligibility_;
  std::vector<DomainCounts> domains_;  // by constraint
  std::vector<std::int64_t> min_;      // the lowest count of a domain, by constraint
  std::vector<std::int64_t> self_;     // 1 if the constraint selects the pod itself
  std::vector<bool> has_heeded_;       // by NodeId
  bool is_resolvable_ = false;         // all nodes have the labels
};

class SpreadScorer : public NodeScorer {
 public:
  SpreadScorer(const Cycle& cycle, std::vector<SpreadConstraint> constraints,
               const std::vector<NodeId>& feasible)
      : cluster_(cycle.cluster),
        constraints_(std::move(constraints)),
        needs_all_(!cycle.pod.spread_constraints.empty() || !cycle.profile.spread.system),
        complete_(complete_nodes(cluster_, constraints_)),
        counts_(constraints_.size()),
        domains_(constraints_.size()),
        weights_(constraints_.size()) {
    const auto ignored = std::count_if(feasible.begin(), feasible.end(),
                                       [this](NodeId node) { return is_ignored(node); });
    const SpreadEligibility eligibility(cycle);
    for (std::size_t i = 0; i < constraints_.size(); ++i) {
      const SpreadConstraint& constraint = constraints_[i];
      counts_[i] = count_selected_pods(cycle, constraint);
      if (constraint.by_hostname) {
        weights_[i] = topology_weight(feasible.size() - static_cast<std::size_t>(ignored));
        continue;
      }
      for (const NodeId node : feasible) {
        if (!is_ignored(node)) domains_[i].try_emplace(domain_of(cluster_.node(node), i), 0);
      }
      weights_[i] = topology_weight(domains_[i].size());
      for (NodeId node = 0; node < counts_[i].size(); ++node) {
        const NodeState& state = cluster_.node(node);
        if (!state.exists || is_ignored(node) || !eligibility.counts(state, constraint)) continue;
        const auto domain = domains_[i].find(domain_of(state, i));
        if (domain != domains_[i].end()) domain->second += counts_[i][node];
      }
    }
  }

  std::int64_t score(NodeId node) const override {
    if (is_ignored(node)) return 0;
    double sum = 0.0;
    for (std::size_t i = 0; i < constraints_.size(); ++i) {
      const SpreadConstraint& constraint = constraints_[i];
      const TextId* domain = find_label(cluster_.node(node).labels, constraint.topology_key);
      if (domain == nullptr) continue;
      // For hostnames the node's own pods count, even if it is not eligible.
      const std::int64_t count =
          constraint.by_hostname ? counts_[i][node] : domains_[i].find(*domain)->second;
      sum += multiply_add(static_cast<double>(count), weights_[i],
                          static_cast<double>(constraint.max_skew - 1));
    }
    return rounded_spread(sum);
  }

  void normalize(const std::vector<NodeId>& nodes,
                 std::vector<std::int64_t>& scores) const override {
    std::int64_t min = std::numeric_limits<std::int64_t>::max();
    std::int64_t max = 0;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (is_ignored(nodes[i])) continue;
      min = std::min(min, scores[i]);
      max = std::max(max, scores[i]);
    }
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      scores[i] = is_ignored(nodes[i]) ? 0 : normalized_spread(scores[i], min, max);
    }
  }

 private:
  bool is_ignored(NodeId node) const { return needs_all_ && !complete_[node]; }
  // A node without the label counts as if its value were "".
  TextId domain_of(const NodeState& node, std::size_t constraint) const {
    const TextId* domain = find_label(node.labels, constraints_[constraint].topology_key);
    return domain != nullptr ? *domain : kEmptyText;
  }

  const Cluster& cluster_;
  std::vector<SpreadConstraint> constraints_;
  // Nodes that lack a topology are skipped for the pod's own constraints and for configured ones,
  // but not for the system defaults.
  bool needs_all_;
  std::vector<bool> complete_;
  std::vector<std::vector<std::int64_t>> counts_;  // by constraint and node
  std::vector<DomainCounts> domains_;              // by constraint; not for hostnames
  std::vector<double> weights_;
};

}  // namespace

double topology_weight(std::size_t size) noexcept { return go_log(static_cast<double>(size + 2)); }

std::int64_t normalized_spread(std::int64_t score, std::int64_t min, std::int64_t max) noexcept {
  return max == 0 ? kMaxNodeScore : kMaxNodeScore * (max + min - score) / max;
}

FilterPlan filter_pod_topology_spread(const Cycle& cycle) {
  auto constraints = spread_constraints(cycle, /*do_not_schedule=*/true);
  if (!constraints) return {{Code::kError, Reason::kInvalidSpreadConstraint}, nullptr, {}};
  if (constraints->empty()) return {};
  return {{}, std::make_unique<SpreadFilter>(cycle, std::move(*constraints)), {}};
}

ScorePlan score_pod_topology_spread(const Cycle& cycle, const std::vector<NodeId>& feasible) {
  auto constraints = spread_constraints(cycle, /*do_not_schedule=*/false);
  if (!constraints) return {{Code::kError, Reason::kInvalidSpreadConstraint}, nullptr};
  if (constraints->empty()) return {};
  return {{}, std::make_unique<SpreadScorer>(cycle, std::move(*constraints), feasible)};
}

}  // namespace tightfit::schedule
