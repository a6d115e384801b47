// SPDX-License-Identifier: Apache-2.0
// What matters about a pod to others: its part in the sums of its node, its labels, and its
// affinity terms. Pods with equal values share a number.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "schedule/state/selector.hpp"

namespace tightfit::schedule {

// The number of a resource in a cluster: first these three, then scalar resources in the order in
// which they appear.
using ResourceId = std::uint32_t;
inline constexpr ResourceId kMilliCpu = 0;
inline constexpr ResourceId kMemory = 1;
inline constexpr ResourceId kEphemeralStorage = 2;
inline constexpr std::size_t kCommonResources = 3;

struct Amount {
  ResourceId resource = 0;
  std::int64_t amount = 0;
  auto operator<=>(const Amount&) const = default;
};

struct Port {
  TextId ip = 0;
  TextId protocol = 0;
  std::int32_t number = 0;
  bool operator==(const Port&) const = default;
};

// What a pod uses of its node.
struct PodLoad {
  std::vector<Amount> requested;  // no zeros
  std::int64_t non_zero_milli_cpu = 0;
  std::int64_t non_zero_memory = 0;
  std::vector<Port> ports;
  bool operator==(const PodLoad&) const = default;
};

// What selectors match against.
struct PodLabels {
  TextId namespace_name = 0;
  LabelSet labels;
  bool operator==(const PodLabels&) const = default;
};

// A term of pod affinity or anti-affinity.
struct AffinityTerm {
  TextId topology_key = 0;
  Selector selector;
  std::vector<TextId> namespaces;  // sorted
  Selector namespace_selector;     // the namespaces that it selects count, too

  bool matches(const PodLabels& pod, const LabelSet& namespace_labels, const Texts& texts) const;
  bool operator==(const AffinityTerm&) const = default;
};
using TermId = std::uint32_t;

// What a pod must have to be selected: a label in its namespace. Clusters have thousands of
// workloads with their own labels and selectors. Marks find the few that may match.
struct Mark {
  std::uint32_t owner = Texts::kNone;  // the namespace; kNone: any pod may match
  LabelIds label;
  bool operator==(const Mark&) const = default;
};
struct MarkHash {
  std::uint64_t operator()(const Mark& mark) const noexcept {
    return mix(mix(mark.owner, mark.label.key), mark.label.value);
  }
};
Mark mark_of(const AffinityTerm& term);

struct WeightedTerm {
  std::int64_t weight = 0;  // negative for anti-affinity
  TermId term = 0;
  bool operator==(const WeightedTerm&) const = default;
};

// The terms that a pod has.
struct PodTerms {
  std::vector<TermId> required_affinity;
  std::vector<TermId> required_anti_affinity;
  std::vector<WeightedTerm> preferred;
  bool operator==(const PodTerms&) const = default;
};

// Its PersistentVolumeClaims.
struct PodClaims {
  std::string namespace_name;
  std::vector<PodClaim> claims;
  bool operator==(const PodClaims&) const = default;
};

// The controller of some replicas.
struct ReplicaOwner {
  TextId namespace_name = 0;
  TextId kind = 0;
  TextId name = 0;
  TextId revision = 0;  // A simulated rollout changes only the pod-template-hash.
  bool operator==(const ReplicaOwner&) const = default;
};

struct ReplicaOwnerHash {
  std::uint64_t operator()(const ReplicaOwner& owner) const noexcept {
    return mix(mix(mix(owner.namespace_name, owner.kind), owner.name), owner.revision);
  }
};
struct PodLoadHash {
  std::uint64_t operator()(const PodLoad& load) const noexcept;
};
struct PodLabelsHash {
  std::uint64_t operator()(const PodLabels& labels) const noexcept;
};
struct AffinityTermHash {
  std::uint64_t operator()(const AffinityTerm& term) const noexcept;
};
struct PodTermsHash {
  std::uint64_t operator()(const PodTerms& terms) const noexcept;
};
struct PodClaimsHash {
  std::uint64_t operator()(const PodClaims& claims) const noexcept;
};
struct LabelKeysHash {
  std::uint64_t operator()(const std::vector<TextId>& keys) const noexcept;
};

class PodFacts {
 public:
  PodFacts();

  // These return the number of the pod's values. The pod need not be in the cluster.
  std::uint32_t labels_of(const Pod& pod);
  std::uint32_t load_of(const Pod& pod);
  std::uint32_t terms_of(const Pod& pod);
  std::uint32_t claims_of(const Pod& pod);
  std::uint32_t required_keys_of(const Pod& pod);
  std::uint32_t owner_of(const Pod& pod);

  const PodLabels& labels(std::uint32_t id) const { return labels_[id]; }
  std::size_t labels_count() const { return labels_.size(); }
  const PodLoad& load(std::uint32_t id) const { return loads_[id]; }
  std::size_t loads_count() const { return loads_.size(); }
  const PodTerms& terms(std::uint32_t id) const { return pod_terms_[id]; }
  std::size_t terms_count() const { return pod_terms_.size(); }
  static constexpr std::uint32_t kNoTerms = 0;  // a pod without affinity terms
  // The numbers of all PodTerms from `first` on with a term that matches the pod, and of few
  // others.
  std::vector<std::uint32_t> terms_that_may_match(const PodLabels& pod,
                                                  std::size_t first = 0) const;
  const PodClaims& claims(std::uint32_t id) const { return claims_[id]; }
  static constexpr std::uint32_t kNoClaims = 0;
  // The keys of node labels that the pod's nodeSelector names, or every term of its required node
  // affinity; sorted. None for a pod that selects nodes by name, as those of a DaemonSet do.
  const std::vector<TextId>& required_keys(std::uint32_t id) const { return required_keys_[id]; }
  std::size_t required_keys_count() const { return required_keys_.size(); }
  static constexpr std::uint32_t kNoKeys = 0;
  static constexpr std::uint32_t kNoOwner = 0;  // The pod is no replica, or has no controller.
  std::size_t owner_count() const { return owners_.size(); }
  // Returns the number that all ReplicaSets of a Deployment share. Other owners have their own.
  std::uint32_t deployment_of(std::uint32_t owner) const { return deployments_[owner]; }

  // Makes a term as the pod itself has it. Returns nothing if it is invalid.
  std::optional<AffinityTerm> make_term(const PodAffinityTerm& term, TextId own_namespace);
  const AffinityTerm& term(TermId id) const { return terms_[id]; }
  std::size_t term_count() const { return terms_.size(); }

  // Leaves out zeros.
  std::vector<Amount> amounts_of(const Resources& resources);
  std::string_view resource_name(ResourceId id) const { return resources_[id]; }
  ResourceId resource_id(std::string_view name) { return resources_.insert(name); }
  std::size_t resource_count() const { return resources_.size(); }

  std::vector<Port> ports_of(const Pod& pod);

  Texts& texts() { return texts_; }
  const Texts& texts() const { return texts_; }

 private:
  std::uint32_t add_owner(const ReplicaOwner& owner);

  Texts texts_;
  Distinct<std::string, TextHash> resources_;
  Distinct<PodLabels, PodLabelsHash> labels_;
  Distinct<PodLoad, PodLoadHash> loads_;
  Distinct<PodTerms, PodTermsHash> pod_terms_;
  Distinct<PodClaims, PodClaimsHash> claims_;
  Distinct<std::vector<TextId>, LabelKeysHash> required_keys_;
  Distinct<ReplicaOwner, ReplicaOwnerHash> owners_;
  std::vector<std::uint32_t> deployments_;  // by owner
  Distinct<AffinityTerm, AffinityTermHash> terms_;
  Distinct<Mark, MarkHash> marks_;                         // of the terms
  std::vector<std::vector<std::uint32_t>> terms_by_mark_;  // numbers of PodTerms, sorted
};

}  // namespace tightfit::schedule
