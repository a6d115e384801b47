// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "core/semantics.hpp"
#include "kube/objects/input_record.hpp"

// What an answer says first if its input is incomplete, or of a release whose rules are not known.
// It is added to the finished answer, so that no report can forget it. These functions keep no
// state.

namespace tightfit {

// "the input is incomplete: WHAT (REMEDY)", in one line; "" if the record has no gap.
std::string gaps_text(const InputRecord& record);

// Why an answer by the rules of `semantics` is not sure, in one line; "" if there is no reason.
std::string input_notice(const InputRecord& record, Semantics semantics);

// Puts a notice that is not empty at the top of an answer in `format`, a value of -o. Does nothing
// if the format has no place for it. `width`: columns of the terminal, 0 if there is none.
void add_input_notice(const InputRecord& record, const std::string& notice, std::string_view format,
                      int width, std::string& answer);

}  // namespace tightfit
