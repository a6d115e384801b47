// SPDX-License-Identifier: Apache-2.0
// What the user does to apply a change. A step names tools and their arguments. It knows nothing of
// shells, of the context or of the flags of the question: report/suggest/shell_lines.hpp adds them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tightfit {

enum class Tool : std::uint8_t {
  // These read a kubeconfig.
  kKubectl,
  kOc,
  kHelm,
  kRestarter,  // restart.sh
  kUnrouter,   // the chart's unroute.sh
  kDump,       // kDumpCommand
  kRecorder,   // kRecordCommand
  // These are commands of tightfit.
  kSuggest,
  kCompare,
  kDrain,
  kValidate,
  // These name their cluster by an argument, or reach none.
  kAws,
  kAz,
  kGcloud,
  kImageScript,
  kSleep,
};

// NOLINTBEGIN(google-explicit-constructor): most arguments are plain texts in a list.
struct ToolArgument {
  enum class Kind : std::uint8_t {
    kText,
    kPath,        // of the option's file that has this name
    kContent,     // of that file
    kImage,       // the text, and then our image's repository in the user's registry
    kTodaysFile,  // the value of -c, or else the text
  };
  ToolArgument(const char* word) : text(word) {}
  ToolArgument(std::string word) : text(std::move(word)) {}
  ToolArgument(Kind of, std::string_view word) : kind(of), text(word) {}

  Kind kind = Kind::kText;
  std::string text;
};
// NOLINTEND(google-explicit-constructor)

inline ToolArgument path_argument(std::string_view name) {
  return {ToolArgument::Kind::kPath, name};
}

struct ToolCall {
  Tool tool = Tool::kKubectl;
  std::vector<ToolArgument> arguments{};
  // For a command of tightfit: earlier steps have outdated the dump, or the file of -c.
  bool reads_live = false;
  bool drops_configuration = false;
  std::string output{};  // the file that gets its standard output
};

inline constexpr std::string_view kDeployPage = "docs/deploy.md";

struct UserStep {
  std::string text;               // whole sentences
  std::vector<ToolCall> calls{};  // none: the user does it by hand
  std::string yaml{};             // the lines that the text says to add
  std::string_view page{};        // the page of the manual that says how; a literal
  bool is_optional = false;       // a script that takes all steps leaves its calls out
};

// Both lists are in the order in which the user takes them.
struct Procedure {
  std::vector<UserStep> steps{};
  std::vector<UserStep> undo{};

  // Adds a step that changes the cluster. What comes last is undone first.
  void change(UserStep step, UserStep back) {
    steps.push_back(std::move(step));
    undo.insert(undo.begin(), std::move(back));
  }
};

}  // namespace tightfit
