// SPDX-License-Identifier: Apache-2.0
// NodeAffinity, NodeName and NodeDeclaredFeatures: which nodes a pod asks for.
#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "schedule/plugins/plugin.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

namespace {

constexpr std::string_view kNameField = "metadata.name";

bool is_empty(const NodeSelectorTerm& term) {
  return term.match_expressions.empty() && term.match_fields.empty();
}

class NodeAffinityFilter : public NodeFilter {
 public:
  explicit NodeAffinityFilter(const Cycle& cycle)
      : cycle_(cycle),
        added_({}, cycle.profile.added_affinity, cycle.cluster.facts().texts()),
        own_(cycle.pod.node_selector, cycle.pod.node_affinity, cycle.cluster.facts().texts()) {
    for (const std::vector<NodeSelectorTerm>& terms : cycle.pod.volume_node_selectors) {
      volumes_.emplace_back(Labels(), NodeAffinity{terms, {}}, cycle.cluster.facts().texts());
    }
  }

  Verdict filter(NodeId node) const override {
    const NodeState& state = cycle_.cluster.node(node);
    if (!added_.matches(state, cycle_.texts())) {
      return {Code::kUnresolvable, Reason::kAddedNodeAffinity};
    }
    if (!own_.matches(state, cycle_.texts())) return {Code::kUnresolvable, Reason::kNodeAffinity};
    for (const RequiredNodeAffinity& volume : volumes_) {
      if (!volume.matches(state, cycle_.texts()))
        return {Code::kUnresolvable, Reason::kNodeAffinity};
    }
    return {};
  }

 private:
  const Cycle& cycle_;
  RequiredNodeAffinity added_;
  RequiredNodeAffinity own_;
  // Kept apart from the pod's own affinity, by which PodTopologySpread chooses its domains.
  std::vector<RequiredNodeAffinity> volumes_;
};

struct WeightedNodeTerm {
  std::int64_t weight = 0;
  NodeTerm term;
};

class NodeAffinityScorer : public NodeScorer {
 public:
  NodeAffinityScorer(const Cycle& cycle, std::vector<WeightedNodeTerm> terms)
      : cycle_(cycle), terms_(std::move(terms)) {}

  std::int64_t score(NodeId node) const override {
    std::int64_t sum = 0;
    for (const WeightedNodeTerm& weighted : terms_) {
      if (weighted.term.matches(cycle_.cluster.node(node), cycle_.texts())) sum += weighted.weight;
    }
    return sum;
  }
  void normalize(const std::vector<NodeId>&, std::vector<std::int64_t>& scores) const override {
    const std::int64_t max = *std::max_element(scores.begin(), scores.end());
    for (std::int64_t& score : scores) score = normalized_by_max(score, max, false);
  }

 private:
  const Cycle& cycle_;
  std::vector<WeightedNodeTerm> terms_;
};

bool lists_names(const SelectorRequirement& field) {
  return field.key == kNameField && field.op == SelectorOperator::kIn;
}

// The names that meet all requirements of a term on metadata.name.
std::vector<TextId> named_nodes(const NodeSelectorTerm& term, Texts& texts) {
  std::optional<std::vector<TextId>> names;
  for (const SelectorRequirement& field : term.match_fields) {
    if (!lists_names(field)) continue;
    std::vector<TextId> values;
    for (const std::string& value : field.values) values.push_back(texts.insert(value));
    if (!names) {
      names = std::move(values);
      continue;
    }
    std::erase_if(*names, [&](TextId name) {
      return std::find(values.begin(), values.end(), name) == values.end();
    });
  }
  return names.value_or(std::vector<TextId>());
}

}  // namespace

std::optional<NodeTerm> NodeTerm::make(const NodeSelectorTerm& term, Texts& texts) {
  NodeTerm made;
  const auto labels = Selector::of({}, term.match_expressions, texts);
  if (!labels) return std::nullopt;
  made.labels_ = *labels;
  for (const SelectorRequirement& field : term.match_fields) {
    const bool equal = field.op == SelectorOperator::kIn;
    if ((!equal && field.op != SelectorOperator::kNotIn) || field.values.size() != 1) {
      return std::nullopt;
    }
    made.fields_.push_back({field.key == kNameField, equal, texts.insert(field.values.front())});
  }
  return made;
}

bool NodeTerm::matches(const NodeState& node, const Texts& texts) const {
  return labels_.matches(node.labels, texts) &&
         std::all_of(fields_.begin(), fields_.end(), [&](const Field& field) {
           const bool same = field.is_name ? field.value == node.name : texts[field.value].empty();
           return same == field.equal;
         });
}

RequiredNodeAffinity::RequiredNodeAffinity(const Labels& node_selector,
                                           const NodeAffinity& affinity, Texts& texts)
    : node_selector_(Selector::of_labels(node_selector, texts)),
      has_terms_(affinity.required.has_value()) {
  if (!has_terms_) return;
  for (const NodeSelectorTerm& term : *affinity.required) {
    if (is_empty(term)) continue;
    if (auto made = NodeTerm::make(term, texts)) terms_.push_back(std::move(*made));
  }
}

bool RequiredNodeAffinity::matches(const NodeState& node, const Texts& texts) const {
  if (!node_selector_.matches(node.labels, texts)) return false;
  return !has_terms_ || std::any_of(terms_.begin(), terms_.end(), [&](const NodeTerm& term) {
    return term.matches(node, texts);
  });
}

bool names_its_nodes(const NodeAffinity& affinity) {
  return affinity.required && !affinity.required->empty() &&
         std::all_of(affinity.required->begin(), affinity.required->end(),
                     [](const NodeSelectorTerm& term) {
                       return std::any_of(term.match_fields.begin(), term.match_fields.end(),
                                          lists_names);
                     });
}

FilterPlan filter_node_affinity(const Cycle& cycle) {
  const auto& required = cycle.pod.node_affinity.required;
  if (!required && cycle.pod.node_selector.empty() && !cycle.profile.added_affinity.required &&
      cycle.pod.volume_node_selectors.empty()) {
    return {};
  }
  FilterPlan plan{{}, std::make_unique<NodeAffinityFilter>(cycle), {}};
  if (!names_its_nodes(cycle.pod.node_affinity)) return plan;
  std::vector<TextId> names;
  for (const NodeSelectorTerm& term : *required) {
    const std::vector<TextId> named = named_nodes(term, cycle.cluster.facts().texts());
    names.insert(names.end(), named.begin(), named.end());
  }
  if (names.empty()) plan.verdict = {Code::kUnresolvable, Reason::kConflictingNodeNames};
  plan.node_names = std::move(names);
  return plan;
}

ScorePlan score_node_affinity(const Cycle& cycle, bool prepared) {
  const auto& added = cycle.profile.added_affinity.preferred;
  const auto& own = cycle.pod.node_affinity.preferred;
  if (prepared && added.empty() && own.empty()) return {};
  std::vector<WeightedNodeTerm> terms;
  for (const auto* list : {&added, &own}) {
    for (const PreferredNodeTerm& preferred : *list) {
      if (preferred.weight == 0 || is_empty(preferred.term)) continue;
      auto term = NodeTerm::make(preferred.term, cycle.cluster.facts().texts());
      if (!term) return {{Code::kError, Reason::kInvalidPreferredNodeTerm}, nullptr};
      terms.push_back({preferred.weight, std::move(*term)});
    }
  }
  return {{}, std::make_unique<NodeAffinityScorer>(cycle, std::move(terms))};
}

// NodeName

namespace {

class NameFilter : public NodeFilter {
 public:
  explicit NameFilter(const Cycle& cycle) : cycle_(cycle) {}
  Verdict filter(NodeId node) const override {
    if (cycle_.cluster.node_name(node) == cycle_.pod.node_name) return {};
    return {Code::kUnresolvable, Reason::kNodeName};
  }

 private:
  const Cycle& cycle_;
};

}  // namespace

FilterPlan filter_node_name(const Cycle& cycle) {
  if (cycle.pod.node_name.empty()) return {};
  FilterPlan plan{{}, std::make_unique<NameFilter>(cycle), {}};
  if (cycle.profile.semantics >= Semantics::k137) {
    plan.node_names = {cycle.cluster.facts().texts().insert(cycle.pod.node_name)};
  }
  return plan;
}

// NodeDeclaredFeatures

namespace {

struct Feature {
  std::string_view name;
  Semantics since;
};
// The features that kube-scheduler infers from a pod's spec.
// Source: AllFeatures of k8s.io/component-helpers/nodedeclaredfeatures.
constexpr Feature kInferred[] = {
    {"RestartAllContainersOnContainerExits", Semantics::k136},
    {"UserNamespacesHostNetworkSupport", Semantics::k136},
    {"VolumeBindMountOptions", Semantics::k137},
    {"CgroupNamespacesSupport", Semantics::k138},
    {"CgroupOptions", Semantics::k138},
    {"NetworkIsolatedPods", Semantics::k138},
    {"PerPodPIDLimit", Semantics::k138},
    {"PodCertificateMLDSA", Semantics::k138},
    {"SecurityProfileOCI", Semantics::k138},
};

class FeaturesFilter : public NodeFilter {
 public:
  FeaturesFilter(const Cycle& cycle, std::vector<std::string_view> required)
      : cycle_(cycle), required_(std::move(required)) {}

  Verdict filter(NodeId node) const override {
    const auto& declared = cycle_.cluster.node(node).declared_features;
    for (const std::string_view feature : required_) {
      if (std::find(declared.begin(), declared.end(), feature) == declared.end()) {
        return {Code::kUnresolvable, Reason::kDeclaredFeatures};
      }
    }
    return {};
  }

 private:
  const Cycle& cycle_;
  std::vector<std::string_view> required_;
};

}  // namespace

FilterPlan filter_node_declared_features(const Cycle& cycle) {
  std::vector<std::string_view> required;
  for (const std::string_view name : cycle.pod.required_features) {
    const auto* const known =
        std::find_if(std::begin(kInferred), std::end(kInferred),
                     [name](const Feature& each) { return each.name == name; });
    if (known == std::end(kInferred) || cycle.profile.semantics >= known->since) {
      required.push_back(name);
    }
  }
  if (required.empty()) return {};
  return {{}, std::make_unique<FeaturesFilter>(cycle, std::move(required)), {}};
}

}  // namespace tightfit::schedule
