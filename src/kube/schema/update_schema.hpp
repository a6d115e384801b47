// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

#include "api/object_fields.hpp"
#include "kube/objects/update_strategy.hpp"

namespace tightfit {

// Reads how a workload replaces its pods.
template <typename Node, typename Report>
class UpdateSchema {
 public:
  explicit UpdateSchema(ObjectFields<Node, Report>& fields) : fields_(fields) {}

  // `field`: the member of the spec that has the strategy. The caller names the workload.
  UpdateStrategy read(const Node& spec, const FieldPath& spec_path, std::string_view field) {
    const auto [strategy, min_ready, paused, management] = fields_.template members<4>(
        spec, spec_path, {field, "minReadySeconds", "paused", "podManagementPolicy"});
    UpdateStrategy update;
    update.min_ready_seconds = count(min_ready, spec_path.child("minReadySeconds"));
    update.paused = fields_.flag(paused, spec_path.child("paused"));
    update.parallel =
        fields_.text(management, spec_path.child("podManagementPolicy")) == "Parallel";

    const FieldPath path = spec_path.child(field);
    const auto [type, rolling] =
        fields_.template members<2>(strategy, path, {"type", "rollingUpdate"});
    const std::string_view name = fields_.text(type, path.child("type"));
    if (name == "Recreate") {
      update.type = UpdateStrategy::Type::kRecreate;
    } else if (name == "OnDelete") {
      update.type = UpdateStrategy::Type::kOnDelete;
    } else if (!name.empty() && name != "RollingUpdate") {
      fields_.report().wrong(type, path.child("type"), "RollingUpdate, Recreate or OnDelete");
    }

    const FieldPath within = path.child("rollingUpdate");
    const auto [surge, unavailable, partition] =
        fields_.template members<3>(rolling, within, {"maxSurge", "maxUnavailable", "partition"});
    update.max_surge = count_or_percent(surge, within.child("maxSurge"));
    update.max_unavailable = count_or_percent(unavailable, within.child("maxUnavailable"));
    update.partition = count(partition, within.child("partition"));
    return update;
  }

 private:
  std::int32_t count(const Node& node, const FieldPath& path) {
    const std::int64_t value = fields_.count(node, path).value_or(0);
    if (value < 0) {
      fields_.report().wrong(node, path, "an integer of at least 0");
    }
    return static_cast<std::int32_t>(value);
  }

  std::optional<CountOrPercent> count_or_percent(const Node& node, const FieldPath& path) {
    if (node.kind() == ValueKind::kNull) {
      return std::nullopt;
    }
    if (node.kind() != ValueKind::kString) {
      return CountOrPercent{count(node, path), false};
    }
    std::string_view digits = node.string();
    CountOrPercent read{0, digits.ends_with('%')};
    digits.remove_suffix(read.percent ? 1 : 0);
    const char* const last = digits.data() + digits.size();
    const auto [end, error] = std::from_chars(last - digits.size(), last, read.value);
    if (error != std::errc() || end != last || read.value < 0) {
      fields_.report().wrong(node, path, "a number of pods, or a percentage such as 25%");
    }
    return read;
  }

  ObjectFields<Node, Report>& fields_;
};

}  // namespace tightfit
