// SPDX-License-Identifier: Apache-2.0

// The sources of hpa.h. Packages capi and library compile the rest of what these need.

// Decisions depend on the rounding of each operation, and cgo refuses -ffp-contract=off.
#if defined(__clang__)
#pragma clang fp contract(off)
#else
#pragma GCC optimize("fp-contract=off")
#endif

// NOLINTBEGIN(bugprone-suspicious-include)
#include "hpa/api_autoscaler.cpp"
#include "hpa/api_reader.cpp"
#include "hpa/api_validation.cpp"
#include "hpa/autoscaler_loader.cpp"
#include "hpa/autoscaler_model.cpp"
#include "hpa/capi/hpa_capi.cpp"
#include "hpa/controller_config.cpp"
#include "hpa/explain.cpp"
#include "hpa/live_autoscaler.cpp"
#include "hpa/messages.cpp"
#include "hpa/metric_evaluation.cpp"
#include "hpa/normalization.cpp"
#include "hpa/replica_calculator.cpp"
#include "hpa/sync.cpp"
#include "threads/for_each_index.cpp"
// NOLINTEND(bugprone-suspicious-include)
