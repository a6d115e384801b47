// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/scheduler.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {
namespace {

// What a view has besides its nodes takes as much memory as so many nodes.
constexpr std::size_t kNodesPerView = 1000;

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

std::uint64_t mix_text(std::uint64_t hash, std::string_view text) {
  return mix(hash, std::hash<std::string_view>{}(text));
}

}  // namespace

// Pods with the same requirements have the same hash.
std::uint64_t Scheduler::RequirementsHash::operator()(const PodRequirements& pod) const noexcept {
  std::uint64_t hash = static_cast<std::uint64_t>(pod.filter_request.milli_cpu);
  hash = mix(hash, static_cast<std::uint64_t>(pod.filter_request.memory));
  hash = mix(hash, static_cast<std::uint64_t>(pod.score_request.milli_cpu));
  for (const std::string& image : pod.images) hash = mix_text(hash, image);
  for (const Label& label : pod.node_selector) hash = mix_text(hash, label.value);
  for (const Toleration& toleration : pod.tolerations) hash = mix_text(hash, toleration.key);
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

Scheduler::Scheduler(Cluster& cluster, Profile profile, MostKnown most)
    : cluster_(cluster),
      profile_(std::move(profile)),
      most_(most),
      is_regular_(is_regular(profile_)),
      scale_(profile_),
      amounts_(cluster, profile_) {}

Decision Scheduler::decide(const Pod& pod) {
  if (can_remember(pod)) {
    amounts_.catch_up();
    if (names_its_nodes(pod.node_affinity)) {
      if (const auto decision = decide_among_named(pod)) return *decision;
    } else if (NodeView* view = find_view(pod)) {
      return view->decide(memory_);
    }
  }
  return schedule::decide(cluster_, profile_, pod, memory_);
}

bool Scheduler::can_remember(const Pod& pod) const {
  return is_regular_ && pod.node_name.empty() && pod.nominated_node_name.empty() &&
         pod.claims.empty() && !cluster_.has_nominated_pods() && cluster_.node_count() > 0 &&
         cluster_.node_count() < NodeKey::kMostGroups / 2;
}

// For pods of a DaemonSet: each is for one node, so caching does not help. Returns nothing if nodes
// would have to be compared.
std::optional<Decision> Scheduler::decide_among_named(const Pod& pod) {
  PodFacts& facts = cluster_.facts();
  const Cycle cycle{cluster_, profile_, pod, facts.labels(facts.labels_of(pod))};
  const auto relations = make_relations(cycle);
  if (!relations) return std::nullopt;
  const NodeWorth worth(cycle, amounts_, scale_);
  if (!worth.is_judge() || !worth.only()) return std::nullopt;
  const std::vector<NodeId>& nodes = *worth.only();
  if (wanted_nodes(profile_, nodes.size()) < nodes.size()) return std::nullopt;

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

NodeView* Scheduler::find_view(const Pod& pod) {
  forget_if_full();
  PodFacts& facts = cluster_.facts();
  const KnownPod asking = {requirements_.insert(static_cast<const PodRequirements&>(pod)),
                           facts.labels_of(pod),
                           pod.controller ? controllers_.insert(*pod.controller) + 1 : 0};
  const std::uint32_t id = known_.insert(asking);
  const bool is_new = id == view_of_.size();
  if (is_new) view_of_.emplace_back();
  ViewOfPod& known = view_of_[id];
  if (!is_new && known.terms == facts.terms_count()) return known.view;
  const Cycle cycle{cluster_, profile_, pod, facts.labels(asking.labels)};
  if (is_new || has_new_relations(cycle, known.terms)) {
    known.view = make_view(cycle, asking.requirements);
  }
  known.terms = facts.terms_count();
  return known.view;
}

NodeView* Scheduler::make_view(const Cycle& cycle, std::uint32_t requirements) {
  auto relations = make_relations(cycle);
  if (!relations) return nullptr;
  if (requirements >= views_.size()) views_.resize(requirements + 1);
  std::vector<std::unique_ptr<NodeView>>& views = views_[requirements];
  for (const auto& view : views) {
    // Pods with the same requirements are scored the same way, except for rules by namespace.
    const bool scored_alike =
        &fit_policy(profile_, view->pod()) == &fit_policy(profile_, cycle.pod);
    if (scored_alike && view->relations() == *relations) return view.get();
  }
  auto view = std::make_unique<NodeView>(cluster_, profile_, cycle.pod, cycle.labels,
                                         std::move(*relations), amounts_, scale_);
  if (!view->is_judge()) return nullptr;
  ++view_count_;
  return views.emplace_back(std::move(view)).get();
}

void Scheduler::forget_if_full() {
  const std::size_t nodes = view_count_ * (kNodesPerView + cluster_.node_count());
  if (known_.size() < most_.pods && nodes < most_.nodes_in_views) return;
  known_ = {};
  view_of_.clear();
  requirements_ = {};
  controllers_ = {};
  views_.clear();
  view_count_ = 0;
}

}  // namespace tightfit::schedule
