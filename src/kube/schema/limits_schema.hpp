// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "api/object_fields.hpp"
#include "kube/objects/namespace_limits.hpp"

namespace tightfit {

// Reads LimitRanges and ResourceQuotas, without their metadata.
template <typename Node, typename Report>
class LimitsSchema {
 public:
  using Fields = ObjectFields<Node, Report>;

  explicit LimitsSchema(Fields& fields) : fields_(fields) {}

  LimitRange limit_range(const Node& spec, const FieldPath& path) {
    LimitRange range;
    const auto [limits] = fields_.template members<1>(spec, path, {"limits"});
    fields_.items(limits, path.child("limits"), [&](const Node& item, const FieldPath& at) {
      const auto [type_node, limit, request, max, min, ratio] = fields_.template members<6>(
          item, at, {"type", "default", "defaultRequest", "max", "min", "maxLimitRequestRatio"});
      const std::string_view type = fields_.text(type_node, at.child("type"));
      if (type != "Container" && type != "Pod") return;
      range.bounds.push_back({type == "Pod", amounts(min, at.child("min")),
                              amounts(max, at.child("max")),
                              amounts(ratio, at.child("maxLimitRequestRatio"))});
      if (type == "Pod") return;
      // The API server fills in the defaults of the LimitRange like this.
      ResourceList own_limits = amounts(limit, at.child("default"));
      own_limits.fill_in(range.bounds.back().max);
      ResourceList own_requests = amounts(request, at.child("defaultRequest"));
      own_requests.fill_in(own_limits);
      own_requests.fill_in(range.bounds.back().min);
      range.limits.set_all(own_limits);
      range.requests.set_all(own_requests);
    });
    return range;
  }

  ResourceQuota quota(const Node& spec, const Node& status, const FieldPath& spec_path,
                      const FieldPath& status_path) {
    const auto [hard, scopes, selector] =
        fields_.template members<3>(spec, spec_path, {"hard", "scopes", "scopeSelector"});
    const auto [used] = fields_.template members<1>(status, status_path, {"used"});
    ResourceQuota read;
    read.hard = amounts(hard, spec_path.child("hard"));
    read.used = amounts(used, status_path.child("used"));
    for (std::string& scope : fields_.texts(scopes, spec_path.child("scopes"))) {
      read.scopes.push_back({std::move(scope), schedule::SelectorOperator::kExists, {}});
    }
    const FieldPath within = spec_path.child("scopeSelector");
    const auto [expressions] = fields_.template members<1>(selector, within, {"matchExpressions"});
    fields_.items(
        expressions, within.child("matchExpressions"),
        [&](const Node& item, const FieldPath& at) { read.scopes.push_back(scope_of(item, at)); });
    return read;
  }

 private:
  ResourceList amounts(const Node& node, const FieldPath& path) {
    return fields_.amounts(node, path).value_or(ResourceList());
  }

  schedule::SelectorRequirement scope_of(const Node& node, const FieldPath& path) {
    using schedule::SelectorOperator;
    const auto [name, op, values] =
        fields_.template members<3>(node, path, {"scopeName", "operator", "values"});
    schedule::SelectorRequirement scope;
    scope.key = fields_.text(name, path.child("scopeName"));
    scope.values = fields_.texts(values, path.child("values"));
    const std::string_view text = fields_.text(op, path.child("operator"));
    if (text == "NotIn") {
      scope.op = SelectorOperator::kNotIn;
    } else if (text == "Exists") {
      scope.op = SelectorOperator::kExists;
    } else if (text == "DoesNotExist") {
      scope.op = SelectorOperator::kDoesNotExist;
    } else if (text != "In") {
      fields_.report().wrong(op, path.child("operator"), "In, NotIn, Exists or DoesNotExist");
    }
    return scope;
  }

  Fields& fields_;
};

}  // namespace tightfit
