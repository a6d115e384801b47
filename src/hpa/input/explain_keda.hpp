// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "hpa/input/sync_view.hpp"

namespace tightfit::hpa {

inline constexpr std::string_view kScaledObjectMissing =
    "KEDA may scale it to and from zero, but its ScaledObject is not in the input (kubectl get "
    "scaledobjects -A -o json)";

// Adds what KEDA's operator does at the time of the explained sync. Where the operator sets the
// size, that replaces the autoscaler's decision. Other autoscalers' explanations do not change.
void explain_keda(const AutoscalerObject& autoscaler, const SyncView& view,
                  Explanation& explanation);

}  // namespace tightfit::hpa
