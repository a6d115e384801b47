// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "api/model.hpp"

namespace tightfit {

// The namespace and the controller that the replicas of a workload share. It is immutable, and
// cheap to copy and to compare. Its order has no meaning.
class WorkloadId {
 public:
  // Returns nothing if the name of the pod's controller is not known.
  static std::optional<WorkloadId> of(const std::string& name_space,
                                      const std::optional<schedule::ControllerReference>& owner) {
    if (!owner || owner->name.empty()) return std::nullopt;
    return WorkloadId(name_space + '/' + owner->kind + '/' + owner->name);
  }

  std::strong_ordering operator<=>(const WorkloadId& other) const noexcept {
    if (hash_ != other.hash_ || text_ == other.text_) return hash_ <=> other.hash_;
    return text_->compare(*other.text_) <=> 0;
  }
  bool operator==(const WorkloadId& other) const noexcept { return std::is_eq(*this <=> other); }

 private:
  explicit WorkloadId(std::string text)
      : hash_(std::hash<std::string>()(text)),
        text_(std::make_shared<const std::string>(std::move(text))) {}

  std::size_t hash_;
  std::shared_ptr<const std::string> text_;
};

// How many pods of a workload are on one node.
struct WorkloadCount {
  WorkloadId workload;
  std::int32_t pods;
  auto operator<=>(const WorkloadCount&) const = default;
};

}  // namespace tightfit
