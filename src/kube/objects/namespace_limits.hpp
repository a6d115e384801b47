// SPDX-License-Identifier: Apache-2.0
// The objects by which the API server refuses to create a pod in a namespace.
#pragma once

#include <string>
#include <vector>

#include "api/model.hpp"
#include "api/resource_list.hpp"

namespace tightfit {

// An item of a LimitRange, of type Container or Pod.
struct LimitBounds {
  bool of_pod = false;
  ResourceList min;
  ResourceList max;
  ResourceList max_ratio;  // maxLimitRequestRatio
};

struct LimitRange {
  std::string namespace_name;
  // The defaults for containers that set no requests or limits.
  ResourceList requests;
  ResourceList limits;
  std::string name{};
  std::vector<LimitBounds> bounds{};
};

// What a Namespace itself says.
struct NamespaceRules {
  std::string security_level;    // the label kEnforceLabel; "": none
  std::string security_version;  // the label kEnforceVersionLabel
  bool terminating = false;
};

struct ResourceQuota {
  std::string namespace_name;
  std::string name;
  ResourceList hard;
  ResourceList used;  // status.used; a manifest has none
  // spec.scopes and spec.scopeSelector, with the name of the scope as key. All must match.
  std::vector<schedule::SelectorRequirement> scopes;
};

}  // namespace tightfit
