// SPDX-License-Identifier: Apache-2.0
#include "schedule/plugins/node_pressure.hpp"

#include <algorithm>
#include <span>
#include <string>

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
  catch_up();
}

void NodePressure::catch_up() {
  if (profile_.scarce_node_labels.empty()) return;
  const bool has_new_labels = find_required_labels();
  if (!is_used()) return;
  const auto changed = cluster_.changes().since(seen_);
  const auto altered = cluster_.changed_nodes().since(node_version_);
  // A domain stays when its last node has gone.
  const auto has_many_empty_domains = [](const ScarceLabel& label) {
    return label.domains.size() > 2 * label.domain_of.size() + 1;
  };
  if (has_new_labels || !changed || !altered || resources_ != cluster_.facts().resource_count() ||
      std::ranges::any_of(labels_, has_many_empty_domains)) {
    start_anew();
    return;
  }
  if (changed->empty() && altered->empty()) return;
  if (!altered->empty()) ++version_;
  for (const std::span<const NodeId> nodes : {*altered, *changed}) {
    for (const NodeId node : nodes) update(node);
  }
  divide();
}

// Returns whether a pod requires a label that none has required before.
bool NodePressure::find_required_labels() {
  const PodFacts& facts = cluster_.facts();
  const std::size_t before = labels_.size();
  for (; seen_keys_ < facts.required_keys_count(); ++seen_keys_) {
    for (const TextId key : facts.required_keys(seen_keys_)) {
      if (std::ranges::count(profile_.scarce_node_labels, facts.texts()[key]) > 0 &&
          std::ranges::count(labels_, key, &ScarceLabel::key) == 0) {
        labels_.emplace_back().key = key;
      }
    }
  }
  return labels_.size() > before;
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
  const std::vector<Sums> nothing(columns_.size());
  for (ScarceLabel& label : labels_) label = {label.key, {{nothing}}, {}, {}, {}, nothing};
  for (NodeId node = 0; node < cluster_.nodes().size(); ++node) update(node);
  ++version_;
  divide();
}

std::uint32_t NodePressure::find_domain(ScarceLabel& label, NodeId node) const {
  const TextId* const value = find_label(cluster_.node(node).labels, label.key);
  if (value == nullptr) return 0;
  const auto [found, is_new] =
      label.by_value.try_emplace(*value, static_cast<std::uint32_t>(label.domains.size()));
  if (is_new) label.domains.push_back({std::vector<Sums>(columns_.size())});
  return found->second;
}

NodePressure::Sums NodePressure::read(NodeId node, TextId key,
                                      const std::vector<ResourceId>& column) const {
  const PodFacts& facts = cluster_.facts();
  std::uint64_t allocatable = 0;
  for (const ResourceId id : column) {
    allocatable = add_bounded(allocatable, cluster_.allocatable(node, id));
  }
  if (allocatable == 0) return {};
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
  const bool exists = node < cluster_.nodes().size() && cluster_.node(node).exists;
  const auto replace = [](Sums& sums, const Sums& before, const Sums& now) {
    sums.requested += now.requested - before.requested;
    sums.free += now.free - before.free;
    sums.tied += now.tied - before.tied;
  };
  for (ScarceLabel& label : labels_) {
    if (node >= label.domain_of.size()) {
      label.domain_of.resize(std::size_t{node} + 1);
      label.counted.resize(label.domain_of.size() * columns_.size());
    }
    const std::uint32_t from = label.domain_of[node];
    const std::uint32_t to = label.domain_of[node] = exists ? find_domain(label, node) : 0;
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      const Sums now = exists ? read(node, label.key, columns_[i]) : Sums();
      Sums& before = label.counted[node * columns_.size() + i];
      replace(label.domains[from].sums[i], before, {});
      replace(label.domains[to].sums[i], {}, now);
      replace(label.total[i], before, now);
      before = now;
    }
  }
}

// Sets the pressures from the sums.
void NodePressure::divide() {
  seen_ = cluster_.changes().count();
  node_version_ = cluster_.node_version();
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
