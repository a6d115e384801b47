// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

namespace tightfit {

// Returns what kind of template a refused text seems to be and how to render it, as a clause; "" if
// it seems to be none. Thread-safe.
std::string_view template_advice(std::string_view text);

}  // namespace tightfit
