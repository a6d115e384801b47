// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/semantics.hpp"
#include "kube/objects/input_record.hpp"
#include "report/render/answer.hpp"

// What an answer says first if its input is incomplete, or of a release whose rules are not known.
// It is added to the finished answer, so that no report can forget it. These functions keep no
// state.

namespace tightfit {

// "the input is incomplete: WHAT (REMEDY)", in one line; "" if the record has no gap.
std::string gaps_text(const InputRecord& record);

// Why an answer by the rules of `semantics` is not sure, in one line; "" if there is no reason.
std::string input_notice(const InputRecord& record, Semantics semantics);

// Gives the answer its notice.
void add_input_notice(const InputRecord& record, const std::string& notice, Answer& answer);

}  // namespace tightfit
