// SPDX-License-Identifier: Apache-2.0
#include "report/suggest/shell_lines.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/shell_word.hpp"
#include "base/text.hpp"
#include "simulate/history/job_history.hpp"
#include "simulate/suggest/files.hpp"

namespace tightfit {
namespace {

using GivenFlag = AskedQuestion::Flag;

// The shell stops at a variable that is not set, where it would pass on a placeholder.
constexpr const char* kRepositoryWord = R"("${REGISTRY:?}/tightfit-scheduler")";
constexpr const char* kImageScriptWords = R"(bash "${SOURCE:?}/plugins/image.sh")";

std::string tool_words(Tool tool, const std::string& program, const std::string& folder) {
  switch (tool) {
    case Tool::kKubectl:
      return "kubectl";
    case Tool::kOc:
      return "oc";
    case Tool::kHelm:
      return "helm";
    case Tool::kRestarter:
      return "bash " + shell_word(folder + std::string(kRestartScript));
    case Tool::kUnrouter:
      return "bash " + shell_word(fmt::format("{}{}/unroute.sh", folder, kChartFolder));
    case Tool::kDump:
      return std::string(kDumpCommand);
    case Tool::kRecorder:
      return std::string(kRecordCommand);
    case Tool::kSuggest:
      return program + " suggest";
    case Tool::kCompare:
      return program + " compare";
    case Tool::kDrain:
      return program + " drain";
    case Tool::kValidate:
      return program + " validate";
    case Tool::kAws:
      return "aws";
    case Tool::kAz:
      return "az";
    case Tool::kGcloud:
      return "gcloud";
    case Tool::kImageScript:
      return kImageScriptWords;
    case Tool::kSleep:
      return "sleep";
  }
  return "";
}

bool repeats_flag(const ToolCall& call, std::string_view flag) {
  const auto is_one_of = [&](std::initializer_list<std::string_view> names) {
    return std::ranges::count(names, flag) > 0;
  };
  const auto passes = [&](std::string_view own) {
    return std::ranges::count(call.arguments, own, &ToolArgument::text) > 0;
  };
  if (call.tool <= Tool::kRecorder) return is_one_of({"--context", "--kubeconfig"});
  if ((call.reads_live && is_one_of({"-f", "-R"})) || (call.drops_configuration && flag == "-c")) {
    return false;
  }
  const bool is_of_suggest = is_one_of({"--target", "--fixed-nodes", "--keep-threshold"});
  switch (call.tool) {
    case Tool::kSuggest:
      return true;
    case Tool::kCompare:
      // Any of these would turn restarts into a period.
      if (passes("--rollouts") &&
          is_one_of({"--autoscaler", "--autoscaler-flag", "--rollout-interval"})) {
        return false;
      }
      return !is_of_suggest && !is_one_of({"-c", "--delete-emptydir-data"});
    case Tool::kDrain:
      return !is_of_suggest &&
             !is_one_of({"--runs", "--trace", "--time-format", "--rollout-interval", "--pod-stop"});
    default:
      return false;
  }
}

std::string argument_word(const ToolArgument& argument, const AskedQuestion& question,
                          const std::string& folder) {
  switch (argument.kind) {
    case ToolArgument::Kind::kPath:
      return shell_word(folder + argument.text);
    case ToolArgument::Kind::kContent:
      return fmt::format("\"$(cat {})\"", shell_word(folder + argument.text));
    case ToolArgument::Kind::kImage:
      return argument.text + kRepositoryWord;
    case ToolArgument::Kind::kTodaysFile: {
      const auto today = std::ranges::find(question.flags, "-c", &GivenFlag::name);
      return shell_word(today != question.flags.end() ? *today->value : argument.text);
    }
    default:
      return shell_word(argument.text);
  }
}

// Returns the command in parts, between which a line may end. A flag stays with its value.
std::vector<std::string> command_parts(const ToolCall& call, const AskedQuestion& question,
                                       const std::string& folder) {
  std::vector<std::string> parts = {tool_words(call.tool, question.program, folder)};
  // The last flags of these two constants would not fit into their first line.
  if (call.tool == Tool::kRecorder) parts.emplace(parts.begin(), kRecordLoop);
  if (call.tool == Tool::kDump) {
    const std::string whole = parts.front();
    const std::size_t end = whole.find(" -A ");
    parts = {whole.substr(0, end), whole.substr(end + 1)};
  }
  std::optional<std::ptrdiff_t> first_flag;
  bool wants_value = false;
  for (const ToolArgument& each : call.arguments) {
    const bool is_flag = each.text.starts_with('-');
    const std::string word = argument_word(each, question, folder);
    if (is_flag && !first_flag) first_flag = std::ssize(parts);
    if (wants_value && !is_flag) {
      parts.back() += " " + word;
    } else {
      parts.push_back(word);
    }
    wants_value = is_flag;
  }
  // In a command of tightfit, the step's own flags come last, and so they win.
  auto at = call.tool > Tool::kRecorder && first_flag ? parts.begin() + *first_flag : parts.end();
  for (const auto& [name, value] : question.flags) {
    if (!repeats_flag(call, name)) continue;
    const std::string flag =
        call.tool == Tool::kHelm && name == "--context" ? "--kube-context" : name;
    at = parts.insert(at, value ? fmt::format("{} {}", flag, shell_word(*value)) : flag) + 1;
  }
  if (!call.output.empty()) parts.push_back("> " + shell_word(call.output));
  return parts;
}

}  // namespace

std::string command_line(const ToolCall& call, const AskedQuestion& question,
                         const std::string& folder) {
  return joined(command_parts(call, question, folder));
}

std::vector<std::string> command_lines(const ToolCall& call, const AskedQuestion& question,
                                       const std::string& folder) {
  constexpr std::size_t kWidth = 72;
  std::vector<std::string> lines;
  for (const std::string& part : command_parts(call, question, folder)) {
    if (lines.empty()) {
      lines.emplace_back();
    } else if (lines.back().size() + part.size() < kWidth) {
      lines.back() += ' ';
    } else {
      lines.back() += " \\";
      lines.emplace_back("  ");
    }
    lines.back() += visible_text(part);
  }
  return lines;
}

}  // namespace tightfit
