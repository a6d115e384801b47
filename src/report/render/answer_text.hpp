// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "report/render/answer.hpp"

namespace tightfit {

// Returns the answer for a terminal, or its tables as CSV. In the default format, an answer with a
// verdict is cut to one screen. Thread-safe.
std::string answer_text(Answer answer, const OutputStyle& style,
                        const std::vector<std::string>& above,
                        const std::vector<std::string>& notes);

}  // namespace tightfit
