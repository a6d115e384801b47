// SPDX-License-Identifier: Apache-2.0
// The steps of `suggest` in each format. Sentences never stand among commands that are to be
// pasted, because zsh does not take comments there. All functions only read.
#pragma once

#include <string>
#include <vector>

#include "report/suggest/option_rows.hpp"

namespace tightfit {

// A list of steps under its heading.
struct StepSection {
  std::string heading;
  std::string lead;  // sentences before the steps; may be ""
  std::vector<UserStep> steps;
  std::string folder{};  // as command_line() takes it
};

// Returns the steps that fetch what the input lacks.
StepSection request_section(const SuggestView& view);
// Returns two sections for each route: its steps, and its undo.
std::vector<StepSection> route_sections(const SuggestView& view);

// Adds nothing for a section without steps.
void add_steps(const SuggestView& view, const StepSection& section, bool is_page, Answer& out);
// Returns lines of a script, with the sentences as comments.
std::vector<std::string> script_lines(const SuggestView& view, const StepSection& section);

}  // namespace tightfit
