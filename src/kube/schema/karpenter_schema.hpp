// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/object_fields.hpp"
#include "api/scheduling_schema.hpp"
#include "document/scalar_parsers.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/schema/disruption_schema.hpp"

namespace tightfit {

// Reads the NodePools and NodeClaims of Karpenter.
template <typename Node, typename Report>
class KarpenterSchema {
 public:
  using Fields = ObjectFields<Node, Report>;

  explicit KarpenterSchema(Fields& fields) : fields_(fields), lenient_(fields) {}

  NodePool node_pool(const Node& spec, const FieldPath& spec_path) {
    const auto [replicas, disruption, limits, weight, pattern] = fields_.template members<5>(
        spec, spec_path, {"replicas", "disruption", "limits", "weight", "template"});
    const FieldPath path = spec_path.child("disruption");
    const auto [policy, after, budgets] = fields_.template members<3>(
        disruption, path, {"consolidationPolicy", "consolidateAfter", "budgets"});
    NodePool pool;
    pool.is_static = replicas.kind() != ValueKind::kNull;
    pool.consolidation_policy = fields_.name(policy, path.child("consolidationPolicy"));
    pool.consolidate_after = fields_.name(after, path.child("consolidateAfter"));
    fields_.items(budgets, path.child("budgets"), [&](const Node& item, const FieldPath& at) {
      const auto [nodes, reasons, cron] =
          fields_.template members<3>(item, at, {"nodes", "reasons", "schedule"});
      pool.budgets.push_back({std::string(fields_.name(nodes, at.child("nodes"))),
                              fields_.texts(reasons, at.child("reasons")),
                              cron.kind() != ValueKind::kNull});
    });
    if (budgets.kind() == ValueKind::kNull) pool.budgets.emplace_back();
    pool.limits = fields_.amounts(limits, spec_path.child("limits")).value_or(ResourceList());
    pool.weight = fields_.count(weight, spec_path.child("weight")).value_or(0);
    read_template(pattern, spec_path.child("template"), pool);
    return pool;
  }

  bool is_not_ready(const Node& status, const FieldPath& path) {
    SnapshotNode holder;
    lenient_.read_ready(lenient_.member(status, path, "conditions"), path, holder);
    return holder.not_ready;
  }

  // `created` is in seconds since 1970, and 0 if it is not known.
  void read_lifetime(const Node& spec, const FieldPath& path, std::int64_t created,
                     NodeClaim& claim) {
    const auto seconds = [&](std::string_view field) -> std::optional<std::int64_t> {
      const auto nanos = parse_duration(Lenient::word(lenient_.member(spec, path, field)));
      if (!nanos || *nanos < 0) return std::nullopt;
      return *nanos / 1'000'000'000;
    };
    claim.grace_seconds = seconds("terminationGracePeriod");
    if (const auto life = seconds("expireAfter"); life && created > 0) {
      claim.expiry_time = created + *life;
    }
  }

  NodeClaim node_claim(const Node& status, const FieldPath& path) {
    const auto [node, last_event, conditions] =
        fields_.template members<3>(status, path, {"nodeName", "lastPodEventTime", "conditions"});
    NodeClaim claim{std::string(fields_.name(node, path.child("nodeName"))),
                    Lenient::seconds(last_event)};
    fields_.some_items(conditions, path, [&](const Node& item, const FieldPath& at) {
      const std::string_view type = Lenient::word(lenient_.member(item, at, "type"));
      if (type != "Consolidatable" && type != "Drifted" && type != "Initialized") return false;
      if (!equals_but_for_case(Lenient::word(lenient_.member(item, at, "status")), "True")) {
        return true;
      }
      if (type != "Initialized") {
        (type == "Drifted" ? claim.is_drifted : claim.is_consolidatable) = true;
      } else if (claim.last_pod_event == 0) {
        claim.last_pod_event = Lenient::seconds(lenient_.member(item, at, "lastTransitionTime"));
      }
      return true;
    });
    return claim;
  }

 private:
  using Lenient = DisruptionSchema<Node, Report>;

  void read_template(const Node& pattern, const FieldPath& path, NodePool& pool) {
    const auto [metadata, spec] = fields_.template members<2>(pattern, path, {"metadata", "spec"});
    const FieldPath meta = path.child("metadata");
    pool.labels = fields_.labels(lenient_.member(metadata, meta, "labels"), meta.child("labels"));
    const FieldPath within = path.child("spec");
    const auto [requirements, taints] =
        fields_.template members<2>(spec, within, {"requirements", "taints"});
    if (requirements.kind() == ValueKind::kNull) return read_taint_effects(taints, within, pool);
    pool.taints = SchedulingSchema<Node, Report>(fields_).taints(taints, within.child("taints"));
    std::vector<schedule::SelectorRequirement>& read = pool.requirements.emplace();
    fields_.items(
        requirements, within.child("requirements"),
        [&](const Node& item, const FieldPath& at) { read.push_back(requirement(item, at)); });
  }

  // Snapshots of earlier releases have no more of a taint than the effect PreferNoSchedule.
  void read_taint_effects(const Node& taints, const FieldPath& path, NodePool& pool) {
    fields_.some_items(taints, path, [&](const Node& item, const FieldPath& at) {
      if (Lenient::word(lenient_.member(item, at, "effect")) != "PreferNoSchedule") return false;
      pool.taints.push_back({"", "", schedule::TaintEffect::kPreferNoSchedule});
      return true;
    });
  }

  schedule::SelectorRequirement requirement(const Node& item, const FieldPath& path) {
    const auto [key, op, values] =
        fields_.template members<3>(item, path, {"key", "operator", "values"});
    const std::string_view name = fields_.text(op, path.child("operator"));
    // Karpenter has the further operators Gte and Lte, which are Gt and Lt of the next number.
    const bool includes_bound = name == "Gte" || name == "Lte";
    schedule::SelectorRequirement read{std::string(fields_.text(key, path.child("key"))),
                                       selector_operator(includes_bound ? name.substr(0, 2) : name),
                                       {}};
    fields_.items(values, path.child("values"), [&](const Node& value, const FieldPath& at) {
      read.values.emplace_back(fields_.name(value, at));
    });
    if (read.op == schedule::SelectorOperator::kUnknown) {
      fields_.report().wrong(op, path.child("operator"),
                             "In, NotIn, Exists, DoesNotExist, Gt, Lt, Gte or Lte");
    }
    if (includes_bound && read.values.size() == 1) {
      std::string& text = read.values.front();
      std::int32_t bound = 0;
      std::from_chars(text.data(), text.data() + text.size(), bound);
      text = std::to_string(std::int64_t{bound} + (name == "Gte" ? -1 : 1));
    }
    return read;
  }

  Fields& fields_;
  Lenient lenient_;
};

}  // namespace tightfit
