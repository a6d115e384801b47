// SPDX-License-Identifier: Apache-2.0
#include "schedule/capi/flat_values.hpp"

#include <optional>
#include <utility>

namespace tightfit::capi {
namespace {

using schedule::LabelSelector;
using schedule::NodeSelectorTerm;
using schedule::SelectorOperator;
using schedule::SelectorRequirement;
using schedule::TaintEffect;

schedule::Labels read_labels(FlatReader& reader) {
  return reader.list([&] {
    schedule::Label label;
    label.key = reader.text();
    label.value = reader.text();
    return label;
  });
}

std::vector<SelectorRequirement> read_requirements(FlatReader& reader) {
  return reader.list([&] {
    SelectorRequirement requirement;
    requirement.key = reader.text();
    requirement.op = reader.one_of(SelectorOperator::kUnknown);
    requirement.values = reader.texts();
    if (requirement.op == SelectorOperator::kUnknown) requirement.unknown_op = reader.text();
    return requirement;
  });
}

std::optional<LabelSelector> read_selector(FlatReader& reader) {
  return reader.optional([&] {
    LabelSelector selector;
    selector.match_labels = read_labels(reader);
    selector.match_expressions = read_requirements(reader);
    return selector;
  });
}

NodeSelectorTerm read_node_term(FlatReader& reader) {
  NodeSelectorTerm term;
  term.match_expressions = read_requirements(reader);
  term.match_fields = read_requirements(reader);
  return term;
}

schedule::NodeAffinity read_node_affinity(FlatReader& reader) {
  schedule::NodeAffinity affinity;
  affinity.required =
      reader.optional([&] { return reader.list([&] { return read_node_term(reader); }); });
  affinity.preferred = reader.list([&] {
    schedule::PreferredNodeTerm preferred;
    preferred.weight = reader.int32();
    preferred.term = read_node_term(reader);
    return preferred;
  });
  return affinity;
}

schedule::PodAffinityTerm read_pod_term(FlatReader& reader) {
  schedule::PodAffinityTerm term;
  term.label_selector = read_selector(reader);
  term.namespaces = reader.texts();
  term.namespace_selector = read_selector(reader);
  term.topology_key = reader.text();
  return term;
}

schedule::PodAffinity read_pod_affinity(FlatReader& reader) {
  schedule::PodAffinity affinity;
  affinity.required = reader.list([&] { return read_pod_term(reader); });
  affinity.preferred = reader.list([&] {
    schedule::WeightedPodAffinityTerm weighted;
    weighted.weight = reader.int32();
    weighted.term = read_pod_term(reader);
    return weighted;
  });
  return affinity;
}

std::vector<schedule::TopologySpreadConstraint> read_constraints(FlatReader& reader) {
  return reader.list([&] {
    schedule::TopologySpreadConstraint constraint;
    constraint.max_skew = reader.int32();
    constraint.topology_key = reader.text();
    constraint.do_not_schedule = reader.flag();
    constraint.label_selector = read_selector(reader);
    constraint.min_domains = reader.int32();
    constraint.honor_node_affinity = reader.flag();
    constraint.honor_node_taints = reader.flag();
    return constraint;
  });
}

std::int64_t read_amount(FlatReader& reader) {
  const std::int64_t amount = reader.int64();
  if (amount < 0) reader.fail();
  return amount;
}

schedule::Resources read_resources(FlatReader& reader) {
  schedule::Resources resources;
  resources.milli_cpu = read_amount(reader);
  resources.memory = read_amount(reader);
  resources.ephemeral_storage = read_amount(reader);
  resources.scalars = reader.list([&] {
    schedule::ScalarAmount scalar;
    scalar.name = reader.text();
    scalar.amount = read_amount(reader);
    return scalar;
  });
  return resources;
}

std::vector<schedule::Plugin> read_plugins(FlatReader& reader) {
  return reader.list([&] {
    const auto plugin = schedule::parse_plugin(reader.text());
    if (!plugin) reader.fail();
    return plugin.value_or(schedule::Plugin::kNodeName);
  });
}

}  // namespace

schedule::Profile read_profile(FlatReader& reader) {
  schedule::Profile profile;
  profile.pre_filter = read_plugins(reader);
  profile.filter = read_plugins(reader);
  profile.pre_score = read_plugins(reader);
  for (const schedule::Plugin plugin : read_plugins(reader)) {
    profile.score.push_back({plugin, reader.int64()});
  }
  profile.percentage_of_nodes_to_score = 100;
  profile.fit.ignored_resources = reader.texts();
  profile.fit.ignored_resource_groups = reader.texts();
  profile.fit_rules = reader.list([&] {
    schedule::FitRule rule;
    rule.pods.requests = reader.text();
    rule.pods.strategy = reader.text();
    rule.pods.namespace_name = reader.text();
    rule.pods.selector = read_selector(reader);
    rule.pods.owner_kind = reader.text();
    return rule;
  });
  profile.balanced_resources = reader.texts();
  profile.added_affinity = read_node_affinity(reader);
  profile.spread.system = reader.flag();
  profile.spread.constraints = read_constraints(reader);
  profile.hard_pod_affinity_weight = reader.int32();
  profile.ignore_preferred_terms_of_existing_pods = reader.flag();
  profile.device_classes = reader.list([&] {
    schedule::DeviceClassResource entry;
    entry.name = reader.text();
    entry.resource = reader.text();
    return entry;
  });
  profile.scarce_node_labels = reader.texts();
  profile.replica_limits = reader.list([&] {
    ReplicaLimit limit;
    limit.topology_key = reader.text();
    limit.max_percent = reader.int32();
    return limit;
  });
  if (profile.replica_limits.size() > kMostReplicaLimits) reader.fail();
  profile.ignores_absent = reader.flag();
  profile.ignores_unusable = reader.flag();
  profile.protects_replicas = reader.flag();
  profile.avoided_resources = reader.texts();
  profile.domain_key = reader.text();
  return profile;
}

schedule::Node read_node(FlatReader& reader) {
  schedule::Node node;
  node.name = reader.text();
  node.labels = read_labels(reader);
  node.taints = reader.list([&] {
    schedule::Taint taint;
    taint.key = reader.text();
    taint.value = reader.text();
    taint.effect = reader.one_of(TaintEffect::kUnknown);
    return taint;
  });
  node.unschedulable = reader.flag();
  node.allocatable = read_resources(reader);
  node.allowed_pods = read_amount(reader);
  node.images = reader.list([&] {
    schedule::NodeImage image;
    image.names = reader.texts();
    image.size = read_amount(reader);
    return image;
  });
  node.declared_features = reader.texts();
  node.device_amounts = reader.list([&] {
    schedule::DeviceAmount amount;
    amount.resource = reader.text();
    amount.count.total = read_amount(reader);
    amount.count.in_use = read_amount(reader);
    return amount;
  });
  return node;
}

schedule::Namespace read_namespace(FlatReader& reader) {
  schedule::Namespace object;
  object.name = reader.text();
  object.labels = read_labels(reader);
  return object;
}

schedule::Pod read_placed_pod(FlatReader& reader) {
  schedule::Pod pod;
  pod.namespace_name = reader.text();
  pod.labels = read_labels(reader);
  pod.terminating = reader.flag();
  pod.node_request = read_resources(reader);
  pod.non_zero_milli_cpu = read_amount(reader);
  pod.non_zero_memory = read_amount(reader);
  pod.host_ports = reader.list([&] {
    schedule::HostPort port;
    port.ip = reader.text();
    port.protocol = reader.text();
    port.port = reader.int32();
    return port;
  });
  pod.pod_affinity = read_pod_affinity(reader);
  pod.pod_anti_affinity = read_pod_affinity(reader);
  return pod;
}

void read_owner(FlatReader& reader, schedule::Pod& pod) {
  pod.controller = reader.optional([&] {
    schedule::ControllerReference controller;
    controller.kind = reader.text();
    controller.name = reader.text();
    return controller;
  });
  pod.runs_to_completion = reader.flag();
  pod.is_group_member = reader.flag();
  if (!reader.flag()) return;
  pod.membership.group = reader.text();
  pod.membership.size = reader.int32();
  pod.membership.created = reader.int64();
  if (pod.membership.size < 0) reader.fail();
}

schedule::Pod read_nominated_pod(FlatReader& reader, const std::string& node) {
  std::string name = reader.text();
  schedule::Pod pod = read_placed_pod(reader);
  pod.name = std::move(name);
  pod.nominated_node_name = node;
  return pod;
}

schedule::Pod read_asking_pod(FlatReader& reader) {
  schedule::Pod pod = read_placed_pod(reader);
  pod.filter_request = read_resources(reader);
  pod.score_request = read_resources(reader);
  pod.tolerations = reader.list([&] {
    schedule::Toleration toleration;
    toleration.key = reader.text();
    toleration.op = reader.one_of(schedule::TolerationOperator::kOther);
    toleration.value = reader.text();
    toleration.effect = reader.one_of(TaintEffect::kUnknown);
    return toleration;
  });
  pod.node_selector = read_labels(reader);
  pod.node_affinity = read_node_affinity(reader);
  pod.spread_constraints = read_constraints(reader);
  pod.default_selector = read_selector(reader);
  pod.images = reader.texts();
  pod.volume_images = reader.texts();
  pod.required_features = reader.texts();
  pod.strategy = reader.text();
  pod.volume_node_selectors =
      reader.list([&] { return reader.list([&] { return read_node_term(reader); }); });
  pod.unclaimed_parts = read_resources(reader).scalars;
  read_owner(reader, pod);
  return pod;
}

}  // namespace tightfit::capi
