// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/object_fields.hpp"
#include "api/scheduling_schema.hpp"
#include "kube/objects/device_objects.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/schema/object_kinds.hpp"

namespace tightfit {

// Reads the objects of resource.k8s.io, in v1 and in its beta versions.
template <typename Node, typename Report>
class DeviceSchema {
 public:
  using Fields = ObjectFields<Node, Report>;

  explicit DeviceSchema(Fields& fields) : fields_(fields), scheduling_(fields) {}

  // Adds an object of this kind to `objects`. `metadata` has what was read of its metadata.
  void read(ObjectKind kind, const SnapshotPod& metadata, const Node& spec, const Node& status,
            const FieldPath& spec_path, const FieldPath& status_path, DeviceObjects& objects) {
    const auto add_claim = [&](std::vector<ClaimObject>& list, ClaimSpec made) {
      list.push_back(
          {metadata.namespace_name, metadata.name, std::move(made), metadata.terminating});
    };
    switch (kind) {
      case ObjectKind::kDeviceClass:
        objects.classes.emplace_back(device_class(spec, spec_path)).name = metadata.name;
        objects.classes.back().creation_time = metadata.creation_time;
        break;
      case ObjectKind::kResourceSlice:
        objects.slices.emplace_back(slice(spec, spec_path)).slice.name = metadata.name;
        break;
      case ObjectKind::kResourceClaim:
        add_claim(objects.claims, claim_spec(spec, spec_path));
        read_claim_status(status, status_path, objects.claims.back());
        break;
      case ObjectKind::kResourceClaimTemplate:
        add_claim(objects.templates, template_spec(spec, spec_path));
        break;
      default:
        objects.taint_rules.emplace_back(taint_rule(spec, spec_path)).name = metadata.name;
    }
  }

 private:
  DeviceClassObject device_class(const Node& spec, const FieldPath& path) {
    DeviceClassObject made;
    made.resource = name(spec, path, "extendedResourceName");
    made.maps_resource = has_any(spec, path, {"extendedResourceRequest"});
    made.selectors = selectors(spec, path);
    return made;
  }

  SliceObject slice(const Node& spec, const FieldPath& path) {
    SliceObject made;
    schedule::ResourceSlice& slice = made.slice;
    slice.driver = required_name(spec, path, "driver");
    const Node pool = member(spec, path, "pool");
    const FieldPath within = path.child("pool");
    slice.pool = required_name(pool, within, "name");
    slice.generation = integer(pool, within, "generation");
    slice.slice_count = integer(pool, within, "resourceSliceCount");
    if (slice.slice_count < 1) {
      wrong(pool, within, "resourceSliceCount", "an integer of at least 1");
    }
    slice.nodes = nodes(spec, path);
    slice.per_device = flag(spec, path, "perDeviceNodeSelection");
    made.counter_sets = counters(spec, path, "sharedCounters", "name");
    const bool skips = has_any(spec, path, {"skipNodeOperations"});
    each(spec, path, "devices", [&](const Node& item, const FieldPath& at) {
      const Node basic = member(item, at, "basic");  // of v1beta1
      const FieldPath basic_path = at.child("basic");
      const bool is_nested = basic.kind() == ValueKind::kMap;
      made.devices.push_back(device(is_nested ? basic : item, is_nested ? basic_path : at, slice));
      made.devices.back().device.name = required_name(item, at, "name");
      if (skips) made.devices.back().device.form = schedule::DeviceForm::kOther;
    });
    return made;
  }

  ClaimSpec claim_spec(const Node& spec, const FieldPath& spec_path) {
    constexpr std::size_t kMost = 32;  // of requests, and of constraints
    const Node devices = member(spec, spec_path, "devices");
    const FieldPath path = spec_path.child("devices");
    ClaimSpec made;
    each(devices, path, "requests", [&](const Node& item, const FieldPath& at) {
      made.requests.push_back(request(item, at));
    });
    each(devices, path, "constraints", [&](const Node& item, const FieldPath& at) {
      const bool distinct = has_any(item, at, {"distinctAttribute"});
      made.constraints.push_back(
          {fields_.texts(member(item, at, "requests"), at.child("requests")),
           required_name(item, at, distinct ? "distinctAttribute" : "matchAttribute"), distinct});
    });
    if (made.requests.size() > kMost) wrong(devices, path, "requests", "at most 32 requests");
    if (made.constraints.size() > kMost) {
      wrong(devices, path, "constraints", "at most 32 constraints");
    }
    return made;
  }

  ClaimSpec template_spec(const Node& spec, const FieldPath& path) {
    return claim_spec(member(spec, path, "spec"), path.child("spec"));
  }

  void read_claim_status(const Node& status, const FieldPath& path, ClaimObject& claim) {
    each(status, path, "reservedFor", [&](const Node& item, const FieldPath& at) {
      const bool is_pod = name(item, at, "resource") == "pods";
      claim.reserved_for.push_back(is_pod ? name(item, at, "name") : "");
    });
    const Node allocation = member(status, path, "allocation");
    const FieldPath within = path.child("allocation");
    claim.allocated = allocation.kind() != ValueKind::kNull;
    claim.nodes = scheduling_.node_selector(member(allocation, within, "nodeSelector"),
                                            within.child("nodeSelector"));
    each(member(allocation, within, "devices"), within.child("devices"), "results",
         [&](const Node& item, const FieldPath& at) {
           claim.results.push_back(
               {name(item, at, "request"), name(item, at, "driver"), name(item, at, "pool"),
                name(item, at, "device"), flag(item, at, "adminAccess"),
                !name(item, at, "shareID").empty(), capacities(item, at, "consumedCapacity")});
         });
  }

  TaintRuleObject taint_rule(const Node& spec, const FieldPath& path) {
    const Node selector = member(spec, path, "deviceSelector");
    const FieldPath within = path.child("deviceSelector");
    const auto part = [&](std::string_view key) {
      return has_any(selector, within, {key}) ? std::optional(name(selector, within, key))
                                              : std::nullopt;
    };
    return {"",
            selector.kind() == ValueKind::kMap,
            part("driver"),
            part("pool"),
            part("device"),
            scheduling_.taint(member(spec, path, "taint"), path.child("taint"))};
  }

  Node member(const Node& object, const FieldPath& path, std::string_view key) {
    return fields_.template members<1>(object, path, {key})[0];
  }
  std::string name(const Node& object, const FieldPath& path, std::string_view key) {
    return std::string(fields_.name(member(object, path, key), path.child(key)));
  }
  std::string required_name(const Node& object, const FieldPath& path, std::string_view key) {
    std::string text = name(object, path, key);
    const ValueKind kind = member(object, path, key).kind();
    // Any other kind is reported already.
    if (text.empty() && (kind == ValueKind::kNull || kind == ValueKind::kString)) {
      wrong(object, path, key, "a name");
    }
    return text;
  }
  bool flag(const Node& object, const FieldPath& path, std::string_view key) {
    return fields_.flag(member(object, path, key), path.child(key));
  }
  std::int64_t integer(const Node& object, const FieldPath& path, std::string_view key) {
    return fields_.bytes(member(object, path, key), path.child(key));
  }
  template <typename F>
  void each(const Node& object, const FieldPath& path, std::string_view key, F f) {
    fields_.items(member(object, path, key), path.child(key), f);
  }
  bool has_any(const Node& object, const FieldPath& path,
               std::initializer_list<std::string_view> keys) {
    return std::any_of(keys.begin(), keys.end(), [&](std::string_view key) {
      return member(object, path, key).kind() != ValueKind::kNull;
    });
  }
  bool has_items(const Node& object, const FieldPath& path, std::string_view key) {
    bool found = false;
    each(object, path, key, [&](const Node& /*item*/, const FieldPath& /*at*/) { found = true; });
    return found;
  }
  void wrong(const Node& object, const FieldPath& path, std::string_view key,
             std::string_view expected) {
    fields_.report().wrong(member(object, path, key), path.child(key), expected);
  }

  std::vector<std::string> selectors(const Node& object, const FieldPath& path) {
    std::vector<std::string> expressions;
    each(object, path, "selectors", [&](const Node& item, const FieldPath& at) {
      const FieldPath cel = at.child("cel");
      expressions.emplace_back(fields_.text(member(member(item, at, "cel"), cel, "expression"),
                                            cel.child("expression")));
    });
    return expressions;
  }

  schedule::DeviceNodes nodes(const Node& object, const FieldPath& path) {
    schedule::DeviceNodes made{name(object, path, "nodeName"), flag(object, path, "allNodes"), {}};
    const auto terms =
        scheduling_.node_selector(member(object, path, "nodeSelector"), path.child("nodeSelector"));
    if (terms && terms->size() != 1) wrong(object, path, "nodeSelector", "exactly one term");
    if (terms && terms->size() == 1) made.term = terms->front();
    return made;
  }

  std::vector<CounterNames> counters(const Node& object, const FieldPath& path,
                                     std::string_view list, std::string_view set) {
    std::vector<CounterNames> all;
    each(object, path, list, [&](const Node& item, const FieldPath& at) {
      all.push_back({name(item, at, set), {}});
      fields_.entries(member(item, at, "counters"), at.child("counters"),
                      [&](std::string_view key, const Node& value, const FieldPath& /*at*/) {
                        if (value.kind() != ValueKind::kNull) all.back().counters.emplace_back(key);
                      });
    });
    return all;
  }

  // Domain and id.
  static std::pair<std::string, std::string> split_name(std::string_view name,
                                                        const std::string& driver) {
    const std::size_t slash = name.find('/');
    if (slash == std::string_view::npos) return {driver, std::string(name)};
    return {std::string(name.substr(0, slash)), std::string(name.substr(slash + 1))};
  }

  void read_attribute(const Node& node, const FieldPath& path, DeviceAttribute& attribute) {
    using Type = DeviceAttribute::Type;
    const auto [truth, number, text, version] =
        fields_.template members<4>(node, path, {"bool", "int", "string", "version"});
    if (has_any(node, path, {"bools", "ints", "strings", "versions"})) {
      attribute.type = Type::kList;
    } else if (number.kind() != ValueKind::kNull) {
      attribute.type = Type::kInt;
      attribute.number = fields_.bytes(number, path.child("int"));
    } else if (truth.kind() != ValueKind::kNull) {
      attribute.type = Type::kBool;
      attribute.number = fields_.flag(truth, path.child("bool")) ? 1 : 0;
    } else if (text.kind() != ValueKind::kNull) {
      attribute.text = fields_.text(text, path.child("string"));
    } else if (version.kind() != ValueKind::kNull) {
      attribute.type = Type::kVersion;
      attribute.text = fields_.text(version, path.child("version"));
    } else {
      fields_.report().wrong(node, path, "one of bool, int, string and version");
    }
  }

  std::vector<DeviceCapacity> capacities(const Node& object, const FieldPath& path,
                                         std::string_view key) {
    std::vector<DeviceCapacity> all;
    const auto amounts = fields_.amounts(member(object, path, key), path.child(key));
    for (const auto& [written, amount] : amounts.value_or(ResourceList())) {
      all.push_back({written, "", "", amount});
    }
    return all;
  }

  std::optional<Quantity> amount_if_set(const Node& object, const FieldPath& path,
                                        std::string_view key) {
    const Node node = member(object, path, key);
    return node.kind() == ValueKind::kNull ? std::nullopt : fields_.amount(node, path.child(key));
  }

  std::shared_ptr<const CapacityPolicy> request_policy(const Node& node, const FieldPath& path) {
    constexpr std::size_t kMost = 10;
    if (node.kind() == ValueKind::kNull) return nullptr;
    const auto made = std::make_shared<CapacityPolicy>();
    made->standard = amount_if_set(node, path, "default");
    each(node, path, "validValues", [&](const Node& item, const FieldPath& at) {
      made->values.push_back(fields_.amount(item, at).value_or(Quantity()));
    });
    if (made->values.size() > kMost) wrong(node, path, "validValues", "at most 10 values");
    const Node range = member(node, path, "validRange");
    const FieldPath within = path.child("validRange");
    made->has_range = range.kind() != ValueKind::kNull;
    made->min = amount_if_set(range, within, "min");
    made->max = amount_if_set(range, within, "max");
    made->step = amount_if_set(range, within, "step");
    return made;
  }

  DeviceProperties properties(const Node& node, const FieldPath& path, const std::string& driver) {
    constexpr std::size_t kMost = 32;
    DeviceProperties made{driver, {}, {}, flag(node, path, "allowMultipleAllocations")};
    fields_.entries(
        member(node, path, "attributes"), path.child("attributes"),
        [&](std::string_view key, const Node& value, const FieldPath& at) {
          if (made.attributes.size() > kMost) return;
          auto [domain, id] = split_name(key, driver);
          const auto place = id == key ? made.attributes.end() : made.attributes.begin();
          read_attribute(value, at,
                         *made.attributes.insert(place, {std::move(domain), std::move(id)}));
        });
    fields_.entries(
        member(node, path, "capacity"), path.child("capacity"),
        [&](std::string_view key, const Node& value, const FieldPath& at) {
          auto [domain, id] = split_name(key, driver);
          const auto amount = fields_.amount(member(value, at, "value"), at.child("value"));
          made.capacity.push_back(
              {std::string(key), std::move(domain), std::move(id), amount.value_or(Quantity()),
               request_policy(member(value, at, "requestPolicy"), at.child("requestPolicy"))});
        });
    if (made.attributes.size() + made.capacity.size() > kMost) {
      fields_.report().wrong(node, path, "at most 32 attributes and capacities");
    }
    return made;
  }

  DeviceObject device(const Node& node, const FieldPath& path,
                      const schedule::ResourceSlice& slice) {
    using schedule::DeviceForm;
    DeviceObject made{{},
                      properties(node, path, slice.driver),
                      counters(node, path, "consumesCounters", "counterSet")};
    schedule::Device& device = made.device;
    device.nodes = slice.per_device ? nodes(node, path) : slice.nodes;
    device.taints = scheduling_.taints(member(node, path, "taints"), path.child("taints"));
    device.binds_to_node = flag(node, path, "bindsToNode");
    device.has_binding_conditions = has_items(node, path, "bindingConditions");
    if (has_any(node, path, {"nodeAllocatableResources"})) device.form = DeviceForm::kOther;
    if (!made.consumes.empty()) device.form = DeviceForm::kPartition;
    return made;
  }

  ClaimSpec::Choice choice(const Node& node, const FieldPath& path, std::string full_name) {
    ClaimSpec::Choice made;
    schedule::DeviceChoice& choice = made.choice;
    choice.name = std::move(full_name);
    choice.device_class = required_name(node, path, "deviceClassName");
    const std::string mode = name(node, path, "allocationMode");
    choice.all = mode == "All";
    if (!choice.all && !mode.empty() && mode != "ExactCount") {
      wrong(node, path, "allocationMode", "ExactCount or All");
    }
    const std::int64_t count = integer(node, path, "count");
    if (count < 0) wrong(node, path, "count", "an integer of at least 1");
    choice.count = std::max<std::int64_t>(count, 1);
    choice.admin_access = flag(node, path, "adminAccess");
    choice.tolerations =
        scheduling_.tolerations(member(node, path, "tolerations"), path.child("tolerations"));
    made.selectors = selectors(node, path);
    made.has_derived_attributes = has_items(node, path, "derivedAttributes");
    made.capacity = capacities(member(node, path, "capacity"), path.child("capacity"), "requests");
    return made;
  }

  ClaimSpec::Request request(const Node& node, const FieldPath& path) {
    ClaimSpec::Request made{required_name(node, path, "name"), {}, false};
    each(node, path, "firstAvailable", [&](const Node& item, const FieldPath& at) {
      made.prioritized = true;
      made.choices.push_back(choice(item, at, made.name + "/" + required_name(item, at, "name")));
    });
    if (std::ssize(made.choices) > schedule::kMostSubrequests) {
      wrong(node, path, "firstAvailable", "at most 8 subrequests");
    }
    const ValueKind listed = member(node, path, "firstAvailable").kind();
    // A wrong type is reported already, and `exactly` is not what is missing.
    if (made.prioritized || (listed != ValueKind::kNull && listed != ValueKind::kList)) return made;
    if (has_any(node, path, {"deviceClassName"})) {  // of v1beta1
      made.choices.push_back(choice(node, path, made.name));
    } else {
      made.choices.push_back(
          choice(member(node, path, "exactly"), path.child("exactly"), made.name));
    }
    return made;
  }

  Fields& fields_;
  SchedulingSchema<Node, Report> scheduling_;
};

}  // namespace tightfit
