// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace tightfit {

// The release. CMakeLists.txt reads it here, because Go compiles the library without CMake.
inline constexpr char kVersion[] = "0.4.0";

}  // namespace tightfit
