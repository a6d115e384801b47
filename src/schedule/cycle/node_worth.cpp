// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/node_worth.hpp"

#include <algorithm>
#include <utility>

#include "core/arithmetic.hpp"
#include "core/balanced_allocation.hpp"
#include "kernels/kernel.hpp"
#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugin.hpp"
#include "schedule/plugins/resource_columns.hpp"

namespace tightfit::schedule {

namespace {

// Whether a double holds the amount, and its sum with another such amount.
bool is_exact_summand(std::int64_t amount) { return amount >= 0 && amount <= kMaxFastAmount; }

// Whether the plugin looks at pods on other nodes.
bool relates_pods(Plugin plugin) {
  return plugin == Plugin::kPodTopologySpread || plugin == Plugin::kInterPodAffinity ||
         plugin == Plugin::kTightFitReplicas;
}

}  // namespace

WorthScale::WorthScale(const Profile& profile) {
  const std::int64_t fit_weight = score_weight(profile, Plugin::kNodeResourcesFit).value_or(0);
  const std::int64_t balanced_weight =
      score_weight(profile, Plugin::kNodeResourcesBalancedAllocation).value_or(0);
  std::vector<std::int64_t> all;
  for (std::int64_t fit = 0; fit <= kMaxNodeScore; ++fit) {
    for (std::int64_t balanced = 0; balanced <= kMaxNodeScore; ++balanced) {
      all.push_back(fit * fit_weight + balanced * balanced_weight);
    }
  }
  sums_ = all;
  std::sort(sums_.begin(), sums_.end());
  sums_.erase(std::unique(sums_.begin(), sums_.end()), sums_.end());
  for (const std::int64_t sum : all) {
    const auto place = std::lower_bound(sums_.begin(), sums_.end(), sum);
    numbers_.push_back(static_cast<std::uint16_t>(place - sums_.begin()));
  }
}

NodeWorth::NodeWorth(const Cycle& cycle, const NodeAmounts& amounts, const WorthScale& scale)
    : cluster_(cycle.cluster), profile_(cycle.profile), amounts_(amounts), scale_(scale) {
  for (const Plugin plugin : cycle.profile.filter) {
    if (!relates_pods(plugin)) add_filter(plugin, cycle);
  }
  for (const ScorePlugin& plugin : cycle.profile.score) {
    if (!relates_pods(plugin.plugin)) add_scorer(plugin, cycle);
  }
}

void NodeWorth::add_filter(Plugin plugin, const Cycle& cycle) {
  if (plugin == Plugin::kNodeResourcesFit) {
    fit_filter_.emplace(cycle);
    return;
  }
  FilterPlan plan = prepare_filter(plugin, cycle);
  if (!plan.verdict.ok()) is_judge_ = false;
  if (plan.node_names) {
    only_.emplace();
    for (const TextId name : *plan.node_names) {
      if (const auto node = cluster_.find_node(cycle.texts()[name])) only_->push_back(*node);
    }
    std::sort(only_->begin(), only_->end());
    only_->erase(std::unique(only_->begin(), only_->end()), only_->end());
  }
  if (plan.filter == nullptr) return;
  (plugin == Plugin::kNodePorts || plugin == Plugin::kDynamicResources ? pod_filters_
                                                                       : lasting_filters_)
      .push_back(std::move(plan.filter));
}

void NodeWorth::add_scorer(const ScorePlugin& plugin, const Cycle& cycle) {
  if (plugin.plugin == Plugin::kNodeResourcesFit) {
    fit_weight_ = plugin.weight;
    fit_policy_ = &fit_policy(cycle.profile, cycle.pod);
    fit_devices_ = DeviceColumns(cycle.cluster, cycle.profile, cycle.pod);
    PodFacts& facts = cycle.cluster.facts();
    if (profile_.ignores_unusable) usable_.emplace(cycle.pod, facts.texts());
    const Resources& request = cycle.pod.score_request;
    fit_request_ = requested_amounts(columns_of(*fit_policy_, request, facts), request, facts);
    return;
  }
  ScorePlan plan = prepare_score(plugin.plugin, cycle, {}, /*prepared=*/true);
  if (!plan.verdict.ok()) is_judge_ = false;
  if (plan.scorer == nullptr) return;
  Scorer scorer{std::move(plan.scorer), plugin.weight};
  switch (plugin.plugin) {
    case Plugin::kTaintToleration:
      lasting_scorers_[kTaints] = std::move(scorer);
      break;
    case Plugin::kNodeAffinity:
      lasting_scorers_[kAffinity] = std::move(scorer);
      break;
    case Plugin::kImageLocality:
      lasting_scorers_[kImage] = std::move(scorer);
      break;
    default:  // NodeResourcesBalancedAllocation: no other plugin scores
      scores_balanced_ = true;
      balanced_weight_ = plugin.weight;
      if (!amounts_.balances_common()) balanced_scorer_ = std::move(scorer.scorer);
      balanced_request_ =
          requested_amounts(columns_of(cycle.profile.balanced_resources, cycle.cluster.facts()),
                            cycle.pod.node_request, cycle.cluster.facts());
  }
}

bool NodeWorth::read_traits(NodeId node, std::int32_t* traits) const {
  for (const auto& filter : lasting_filters_) {
    if (!filter->filter(node).ok()) return false;
  }
  for (const Scorer& scorer : lasting_scorers_) {
    *traits++ =
        scorer.scorer != nullptr ? static_cast<std::int32_t>(scorer.scorer->score(node)) : 0;
  }
  return true;
}

std::int64_t NodeWorth::score(Traits traits, const std::array<std::int32_t, kTraits>& most) const {
  return normalized_by_max(traits[kTaints], most[kTaints], true) *
             lasting_scorers_[kTaints].weight +
         normalized_by_max(traits[kAffinity], most[kAffinity], false) *
             lasting_scorers_[kAffinity].weight +
         traits[kImage] * lasting_scorers_[kImage].weight;
}

void NodeWorth::score_batch(std::span<const NodeId> nodes, std::uint8_t* fit,
                            std::uint8_t* balanced) const {
  if (fit_policy_ != nullptr) {
    amounts_.score_fit(sized_policy(), fit_request_, fit_devices_, nodes, fit);
  }
  if (scores_balanced_ && balanced_scorer_ == nullptr) {
    amounts_.score_balanced(balanced_request_, nodes, balanced);
  }
  if (balanced_scorer_ != nullptr) {
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      balanced[i] = static_cast<std::uint8_t>(balanced_scorer_->score(nodes[i]));
    }
  }
}

std::span<NodeId> NodeWorth::keep_fitting(std::span<NodeId> nodes) const {
  if (fit_filter_) {
    nodes = keep_nodes(nodes,
                       [&](NodeId node) { return fit_filter_->fits_common(cluster_.room(node)); });
  }
  if (fit_filter_ && fit_filter_->has_scalars()) {
    nodes =
        keep_nodes(nodes, [&](NodeId node) { return fit_filter_->fits_scalars(cluster_, node); });
  }
  for (const auto& filter : pod_filters_) {
    nodes = keep_nodes(nodes, [&](NodeId node) { return filter->filter(node).ok(); });
  }
  return nodes;
}

void NodeWorth::add_scores(std::span<const NodeId> nodes, std::int64_t* totals) const {
  std::uint8_t fit[kBatch] = {};
  std::uint8_t balanced[kBatch] = {};
  while (!nodes.empty()) {
    const std::size_t count = std::min(nodes.size(), kBatch);
    score_batch(nodes.first(count), fit, balanced);
    for (std::size_t i = 0; i < count; ++i) {
      *totals++ += fit[i] * fit_weight_ + balanced[i] * balanced_weight_;
    }
    nodes = nodes.subspan(count);
  }
}

const NodeAmounts::SizedPolicy& NodeWorth::sized_policy() const {
  if (sizes_version_ != amounts_.sizes_version()) {
    sized_ = amounts_.sized(*fit_policy_, usable_ ? &*usable_ : nullptr);
    sizes_version_ = amounts_.sizes_version();
  }
  return sized_;
}

bool NodeWorth::mark_avoided(std::span<const NodeId> nodes, std::span<ReplicaNode> facts) const {
  if (fit_policy_ == nullptr || profile_.avoided_resources.empty()) return false;
  const NodeAmounts::SizedPolicy& fit = sized_policy();
  bool avoids = false;
  for (std::size_t column = 0; column < fit_request_.size(); ++column) {
    if (!avoids_nodes_with(profile_, fit.policy->resources[column], fit_request_[column])) continue;
    avoids = true;
    const std::int64_t* const amounts = fit.table->allocatable(column);
    for (std::size_t i = 0; i < nodes.size(); ++i) facts[i].is_avoided |= amounts[nodes[i]] > 0;
  }
  return avoids;
}

void NodeWorth::judge(std::span<const NodeId> nodes, std::uint32_t refused,
                      std::uint32_t* worths) const {
  std::uint8_t fit[kBatch] = {};
  std::uint8_t balanced[kBatch] = {};
  score_batch(nodes, fit, balanced);
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const bool fits = !fit_filter_ || fit_filter_->fits_common(cluster_.room(nodes[i]));
    worths[i] = fits ? scale_.number(fit[i], balanced[i]) : refused;
  }
  if (fit_filter_ && fit_filter_->has_scalars()) {
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (!fit_filter_->fits_scalars(cluster_, nodes[i])) worths[i] = refused;
    }
  }
  for (const auto& filter : pod_filters_) {
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (!filter->filter(nodes[i]).ok()) worths[i] = refused;
    }
  }
}

bool NodeGroups::Kind::operator==(Traits other) const {
  return std::equal(traits.begin(), traits.end(), other.begin(), other.end());
}

std::uint64_t NodeGroups::KindHash::operator()(Traits traits) const noexcept {
  std::uint64_t hash = 0;
  for (const std::int32_t trait : traits) hash = mix(hash, static_cast<std::uint32_t>(trait));
  return hash;
}

NodeGroups::GroupId NodeGroups::find_or_add(Traits traits) {
  const GroupId group = kinds_.insert(traits);
  if (group == groups_.size()) groups_.emplace_back();
  return group;
}

void NodeGroups::add_node(GroupId id, std::uint32_t worth) {
  Group& group = groups_[id];
  if (group.nodes++ == 0) {
    group.live_place = static_cast<std::uint32_t>(live_.size());
    group.top = worth;
    live_.push_back(id);
  }
  if (worth >= group.nodes_by_worth.size()) group.nodes_by_worth.resize(worth + 1, 0);
  ++group.nodes_by_worth[worth];
  group.top = std::max(group.top, worth);
}

void NodeGroups::remove_node(GroupId id, std::uint32_t worth) {
  Group& group = groups_[id];
  --group.nodes_by_worth[worth];
  if (--group.nodes == 0) {
    groups_[live_.back()].live_place = group.live_place;
    live_[group.live_place] = live_.back();
    live_.pop_back();
    return;
  }
  while (group.nodes_by_worth[group.top] == 0) --group.top;
}

NodeAmounts::NodeAmounts(Cluster& cluster, const Profile& profile)
    : cluster_(cluster),
      profile_(profile),
      pressure_(cluster, profile),
      devices_(cluster, profile) {
  fits_.emplace_back(profile.fit);
  for (const FitRule& rule : profile.fit_rules) fits_.emplace_back(rule.policy);
  has_patterns_ = std::any_of(fits_.begin(), fits_.end(), [](const Fit& fit) {
    return std::any_of(fit.policy.resources.begin(), fit.policy.resources.end(),
                       [](const ResourceSpec& spec) { return spec.pattern; });
  });
  balanced_columns_ = columns_of(profile.balanced_resources, cluster.facts());
  balances_common_ = balanced_columns_.size() <= kCommonResources &&
                     std::all_of(balanced_columns_.begin(), balanced_columns_.end(),
                                 [](const auto& column) { return column[0] < kCommonResources; });
}

void NodeAmounts::catch_up() {
  pressure_.catch_up();
  const auto changed = cluster_.changes().since(seen_);
  // A new resource may belong to a pattern.
  const std::size_t resources = has_patterns_ ? cluster_.facts().resource_count() : 0;
  const auto altered =
      node_version_ ? cluster_.changed_nodes().since(*node_version_) : std::nullopt;
  // The devices of one node can change the units of all.
  const bool follows = changed && altered && resources == resources_ &&
                       (altered->empty() || cluster_.devices().objects() == nullptr) &&
                       counts_shares_ == cluster_.devices().counts_shares();
  const std::size_t nodes = cluster_.nodes().size();
  if (!follows || nodes != balances_.size()) {
    for (Fit& fit : fits_) {
      fit.table.resize(nodes);
      fit.has_new_sizes = true;
    }
    balances_.resize(nodes);
    two_amounts_.resize(nodes);
    uses_.resize(nodes);
  }
  if (follows && changed->size() + altered->size() <= 2 * nodes) {
    NodeId last = kNoNode;
    for (const std::span<const NodeId> list : {*altered, *changed}) {
      for (const NodeId node : list) {
        if (std::exchange(last, node) != node && node < nodes) update(node);
      }
    }
  } else {
    counts_shares_ = cluster_.devices().counts_shares();
    for (Fit& fit : fits_) {
      fit.columns = columns_of(fit.policy, {}, cluster_.facts());
      if (!follows) fit.largest.clear();  // the units may be others
    }
    for (NodeId node = 0; node < nodes; ++node) update(node);
  }
  // Any new size, taint or label can change the largest node that some pod can use.
  if (profile_.ignores_unusable && (node_version_ != cluster_.node_version() ||
                                    std::ranges::any_of(fits_, &Fit::has_new_sizes))) {
    ++sizes_version_;
    for (Fit& fit : fits_) fit.for_smaller.clear();
  }
  for (Fit& fit : fits_) {
    if (std::exchange(fit.has_new_sizes, false)) follow_sizes(fit);
  }
  node_version_ = cluster_.node_version();
  resources_ = resources;
  seen_ = cluster_.changes().count();
}

void NodeAmounts::follow_sizes(Fit& fit) {
  std::vector<std::int64_t> largest(fit.columns.size());
  for (std::size_t i = 0; i < largest.size(); ++i) {
    if (!depends_on_cluster(fit.policy.resources[i], profile_.ignores_absent)) continue;
    for (std::size_t row = 0; row < fit.table.row_count(); ++row) {
      largest[i] = std::max(largest[i], fit.table.allocatable(i)[row]);
    }
  }
  if (largest == fit.largest) return;
  fit.in_cluster = with_sizes(fit, largest);
  fit.largest = std::move(largest);
  if (depends_on_cluster(fit.policy, profile_.ignores_absent)) ++sizes_version_;
}

Policy NodeAmounts::with_sizes(const Fit& fit, const std::vector<std::int64_t>& largest) const {
  return for_cluster(devices_.in_units(cluster_, fit.policy, fit.columns), largest,
                     profile_.ignores_absent);
}

NodeAmounts::SizedPolicy NodeAmounts::sized(const Policy& policy, const UsableNodes* usable) const {
  const Fit& fit = *std::find_if(fits_.begin(), fits_.end(),
                                 [&](const Fit& each) { return &each.policy == &policy; });
  SizedPolicy made{&fit.in_cluster, &fit.table, &fit.columns};
  if (usable == nullptr) return made;
  std::vector<std::int64_t> largest(fit.largest.size());
  for (std::size_t i = 0; i < largest.size(); ++i) {
    for (NodeId node = 0; node < fit.table.row_count() && largest[i] < fit.largest[i]; ++node) {
      const std::int64_t amount = fit.table.allocatable(i)[node];
      if (amount > largest[i] && usable->has(cluster_.node(node))) largest[i] = amount;
    }
  }
  if (largest == fit.largest) return made;
  if (!fit.for_smaller.contains(largest))
    fit.for_smaller.emplace(largest, with_sizes(fit, largest));
  made.policy = &fit.for_smaller.at(largest);
  return made;
}

void NodeAmounts::update(NodeId node) {
  const bool exists = cluster_.node(node).exists;
  for (Fit& fit : fits_) {
    allocatable_.clear();
    allocated_.clear();
    for (const auto& column : fit.columns) {
      const std::int64_t amount = exists ? allocatable_amount(cluster_, node, column, devices_) : 0;
      fit.has_new_sizes |= amount != fit.table.allocatable(allocatable_.size())[node];
      allocatable_.push_back(amount);
      allocated_.push_back(allocated_amount(cluster_, node, column, /*non_zero=*/true, devices_));
    }
    fit.table.set(&node, 1, allocatable_.data(), allocated_.data());
  }
  if (!balances_common_) return;
  Balance& balance = balances_[node];
  for (std::size_t i = 0; i < balanced_columns_.size(); ++i) {
    balance.allocatable[i] = allocatable_amount(cluster_, node, balanced_columns_[i]);
    balance.allocated[i] =
        allocated_amount(cluster_, node, balanced_columns_[i], /*non_zero=*/false);
  }
  uses_[node] = static_cast<std::uint8_t>(
      balanced_use(balance.allocated.data(), balance.allocatable.data(), balanced_columns_.size()));
  TwoAmounts& two = two_amounts_[node];
  bool has_two = balanced_columns_.size() == 2;
  for (std::size_t i = 0; i < 2; ++i) {
    has_two = has_two && balance.allocatable[i] > 0 && is_exact_summand(balance.allocated[i]);
    two.allocated[i] = static_cast<double>(balance.allocated[i]);
    two.allocatable[i] = static_cast<double>(balance.allocatable[i]);
  }
  if (!has_two) two = {};
}

// The request can differ by node, so each run of nodes with the same one is a batch.
void NodeAmounts::score_shares(const SizedPolicy& fit, const std::vector<std::int64_t>& request,
                               const DeviceColumns& devices, std::span<const NodeId> nodes,
                               std::uint8_t* scores) const {
  std::vector<std::int64_t> of_run = request;
  std::size_t begin = 0;
  const auto end_run = [&](std::size_t end) {
    if (end == begin) return;
    active_kernel().score(
        {fit.policy, fit.table, of_run.data(), nodes.data() + begin, end - begin, scores + begin});
    begin = end;
  };
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    for (std::size_t j = 0; j < request.size(); ++j) {
      const std::int64_t amount =
          devices.request(cluster_, nodes[i], (*fit.columns)[j], request[j]);
      if (amount == of_run[j]) continue;
      end_run(i);
      of_run[j] = amount;
    }
  }
  end_run(nodes.size());
}

void NodeAmounts::score_fit(const SizedPolicy& fit, const std::vector<std::int64_t>& request,
                            const DeviceColumns& devices, std::span<const NodeId> nodes,
                            std::uint8_t* scores) const {
  if (counts_shares_ && !profile_.device_classes.empty()) {
    score_shares(fit, request, devices, nodes, scores);
  } else {
    active_kernel().score(
        {fit.policy, fit.table, request.data(), nodes.data(), nodes.size(), scores});
  }
  if (!pressure_.is_used()) return;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    scores[i] = static_cast<std::uint8_t>(under_pressure(scores[i], pressure_.of(nodes[i])));
  }
}

void NodeAmounts::score_balanced(const std::vector<std::int64_t>& request,
                                 std::span<const NodeId> nodes, std::uint8_t* scores) const {
  const Semantics semantics = profile_.semantics;
  const std::size_t count = request.size();
  std::array<std::int64_t, kCommonResources> wanted = {};
  std::copy(request.begin(), request.end(), wanted.begin());
  const auto use_of_any = [&](NodeId node) {
    const Balance& balance = balances_[node];
    std::array<std::int64_t, kCommonResources> requested;
    for (std::size_t i = 0; i < kCommonResources; ++i) {
      requested[i] = saturating_add(balance.allocated[i], wanted[i]);
    }
    return balanced_use(requested.data(), balance.allocatable.data(), count);
  };
  using Pair [[gnu::vector_size(2 * sizeof(double))]] = double;
  const bool is_exact = is_exact_summand(wanted[0]) && is_exact_summand(wanted[1]);
  const Pair added = {static_cast<double>(wanted[0]), static_cast<double>(wanted[1])};
  const Pair whole = {1, 1};
  // Stores of bytes may alias anything, so the members would be read again for each node.
  const TwoAmounts* const two_amounts = two_amounts_.data();
  const std::uint8_t* const uses = uses_.data();
  for (const NodeId node : nodes) {
    const auto& [allocated, allocatable] = two_amounts[node];
    std::int64_t use = 0;
    if (is_exact && allocatable[0] > 0) {
      Pair fractions =
          (Pair{allocated[0], allocated[1]} + added) / Pair{allocatable[0], allocatable[1]};
      fractions = fractions < whole ? fractions : whole;
      use = balanced_use_of_two(fractions[0], fractions[1]);
    } else {
      use = use_of_any(node);
    }
    *scores++ = static_cast<std::uint8_t>(balanced_score(use, uses[node], semantics));
  }
}

}  // namespace tightfit::schedule
