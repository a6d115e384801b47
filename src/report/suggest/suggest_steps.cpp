// SPDX-License-Identifier: Apache-2.0
#include "report/suggest/suggest_steps.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/require.hpp"
#include "base/text.hpp"
#include "report/render/page.hpp"
#include "report/suggest/suggest_report.hpp"

namespace tightfit {
namespace {

std::vector<std::string> yaml_lines(std::string_view rest) {
  std::vector<std::string> lines;
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    lines.push_back(visible_text(rest.substr(0, end)));
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return lines;
}

struct CodeBlock {
  std::string_view language;
  std::vector<std::string> lines;
};

std::vector<CodeBlock> code_of(const SuggestView& view, const StepSection& section,
                               const UserStep& step) {
  std::vector<CodeBlock> blocks = {{"sh", {}}, {"yaml", yaml_lines(step.yaml)}};
  for (const ToolCall& call : step.calls) {
    append(blocks.front().lines, command_lines(call, view.question, section.folder));
  }
  std::erase_if(blocks, [](const CodeBlock& each) { return each.lines.empty(); });
  return blocks;
}

bool has_placeholders(const UserStep& step) {
  return std::ranges::any_of(step.calls, [](const ToolCall& call) {
    return call.tool == Tool::kAws || call.tool == Tool::kAz || call.tool == Tool::kGcloud;
  });
}

std::string route_lead(const SuggestView& view, const AdvisedRoute& route) {
  std::vector<std::string> sentences;
  if (&route != &view.advice.routes.front()) {
    sentences.emplace_back("Take these steps instead of those of the other procedures.");
  }
  if (!is_certain(view.advice.caveats)) {
    sentences.emplace_back("Take the steps only if the doubts of the answer do not apply.");
  }
  if (route.option == view.suggestion.profile_to_try) {
    sentences.emplace_back(
        "The profile needs the autoscaler on each node pool. If it saves too little, undo it.");
  }
  if (view.folder.empty() && view.option(route.option).changes.has(ChangeRole::kPlacement)) {
    sentences.emplace_back("Run suggest without --no-files to get the files.");
  }
  if (std::ranges::any_of(route.procedure.steps, has_placeholders)) {
    sentences.emplace_back("Replace CLUSTER and the other words in capitals with your own names.");
  }
  if (route.procedure.steps.size() > 1) {
    sentences.emplace_back("Take a step only when the one before it has succeeded.");
  }
  return joined(sentences);
}

// Steps are stored and read on other machines, so this names the page without its folder.
std::string step_text(const UserStep& step) {
  return step.page.empty() ? step.text
                           : fmt::format("{} See {} in tightfit's manual.", step.text, step.page);
}

// Names from the input must not become markup.
std::string markdown_text(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (std::string_view("\\`*[<").find(c) != std::string_view::npos) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

}  // namespace

StepSection request_section(const SuggestView& view) { return {"Next", "", view.advice.requests}; }

std::vector<StepSection> route_sections(const SuggestView& view) {
  constexpr const char* kMeans[] = {"", ", with a second scheduler",
                                    ", with the cluster's own scheduler"};
  const std::vector<OptionRow> rows = option_rows(view);
  std::string folder = view.folder.starts_with('-') ? "./" + view.folder : view.folder;
  if (!folder.empty() && !folder.ends_with('/')) folder += '/';
  std::vector<StepSection> sections;
  std::size_t number = 0;
  for (const AdvisedRoute& route : view.advice.routes) {
    ++number;
    sections.push_back({fmt::format("Procedure {} applies the option \"{}\"{}", number,
                                    rows[route.option].name, kMeans[static_cast<int>(route.means)]),
                        route_lead(view, route), route.procedure.steps, folder + route.subfolder});
    sections.push_back(
        {fmt::format("To undo procedure {}", number),
         route.procedure.undo.size() > 1 ? "Keep this order, and skip what you have not done." : "",
         route.procedure.undo, folder + route.subfolder});
  }
  return sections;
}

void add_steps(const SuggestView& view, const StepSection& section, bool is_page, Answer& out) {
  if (section.steps.empty()) return;
  out.put("\n");
  is_page ? out.add(Heading{section.heading}) : out.say(section.heading + ":");
  out.say(section.lead);
  std::size_t number = 0;
  for (const UserStep& step : section.steps) {
    out.say(step_text(step), fmt::format("{}. ", ++number));
    if (!is_page && !step.page.empty() && view.locate_page != nullptr) {
      out.put(fmt::format("   Manual: {}\n", visible_text(view.locate_page(step.page))));
    }
    for (const CodeBlock& code : code_of(view, section, step)) {
      const auto html = [](const std::string& line) { return element("code", line); };
      is_page ? out.add(Markup{"<pre>" + joined(mapped(code.lines, html), "\n") + "\n</pre>\n"})
              : out.put(fmt::format("     {}\n", fmt::join(code.lines, "\n     ")));
    }
  }
}

std::vector<std::string> script_lines(const SuggestView& view, const StepSection& section) {
  std::vector<std::string> lines;
  const auto comment = [&](const std::string& text) {
    constexpr std::size_t kWidth = 76;
    for (const std::string& line : folded(visible_text(text), kWidth, " ")) {
      lines.push_back("# " + line);
    }
  };
  if (!section.lead.empty()) comment(section.lead);
  for (const UserStep& step : section.steps) {
    comment(step_text(step));
    for (const std::string& line : yaml_lines(step.yaml)) lines.push_back("#   " + line);
    for (const ToolCall& call : step.calls) {
      lines.push_back((step.is_optional ? "#   " : "") +
                      command_line(call, view.question, section.folder));
    }
  }
  return lines;
}

std::string steps_file(const SuggestView& view) {
  TIGHTFIT_REQUIRE(!view.advice.routes.empty());
  const auto paragraph = [](const std::string& text) {
    return text.empty() ? "" : "\n" + wrapped("", markdown_text(text), 0);
  };
  std::string text(kStepsHead);
  for (const Caveat& each : view.advice.caveats) {
    if (each.decides()) {
      text += paragraph(fmt::format("Not sure: {}.", caveat_sentences({each}).front()));
    }
  }
  const bool has_context =
      std::ranges::count(view.question.flags, "--context", &AskedQuestion::Flag::name) > 0;
  text += paragraph(fmt::format(
      "Paste the commands into bash or zsh, in the folder where you ran suggest.{}",
      has_context
          ? ""
          : " They go to kubectl's current context, so check that it is the right cluster."));
  text += "\nThe last line of `tightfit --help` says where the manual is.\n";
  for (const StepSection& section : route_sections(view)) {
    text += fmt::format("\n## {}\n{}", section.heading, paragraph(section.lead));
    std::size_t number = 0;
    for (const UserStep& step : section.steps) {
      text += paragraph(fmt::format("Step {}. {}", ++number, step_text(step)));
      for (const CodeBlock& code : code_of(view, section, step)) {
        text += fmt::format("\n```{}\n{}\n```\n", code.language, fmt::join(code.lines, "\n"));
      }
    }
  }
  return text;
}

}  // namespace tightfit
