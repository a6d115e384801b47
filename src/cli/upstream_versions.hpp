// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <string_view>

#include "core/semantics.hpp"

namespace tightfit::cli {

// The version of Kubernetes that each set of rules follows, in the order of kSemanticsNames.
// plugins/test/minors compares them with the module files and with docs/exactness.md.
inline constexpr std::array<std::string_view, kSemanticsNames.size()> kUpstreamVersions = {
    "v1.34.4", "v1.35.12", "v1.36.8", "v1.37.3", "v1.38.0-rc.0"};
static_assert(!kUpstreamVersions.back().empty(), "each set of rules needs its version");

}  // namespace tightfit::cli
