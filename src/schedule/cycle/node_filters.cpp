// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <utility>

#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {
namespace {

bool is_node_rule(Plugin plugin) {
  return plugin == Plugin::kNodeName || plugin == Plugin::kNodeUnschedulable ||
         plugin == Plugin::kTaintToleration || plugin == Plugin::kNodeAffinity ||
         plugin == Plugin::kNodeDeclaredFeatures;
}

bool judges_volumes_alone(Plugin plugin) {
  return plugin == Plugin::kVolumeBinding || plugin == Plugin::kVolumeZone;
}

// Apart from the room that they take.
bool looks_at_other_pods(Plugin plugin) {
  return !is_node_rule(plugin) && plugin != Plugin::kNodeResourcesFit &&
         !judges_volumes_alone(plugin);
}

}  // namespace

FilterPlan prepare_filter(Plugin plugin, const Cycle& cycle) {
  switch (plugin) {
    case Plugin::kNodeName:
      return filter_node_name(cycle);
    case Plugin::kNodeUnschedulable:
      return filter_node_unschedulable(cycle);
    case Plugin::kTaintToleration:
      return filter_taint_toleration(cycle);
    case Plugin::kNodeAffinity:
      return filter_node_affinity(cycle);
    case Plugin::kNodePorts:
      return filter_node_ports(cycle);
    case Plugin::kNodeResourcesFit:
      return filter_node_resources_fit(cycle);
    case Plugin::kPodTopologySpread:
      return filter_pod_topology_spread(cycle);
    case Plugin::kInterPodAffinity:
      return filter_inter_pod_affinity(cycle);
    case Plugin::kNodeDeclaredFeatures:
      return filter_node_declared_features(cycle);
    case Plugin::kVolumeRestrictions:
      return filter_volume_restrictions(cycle);
    case Plugin::kNodeVolumeLimits:
      return filter_node_volume_limits(cycle);
    case Plugin::kVolumeBinding:
      return filter_volume_binding(cycle);
    case Plugin::kVolumeZone:
      return filter_volume_zone(cycle);
    case Plugin::kDynamicResources:
      return filter_dynamic_resources(cycle);
    case Plugin::kNodeResourcesBalancedAllocation:
    case Plugin::kImageLocality:
    case Plugin::kTightFitReplicas:
      break;
  }
  return {};
}

bool needs_pre_filter(Plugin plugin) {
  return plugin == Plugin::kNodePorts || plugin == Plugin::kNodeResourcesFit ||
         plugin == Plugin::kPodTopologySpread || plugin == Plugin::kInterPodAffinity ||
         plugin == Plugin::kNodeDeclaredFeatures || plugin == Plugin::kVolumeRestrictions ||
         plugin == Plugin::kVolumeBinding;
}

NodeFilters::NodeFilters(const Cycle& cycle) : cycle_(cycle) { prepare(); }

void NodeFilters::prepare() {
  const Profile& profile = cycle_.profile;
  const Cluster& cluster = cycle_.cluster;
  std::array<FilterPlan, kPluginCount> plans;
  std::optional<std::vector<TextId>> names;
  for (const Plugin plugin : profile.pre_filter) {
    FilterPlan plan = prepare_filter(plugin, cycle_);
    if (!plan.verdict.ok()) {
      refused_pod_ = Refusal{plugin, plan.verdict, {}};
      if (!plan.message.empty()) refused_pod_->messages.push_back(std::move(plan.message));
      return;
    }
    if (plan.node_names) {
      narrowed_by_.push_back(plugin);
      std::sort(plan.node_names->begin(), plan.node_names->end());
      if (!names) names = plan.node_names;
      std::erase_if(*names, [&](TextId name) {
        return !std::binary_search(plan.node_names->begin(), plan.node_names->end(), name);
      });
      if (names->empty()) {
        refused_pod_ = Refusal{plugin, {Code::kUnresolvable, Reason::kNoCommonNode}, {}};
        return;
      }
    }
    plans[static_cast<std::size_t>(plugin)] = std::move(plan);
  }
  if (names) {
    only_.emplace();
    names->erase(std::unique(names->begin(), names->end()), names->end());
    for (const TextId name : *names) {
      if (const auto node = cluster.find_node(cycle_.texts()[name])) only_->push_back(*node);
    }
    std::sort(only_->begin(), only_->end());
  }
  for (const Plugin plugin : profile.filter) {
    // With its feature gate off it accepts every node, even without its PreFilter.
    if (plugin == Plugin::kNodeDeclaredFeatures && profile.semantics < Semantics::k136) continue;
    FilterPlan& plan = plans[static_cast<std::size_t>(plugin)];
    if (!contains(profile.pre_filter, plugin)) {
      if (needs_pre_filter(plugin)) {
        filters_.push_back({plugin, nullptr});
        continue;
      }
      plan = prepare_filter(plugin, cycle_);
    }
    if (plan.filter == nullptr) continue;
    if (plan.filter->counts_nominated()) counts_nominated_ = plan.filter.get();
    filters_.push_back({plugin, std::move(plan.filter)});
    if (plugin == Plugin::kNodeResourcesFit) fit_request_.emplace(cycle_);
  }
  find_heeding();
}

void NodeFilters::find_heeding() {
  heeding_.clear();
  for (const Prepared& each : filters_) {
    if (each.filter != nullptr && looks_at_other_pods(each.plugin)) heeding_.push_back(&each);
  }
}

bool NodeFilters::skip_node_rules() {
  const auto is_rule = [](const Prepared& each) { return is_node_rule(each.plugin); };
  const auto fails = [](const Prepared& each) { return each.filter == nullptr; };
  if (!std::is_partitioned(filters_.begin(), filters_.end(), is_rule) ||
      std::any_of(filters_.begin(), filters_.end(), fails)) {
    return false;
  }
  std::erase_if(filters_, is_rule);
  find_heeding();
  const auto all_nodes_have = [&](const Amount& amount) {
    return amount.resource < kCommonResources &&
           amount.amount <= cycle_.cluster.least_allocatable(amount.resource);
  };
  const bool is_small = fit_request_ && std::all_of(fit_request_->amounts().begin(),
                                                    fit_request_->amounts().end(), all_nodes_have);
  lacks_room_first_ = is_small && filters_.front().plugin == Plugin::kNodeResourcesFit;
  for (const Prepared& each : filters_) {
    if (!(each.plugin == Plugin::kNodeResourcesFit ? is_small : each.filter->is_resolvable())) {
      unresolvable_.push_back(each.filter.get());
    }
  }
  return true;
}

void NodeFilters::keep_resolvable(std::vector<NodeId>& nodes) {
  if (unresolvable_.empty()) return;
  std::erase_if(nodes, [&](NodeId node) {
    if (lacks_room_first_ && !fit_request_->fits_common(cycle_.cluster.room(node))) return false;
    const auto is_final = [&](const NodeFilter* each) {
      return each->filter(node).code > Code::kUnschedulable;
    };
    return std::any_of(unresolvable_.begin(), unresolvable_.end(), is_final) &&
           code(node) != Code::kUnschedulable;
  });
}

std::optional<Refusal> NodeFilters::run(NodeId node, bool with_room) {
  for (const Prepared& prepared : filters_) {
    if (prepared.filter == nullptr) {
      return Refusal{prepared.plugin, {Code::kError, Reason::kNoPreparation}, {}};
    }
    if (!with_room && prepared.plugin == Plugin::kNodeResourcesFit) continue;
    const Verdict verdict = prepared.filter->filter(node);
    if (verdict.ok()) continue;
    Refusal refusal{prepared.plugin, verdict, {}};
    if (!with_room) return refusal;  // nobody reads the words then
    if (verdict.reason == Reason::kResources) {
      for (Shortage& shortage : fit_request_->shortages(cycle_.cluster, node)) {
        refusal.resources.push_back(std::move(shortage.name));
      }
    }
    if (has_own_message(verdict.reason)) refusal.messages = prepared.filter->messages(node);
    return refusal;
  }
  return std::nullopt;
}

void NodeFilters::count_pod(PodId pod, int sign) {
  for (const Prepared& prepared : filters_) {
    if (prepared.filter != nullptr) prepared.filter->count_pod(pod, sign);
  }
}

NominatedPods::NominatedPods(const Cycle& cycle, NodeId node) : cluster_(cycle.cluster) {
  for (const Nomination& nomination : cluster_.nominations(node)) {
    if (counts_as_nominated(cycle, nomination)) {
      pods_.push_back(cluster_.add_pod(nomination.pod, node));
    }
  }
}

NominatedPods::~NominatedPods() {
  // The last one first, so that the next pods get their ids in the same order. The ids decide
  // between equals.
  for (auto pod = pods_.rbegin(); pod != pods_.rend(); ++pod) cluster_.remove_pod(*pod);
}

std::optional<Refusal> NodeFilters::refuse(NodeId node) { return run_with_nominated(node, true); }

std::optional<Refusal> NodeFilters::run_with_nominated(NodeId node, bool with_room) {
  {
    const NominatedPods nominated(cycle_, node);
    if (nominated.pods().empty()) return run(node, with_room);
    for (const PodId pod : nominated.pods()) count_pod(pod, 1);
    std::optional<Refusal> refusal = run(node, with_room);
    for (const PodId pod : nominated.pods()) count_pod(pod, -1);
    if (refusal) return refusal;
  }
  return run(node, with_room);
}

bool NodeFilters::may_yield_to_preemption(NodeId node) const {
  return may_make_room(cycle_, fit_request_ ? &*fit_request_ : nullptr, node) &&
         std::all_of(filters_.begin(), filters_.end(), [&](const Prepared& each) {
           if (each.filter == nullptr) return false;
           return judges_volumes_alone(each.plugin) ? each.filter->filter(node).ok()
                                                    : each.filter->may_yield_to_preemption(node);
         });
}

bool NodeFilters::refuses_whoever_is_preempted(NodeId node) const {
  return std::any_of(filters_.begin(), filters_.end(), [&](const Prepared& each) {
    if (each.filter == nullptr) return true;
    if (each.plugin == Plugin::kNodeResourcesFit || each.filter->filter(node).ok()) return false;
    if (!looks_at_other_pods(each.plugin)) return true;
    const std::vector<RankedPod>& pods = cycle_.cluster.ranked_pods(node);
    return std::none_of(pods.begin(), pods.end(), [&](const RankedPod& other) {
      return other.state.priority < cycle_.pod.priority && heeds(each, other.state);
    });
  });
}

bool NodeFilters::heeds(const Prepared& prepared, const PodState& other) const {
  return prepared.plugin == Plugin::kNodePorts
             ? !cycle_.cluster.facts().load(other.load).ports.empty()
             : prepared.filter->heeds(other);
}

bool NodeFilters::heeds(const PodState& other) const {
  return std::any_of(heeding_.begin(), heeding_.end(),
                     [&](const Prepared* each) { return heeds(*each, other); });
}

bool NodeFilters::may_heed_pods_on(NodeId node) const {
  return std::any_of(heeding_.begin(), heeding_.end(),
                     [&](const Prepared* each) { return each->filter->may_heed_pods_on(node); });
}

// Whether the nominated pods have to be put on the node.
bool NodeFilters::heeds_nominated(NodeId node) const {
  for (const Prepared* each : heeding_) {
    if (each->filter.get() == counts_nominated_) continue;
    for (const Nomination& nomination : cycle_.cluster.nominations(node)) {
      if (counts_as_nominated(cycle_, nomination) && heeds(*each, nomination.state)) return true;
    }
  }
  return false;
}

SpareRoom* NodeFilters::room(NodeId node) {
  if (!fit_request_) return nullptr;
  room_.measure(*fit_request_, cycle_.cluster, node);
  room_.count_nominated(cycle_, node);
  return &room_;
}

bool NodeFilters::accepts_but_for_room(NodeId node) {
  if (run(node, false)) return false;
  if (!cycle_.cluster.has_nominated_pods()) return true;
  if (heeds_nominated(node)) return !run_with_nominated(node, false);
  return counts_nominated_ == nullptr || counts_nominated_->filter_beside_nominated(node).ok();
}

Code NodeFilters::code(NodeId node) {
  if (heeds_nominated(node)) return refuse(node).value_or(Refusal{}).verdict.code;
  for (const Prepared& prepared : filters_) {
    if (prepared.filter == nullptr) return Code::kError;
    const Verdict verdict = prepared.filter.get() == counts_nominated_
                                ? prepared.filter->filter_beside_nominated(node)
                                : prepared.filter->filter(node);
    if (!verdict.ok()) return verdict.code;
    if (prepared.plugin == Plugin::kNodeResourcesFit && !room(node)->fits()) {
      return Code::kUnschedulable;
    }
  }
  return counts_nominated_ != nullptr ? counts_nominated_->filter(node).code : Code::kSuccess;
}

}  // namespace tightfit::schedule
