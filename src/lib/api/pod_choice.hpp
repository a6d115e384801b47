// SPDX-License-Identifier: Apache-2.0
// The pods that a rule of TightFitArgs applies to. All functions only read.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "api/model.hpp"
#include "base/names.hpp"

namespace tightfit {

// All fields that are set must match.
struct PodChoice {
  std::string requests;        // a resource, or a pattern that ends in *
  std::string strategy;        // the value of the pod's annotation tightfit.dev/strategy
  std::string namespace_name;  // or a pattern
  std::optional<schedule::LabelSelector> selector{};  // valid; an empty one selects every pod
  std::string owner_kind{};                           // the kind of the pod's controller

  // Whether matches_names() alone does not decide.
  bool reads_metadata() const { return selector || !owner_kind.empty(); }
};

// Whether the first three fields match a pod. `requests` tells whether it requests a resource by
// this name or pattern.
template <typename Requests>
bool matches_names(const PodChoice& pods, std::string_view strategy,
                   std::string_view namespace_name, const Requests& requests) {
  return (pods.strategy.empty() || pods.strategy == strategy) &&
         (pods.namespace_name.empty() || matches_name(pods.namespace_name, namespace_name)) &&
         (pods.requests.empty() || requests(pods.requests));
}

}  // namespace tightfit
