// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/scheduler.hpp"

#include <algorithm>
#include <utility>

#include "schedule/cycle/decide.hpp"
#include "schedule/device_model.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {
namespace {

// What a view has besides its nodes takes as much memory as so many nodes.
constexpr std::size_t kNodesPerView = 1000;
// The same for a kind of pod.
constexpr std::size_t kNodesPerKind = 100;
// Making a view takes as long as scanning all nodes so many times.
constexpr std::uint64_t kScansPerView = 6;
// A scan looks up each relation among the others, and a view does that only once.
constexpr std::size_t kMostScannedRelations = 64;

// Whether each plugin that filters or scores also has its preFilter or preScore, and the reverse if
// it matters.
bool is_regular(const Profile& profile) {
  for (std::size_t i = 0; i < kPluginCount; ++i) {
    const auto plugin = static_cast<Plugin>(i);
    const bool filters = contains(profile.filter, plugin);
    const bool scores = score_weight(profile, plugin).has_value();
    if (filters && needs_pre_filter(plugin) && !contains(profile.pre_filter, plugin)) return false;
    if (!filters && contains(profile.pre_filter, plugin)) return false;
    if (scores && needs_pre_score(plugin) && !contains(profile.pre_score, plugin)) return false;
  }
  // Many profiles disable a plugin only at score. Its preScore has no effect then, but it can fail:
  // make_relations() notices that for all plugins but this one.
  if (!score_weight(profile, Plugin::kNodeAffinity) &&
      contains(profile.pre_score, Plugin::kNodeAffinity)) {
    return false;
  }
  // The preScore of these two can skip a pod, and NodeAffinity's preFilter can limit the nodes.
  for (const Plugin plugin : {Plugin::kNodeAffinity, Plugin::kNodeResourcesBalancedAllocation}) {
    if (score_weight(profile, plugin) && !contains(profile.pre_score, plugin)) return false;
  }
  return !contains(profile.filter, Plugin::kNodeAffinity) ||
         contains(profile.pre_filter, Plugin::kNodeAffinity);
}

// The pod as its kind has it: without volumes, and with its devices counted.
Pod pod_of_kind(const Cycle& cycle) {
  Pod pod = cycle.pod;
  pod.claims.clear();
  count_claimed_devices(cycle.cluster, cycle.profile, pod);
  return pod;
}

}  // namespace

// Pods with the same requirements have the same hash.
std::uint64_t Scheduler::RequirementsHash::operator()(const PodRequirements& pod) const noexcept {
  std::uint64_t hash = static_cast<std::uint64_t>(pod.filter_request.milli_cpu);
  hash = mix(hash, static_cast<std::uint64_t>(pod.filter_request.memory));
  hash = mix(hash, static_cast<std::uint64_t>(pod.score_request.milli_cpu));
  hash = mix(hash, pod.devices);
  for (const std::string& image : pod.images) hash = mix_text(hash, image);
  for (const Label& label : pod.node_selector) hash = mix_text(hash, label.value);
  for (const Toleration& toleration : pod.tolerations) hash = mix_text(hash, toleration.key);
  if (pod.node_affinity.required && !pod.node_affinity.required->empty()) {
    for (const SelectorRequirement& each : pod.node_affinity.required->front().match_expressions) {
      if (!each.values.empty()) hash = mix_text(hash, each.values.front());
    }
  }
  return mix(hash, pod.spread_constraints.size() * 64 + pod.pod_affinity.required.size() * 8 +
                       pod.pod_anti_affinity.required.size());
}

std::uint64_t Scheduler::ControllerHash::operator()(
    const ControllerReference& controller) const noexcept {
  return mix_text(mix_text(0, controller.kind), controller.name);
}

std::uint64_t Scheduler::KnownPodHash::operator()(const KnownPod& pod) const noexcept {
  return mix(mix(pod.requirements, pod.labels), pod.controller);
}

Scheduler::Kind::Kind(const Cycle& example, Relations related, const NodeAmounts& amounts,
                      const WorthScale& scale)
    : pod(pod_of_kind(example)),
      cycle{example.cluster, example.profile, pod, example.labels},
      relations(std::move(related)),
      worth(cycle, amounts, scale) {}

Scheduler::Scheduler(Cluster& cluster, Profile profile, MostKnown most, Views views)
    : cluster_(cluster),
      profile_(std::move(profile)),
      most_(most),
      views_(views),
      is_regular_(is_regular(profile_)),
      scale_(profile_),
      amounts_(cluster, profile_) {}

Scheduler::~Scheduler() = default;

Decision Scheduler::decide(const Pod& pod) {
  if (can_remember(pod)) {
    const auto decision =
        names_its_nodes(pod.node_affinity) ? decide_among_named(pod) : decide_by_kind(pod);
    if (decision) return *decision;
  }
  return schedule::decide(cluster_, profile_, pod, memory_);
}

std::optional<Victims> Scheduler::preempt(const Pod& pod) {
  const Kind* const kind = ask_about(pod);
  if (kind == nullptr) return best_victims(*asked_, nullptr, memory_);
  // In a full cluster most pods that wait can preempt nowhere, and preparing the filters costs more
  // than finding that out.
  const std::vector<NodeId>& open = kind->rules->open();
  const FitRequest* const request = kind->worth.fit_request();
  const auto may_help = [&](NodeId node) { return may_make_room(*asked_, request, node); };
  if (std::none_of(open.begin(), open.end(), may_help)) return std::nullopt;
  return best_victims(*asked_, &open, memory_);
}

NodeScan* Scheduler::filters_for(const Pod& pod) {
  const Kind* const kind = ask_about(pod);
  const bool is_ready =
      kind != nullptr && scan_.prepare(*asked_, {kind->worth, kind->relations, *kind->rules});
  return is_ready ? &scan_ : nullptr;
}

// Makes the pod's cycle, and returns its kind with rules that are up to date, if it has one.
Scheduler::Kind* Scheduler::ask_about(const Pod& pod) {
  PodFacts& facts = cluster_.facts();
  const std::uint32_t labels = facts.labels_of(pod);
  asked_.emplace(Cycle{cluster_, profile_, pod, facts.labels(labels)});
  if (pod.devices != 0 || !can_remember(pod) || names_its_nodes(pod.node_affinity)) return nullptr;
  forget_if_full();
  Kind* const kind = find_kind(*asked_, labels);
  if (kind != nullptr) kind->rules->catch_up(cluster_, kind->worth);
  return kind;
}

bool Scheduler::can_remember(const Pod& pod) const {
  if (!is_regular_ || !pod.node_name.empty() || cluster_.node_count() == 0) return false;
  if (pod.devices == 0) return true;
  const DeviceNeeds* const needs = device_needs(cluster_, pod);
  return needs != nullptr && needs->is_local && !names_its_nodes(pod.node_affinity);
}

bool Scheduler::can_use_view(const Pod& pod) const {
  return pod.nominated_node_name.empty() && pod.claims.empty() && !cluster_.has_nominated_pods() &&
         cluster_.node_count() < NodeKey::kMostGroups / 2;
}

// For pods of a DaemonSet: each is for one node, so caching does not help. Returns nothing if nodes
// would have to be compared.
std::optional<Decision> Scheduler::decide_among_named(const Pod& pod) {
  if (!can_use_view(pod)) return std::nullopt;
  amounts_.catch_up();
  const Cycle cycle = make_cycle(cluster_, profile_, pod);
  const auto relations = make_relations(cycle);
  if (!relations) return std::nullopt;
  const NodeWorth worth(cycle, amounts_, scale_);
  if (!worth.is_judge() || !worth.only()) return std::nullopt;
  const std::vector<NodeId>& nodes = *worth.only();
  const std::size_t wanted = anything_scores(profile_) ? wanted_nodes(profile_, nodes.size()) : 1;
  if (wanted < nodes.size()) return std::nullopt;

  RelatedPods related(cycle, *relations, /*scores=*/false);
  related.look();
  std::vector<std::int32_t> traits(NodeWorth::kTraits + related.trait_count());
  Decision decision{Outcome::kUnschedulable, kNoNode, nodes.size(), 0};
  for (const NodeId node : nodes) {
    std::uint32_t number = 0;
    worth.judge({&node, 1}, NodeKey::kRefused, &number);
    if (number == NodeKey::kRefused || related.keeps_away(node) ||
        !worth.read_traits(node, traits.data())) {
      continue;
    }
    related.read_traits(node, traits.data());
    if (!related.allows({traits.data(), related.trait_count()})) continue;
    if (++decision.feasible_nodes > 1) return std::nullopt;
    decision.outcome = Outcome::kScheduled;
    decision.tied_nodes = 1;
    decision.node = node;
  }
  memory_.next_start = (memory_.next_start + nodes.size()) % cluster_.node_count();
  return decision;
}

std::optional<Decision> Scheduler::decide_by_kind(const Pod& pod) {
  forget_if_full();
  PodFacts& facts = cluster_.facts();
  const std::uint32_t labels = facts.labels_of(pod);
  const Cycle cycle{cluster_, profile_, pod, facts.labels(labels)};
  Kind* const kind = find_kind(cycle, labels);
  if (kind == nullptr) return std::nullopt;
  amounts_.catch_up();
  kind->uses_view = !scan_.ranks_nodes(cycle, {kind->worth, kind->relations, *kind->rules}) &&
                    can_use_view(pod) && prefers_view(*kind);
  if (!kind->uses_view) {
    kind->rules->catch_up(cluster_, kind->worth);
    // Devices can become free without a change of their node.
    NodeScan::Roomless* const roomless = pod.devices == 0 ? &kind->roomless : nullptr;
    return scan_.decide(cycle, {kind->worth, kind->relations, *kind->rules, roomless}, memory_);
  }
  if (kind->view == nullptr) {
    kind->view = std::make_unique<NodeView>(kind->cycle, kind->relations, amounts_, scale_);
    ++view_count_;
  }
  return kind->view->decide(memory_);
}

// A scan looks at the nodes of its sample, and a view at those that have changed since the kind's
// last pod. The view is made, or brought up to date, once it would have saved what that costs.
bool Scheduler::prefers_view(Kind& kind) const {
  if (views_ != Views::kWhereFaster) return views_ == Views::kAlways;
  const Relations& relations = kind.relations;
  if (relations.hard.size() + relations.soft.size() > kMostScannedRelations) return true;
  const std::uint64_t nodes = cluster_.node_count();
  const std::uint64_t changed =
      cluster_.changes().count() - std::exchange(kind.last_change, cluster_.changes().count());
  if (std::exchange(kind.node_version, cluster_.node_version()) != cluster_.node_version()) {
    kind.saving = 0;
    return false;
  }
  const std::uint64_t cost = kScansPerView * nodes;
  const std::uint64_t saving = kind.saving + wanted_nodes(profile_, nodes);
  kind.saving = std::min(cost, saving - std::min(saving, changed));
  return kind.uses_view ? kind.saving > 0 : kind.saving == cost;
}

Scheduler::Kind* Scheduler::find_kind(const Cycle& cycle, std::uint32_t labels) {
  const Pod& pod = cycle.pod;
  const KnownPod asking = {requirements_.insert(static_cast<const PodRequirements&>(pod)), labels,
                           pod.controller ? controllers_.insert(*pod.controller) + 1 : 0};
  const std::uint32_t id = known_.insert(asking);
  const bool is_new = id == kind_of_.size();
  if (is_new) kind_of_.emplace_back();
  KindOfPod& known = kind_of_[id];
  const std::size_t terms = cluster_.facts().terms_count();
  if (is_new || (known.terms != terms && has_new_relations(cycle, known.terms))) {
    known.kind = make_kind(cycle, asking.requirements);
  }
  known.terms = terms;
  return known.kind;
}

Scheduler::Kind* Scheduler::make_kind(const Cycle& cycle, std::uint32_t requirements) {
  auto relations = make_relations(cycle);
  if (!relations) return nullptr;
  if (requirements >= kinds_.size()) kinds_.resize(requirements + 1);
  std::vector<std::unique_ptr<Kind>>& kinds = kinds_[requirements];
  std::optional<Pod> with_devices;
  if (cycle.pod.devices != 0) with_devices = pod_of_kind(cycle);
  const Policy& policy = fit_policy(profile_, with_devices ? *with_devices : cycle.pod);
  for (const auto& kind : kinds) {
    // Pods with the same requirements are scored the same way, except for rules by metadata.
    if (kind->relations == *relations && &fit_policy(profile_, kind->pod) == &policy) {
      return kind.get();
    }
  }
  auto kind = std::make_unique<Kind>(cycle, std::move(*relations), amounts_, scale_);
  if (!kind->worth.is_judge()) return nullptr;
  const std::uint32_t rules = rule_keys_.insert(NodeRules::key(cycle.pod));
  rules_.resize(rule_keys_.size());
  kind->rules = &rules_[rules];
  ++kind_count_;
  return kinds.emplace_back(std::move(kind)).get();
}

void Scheduler::forget_if_full() {
  const std::size_t nodes = kind_count_ * kNodesPerKind +
                            (view_count_ + rules_.size()) * (kNodesPerView + cluster_.node_count());
  if (known_.size() < most_.pods && nodes < most_.nodes_in_views) return;
  known_ = {};
  kind_of_.clear();
  requirements_ = {};
  controllers_ = {};
  kinds_.clear();
  rule_keys_ = {};
  rules_.clear();
  kind_count_ = 0;
  view_count_ = 0;
}

}  // namespace tightfit::schedule
