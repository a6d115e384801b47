// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "api/object_fields.hpp"
#include "base/text.hpp"
#include "base/time.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Reads what evictions and node autoscalers depend on. In nodes and pods a value of a wrong type
// counts as absent: the scheduler needs none of them, and without the object every answer is wrong.
template <typename Node, typename Report>
class DisruptionSchema {
 public:
  using Fields = ObjectFields<Node, Report>;

  explicit DisruptionSchema(Fields& fields) : fields_(fields) {}

  Node member(const Node& object, const FieldPath& path, std::string_view name) {
    if (object.kind() != ValueKind::kMap) return Node();
    return fields_.template members<1>(object, path, {name})[0];
  }

  // In YAML people leave out the quotes around true and false.
  static std::string_view word(const Node& node) {
    if (node.kind() == ValueKind::kBool) return node.boolean() ? "true" : "false";
    return node.kind() == ValueKind::kString ? node.string() : std::string_view();
  }

  // Since 1970; 0 if absent.
  static std::int64_t seconds(const Node& node) {
    return parse_time(word(node)).value_or(0) / 1000;
  }

  schedule::Labels annotations(const Node& node, const FieldPath& path) {
    schedule::Labels found;
    if (node.kind() != ValueKind::kMap) return found;
    const auto values = fields_.members(node, path, kAutoscalerAnnotations);
    for (std::size_t i = 0; i < values.size(); ++i) {
      if (values[i].kind() == ValueKind::kNull) continue;
      found.push_back({std::string(kAutoscalerAnnotations[i]), std::string(word(values[i]))});
    }
    return found;
  }

  void read_ready(const Node& conditions, const FieldPath& path, SnapshotNode& node) {
    fields_.some_items(conditions, path, [&](const Node& item, const FieldPath& at) {
      if (word(member(item, at, "type")) != "Ready") return false;
      node.not_ready = !equals_but_for_case(word(member(item, at, "status")), "True");
      node.heartbeat_time = seconds(member(item, at, "lastHeartbeatTime"));
      return true;
    });
  }

  // REQUIRES: the node has its allocatable amounts.
  void read_capacity(const Node& capacity, const FieldPath& path, SnapshotNode& node) {
    if (capacity.kind() != ValueKind::kMap) return;
    const auto amount = [](const Node& value, std::string_view resource) -> std::int64_t {
      if (value.kind() == ValueKind::kNull) return 0;
      const auto parsed = parse_quantity(value.quantity_text().value_or(""), kDefaultSemantics);
      const auto* const quantity = std::get_if<Quantity>(&parsed);
      return quantity != nullptr && quantity->sign() > 0 ? counted_amount(resource, *quantity) : 0;
    };
    const auto [cpu, memory] = fields_.template members<2>(capacity, path, {kCpu, kMemory});
    node.capacity_milli_cpu = amount(cpu, kCpu);
    node.capacity_memory = amount(memory, kMemory);
    for (const schedule::ScalarAmount& each : node.allocatable.scalars) {
      if (each.name.find('/') == std::string::npos) continue;
      fields_.if_it_matters(member(capacity, path, each.name), [&](const Node& value) {
        const std::int64_t installed = amount(value, each.name);
        if (installed > each.amount) node.installed.push_back({each.name, installed});
        return installed > each.amount;
      });
    }
  }

  // Whether a client wrote spec.nodeName. A scheduler's binding leaves no entry in managedFields.
  bool manages_node_name(const Node& managed_fields, const FieldPath& path) {
    bool found = false;
    fields_.some_items(managed_fields, path, [&](const Node& item, const FieldPath& at) {
      const Node spec = member(member(item, at, "fieldsV1"), at, "f:spec");
      if (member(spec, at, "f:nodeName").kind() != ValueKind::kMap) return false;
      found = true;
      return true;
    });
    return found;
  }

  // Reads the flags of a container if it runs cluster-autoscaler. Other arguments may be secret.
  void read_autoscaler(const Node& container, const FieldPath& path, std::string_view name,
                       std::string_view image, SnapshotPod& pod) {
    constexpr std::string_view kName = "cluster-autoscaler";
    const std::string_view tagged = image.substr(image.rfind('/') + 1);
    if (!name.ends_with(kName) && !tagged.substr(0, tagged.find_first_of(":@")).ends_with(kName)) {
      return;
    }
    pod.autoscaler_image = image.empty() ? kName : image;
    bool value_follows = false;
    bool is_first = true;
    const auto read = [&](const Node& item, const FieldPath& /*at*/) {
      std::string_view text = word(item);
      if (std::exchange(is_first, false) && text.ends_with(kName) && text.find(' ') == text.npos) {
        pod.shows_autoscaler_flags = true;
        return true;
      }
      if (value_follows) {
        pod.autoscaler_flags.back() += text;
        value_follows = false;
        return true;
      }
      if (text.starts_with("$(")) {
        pod.shows_autoscaler_flags = false;
        return true;
      }
      if (!text.starts_with("--")) return false;
      text.remove_prefix(2);
      const std::string_view flag = text.substr(0, text.find('='));
      if (!is_autoscaler_flag(flag)) return false;
      pod.autoscaler_flags.emplace_back(text);
      if (flag.size() < text.size()) return true;
      value_follows = !is_boolean_autoscaler_flag(flag);
      pod.autoscaler_flags.back() += value_follows ? "=" : "=true";
      return true;
    };
    for (const std::string_view list : {"command", "args"}) {
      fields_.some_items(member(container, path, list), path.child(list), read);
    }
  }

 private:
  Fields& fields_;
};

}  // namespace tightfit
