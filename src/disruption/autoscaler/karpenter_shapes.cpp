// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/karpenter_shapes.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "api/label_selector.hpp"
#include "cluster/predicates.hpp"
#include "cluster/taints.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::karpenter {
namespace {

using schedule::NodeId;
using schedule::SelectorOperator;
using schedule::SelectorRequirement;

constexpr std::string_view kSpot = "spot";
constexpr std::string_view kOnDemand = "on-demand";

std::optional<std::int64_t> integer_of(std::string_view text) {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

bool meets(const SelectorRequirement& requirement, const schedule::Labels& labels) {
  const bool is_lower_bound = requirement.op == SelectorOperator::kGreaterThan;
  if (!is_lower_bound && requirement.op != SelectorOperator::kLessThan) {
    return is_met_by(requirement, labels);
  }
  if (requirement.values.size() != 1) return false;
  const auto value = integer_of(value_at(labels, requirement.key));
  const auto bound = integer_of(requirement.values.front());
  return value && bound && (is_lower_bound ? *value > *bound : *value < *bound);
}

bool has_label(const schedule::Labels& labels, std::string_view key) {
  return std::ranges::count(labels, key, &schedule::Label::key) > 0;
}

void set_label(schedule::Labels& labels, std::string_view key, std::string_view value) {
  schedule::Label label{std::string(key), std::string(value)};
  std::erase_if(labels, [&](const schedule::Label& each) { return each.key == label.key; });
  labels.insert(std::ranges::lower_bound(labels, label.key, {}, &schedule::Label::key), label);
}

bool allows_value(const NodePool& pool, const std::string& key, const std::string& value) {
  if (key == kNodePoolLabel) return value == pool.name;
  if (has_label(pool.labels, key)) return value_at(pool.labels, key) == value;
  bool is_named = false;
  for (const SelectorRequirement& each : *pool.requirements) {
    if (each.key != key) continue;
    if (!meets(each, {{key, value}})) return false;
    is_named = true;
  }
  return is_named || is_set_by_cloud(key);
}

// Returns nothing unless the NodePool has a list of values for the label.
std::optional<std::vector<std::string>> listed_values(const NodePool& pool, std::string_view key) {
  if (!pool.requirements) return std::nullopt;
  for (const SelectorRequirement& each : *pool.requirements) {
    if (each.key != key || each.op != SelectorOperator::kIn) continue;
    std::vector<std::string> values = each.values;
    std::erase_if(values, [&](const auto& value) { return !allows_value(pool, each.key, value); });
    return values;
  }
  return std::nullopt;
}

// Other names have numbers that are no cores, such as Azure's DS11_v2 and E8-4s_v5, or sizes that
// are not in proportion, such as Azure's B series.
bool has_known_scheme(std::string_view type) {
  const auto has = [&](std::string_view part) { return type.find(part) != std::string_view::npos; };
  if (type.starts_with("Standard_")) {
    const auto version = has("_v") ? integer_of(type.substr(type.rfind("_v") + 2)) : std::nullopt;
    const bool is_general = type.starts_with("Standard_D") || type.starts_with("Standard_E");
    return !has("-") && (type.starts_with("Standard_F") || (is_general && version >= 3));
  }
  if (type.ends_with("large")) return has(".");
  return std::ranges::count(type, '-') == 2 &&
         (has("-standard-") || has("-highmem-") || has("-highcpu-"));
}

// A type's family, and its cores, by the names of AWS (m5.2xlarge), Azure (Standard_D8s_v5) and
// Google (n2-standard-8).
std::optional<std::pair<std::string, std::int64_t>> family_and_cores(std::string_view type) {
  if (!has_known_scheme(type)) return std::nullopt;
  constexpr std::int64_t kMostCores = 4096;
  constexpr std::string_view kDigits = "0123456789";
  std::size_t begin = type.rfind('-') + 1;
  std::size_t end = type.size();
  std::optional<std::int64_t> cores;
  if (type.ends_with("large")) {
    begin = type.rfind('.') + 1;
    const std::string_view size = type.substr(begin);
    const auto times = size == "xlarge" ? 1 : integer_of(size.substr(0, size.find("xlarge")));
    if (times && *times < kMostCores) cores = 4 * *times;
    if (size == "large") cores = 2;
  } else {
    if (type.starts_with("Standard_")) {
      begin = std::min(type.find_first_of(kDigits), type.size());
      end = std::min(type.find_first_not_of(kDigits, begin), type.size());
    }
    cores = integer_of(type.substr(begin, end - begin));
  }
  if (begin == 0 || !cores || *cores < 1 || *cores > kMostCores) return std::nullopt;
  return std::pair(std::string(type.substr(0, begin)).append("#").append(type.substr(end)), *cores);
}

// Within a family, cpu and memory grow in proportion. So does the limit of pods on AWS, up to a
// cap.
NodeShape resized(NodeShape shape, const std::string& type, std::int64_t from, std::int64_t to) {
  const auto scaled = [&](std::int64_t amount) { return saturated(Int128{amount} * to / from); };
  SnapshotNode& node = shape.node;
  for (std::int64_t* amount : {&node.allocatable.milli_cpu, &node.allocatable.memory,
                               &node.capacity_milli_cpu, &node.capacity_memory}) {
    *amount = scaled(*amount);
  }
  constexpr std::int64_t kKubeletDefault = 110;
  if (to < from && node.allowed_pods != kKubeletDefault) {
    node.allowed_pods = scaled(node.allowed_pods);
  }
  const std::string old_type = type_name(node);
  for (schedule::Label& label : node.labels) {
    const auto number = integer_of(label.value);
    if (label.value == old_type) {
      label.value = type;
    } else if (label.key.ends_with("/instance-size")) {
      label.value = type.substr(type.rfind('.') + 1);
    } else if (number && (label.key.ends_with("-cpu") || label.key.ends_with("-memory"))) {
      label.value = std::to_string(scaled(*number));
    }
  }
  shape.is_derived = true;
  return shape;
}

// Refers to its arguments.
class ShapeFinder {
 public:
  ShapeFinder(const SnapshotCluster& cluster, const Prices& prices)
      : cluster_(cluster), prices_(prices), selected_(selected_keys(cluster.snapshot(), true)) {
    for (NodeId id = 0; id < cluster.scheduled().nodes().size(); ++id) {
      const SnapshotNode& node = cluster.node(id);
      zones_.try_emplace(std::string(zone_name(node)), id);
      const std::string_view type = value_at(node.labels, kInstanceTypeLabel);
      if (type.empty() || is_control_plane(node) || (!prices.empty() && !prices.of(node))) continue;
      // Only Karpenter's own nodes have the labels that requirements ask for.
      NodeId& model = models_.try_emplace({type, is_spot(node)}, id).first->second;
      if (!has_label(cluster.node(model).labels, kNodePoolLabel)) model = id;
    }
    zones_.erase("");
  }

  // `pool`: null if the input lacks it.
  void add(const std::string& name, const NodePool* pool, const std::vector<NodeId>& members,
           std::vector<NodeShape>& shapes) const {
    std::vector<NodeShape> kinds = own_kinds(name, members);
    std::set<std::string> zones;
    for (const NodeId id : members) zones.emplace(zone_name(cluster_.node(id)));
    if (pool != nullptr && pool->requirements) {
      add_other_types(*pool, members, kinds);
      add_priced_types(kinds);
      for (NodeShape& each : kinds) apply_template(*pool, each.node);
      std::erase_if(kinds, [&](const NodeShape& each) {
        return !allows(*pool, each.node, Absence::kAllowed);
      });
      zones = zones_of(*pool);
    }
    for (NodeShape& kind : kinds) {
      if (!name.empty()) set_label(kind.node.labels, kInitializedLabel, "true");
      for (const std::string& zone : zones) shapes.push_back(in_zone(kind, zone));
    }
  }

 private:
  static bool has_type(const std::vector<NodeShape>& kinds, std::string_view type, bool as_spot) {
    return std::ranges::any_of(kinds, [&](const NodeShape& each) {
      return value_at(each.node.labels, kInstanceTypeLabel) == type &&
             is_spot(each.node) == as_spot;
    });
  }

  // What it means that a node lacks the label of a requirement.
  enum class Absence : std::uint8_t {
    kAllowed,  // the NodePool has such a node, and hand-written ones lack labels
    kAbsent,
    kUnknown,  // only the nodes of Karpenter have all labels of their type
  };
  static bool allows(const NodePool& pool, const SnapshotNode& node, Absence absence) {
    return std::ranges::all_of(*pool.requirements, [&](const SelectorRequirement& each) {
      if (each.key == kZoneLabel) return true;
      if (!has_label(node.labels, each.key)) {
        if (absence == Absence::kAllowed) return true;
        if (absence == Absence::kUnknown && is_set_by_cloud(each.key)) return false;
      }
      return meets(each, node.labels);
    });
  }

  static void apply_template(const NodePool& pool, SnapshotNode& node) {
    node.taints = pool.taints;
    set_label(node.labels, kNodePoolLabel, pool.name);
    for (const auto& [key, value] : pool.labels) set_label(node.labels, key, value);
    for (const SelectorRequirement& each : *pool.requirements) {
      if (each.op != SelectorOperator::kIn || each.values.empty() || is_set_by_cloud(each.key)) {
        continue;
      }
      if (!has_label(node.labels, each.key)) set_label(node.labels, each.key, each.values.front());
    }
  }

  // Nodes of one type are still different kinds if pods can tell them apart.
  std::vector<NodeShape> own_kinds(const std::string& name,
                                   const std::vector<NodeId>& members) const {
    std::vector<NodeShape> kinds;
    std::set<std::vector<std::string>> seen;
    for (const NodeId id : members) {
      const SnapshotNode& node = cluster_.node(id);
      std::vector<std::string> traits = {type_name(node), is_spot(node) ? "spot" : ""};
      for (const std::string_view key : selected_) traits.emplace_back(value_at(node.labels, key));
      for (const schedule::Taint& taint : node.taints) {
        if (!is_transient_taint(taint.key)) traits.push_back(taint.key + "=" + taint.value);
      }
      if (seen.insert(std::move(traits)).second) {
        kinds.push_back(shape_like(node, name, id, prices_));
      }
    }
    return kinds;
  }

  // Adds the types of other nodes, with the labels that tell the type and not the other group.
  void add_other_types(const NodePool& pool, const std::vector<NodeId>& members,
                       std::vector<NodeShape>& kinds) const {
    const NodeId own = members.empty() ? schedule::kNoNode : members.front();
    const auto is_foreign = [&](const schedule::Label& label) {
      if (own != schedule::kNoNode && has_label(cluster_.node(own).labels, label.key)) return false;
      return !is_set_by_cloud(label.key) || label.key.starts_with("node-role.") ||
             label.key.find("nodegroup") != std::string::npos;
    };
    for (const auto& [key, id] : models_) {
      if (has_type(kinds, key.first, key.second)) continue;
      // The node of the NodePool tells better which DaemonSets come.
      NodeShape kind =
          shape_like(cluster_.node(id), pool.name, own != schedule::kNoNode ? own : id, prices_);
      std::erase_if(kind.node.labels, is_foreign);
      if (!has_label(kind.node.labels, kCapacityTypeLabel)) {
        set_label(kind.node.labels, kCapacityTypeLabel, key.second ? kSpot : kOnDemand);
      }
      apply_template(pool, kind.node);
      const bool has_all_labels = has_label(cluster_.node(id).labels, kNodePoolLabel);
      if (allows(pool, kind.node, has_all_labels ? Absence::kAbsent : Absence::kUnknown)) {
        kinds.push_back(std::move(kind));
      }
    }
  }

  void add_priced_types(std::vector<NodeShape>& kinds) const {
    const std::size_t seen = kinds.size();
    for (std::size_t i = 0; i < seen; ++i) {
      const auto sibling = family_and_cores(type_name(kinds[i].node));
      // The number of GPUs follows no rule, and a name that misses the cores tells nothing.
      if (!sibling || std::ranges::any_of(kinds[i].node.allocatable.scalars, is_accelerator) ||
          (capacity_of(kinds[i].node).milli_cpu - 1) / 1000 + 1 != sibling->second) {
        continue;
      }
      for (const auto& [type, price] : prices_.by_name) {
        const auto other = family_and_cores(type);
        if (!other || other->first != sibling->first) continue;
        if (has_type(kinds, type, is_spot(kinds[i].node))) continue;
        kinds.push_back(resized(kinds[i], type, sibling->second, other->second));
        kinds.back().price = price;
      }
    }
  }

  static bool is_accelerator(const schedule::ScalarAmount& scalar) {
    return scalar.amount > 0 && scalar.name.find('/') != std::string::npos &&
           !scalar.name.starts_with("vpc.amazonaws.com/");
  }

  std::set<std::string> zones_of(const NodePool& pool) const {
    if (const auto listed = listed_values(pool, kZoneLabel)) {
      return {listed->begin(), listed->end()};
    }
    std::set<std::string> zones;
    for (const auto& [zone, id] : zones_) {
      if (allows_value(pool, std::string(kZoneLabel), zone)) zones.insert(zone);
    }
    if (zones_.empty()) zones.insert("");
    return zones;
  }

  // Storage drivers and clouds have further labels for the zone.
  NodeShape in_zone(NodeShape shape, const std::string& zone) const {
    if (zone == shape.zone) return shape;
    const auto there = zones_.find(zone);
    for (schedule::Label& label : shape.node.labels) {
      if (!shape.zone.empty() && label.value == shape.zone) {
        label.value = zone;
      } else if (label.key.ends_with("/zone-id") && there != zones_.end()) {
        label.value = value_at(cluster_.node(there->second).labels, label.key);
      }
    }
    if (!zone.empty()) set_label(shape.node.labels, kZoneLabel, zone);
    shape.zone = zone;
    return shape;
  }

  const SnapshotCluster& cluster_;
  const Prices& prices_;
  std::set<std::string_view> selected_;
  std::map<std::string, NodeId> zones_;                         // each with one of its nodes
  std::map<std::pair<std::string_view, bool>, NodeId> models_;  // by type, and whether it is spot
};

}  // namespace

bool is_set_by_cloud(std::string_view key) {
  const std::string_view domain = key.substr(0, key.find('/'));
  return domain.size() < key.size() &&
         (domain.starts_with("karpenter.") || domain.ends_with("kubernetes.io") ||
          domain.ends_with("k8s.aws") || domain == "eks.amazonaws.com");
}

std::int64_t cores_by_name(std::string_view type) {
  const auto read = family_and_cores(type);
  return read ? read->second : 0;
}

bool is_spot(const SnapshotNode& node) {
  return value_at(node.labels, kCapacityTypeLabel) == kSpot ||
         value_at(node.labels, "eks.amazonaws.com/capacityType") == "SPOT";
}

std::vector<NodeShape> known_shapes(const SnapshotCluster& cluster, const Prices& prices,
                                    bool has_all_nodes) {
  const std::vector<NodePool>& pools = cluster.snapshot().node_pools;
  std::map<std::string, std::vector<NodeId>> members;
  for (const NodePool& pool : pools) members[pool.name];
  for (NodeId id = 0; id < cluster.scheduled().nodes().size(); ++id) {
    const SnapshotNode& node = cluster.node(id);
    const std::string name(value_at(node.labels, kNodePoolLabel));
    if (!name.empty() || (has_all_nodes && !is_control_plane(node))) members[name].push_back(id);
  }
  std::vector<NodeShape> shapes;
  if (members.empty()) return shapes;
  const ShapeFinder finder(cluster, prices);
  for (const auto& [name, nodes] : members) {
    const auto pool = std::ranges::find(pools, name, &NodePool::name);
    if (pool != pools.end() ? !pool->can_grow() : !pools.empty()) continue;
    finder.add(name, pool != pools.end() ? &*pool : nullptr, nodes, shapes);
  }
  return shapes;
}

std::vector<const schedule::Pod*> daemons_on(const SnapshotCluster& cluster, NodeId node) {
  std::vector<const schedule::Pod*> daemons;
  if (node == schedule::kNoNode) return daemons;
  for (const schedule::PodId pod : cluster.scheduled().node(node).pods) {
    if (belongs_to_node(cluster.pod(pod))) daemons.push_back(&cluster.pod(pod));
  }
  return daemons;
}

std::vector<std::string> listed_zones(const NodePool& pool) {
  return listed_values(pool, kZoneLabel).value_or(std::vector<std::string>());
}

bool allows_unknown_types(const NodePool& pool, const std::vector<const NodeShape*>& shapes) {
  const auto types = listed_values(pool, kInstanceTypeLabel);
  if (!types) return true;
  for (const std::string_view capacity : {kOnDemand, kSpot}) {
    if (!allows_value(pool, std::string(kCapacityTypeLabel), std::string(capacity))) continue;
    for (const std::string& type : *types) {
      const auto is_it = [&](const NodeShape* shape) {
        return shape->group == pool.name && type_name(shape->node) == type &&
               is_spot(shape->node) == (capacity == kSpot);
      };
      if (std::ranges::none_of(shapes, is_it)) return true;
    }
  }
  return false;
}

bool may_serve(const NodePool& pool, const schedule::Pod& pod) {
  if (!pool.requirements) return true;
  if (schedule::untolerated_taint(pool.taints, pod.tolerations) != nullptr) return false;
  const auto is_allowed = [&](const schedule::Label& label) {
    return label.key != kHostnameLabel && allows_value(pool, label.key, label.value);
  };
  const auto may_meet = [&](const SelectorRequirement& each) {
    return each.op != SelectorOperator::kIn || std::ranges::any_of(each.values, [&](auto& value) {
             return is_allowed({each.key, value});
           });
  };
  const auto may_match = [&](const schedule::NodeSelectorTerm& term) {
    return term.match_fields.empty() && std::ranges::all_of(term.match_expressions, may_meet);
  };
  return std::ranges::all_of(pod.node_selector, is_allowed) &&
         (!pod.node_affinity.required ||
          std::ranges::any_of(*pod.node_affinity.required, may_match));
}

}  // namespace tightfit::karpenter
