// SPDX-License-Identifier: Apache-2.0
#include "schedule/capi/mirror.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "schedule/capi/flat_values.hpp"
#include "schedule/plugins/domain_facts.hpp"
#include "schedule/plugins/replica_counts.hpp"
#include "schedule/plugins/replica_facts.hpp"

namespace tightfit::capi {
namespace {

enum class Change : std::uint8_t {
  kSetNode,
  kRemoveNode,
  kAddPod,
  kRemovePod,
  kSetNamespace,
  kSetNominated
};

// How many numbers at the end may be free.
constexpr std::size_t kMostFree = 1 << 16;

bool has_one_rank(const schedule::Cycle& cycle, std::span<const schedule::NodeId> nodes) {
  if (schedule::DomainFacts().find_domains(cycle)) return false;
  if (!has_replica_rule(cycle.profile)) return true;
  const schedule::ReplicaFacts facts(cycle, nodes);
  std::vector<std::uint8_t> scores(nodes.size(), 0);
  rank_after_preferences(facts.pod(), facts.nodes(), scores);
  return std::ranges::max(scores) == 0;
}

// Whether the differences between the plugin's points stay the same if nodes are taken away.
bool keeps_differences(const schedule::Cycle& cycle, std::span<const schedule::NodeId> nodes,
                       const schedule::PluginScores& scores) {
  using enum schedule::Plugin;
  switch (scores.plugin) {
    case kNodeResourcesFit:
      return !schedule::replica_counter(cycle) && has_one_rank(cycle, nodes);
    case kTightFitReplicas:
      return std::ranges::count(scores.normalized, 0) == 0;
    case kNodeResourcesBalancedAllocation:
    case kImageLocality:
      return true;
    // These scale a node's own score by the best or the worst node.
    case kTaintToleration:
    case kNodeAffinity:
    case kInterPodAffinity:
    case kDynamicResources:
      return std::adjacent_find(scores.raw.begin(), scores.raw.end(), std::not_equal_to()) ==
             scores.raw.end();
    default:
      return false;
  }
}

}  // namespace

void Mirror::clear() {
  auto cluster = std::make_unique<schedule::Cluster>();
  scheduler_.reset();
  cluster_ = std::move(cluster);
  nodes_.clear();
  pods_.clear();
  nominated_.clear();
  pod_count_ = 0;
  node_numbers_.clear();
}

bool Mirror::set(Numbers& numbers, std::uint32_t number, std::uint32_t id) {
  if (number >= numbers.size() + kMostFree) return false;
  if (number >= numbers.size()) numbers.resize(number + 1, kNone);
  numbers[number] = id;
  return true;
}

std::string_view Mirror::set_node(std::uint32_t number, const schedule::Node& node) {
  const std::uint32_t known = find(nodes_, number);
  const auto named = cluster_->find_node(node.name);
  if (named.value_or(kNone) != known) return "a node has two names or two numbers";
  const schedule::NodeId id = cluster_->set_node(node);
  if (!set(nodes_, number, id)) return "the number of a node is too large";
  set(node_numbers_, id, number);
  return "";
}

bool Mirror::is_full() const {
  const schedule::PodFacts& facts = cluster_->facts();
  const std::size_t kinds = facts.labels_count() + facts.loads_count() + facts.terms_count();
  return kinds > 3 * pod_count_ + most_.kinds ||
         cluster_->groups().number_count() > 2 * pod_count_ + most_.kinds ||
         facts.owner_count() > 2 * pod_count_ + most_.kinds ||
         facts.texts().size() > 10 * pod_count_ + 300 * cluster_->node_count() + most_.texts ||
         cluster_->counters().watched_count() * cluster_->node_count() > most_.counted_nodes ||
         cluster_->counters().counter_count() > 3 * pod_count_ + most_.kinds;
}

std::string_view Mirror::change(FlatReader& changes) {
  constexpr std::string_view kBroken = "the changes cannot be read";
  while (!changes.at_end()) {
    const Change kind = changes.one_of(Change::kSetNominated);
    if (kind == Change::kSetNamespace) {
      const schedule::Namespace object = read_namespace(changes);
      if (!changes.ok()) return kBroken;
      cluster_->set_namespace(object);
      scheduler_.reset();  // it remembers which pods selectors of namespaces select
      continue;
    }
    if (kind == Change::kSetNominated) {
      const std::string node = changes.text();
      std::vector<schedule::Pod>& pods = nominated_[node];
      for (const schedule::Pod& pod : pods) cluster_->end_nomination(pod);
      pods = changes.list([&] { return read_nominated_pod(changes, node); });
      for (const schedule::Pod& pod : pods) cluster_->nominate(pod);
      if (pods.empty()) nominated_.erase(node);
      continue;
    }
    const std::uint32_t number = changes.number();
    switch (kind) {
      case Change::kSetNode: {
        const schedule::Node node = read_node(changes);
        if (!changes.ok()) return kBroken;
        if (const auto problem = set_node(number, node); !problem.empty()) return problem;
        break;
      }
      case Change::kRemoveNode: {
        const std::uint32_t node = find(nodes_, number);
        if (node == kNone) return "there is no node to remove";
        if (!cluster_->node(node).pods.empty()) return "a node to remove still has pods";
        cluster_->remove_node(node);
        nodes_[number] = kNone;
        break;
      }
      case Change::kAddPod: {
        const std::uint32_t node = find(nodes_, changes.number());
        schedule::Pod pod = read_placed_pod(changes);
        if (profile_.protects_replicas || !profile_.domain_key.empty()) read_owner(changes, pod);
        // Whether it requires each scarce label. Only the key counts for a pod that has its node.
        for (const std::string& key : profile_.scarce_node_labels) {
          if (changes.flag()) pod.node_selector.push_back({key, ""});
        }
        if (!changes.ok()) return kBroken;
        if (node == kNone) return "a pod is on a node that does not exist";
        if (find(pods_, number) != kNone) return "two pods have the same number";
        if (!set(pods_, number, cluster_->add_pod(pod, node))) {
          return "the number of a pod is too large";
        }
        ++pod_count_;
        // Zones take turns in the list of nodes. If the start moved in even steps, the pods that
        // open a new node could all meet the same zone.
        turn_ = schedule::mix(schedule::mix(turn_, pod_count_), 1) >> 1;
        break;
      }
      case Change::kRemovePod: {
        const std::uint32_t pod = find(pods_, number);
        if (pod == kNone) return "there is no pod to remove";
        cluster_->remove_pod(pod);
        pods_[number] = kNone;
        --pod_count_;
        break;
      }
      case Change::kSetNamespace:
      case Change::kSetNominated:
        break;
    }
  }
  if (!changes.ok()) return kBroken;
  return is_full() ? "too many entries of deleted objects" : "";
}

// The first share may be that of a pod which has no node yet.
void Mirror::note_shares_of(const schedule::Pod& pod) {
  if (pod.unclaimed_parts.empty() || cluster_->devices().counts_shares()) return;
  cluster_->note_device_share();
  scheduler_.reset();
}

schedule::Decision Mirror::choose(const schedule::Pod& pod) {
  note_shares_of(pod);
  if (scheduler_ == nullptr) {
    scheduler_ = std::make_unique<schedule::Scheduler>(*cluster_, profile_, most_.known);
  }
  // The search begins one node later each time. Otherwise a pod that fails on one of several
  // equally good nodes would come back to it for ever. In kube-scheduler, too, they have no fixed
  // order.
  scheduler_->memory().next_start = ++turn_;
  schedule::Decision decision = scheduler_->decide(pod);
  if (decision.node != schedule::kNoNode) decision.node = node_numbers_[decision.node];
  return decision;
}

std::size_t Mirror::filter(const schedule::Pod& pod, std::span<std::uint32_t> nodes) {
  const schedule::Cycle cycle = make_cycle(*cluster_, profile_, pod);
  schedule::NodeFilters filters(cycle);
  if (filters.refused_pod()) return 0;
  const auto is_refused = [&](std::uint32_t number) {
    const schedule::NodeId node = find(nodes_, number);
    return node == kNone || filters.refuse(node).has_value();
  };
  return std::remove_if(nodes.begin(), nodes.end(), is_refused) - nodes.begin();
}

Mirror::Scores Mirror::score(const schedule::Pod& pod) {
  note_shares_of(pod);
  const schedule::Cycle cycle = make_cycle(*cluster_, profile_, pod);
  schedule::NodeFilters filters(cycle);
  if (filters.refused_pod()) return {};
  std::vector<schedule::NodeId> feasible;
  for (const schedule::NodeId node : filters.only() ? *filters.only() : cluster_->order()) {
    const auto refusal = filters.refuse(node);
    if (!refusal) feasible.push_back(node);
    if (refusal && refusal->verdict.code == schedule::Code::kError) return {};
  }
  Scores made;
  for (const schedule::NodeId node : feasible) made.nodes.push_back(node_numbers_[node]);
  if (feasible.size() < 2) {
    made.columns.emplace_back(feasible.size(), 0);
    return made;
  }
  schedule::NodeScores scores = schedule::score_nodes(cycle, feasible);
  if (scores.failure) return {};
  made.columns.push_back(std::move(scores.totals));
  auto next = scores.plugins.begin();
  for (const schedule::ScorePlugin& scorer : profile_.score) {
    std::vector<std::int64_t>& column = made.columns.emplace_back();
    if (next == scores.plugins.end() || next->plugin != scorer.plugin) continue;
    made.keeps_order = made.keeps_order && keeps_differences(cycle, feasible, *next);
    column = std::move(next->normalized);
    for (std::int64_t& points : column) points *= scorer.weight;
    ++next;
  }
  return made;
}

std::uint32_t Mirror::diagnose(const schedule::Pod& pod, std::span<std::uint32_t> refusals) {
  const schedule::Cycle cycle = make_cycle(*cluster_, profile_, pod);
  schedule::NodeFilters filters(cycle);
  if (filters.refused_pod() || filters.only()) return 0;
  schedule::Account account;
  account.refused.reserve(cluster_->node_count());
  for (const schedule::NodeId node : cluster_->order()) {
    auto refusal = filters.refuse(node);
    if (!refusal || refusal->verdict.code == schedule::Code::kError) return 0;
    schedule::add_refusal(account, node, std::move(*refusal));
  }
  for (const auto& [node, refusal] : account.refused) {
    if (node_numbers_[node] >= refusals.size()) return 0;
    refusals[node_numbers_[node]] = static_cast<std::uint32_t>(refusal);
  }
  return static_cast<std::uint32_t>(account.refusals.size());
}

}  // namespace tightfit::capi
