// SPDX-License-Identifier: Apache-2.0
#include "schedule/plugins/node_pressure.hpp"

#include <algorithm>
#include <string>
#include <unordered_map>

#include "base/names.hpp"
#include "core/arithmetic.hpp"

namespace tightfit::schedule {
namespace {

// What a node has counts up to 64 Ti, so that sums over all nodes fit into 64 bits.
constexpr std::uint64_t kMostOfNode = std::uint64_t{1} << 46;

std::uint64_t add_bounded(std::uint64_t sum, std::int64_t amount) {
  return std::min(sum + static_cast<std::uint64_t>(std::max<std::int64_t>(amount, 0)), kMostOfNode);
}

// `part` is at most `whole`, which is not 0.
std::int64_t millionths(std::uint64_t part, std::uint64_t whole) {
  return static_cast<std::int64_t>(Int128{part} * 1'000'000 / whole);
}

}  // namespace

NodePressure::NodePressure(Cluster& cluster, const Profile& profile)
    : cluster_(cluster), profile_(profile) {
  if (is_used()) start_anew();
}

void NodePressure::catch_up() {
  if (!is_used()) return;
  const auto changed = cluster_.changes().since(seen_);
  if (!changed || node_version_ != cluster_.node_version() ||
      resources_ != cluster_.facts().resource_count()) {
    start_anew();
    return;
  }
  if (changed->empty()) return;
  for (const NodeId node : *changed) update(node);
  divide();
}

std::int64_t NodePressure::of(NodeId node) const {
  std::int64_t sum = 0;
  for (const ScarceLabel& label : labels_) sum += label.domains[label.domain_of[node]].pressure;
  return std::min(sum, kMaxNodeScore);
}

void NodePressure::find_columns() {
  const PodFacts& facts = cluster_.facts();
  resources_ = facts.resource_count();
  columns_ = {{kMilliCpu}, {kMemory}};
  for (const ResourceSpec& spec : profile_.fit.resources) {
    if (spec.strategy != ScoringStrategyType::kScarce) continue;
    std::vector<ResourceId>& column = columns_.emplace_back();
    for (auto id = static_cast<ResourceId>(kCommonResources); id < resources_; ++id) {
      if (matches_name(spec.name, facts.resource_name(id))) column.push_back(id);
    }
  }
}

void NodePressure::start_anew() {
  find_columns();
  const std::size_t nodes = cluster_.nodes().size();
  const std::vector<Sums> nothing(columns_.size());
  labels_.clear();
  for (const std::string& key : profile_.scarce_node_labels) {
    ScarceLabel& label = labels_.emplace_back();
    label.key = cluster_.facts().texts().insert(key);
    label.domains = {{nothing}};  // of nodes without the label
    label.domain_of.resize(nodes);
    label.counted.resize(nodes * columns_.size());
    label.total = nothing;
    std::unordered_map<TextId, std::uint32_t> by_value;
    for (NodeId node = 0; node < nodes; ++node) {
      const TextId* const value = find_label(cluster_.node(node).labels, label.key);
      if (value == nullptr) continue;
      const auto [found, is_new] =
          by_value.try_emplace(*value, static_cast<std::uint32_t>(label.domains.size()));
      if (is_new) label.domains.push_back({nothing});
      label.domain_of[node] = found->second;
    }
  }
  for (NodeId node = 0; node < nodes; ++node) update(node);
  node_version_ = cluster_.node_version();
  ++version_;
  divide();
}

NodePressure::Sums NodePressure::read(NodeId node, TextId key,
                                      const std::vector<ResourceId>& column) const {
  if (!cluster_.node(node).exists) return {};
  const PodFacts& facts = cluster_.facts();
  std::uint64_t allocatable = 0;
  for (const ResourceId id : column) {
    allocatable = add_bounded(allocatable, cluster_.allocatable(node, id));
  }
  std::uint64_t requested = 0;
  std::uint64_t tied = 0;
  for (const PodId id : cluster_.node(node).pods) {
    const PodState& pod = cluster_.pods()[id];
    const std::vector<TextId>& keys = facts.required_keys(pod.required_keys);
    const bool is_tied = std::binary_search(keys.begin(), keys.end(), key);
    for (const Amount& amount : facts.load(pod.load).requested) {
      if (!std::binary_search(column.begin(), column.end(), amount.resource)) continue;
      requested = add_bounded(requested, amount.amount);
      if (is_tied) tied = add_bounded(tied, amount.amount);
    }
  }
  requested = std::min(requested, allocatable);
  return {requested, allocatable - requested, std::min(tied, allocatable)};
}

void NodePressure::update(NodeId node) {
  for (ScarceLabel& label : labels_) {
    Domain& domain = label.domains[label.domain_of[node]];
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const Sums now = read(node, label.key, columns_[i]);
      Sums& before = label.counted[node * columns_.size() + i];
      for (Sums* const sums : {&domain.sums[i], &label.total[i]}) {
        sums->requested += now.requested - before.requested;
        sums->free += now.free - before.free;
        sums->tied += now.tied - before.tied;
      }
      before = now;
    }
  }
}

// Sets the pressures from the sums.
void NodePressure::divide() {
  seen_ = cluster_.changes().count();
  for (ScarceLabel& label : labels_) {
    for (Domain& domain : label.domains) {
      std::int64_t pressure = 0;
      for (std::size_t i = 0; i < columns_.size(); ++i) {
        const Sums& own = domain.sums[i];
        const Sums& all = label.total[i];
        if (own.tied == 0 || all.free == 0) continue;
        const std::int64_t demand = millionths(own.tied, all.requested);
        const std::int64_t supply = std::max<std::int64_t>(millionths(own.free, all.free), 1);
        pressure = std::max(pressure, std::min(kMaxNodeScore * demand / supply, kMaxNodeScore));
      }
      if (pressure != domain.pressure) ++version_;
      domain.pressure = pressure;
    }
  }
}

}  // namespace tightfit::schedule
