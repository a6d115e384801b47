// SPDX-License-Identifier: Apache-2.0
// The manual pages, in roff.
#include <fmt/format.h>

#include <string>
#include <string_view>
#include <vector>

#include "cli/command.hpp"
#include "cli/help_text.hpp"
#include "cli/program.hpp"
#include "tightfit/tightfit.h"

namespace tightfit::cli {
namespace {

// Escapes hyphens, backslashes, and lines that roff would read as requests.
std::string roff(std::string_view text) {
  std::string out;
  bool line_start = true;
  for (const char c : text) {
    if (line_start && (c == '.' || c == '\'')) {
      out += "\\&";
    }
    line_start = c == '\n';
    if (c == '\\') {
      out += "\\e";
    } else if (c == '-') {
      out += "\\-";
    } else {
      out += c;
    }
  }
  return out;
}

std::string roff_literal(std::string_view text) {
  return ".nf\n" + roff(text) + (text.empty() || text.back() == '\n' ? "" : "\n") + ".fi\n";
}

std::string roff_description(std::string_view description) {
  std::string out = ".SH DESCRIPTION\n";
  for (const std::string& paragraph : paragraphs_of(with_program(description, "tightfit"))) {
    out += ".PP\n" + roff(paragraph) + "\n";
  }
  return out;
}

std::string roff_flag(const OptionText& flag) {
  std::string out = ".TP\n";
  for (const std::string& name : flag.names) {
    out += (&name == &flag.names.front() ? "\\fB" : ", \\fB") + roff(name) + "\\fR";
  }
  if (!flag.value.empty()) {
    out += " \\fI" + roff(flag.value) + "\\fR";
  }
  return out + "\n" + roff(flag_reference(flag)) + "\n";
}

std::string roff_flags(const std::vector<FlagSection>& sections) {
  std::string out;
  for (const FlagSection& section : sections) {
    out += ".SS " + roff(section.heading) + "\n";
    for (const OptionText& flag : section.flags) {
      out += roff_flag(flag);
    }
  }
  return out;
}

std::string roff_header(const std::string& name, std::string_view summary) {
  return fmt::format(".TH {0} 1 \"\" \"tightfit {1}\" \"tightfit\"\n.SH NAME\n{0} \\- {2}\n",
                     roff(name), tightfit_version(), roff(summary));
}

// Returns the sections that end every page, from the shared flags to the examples.
std::string roff_ending(const Program& program, std::string_view examples) {
  return roff_flags(flag_sections(program.app())) + ".SH EXIT STATUS\n" +
         roff_literal(kExitCodesText) + ".SH EXAMPLES\n" +
         roff_literal(with_program(examples, "tightfit"));
}

std::string roff_manual(std::string_view page) {
  return page.empty() ? ""
                      : fmt::format(".PP\n{} of the manual. The last line of {} has its path.\n",
                                    roff(page), roff("--help"));
}

std::string command_man_page(const Program& program, const CommandText& text) {
  const std::string name(text.name);
  return roff_header("tightfit-" + dashed_name(name), text.summary) +
         ".SH SYNOPSIS\n\\fBtightfit " + name + "\\fR " + roff(text.arguments) + " [flags]\n" +
         roff_description(text.description) + ".SH OPTIONS\n" +
         roff_flags(flag_sections(program.app_of(name), text.common_flags)) +
         roff_ending(program, text.examples) + ".SH SEE ALSO\n\\fBtightfit\\fR(1)\n" +
         roff_manual(text.page);
}

}  // namespace

std::string man_page(const Program& program, const std::string& command) {
  std::string list;
  for (const auto& each : program.commands()) {
    const CommandText text = each->text();
    if (text.name == command) {
      return command_man_page(program, text);
    }
    list += fmt::format(".TP\n\\fBtightfit\\-{}\\fR(1)\n{}\n", roff(dashed_name(text.name)),
                        roff(text.summary));
  }
  return roff_header("tightfit",
                     "what a Kubernetes cluster can save, and why pods go where they go") +
         ".SH SYNOPSIS\n\\fBtightfit\\fR COMMAND [flags]\n" + roff_description(kRootDescription) +
         ".SH COMMANDS\n" + list + ".SH OPTIONS\n" + roff_ending(program, kRootExamples) +
         ".SH SEE ALSO\n" + roff_manual(kManualIndex);
}

}  // namespace tightfit::cli
