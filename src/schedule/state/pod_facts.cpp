// SPDX-License-Identifier: Apache-2.0
#include "schedule/state/pod_facts.hpp"

#include <algorithm>

#include "api/workload_kind.hpp"

namespace tightfit::schedule {

bool AffinityTerm::matches(const PodLabels& pod, const LabelSet& namespace_labels,
                           const Texts& texts) const {
  const bool in_namespace =
      std::binary_search(namespaces.begin(), namespaces.end(), pod.namespace_name) ||
      namespace_selector.matches(namespace_labels, texts);
  return in_namespace && selector.matches(pod.labels, texts);
}

Mark mark_of(const AffinityTerm& term) {
  const auto label = term.selector.wanted_label();
  if (!label || term.namespaces.size() != 1 || !term.namespace_selector.selects_nothing())
    return {};
  return {term.namespaces.front(), *label};
}

std::uint64_t PodLoadHash::operator()(const PodLoad& load) const noexcept {
  std::uint64_t hash = mix(static_cast<std::uint64_t>(load.non_zero_milli_cpu),
                           static_cast<std::uint64_t>(load.non_zero_memory));
  for (const Amount& amount : load.requested) {
    hash = mix(mix(hash, amount.resource), static_cast<std::uint64_t>(amount.amount));
  }
  for (const Port& port : load.ports) {
    hash = mix(mix(mix(hash, port.ip), port.protocol), static_cast<std::uint64_t>(port.number));
  }
  return hash;
}

std::uint64_t PodLabelsHash::operator()(const PodLabels& labels) const noexcept {
  std::uint64_t hash = labels.namespace_name;
  for (const LabelIds& label : labels.labels) {
    hash = mix(hash, std::uint64_t{label.key} << 32 | label.value);
  }
  return hash;
}

std::uint64_t AffinityTermHash::operator()(const AffinityTerm& term) const noexcept {
  std::uint64_t hash = mix(term.selector.hash(), term.namespace_selector.hash());
  hash = mix(hash, term.topology_key);
  for (const TextId name : term.namespaces) hash = mix(hash, name);
  return hash;
}

std::uint64_t PodTermsHash::operator()(const PodTerms& terms) const noexcept {
  std::uint64_t hash = terms.required_affinity.size();
  for (const TermId term : terms.required_affinity) hash = mix(hash, term);
  for (const TermId term : terms.required_anti_affinity) hash = mix(hash, term);
  for (const WeightedTerm& weighted : terms.preferred) {
    hash = mix(mix(hash, weighted.term), static_cast<std::uint64_t>(weighted.weight));
  }
  return hash;
}

std::uint64_t PodClaimsHash::operator()(const PodClaims& claims) const noexcept {
  std::uint64_t hash = TextHash{}(claims.namespace_name);
  for (const PodClaim& claim : claims.claims) hash = mix(hash, TextHash{}(claim.name));
  return hash;
}

std::uint64_t LabelKeysHash::operator()(const std::vector<TextId>& keys) const noexcept {
  std::uint64_t hash = 0;
  for (const TextId key : keys) hash = mix(hash, key);
  return hash;
}

PodFacts::PodFacts() {
  texts_.insert("");
  for (const std::string_view name : {"cpu", "memory", "ephemeral-storage"}) {
    resources_.insert(name);
  }
  pod_terms_.insert(PodTerms{});
  claims_.insert(PodClaims{});
  required_keys_.insert(std::vector<TextId>());
  add_owner({Texts::kNone});
}

std::uint32_t PodFacts::add_owner(const ReplicaOwner& owner) {
  const std::uint32_t id = owners_.insert(owner);
  if (id == deployments_.size()) deployments_.push_back(id);
  return id;
}

std::uint32_t PodFacts::owner_of(const Pod& pod) {
  // The native cycle names controllers only for a profile that counts by them.
  if (!pod.controller || pod.controller->name.empty()) return kNoOwner;
  if (!has_replicas(workload_kind_of(pod))) return kNoOwner;
  // A virtual cluster makes one Service the controller of all its pods.
  if (pod.controller->kind == "Service") return kNoOwner;
  const std::string_view name = pod.controller->name;
  std::string_view revision;
  if (pod.controller->kind == "ReplicaSet") {
    for (const auto& [key, value] : pod.labels) {
      if (value.empty()) continue;
      if (key == kRolloutHash || (key == kTemplateHash && revision.empty())) revision = value;
    }
  }
  const ReplicaOwner owner{texts_.insert(pod.namespace_name), texts_.insert(pod.controller->kind),
                           texts_.insert(name), texts_.insert(revision)};
  const std::uint32_t id = add_owner(owner);
  if (!revision.empty() && deployments_[id] == id) {
    // A ReplicaSet is named after its Deployment and its revision.
    const std::uint32_t deployment = add_owner(
        {owner.namespace_name, kEmptyText, texts_.insert(name.substr(0, name.rfind('-')))});
    deployments_[id] = deployment;
  }
  return id;
}

std::uint32_t PodFacts::labels_of(const Pod& pod) {
  return labels_.insert(
      PodLabels{texts_.insert(pod.namespace_name), make_label_set(pod.labels, texts_)});
}

std::vector<Amount> PodFacts::amounts_of(const Resources& resources) {
  std::vector<Amount> amounts;
  amounts.reserve(kCommonResources + resources.scalars.size());
  const auto add = [&](ResourceId resource, std::int64_t amount) {
    if (amount != 0) amounts.push_back({resource, amount});
  };
  add(kMilliCpu, resources.milli_cpu);
  add(kMemory, resources.memory);
  add(kEphemeralStorage, resources.ephemeral_storage);
  for (const ScalarAmount& scalar : resources.scalars) {
    add(resources_.insert(scalar.name), scalar.amount);
  }
  std::sort(amounts.begin(), amounts.end());
  return amounts;
}

std::vector<Port> PodFacts::ports_of(const Pod& pod) {
  std::vector<Port> ports;
  for (const HostPort& port : pod.host_ports) {
    ports.push_back({texts_.insert(port.ip.empty() ? "0.0.0.0" : port.ip),
                     texts_.insert(port.protocol.empty() ? "TCP" : port.protocol), port.port});
  }
  return ports;
}

std::uint32_t PodFacts::load_of(const Pod& pod) {
  return loads_.insert(PodLoad{amounts_of(pod.node_request), pod.non_zero_milli_cpu,
                               pod.non_zero_memory, ports_of(pod)});
}

std::uint32_t PodFacts::claims_of(const Pod& pod) {
  return pod.claims.empty() ? kNoClaims : claims_.insert(PodClaims{pod.namespace_name, pod.claims});
}

std::uint32_t PodFacts::required_keys_of(const Pod& pod) {
  std::vector<TextId> keys;
  if (const auto& terms = pod.node_affinity.required; terms && !terms->empty()) {
    const auto has_fields = [](const NodeSelectorTerm& term) { return !term.match_fields.empty(); };
    if (std::any_of(terms->begin(), terms->end(), has_fields)) return kNoKeys;
    for (const SelectorRequirement& first : terms->front().match_expressions) {
      const auto names_key = [&](const NodeSelectorTerm& term) {
        return std::any_of(term.match_expressions.begin(), term.match_expressions.end(),
                           [&](const SelectorRequirement& each) { return each.key == first.key; });
      };
      if (std::all_of(terms->begin(), terms->end(), names_key)) {
        keys.push_back(texts_.insert(first.key));
      }
    }
  }
  for (const Label& label : pod.node_selector) keys.push_back(texts_.insert(label.key));
  if (keys.empty()) return kNoKeys;
  std::sort(keys.begin(), keys.end());
  return required_keys_.insert(std::move(keys));
}

// Source: newAffinityTerm of pkg/scheduler/framework.
std::optional<AffinityTerm> PodFacts::make_term(const PodAffinityTerm& term, TextId own_namespace) {
  const auto selector = make_selector(term.label_selector, texts_);
  const auto namespace_selector = make_selector(term.namespace_selector, texts_);
  if (!selector || !namespace_selector) return std::nullopt;
  AffinityTerm made{texts_.insert(term.topology_key), *selector, {}, *namespace_selector};
  for (const std::string& name : term.namespaces) made.namespaces.push_back(texts_.insert(name));
  if (term.namespaces.empty() && !term.namespace_selector) made.namespaces = {own_namespace};
  std::sort(made.namespaces.begin(), made.namespaces.end());
  return made;
}

std::uint32_t PodFacts::terms_of(const Pod& pod) {
  if (pod.pod_affinity == PodAffinity() && pod.pod_anti_affinity == PodAffinity()) return kNoTerms;
  const TextId own_namespace = texts_.insert(pod.namespace_name);
  PodTerms all;
  // If one term of a list is invalid, the scheduler's cache ignores the whole list.
  const auto add_required = [&](const std::vector<PodAffinityTerm>& terms,
                                std::vector<TermId>& list) {
    for (const PodAffinityTerm& term : terms) {
      auto made = make_term(term, own_namespace);
      if (!made) return list.clear();
      list.push_back(terms_.insert(std::move(*made)));
    }
  };
  const auto add_preferred = [&](const std::vector<WeightedPodAffinityTerm>& terms, int sign) {
    const std::size_t before = all.preferred.size();
    for (const WeightedPodAffinityTerm& weighted : terms) {
      auto made = make_term(weighted.term, own_namespace);
      if (!made) return all.preferred.resize(before);
      all.preferred.push_back(
          {std::int64_t{weighted.weight} * sign, terms_.insert(std::move(*made))});
    }
  };
  add_required(pod.pod_affinity.required, all.required_affinity);
  add_required(pod.pod_anti_affinity.required, all.required_anti_affinity);
  add_preferred(pod.pod_affinity.preferred, 1);
  add_preferred(pod.pod_anti_affinity.preferred, -1);
  const std::size_t known = pod_terms_.size();
  const std::uint32_t id = pod_terms_.insert(std::move(all));
  if (id < known) return id;
  const auto index = [&](TermId term) {
    const std::uint32_t mark = marks_.insert(mark_of(terms_[term]));
    terms_by_mark_.resize(marks_.size());
    std::vector<std::uint32_t>& ids = terms_by_mark_[mark];
    if (ids.empty() || ids.back() != id) ids.push_back(id);
  };
  for (const TermId term : pod_terms_[id].required_affinity) index(term);
  for (const TermId term : pod_terms_[id].required_anti_affinity) index(term);
  for (const WeightedTerm& weighted : pod_terms_[id].preferred) index(weighted.term);
  return id;
}

std::vector<std::uint32_t> PodFacts::terms_that_may_match(const PodLabels& pod,
                                                          std::size_t first) const {
  std::vector<std::uint32_t> found;
  const auto add = [&](const Mark& mark) {
    const std::uint32_t id = marks_.find(mark);
    if (id == marks_.kNone) return;
    const std::vector<std::uint32_t>& ids = terms_by_mark_[id];
    found.insert(found.end(), std::lower_bound(ids.begin(), ids.end(), first), ids.end());
  };
  add({});
  for (const LabelIds& label : pod.labels) add({pod.namespace_name, label});
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

}  // namespace tightfit::schedule
