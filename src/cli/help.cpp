// SPDX-License-Identifier: Apache-2.0
// The help that the program prints in a terminal.
#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "cli/command.hpp"
#include "cli/help_text.hpp"
#include "cli/manual.hpp"
#include "cli/program.hpp"
#include "report/render/table.hpp"

namespace tightfit::cli {
namespace {

constexpr int kWidth = 80;
constexpr std::size_t kSummaryColumn = 15;  // where summaries of commands start
constexpr std::size_t kTextColumn = 26;     // where descriptions of options start

// Indents each line by `spaces`, and ends the last one.
std::string indented(std::string_view text, std::size_t spaces) {
  std::string out;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    if (end > 0) out += std::string(spaces, ' ') + std::string(text.substr(0, end));
    out += '\n';
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return out;
}

// Returns `left`, then `right` from `column` on. If `left` is long, `right` begins on the next
// line.
std::string hanging(const std::string& left, const std::string& right, std::size_t column) {
  const std::string gap(left.size() + 2 > column ? column : column - left.size(), ' ');
  const std::string before = left.size() + 2 > column ? left + "\n" : "";
  return before + wrapped(before.empty() ? left + gap : gap, right, kWidth);
}

// Fills each paragraph to the width, and puts an empty line after it.
std::string introduction(std::string_view description, const std::string& program) {
  std::string text;
  for (const std::string& paragraph : paragraphs_of(with_program(description, program))) {
    text += wrapped("", paragraph, kWidth) + "\n";
  }
  return text;
}

std::string option_line(const OptionText& option) {
  std::string left = "  ";
  if (option.names.front().size() > 2) left += "    ";  // no short name
  for (const std::string& name : option.names) {
    if (&name != &option.names.front()) left += ", ";
    left += name;
  }
  if (!option.value.empty()) left += " " + option.value;
  return hanging(left, flag_help(option), kTextColumn);
}

std::string flags_text(const std::vector<FlagSection>& sections) {
  std::string text;
  for (const FlagSection& section : sections) {
    text += "\n" + section.heading + ":\n";
    for (const OptionText& flag : section.flags) {
      text += option_line(flag);
    }
  }
  return text;
}

// The line is not wrapped, so that the path can be copied.
std::string manual_line(std::string_view page) {
  return page.empty() ? "" : "\nManual: " + locate_manual_page(page) + "\n";
}

}  // namespace

std::string root_help(const CLI::App& app, const std::vector<std::unique_ptr<Command>>& commands,
                      const std::string& program) {
  std::string text = introduction(kRootDescription, program) + "Usage:\n  " + program +
                     " COMMAND [flags]\n\nExamples:\n" +
                     indented(with_program(kRootExamples, program), 2);
  std::optional<CommandGroup> group;
  for (const auto& command : commands) {
    const CommandText about = command->text();
    if (about.group != group) {
      group = about.group;
      const std::string heading(group_heading(about.group));
      text += "\n" + heading + (heading.ends_with('?') ? "\n" : ":\n");
    }
    text += hanging("  " + std::string(about.name), std::string(about.summary), kSummaryColumn);
  }
  text += flags_text(flag_sections(app)) + "\nExit status:\n" + indented(kExitCodesText, 2);
  return text + "\n\"" + program + " COMMAND --help\" says more about a command.\n" +
         manual_line(kManualIndex);
}

std::string command_help(const CLI::App& root, const CLI::App& app, const CommandText& about,
                         const std::string& program) {
  std::string text =
      introduction(about.description, program) + "Usage:\n  " + usage_line(about, program) + "\n";
  if (!about.examples.empty()) {
    text += "\nExamples:\n" + indented(with_program(about.examples, program), 2);
  }
  return text + flags_text(flag_sections(app, about.common_flags)) +
         flags_text(flag_sections(root)) + manual_line(about.page);
}

}  // namespace tightfit::cli
