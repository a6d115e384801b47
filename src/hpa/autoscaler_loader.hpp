// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "core/semantics.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"
#include "hpa/api_autoscaler.hpp"
#include "hpa/autoscaler_model.hpp"
#include "hpa/controller_config.hpp"

namespace tightfit::hpa {

// Sets an autoscaler's basis: Request, Limit, LimitElseRequest or LimitElseNodeAllocatable.
inline constexpr std::string_view kBasisAnnotation = "tightfit.dev/utilization-basis";

struct LoadOptions {
  Semantics semantics = kDefaultSemantics;
  ReleaseRules rules = release_rules(kDefaultSemantics);  // for the gates
  // The stored object, for an update: its values may stay, even if they would be refused in a new
  // object.
  const ApiAutoscaler* stored = nullptr;
  // Takes v2beta2 and v2beta1, which API servers do not know any more, with a finding at kStrict.
  bool past_versions = false;
  // The object is an item of a HorizontalPodAutoscalerList, so it need not name kind and version.
  bool listed = false;
};

struct LoadedAutoscaler {
  std::vector<Finding> findings;  // in the order of the text
  // Only meaningful without findings at Stage::kDecode, with defaults filled in:
  ApiAutoscaler object;
  AutoscalerSpec spec;
  std::optional<UtilizationBasis> basis;  // by kBasisAnnotation
};

// Loads one HorizontalPodAutoscaler, autoscaling/v2 or v1, YAML or JSON, and finds everything that
// an API server would refuse. Throws nothing but std::bad_alloc. Thread-safe.
LoadedAutoscaler load_autoscaler(std::string_view text, const LoadOptions& options);

// The same for one object of a larger document (`json`: the document is JSON). Findings go to
// `findings`, which belongs to that document; result.findings stays empty.
LoadedAutoscaler load_autoscaler(const Value& root, bool json, const LoadOptions& options,
                                 Findings& findings);

// Converts a spec with defaults for the engine. It need not be valid: an unknown type of a metric
// stays unknown, and absent numbers are 0.
AutoscalerSpec to_spec(const ApiAutoscaler& autoscaler, Semantics semantics);
ScalingBehavior to_behavior(const ApiBehavior& behavior, Semantics semantics);

// Converts the printed text of a quantity to the double that the controller uses as a tolerance:
// all digits as one integer, times a power of ten. This is not always the nearest double: 0.6 is
// printed as 600m and becomes 600 * 0.001.
double tolerance_value(std::string_view printed);

}  // namespace tightfit::hpa
