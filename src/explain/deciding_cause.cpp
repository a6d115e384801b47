// SPDX-License-Identifier: Apache-2.0
#include "explain/deciding_cause.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "base/names.hpp"
#include "base/text.hpp"
#include "cluster/selector_text.hpp"
#include "cluster/taints.hpp"
#include "explain/causes.hpp"
#include "explain/phrases.hpp"

namespace tightfit {
namespace {

// They are applied in this order.
enum class Hurdle : std::uint8_t {
  kPlaceOfVolumes,
  kSelector,
  kSize,
  kTaints,
  kCordon,
  kOther,
  kPorts,
  kAffinity,
  kSpread,
  kRoom
};

Hurdle hurdle_of(schedule::Plugin plugin) {
  using enum schedule::Plugin;
  constexpr std::pair<schedule::Plugin, Hurdle> kHurdles[] = {
      {kNodeAffinity, Hurdle::kSelector},     {kTaintToleration, Hurdle::kTaints},
      {kNodeUnschedulable, Hurdle::kCordon},  {kNodePorts, Hurdle::kPorts},
      {kInterPodAffinity, Hurdle::kAffinity}, {kPodTopologySpread, Hurdle::kSpread},
      {kNodeResourcesFit, Hurdle::kRoom}};
  for (const auto& [each, hurdle] : kHurdles) {
    if (each == plugin) return hurdle;
  }
  return Hurdle::kOther;
}

// Returns the zone or the node without the key of its label, if the volume names just one.
std::string short_place(const schedule::PersistentVolume* volume) {
  if (volume != nullptr && volume->node_affinity && volume->node_affinity->size() == 1) {
    const auto& wanted = volume->node_affinity->front().match_expressions;
    if (wanted.size() == 1 && wanted.front().op == schedule::SelectorOperator::kIn) {
      return first_few(wanted.front().values, " or ");
    }
  }
  return place_of_volume(volume);
}

// Refers to its arguments.
class CauseSearch {
 public:
  CauseSearch(schedule::Cluster& cluster, const schedule::Profile& profile,
              const schedule::Pod& pod, schedule::NodeId leaving)
      : cluster_(cluster), profile_(profile), pod_(pod), leaving_(leaving) {}

  schedule::NodeId leaving() const { return leaving_; }
  const std::vector<schedule::NodeId>& closest() const { return closest_; }

  std::string find() {
    const schedule::Cycle cycle = make_cycle(cluster_, profile_, pod_);
    if (cluster_.node_count() == 0 || schedule::NodeFilters(cycle).refused_pod()) return {};
    run_filters();
    note_sizes(cycle);
    if (refused_.size() < cluster_.node_count()) return {};
    refused_.erase(leaving_);
    if (refused_.empty()) return {};
    for (const auto& [node, own] : refused_) last_ = std::max(last_, own.begin()->first);
    for (const auto& [node, own] : refused_) {
      if (own.begin()->first == last_) closest_.push_back(node);
    }
    if (last_ == Hurdle::kRoom || last_ == Hurdle::kSize) find_lacking();
    return word();
  }

  bool lacks_room() const { return last_ == Hurdle::kRoom; }

  // Frees `pod` of the rule that find() has named, and returns what a user does for that. Returns
  // "" if no change of the pod stands for it.
  std::string relax(schedule::Pod& pod) const {
    using enum schedule::Reason;
    const schedule::Refusal& refusal = refused_.at(closest_.front()).at(last_);
    const schedule::Reason reason = refusal.verdict.reason;
    if (last_ == Hurdle::kPlaceOfVolumes) {
      pod.claims.clear();
      return "run a replica whose volume is elsewhere";
    }
    if (last_ == Hurdle::kCordon) {
      pod = tolerant_;
      return "uncordon the nodes";
    }
    if (last_ == Hurdle::kSize) {
      const std::string& name = refusal.resources.front();
      if (amount_of(pod.filter_request, name) <= 1) return "";
      set_amount(pod.filter_request, name, 1);
      return "request less " + name;
    }
    if (last_ == Hurdle::kTaints) {
      const std::string key = taint_keys().front();
      pod.tolerations.push_back({key, schedule::TolerationOperator::kExists, ""});
      if (is_reserving_taint(key)) return "";
      return (is_transient_taint(key) ? "repair the nodes with the taint "
                                      : "tolerate the taint ") +
             key;
    }
    if (reason == kExistingPodsAntiAffinity) {
      pod.labels.clear();
      return "replace the pods whose podAntiAffinity selects it";
    }
    if (reason == kPorts) {
      pod.host_ports.clear();
      return "use another hostPort";
    }
    if (const auto label = reason == kNodeAffinity ? missing_label() : std::nullopt) {
      std::erase(pod.node_selector, *label);
      return "change its nodeSelector";
    }
    // The node affinity of a DaemonSet's pod is no choice of the user.
    if (reason == kNodeAffinity && !is_owned_by(pod, "DaemonSet")) {
      pod.node_affinity.required ? pod.node_affinity.required.reset() : pod.node_selector.clear();
    }
    if (last_ == Hurdle::kSpread) pod.spread_constraints.clear();
    if (reason == kPodAffinity) pod.pod_affinity.required.clear();
    if (reason == kPodAntiAffinity) pod.pod_anti_affinity.required.clear();
    return static_cast<const schedule::PodRequirements&>(pod) == pod_
               ? ""
               : "relax " + rule_text(last_, refusal);
  }

  bool is_held_by_volume() const { return last_ == Hurdle::kPlaceOfVolumes; }
  bool may_need_node() const {
    const bool is_of_nodes = last_ == Hurdle::kCordon || last_ == Hurdle::kTaints;
    return !is_of_nodes && !is_held_by_volume() && !is_owned_by(pod_, "DaemonSet");
  }

 private:
  using Refusals = std::map<Hurdle, schedule::Refusal>;

  void run_filter(schedule::Plugin plugin, const schedule::Pod& pod, Hurdle hurdle) {
    const schedule::Profile alone = with_only_filter(profile_, plugin);
    const schedule::Cycle cycle = make_cycle(cluster_, alone, pod);
    schedule::NodeFilters filters(cycle);
    if (filters.refused_pod()) return;
    for (const schedule::NodeId node : cluster_.order()) {
      if (auto refusal = filters.refuse(node)) refused_[node].emplace(hurdle, std::move(*refusal));
    }
  }

  void run_filters() {
    schedule::Pod tied = pod_;
    std::erase_if(tied.claims, [&](const schedule::PodClaim& each) {
      const auto* const claim = cluster_.volumes().claim(pod_.namespace_name, each.name);
      const std::string place =
          claim != nullptr ? short_place(cluster_.volumes().volume(claim->volume_name)) : "";
      if (!place.empty() && std::ranges::count(places_, place) == 0) places_.push_back(place);
      return place.empty();
    });
    // The taint of a cordoned node belongs to its cordon.
    tolerant_.tolerations.push_back({kCordonTaintKey, schedule::TolerationOperator::kExists, "",
                                     schedule::TaintEffect::kNoSchedule});
    for (const schedule::Plugin plugin : profile_.filter) {
      run_filter(plugin, hurdle_of(plugin) == Hurdle::kTaints ? tolerant_ : pod_,
                 hurdle_of(plugin));
      if (!places_.empty() &&
          (plugin == schedule::Plugin::kVolumeBinding || plugin == schedule::Plugin::kVolumeZone)) {
        run_filter(plugin, tied, Hurdle::kPlaceOfVolumes);
      }
    }
  }

  void note_sizes(const schedule::Cycle& cycle) {
    const schedule::FitRequest request(cycle);
    for (auto& [node, own] : refused_) {
      if (!own.contains(Hurdle::kRoom)) continue;
      for (const schedule::Shortage& each : request.shortages(cluster_, node)) {
        if (each.requested > each.allocatable) own[Hurdle::kSize].resources.push_back(each.name);
      }
    }
  }

  // Chooses few resources, of which each of the closest nodes lacks one.
  void find_lacking() {
    for (std::vector<schedule::NodeId> left = closest_; !left.empty();) {
      std::map<std::string, std::size_t> counts;
      for (const schedule::NodeId node : left) {
        for (const std::string& name : refused_[node][last_].resources) ++counts[name];
      }
      if (counts.empty()) break;
      lacking_.push_back(std::ranges::max_element(counts, {}, [](const auto& each) {
                           return std::pair(each.second, is_extended_resource_name(each.first));
                         })->first);
      std::erase_if(left, [&](schedule::NodeId node) { return !passes_last(refused_[node]); });
    }
    // Other nodes may well have the cpu that a pod lacks beside its devices.
    if (std::ranges::any_of(lacking_, is_extended_resource_name)) return;
    for (const schedule::ScalarAmount& each : pod_.filter_request.scalars) {
      if (each.amount <= 0 || !is_extended_resource_name(each.name)) continue;
      lacking_.insert(lacking_.begin(), each.name);
      return;
    }
  }

  bool passes_last(const Refusals& own) const {
    const auto found = own.find(last_);
    return found == own.end() ||
           (!lacking_.empty() &&
            std::ranges::find_first_of(lacking_, found->second.resources) == lacking_.end());
  }

  std::string rule_text(Hurdle hurdle, const schedule::Refusal& refusal) const {
    using enum schedule::Reason;
    const schedule::Reason reason = refusal.verdict.reason;
    if (hurdle == Hurdle::kPlaceOfVolumes) return "its volume in " + first_few(places_, " and ");
    if (hurdle == Hurdle::kSpread) return "its topology spread constraint";
    if (reason == kAddedNodeAffinity) return "the profile's addedAffinity";
    if (reason == kPodAffinity) return "its podAffinity";
    if (reason == kPodAntiAffinity) return "its podAntiAffinity";
    if (reason == kExistingPodsAntiAffinity) return "the podAntiAffinity of other pods";
    if (hurdle == Hurdle::kPorts) return "its hostPort";
    if (hurdle != Hurdle::kSelector) return "";
    return pod_.node_affinity.required ? "its node affinity" : "its nodeSelector";
  }

  // Returns "node", with what sets apart the nodes that would pass the last rule.
  std::string node_text() const {
    std::map<Hurdle, std::string> rules;
    for (const auto& [node, own] : refused_) {
      if (!passes_last(own)) continue;
      rules.try_emplace(own.begin()->first, rule_text(own.begin()->first, own.begin()->second));
    }
    const std::string noun = rules.size() > 1 ? "eligible node" : "node";
    for (const Hurdle each : {Hurdle::kPlaceOfVolumes, Hurdle::kAffinity, Hurdle::kSpread,
                              Hurdle::kPorts, Hurdle::kSelector}) {
      if (rules.contains(each)) return fmt::format("{} that {} allows", noun, rules[each]);
    }
    if (rules.contains(Hurdle::kCordon)) return noun + " without a cordon";
    if (rules.contains(Hurdle::kSize) && last_ != Hurdle::kRoom) {
      return noun + " that could hold its requests";
    }
    return rules.empty() ? "node" : "eligible node";
  }

  std::string word_resources(const std::string& node) const {
    std::vector<std::string> amounts;
    amounts.reserve(lacking_.size());
    for (const std::string& name : lacking_) {
      amounts.push_back(name == kPods ? "a place within maxPods"
                                      : spelled_amount(name, amount_of(pod_.filter_request, name)));
    }
    const std::string lack = fmt::format("no {} has {}{}", node, amounts.size() == 2 ? "both " : "",
                                         first_few(amounts, " and "));
    return lack + (lacks_room() ? " free" : ", even if it is empty");
  }

  std::vector<std::string> taint_keys() const {
    std::vector<std::string> keys;
    for (const schedule::NodeId id : closest_) {
      const std::string& key =
          schedule::untolerated_taint(cluster_.node(id).taints, tolerant_.tolerations)->key;
      if (std::ranges::count(keys, key) == 0) keys.push_back(key);
    }
    std::ranges::stable_partition(keys,
                                  [](const std::string& key) { return !is_reserving_taint(key); });
    return keys;
  }

  std::optional<schedule::Label> missing_label() const {
    const schedule::Texts& texts = cluster_.facts().texts();
    for (const schedule::Label& label : pod_.node_selector) {
      const auto has_it = [&](schedule::NodeId node) {
        const auto* const value =
            schedule::find_label(cluster_.node(node).labels, texts.find(label.key));
        return node != leaving_ && value != nullptr && texts[*value] == label.value;
      };
      if (std::ranges::none_of(cluster_.order(), has_it)) return label;
    }
    return std::nullopt;
  }

  std::string word() const {
    const std::string node = node_text();
    const schedule::Refusal& refusal = refused_.at(closest_.front()).at(last_);
    if (!lacking_.empty()) return word_resources(node);
    if (last_ == Hurdle::kTaints) {
      const std::vector<std::string> keys = taint_keys();
      return fmt::format("every {} has {} {}", node,
                         keys.size() > 1 ? "a taint such as" : "the taint", keys.front());
    }
    if (last_ == Hurdle::kCordon) return fmt::format("every {} is cordoned", node);
    if (last_ == Hurdle::kPlaceOfVolumes) {
      return fmt::format("no node can reach its {} in {}",
                         places_.size() > 1 ? "volumes" : "volume", first_few(places_, " and "));
    }
    if (const auto label = last_ == Hurdle::kSelector ? missing_label() : std::nullopt) {
      return fmt::format("no node has the label {}={}", label->key, label->value);
    }
    if (const std::string rule = rule_text(last_, refusal); !rule.empty()) {
      const auto& terms = pod_.node_affinity.required;
      const bool tells_terms = refusal.verdict.reason == schedule::Reason::kNodeAffinity && terms &&
                               terms->size() == 1 && pod_.node_selector.empty();
      const std::string wanted = tells_terms ? node_terms_text(*terms) : "";
      // A verdict has only two lines.
      constexpr std::size_t kLongest = 50;
      return fmt::format("{} rules out every {}{}", rule, node,
                         wanted.empty() || wanted.size() > kLongest ? "" : " (" + wanted + ")");
    }
    if (refusal.verdict.reason == schedule::Reason::kDevices) {
      return fmt::format("no {} has the devices free that it claims", node);
    }
    if (refusal.verdict.reason != schedule::Reason::kVolumes ||
        refusal.plugin == schedule::Plugin::kVolumeRestrictions) {
      return "";
    }
    return fmt::format("no {} can {} its volumes", node,
                       refusal.plugin == schedule::Plugin::kVolumeBinding ? "provide" : "attach");
  }

  schedule::Cluster& cluster_;
  const schedule::Profile& profile_;
  const schedule::Pod& pod_;
  schedule::NodeId leaving_;
  schedule::Pod tolerant_ = pod_;
  std::vector<std::string> places_;  // of its bound volumes
  std::map<schedule::NodeId, Refusals> refused_;
  Hurdle last_ = Hurdle::kPlaceOfVolumes;  // It leaves no node.
  std::vector<schedule::NodeId> closest_;  // They pass all earlier ones.
  std::vector<std::string> lacking_;
};

std::string missing_claim_step(const schedule::Cluster& cluster, const schedule::Pod& pod) {
  for (const schedule::PodClaim& each : pod.claims) {
    if (each.ephemeral || cluster.volumes().claim(pod.namespace_name, each.name) != nullptr) {
      continue;
    }
    return fmt::format("Check claimName, and whether the namespace {} has the claim {}.",
                       pod.namespace_name, each.name);
  }
  return "";
}

// Lifts one cause after another until the pod passes the filters or lacks only room, and returns
// all of these steps as a sentence. Returns "" if a few steps are not enough.
std::string tried_change(schedule::Cluster& cluster, const schedule::Profile& profile,
                         schedule::Pod pod, const CauseSearch& first) {
  constexpr std::size_t kMostSteps = 4;
  std::vector<std::string> steps = {first.relax(pod)};
  while (!steps.back().empty() && steps.size() <= kMostSteps) {
    schedule::Memory memory;
    if (decide(cluster, profile, pod, memory).outcome == schedule::Outcome::kScheduled) {
      return ways_text({{joined_with_and(steps)}});
    }
    const schedule::Pod before = pod;
    CauseSearch next(cluster, profile, before, first.leaving());
    if (next.find().empty()) break;
    steps.push_back(next.lacks_room() ? "make room on the nodes that it may then use"
                                      : next.relax(pod));
    if (next.lacks_room()) return ways_text({{joined_with_and(steps)}});
  }
  return "";
}

}  // namespace

bool DecidingCause::is_about_any(const std::vector<schedule::NodeId>& nodes) const {
  return std::ranges::any_of(
      nodes, [&](schedule::NodeId node) { return std::ranges::binary_search(closest, node); });
}

DecidingCause find_deciding_cause(schedule::Cluster& cluster, const schedule::Profile& profile,
                                  const schedule::Pod& pod, schedule::NodeId leaving) {
  CauseSearch search(cluster, profile, pod, leaving);
  DecidingCause cause{search.find()};
  if (cause.clause.empty()) return {"", missing_claim_step(cluster, pod)};
  cause.change = tried_change(cluster, profile, pod, search);
  cause.may_need_node = search.may_need_node();
  cause.closest = search.closest();
  if (search.is_held_by_volume() && leaving != schedule::kNoNode) {
    cause.change = "Move the pod's data to a volume that another node can reach.";
  } else if (search.is_held_by_volume()) {
    cause.change += cause.change.empty() ? "" : " ";
    cause.change += "A new node helps the waiting pod only where its volume is.";
  }
  return cause;
}

DecidingCause PendingCauses::cause_of(const schedule::Pod& pod, const std::string& message,
                                      bool is_old) {
  constexpr std::size_t kMostKinds = 20;
  std::vector<KnownPod>& known = known_[is_old];
  for (const KnownPod& each : known) {
    if (each.message == message && each.pod->claims == pod.claims &&
        static_cast<const schedule::PodRequirements&>(pod) == *each.pod) {
      return each.cause;
    }
  }
  DecidingCause cause{message.substr(0, message.find_last_not_of('.') + 1)};
  const auto place = profile_of(configuration_, pod);
  if (!place || pod.gated || known.size() == kMostKinds) return cause;
  const schedule::Profile& profile = configuration_.profiles[*place];
  if (message == waiting_message(cluster_, profile, pod)) {
    if (auto found = find_deciding_cause(cluster_, profile, pod); !found.clause.empty()) {
      cause = std::move(found);
    }
  }
  known.push_back({&pod, message, cause});
  return cause;
}

void PendingCauses::add(const schedule::Pod& pod, const std::string& workload,
                        const std::string& message, bool is_old) {
  constexpr std::size_t kMostNamed = 3;
  const DecidingCause cause = cause_of(pod, message, is_old);
  PendingCause& own =
      causes_.try_emplace({cause.clause, is_old}, PendingCause{cause, is_old}).first->second;
  ++own.pods;
  if (own.workloads.size() < kMostNamed && std::ranges::count(own.workloads, workload) == 0) {
    own.workloads.push_back(workload);
  }
}

std::vector<PendingCause> PendingCauses::take() {
  std::vector<PendingCause> all;
  all.reserve(causes_.size());
  for (auto& each : causes_) all.push_back(std::move(each.second));
  std::ranges::stable_sort(all, std::greater<>(), &PendingCause::pods);
  return all;
}

}  // namespace tightfit
