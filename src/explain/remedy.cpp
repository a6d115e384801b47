// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "base/names.hpp"
#include "base/text.hpp"
#include "cluster/taints.hpp"
#include "explain/causes.hpp"
#include "explain/pod_answer.hpp"

namespace tightfit {
namespace {

// Tries the changed pod and records the node where it would go.
bool helps(SnapshotCluster& cluster, const Placement& placement, const schedule::Pod& changed,
           Remedy& remedy) {
  const Placement then = place(cluster, *placement.pod, changed, *placement.profile);
  remedy.node = then.decision.node;
  return then.placed();
}

bool refused_by(const Placement& placement, schedule::Reason reason) {
  const auto& refusals = placement.account.refusals;
  return std::any_of(refusals.begin(), refusals.end(), [reason](const schedule::Refusal& refusal) {
    return refusal.verdict.reason == reason;
  });
}

// All values of a label on nodes, or all keys of their labels.
std::set<std::string_view> values_of(const schedule::Cluster& cluster, std::string_view key) {
  const schedule::Texts& texts = cluster.facts().texts();
  const schedule::TextId id = texts.find(key);
  std::set<std::string_view> values;
  for (const schedule::NodeState& node : cluster.nodes()) {
    if (!node.exists) continue;
    if (const schedule::TextId* value = schedule::find_label(node.labels, id)) {
      values.insert(texts[*value]);
    }
  }
  return values;
}

std::set<std::string_view> keys_of(const schedule::Cluster& cluster) {
  const schedule::Texts& texts = cluster.facts().texts();
  std::set<std::string_view> keys;
  for (const schedule::NodeState& node : cluster.nodes()) {
    for (const schedule::LabelIds& label : node.labels) keys.insert(texts[label.key]);
  }
  return keys;
}

// "eu-1" and "eu-2" are two names, not a misspelled one.
std::string without_digits(std::string_view name) {
  std::string rest(name);
  std::erase_if(rest, [](char c) { return c >= '0' && c <= '9'; });
  return rest;
}

// The name that was probably meant by an unknown one: the only name that is this similar and begins
// with the same letter. "" if it is not clear.
std::string_view meant(const std::string& name, const std::set<std::string_view>& names) {
  constexpr std::size_t kShortest = 3;
  if (name.size() < kShortest) return "";
  std::string_view nearest;
  std::size_t least = std::min<std::size_t>(name.size() / 3, 3) + 1;
  for (const std::string_view candidate : names) {
    // Names of zones and pools often differ only in the last character.
    const bool other_letter =
        candidate.size() == name.size() &&
        candidate.substr(0, name.size() - 1) == name.substr(0, name.size() - 1);
    if (candidate.substr(0, 1) != name.substr(0, 1) || other_letter ||
        without_digits(candidate) == without_digits(name)) {
      continue;
    }
    const std::size_t changes = name_distance(name, candidate);
    if (changes > least || (changes == least && nearest.empty())) continue;
    nearest = changes < least ? candidate : std::string_view();
    least = changes;
  }
  return nearest;
}

// Labels whose values are similar by design, such as "m5.large" and "m5.xlarge".
bool has_near_values(std::string_view key) {
  constexpr std::string_view kKeys[] = {
      "kubernetes.io/hostname", "node.kubernetes.io/instance-type", "topology.kubernetes.io/region",
      "topology.kubernetes.io/zone"};
  return std::find(std::begin(kKeys), std::end(kKeys), key) != std::end(kKeys);
}

// The name that has replaced a deprecated label of nodes; "" if the key is none of these.
std::string_view successor_of(std::string_view key) {
  constexpr std::pair<std::string_view, std::string_view> kRenamed[] = {
      {"beta.kubernetes.io/os", "kubernetes.io/os"},
      {"beta.kubernetes.io/arch", "kubernetes.io/arch"},
      {"beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"},
      {"failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"},
      {"failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"}};
  for (const auto& [before, now] : kRenamed) {
    if (key == before) return now;
  }
  return "";
}

std::optional<Remedy> try_selector(SnapshotCluster& cluster, const Placement& placement) {
  if (!refused_by(placement, schedule::Reason::kNodeAffinity)) return std::nullopt;
  for (std::size_t i = 0; i < placement.asked.node_selector.size(); ++i) {
    Remedy remedy;
    remedy.kind = RemedyKind::kSelector;
    remedy.selector_now = placement.asked.node_selector[i];
    remedy.selector = meant_label(cluster, remedy.selector_now);
    if (remedy.selector == remedy.selector_now) continue;
    schedule::Pod changed = placement.asked;
    changed.node_selector[i] = remedy.selector;
    if (helps(cluster, placement, changed, remedy)) return remedy;
  }
  return std::nullopt;
}

std::optional<Remedy> try_uncordon(SnapshotCluster& cluster, const Placement& placement) {
  // A cordoned node has this taint, too.
  const schedule::Toleration cordon{kCordonTaintKey, schedule::TolerationOperator::kExists, "",
                                    schedule::TaintEffect::kNoSchedule};
  if (!refused_by(placement, schedule::Reason::kUnschedulable)) return std::nullopt;
  Remedy remedy;
  remedy.kind = RemedyKind::kUncordon;
  schedule::Pod changed = placement.asked;
  changed.tolerations.push_back(cordon);
  if (!helps(cluster, placement, changed, remedy)) return std::nullopt;
  return remedy;
}

// The next lower round amount: two digits of milli-CPU or of Mi.
std::int64_t written_amount(std::string_view resource, std::int64_t amount) {
  std::int64_t unit = resource == "cpu" ? 1 : std::int64_t{1} << 20;
  while (amount / unit >= 100) unit *= 10;
  return amount / unit * unit;
}

std::int64_t* amount_in(schedule::Resources& resources, std::string_view name) {
  if (name == "cpu") return &resources.milli_cpu;
  if (name == "memory") return &resources.memory;
  if (name == "ephemeral-storage") return &resources.ephemeral_storage;
  return nullptr;
}

// The pod with a smaller request for one resource. Returns nothing for other than the common
// resources.
std::optional<schedule::Pod> with_less(const schedule::Pod& pod, std::string_view resource,
                                       std::int64_t less) {
  schedule::Pod changed = pod;
  for (schedule::Resources* request :
       {&changed.filter_request, &changed.score_request, &changed.node_request}) {
    std::int64_t* amount = amount_in(*request, resource);
    if (amount == nullptr) return std::nullopt;
    *amount -= less;
  }
  return changed;
}

// For a cpu request of 500 without a node of that size, the user probably forgot the "m".
std::optional<Remedy> try_unit(SnapshotCluster& cluster, const Placement& placement) {
  constexpr std::int64_t kNobodyMeans = 50'000;
  Remedy remedy;
  remedy.kind = RemedyKind::kUnit;
  remedy.resource = "cpu";
  remedy.from = placement.asked.filter_request.milli_cpu;
  remedy.to = remedy.from / 1000;
  const std::optional<Oversize> oversize = find_oversize(cluster, placement);
  if (!oversize || oversize->resource != remedy.resource || remedy.from < kNobodyMeans ||
      remedy.from % 1000 != 0) {
    return std::nullopt;
  }
  const auto changed = with_less(placement.asked, remedy.resource, remedy.from - remedy.to);
  if (!changed || !helps(cluster, placement, *changed, remedy)) return std::nullopt;
  return remedy;
}

std::optional<Remedy> try_request(SnapshotCluster& cluster, const Placement& placement) {
  const std::optional<schedule::NodeId> node = nearest_node(cluster, placement);
  if (!node) return std::nullopt;
  const std::vector<Obstacle> obstacles = find_obstacles(cluster, placement, *node);
  if (obstacles.size() != 1 || obstacles.front().shortages.size() != 1) return std::nullopt;
  const schedule::Shortage& shortage = obstacles.front().shortages.front();
  Remedy remedy;
  remedy.resource = shortage.name;
  remedy.from = shortage.requested;
  remedy.to = written_amount(shortage.name, shortage.allocatable - shortage.used);
  const auto changed = with_less(placement.asked, shortage.name, remedy.from - remedy.to);
  if (remedy.to * 2 < remedy.from || !changed || !helps(cluster, placement, *changed, remedy)) {
    return std::nullopt;
  }
  return remedy;
}

// Whether a node has a resource, as GPUs, and is kept by a taint of that name for pods that request
// it, which this one does not.
bool is_for_others(const schedule::Pod& pod, const schedule::Node& node,
                   const schedule::Taint& taint) {
  const auto has = [&](const std::vector<schedule::ScalarAmount>& scalars) {
    return std::any_of(scalars.begin(), scalars.end(),
                       [&](const auto& scalar) { return scalar.name == taint.key; });
  };
  return has(node.allocatable.scalars) && !has(pod.filter_request.scalars);
}

std::optional<Remedy> try_toleration(SnapshotCluster& cluster, const Placement& placement) {
  if (!refused_by(placement, schedule::Reason::kTaint)) return std::nullopt;
  std::vector<schedule::Taint> taints;  // in the order of the nodes
  for (const SnapshotNode& node : cluster.snapshot().nodes) {
    for (const schedule::Taint& taint : node.taints) {
      if (taint.effect != schedule::TaintEffect::kNoSchedule ||
          taint_kind(taint.key) != TaintKind::kDedicated ||
          is_for_others(placement.asked, node, taint)) {
        continue;
      }
      if (std::find(taints.begin(), taints.end(), taint) == taints.end()) taints.push_back(taint);
    }
  }
  constexpr std::size_t kTried = 5;
  if (taints.size() > kTried) return std::nullopt;
  for (const schedule::Taint& taint : taints) {
    Remedy remedy;
    remedy.kind = RemedyKind::kToleration;
    remedy.taint = taint;
    schedule::Pod changed = placement.asked;
    changed.tolerations.push_back(
        {taint.key, schedule::TolerationOperator::kEqual, taint.value, taint.effect});
    if (helps(cluster, placement, changed, remedy)) return remedy;
  }
  return std::nullopt;
}

}  // namespace

schedule::Label meant_label(const SnapshotCluster& cluster, const schedule::Label& written) {
  const auto values = values_of(cluster.scheduled(), written.key);
  if (values.contains(written.value)) return written;
  schedule::Label label = written;
  const auto in_other_case = std::ranges::find_if(
      values, [&](std::string_view each) { return lower_case(each) == lower_case(written.value); });
  if (values.empty()) {
    label.key = successor_of(written.key);
    if (label.key.empty()) label.key = meant(written.key, keys_of(cluster.scheduled()));
  } else if (in_other_case != values.end()) {
    label.value = *in_other_case;
  } else if (!has_near_values(written.key)) {
    label.value = meant(written.value, values);
  }
  return values_of(cluster.scheduled(), label.key).contains(label.value) && !label.value.empty()
             ? label
             : written;
}

std::vector<Remedy> find_remedies(SnapshotCluster& cluster, const Placement& placement) {
  std::vector<Remedy> all;
  if (placement.decision.outcome != schedule::Outcome::kUnschedulable) return all;
  for (const auto& attempt : {try_selector, try_uncordon, try_unit, try_request, try_toleration}) {
    if (std::optional<Remedy> remedy = attempt(cluster, placement)) all.push_back(*remedy);
  }
  return all;
}

}  // namespace tightfit
