// SPDX-License-Identifier: Apache-2.0
#include "cli/suggestion_folder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "cli/log.hpp"
#include "cli/text_file.hpp"
#include "report/suggest/suggest_report.hpp"

namespace tightfit::cli {
namespace {

constexpr std::string_view kSuggestionFolder = "tightfit-suggestion";

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

// The steps name the view's folder.
NamedTexts suggestion_texts(const SuggestView& view) {
  NamedTexts texts = {{std::string(kStepsFile), steps_file(view)}};
  for (const auto* list : {&view.advice.files.files, &view.advice.files.tools}) {
    for (const SuggestedFile& each : *list) texts.emplace_back(each.name, each.text);
  }
  return texts;
}

// Returns the names of the files that the folder has with another content.
std::vector<std::string> differing_files(const std::string& folder, const NamedTexts& texts) {
  std::vector<std::string> names;
  for (const auto& [name, text] : texts) {
    const std::string path = fmt::format("{}/{}", folder, name);
    std::error_code unused;
    if (!std::filesystem::exists(std::filesystem::symlink_status(path, unused))) continue;
    if (!std::filesystem::is_regular_file(path, unused) ||
        read_file(path, text.size() + 1).text != text) {
      names.push_back(name);
    }
  }
  return names;
}

// Whether `input`, which is a file, "-" or a folder of manifests, has this file.
bool reads_file(const std::string& input, bool is_recursive, const std::filesystem::path& file) {
  std::error_code unused;
  if (!std::filesystem::is_directory(input, unused)) {
    return std::filesystem::equivalent(input == "-" ? "/dev/stdin" : input, file, unused);
  }
  if (file.extension() != ".json" && file.extension() != ".yaml") return false;
  for (auto above = std::filesystem::canonical(file, unused); above.has_relative_path();) {
    above = above.parent_path();
    if (std::filesystem::equivalent(input, above, unused)) return true;
    if (!is_recursive) break;
  }
  return false;
}

std::optional<Failure> spare_inputs(const SuggestView& view) {
  constexpr std::string_view kInputFlags[] = {"-f", "-c", "--prices", "--trace", "--kubeconfig"};
  std::vector<AskedQuestion::Flag> flags = view.question.flags;
  flags.push_back({"-f", "-"});
  const bool is_recursive = std::ranges::count(flags, "-R", &AskedQuestion::Flag::name) > 0;
  for (const std::string& name : view.replaced) {
    const std::string path = fmt::format("{}/{}", view.folder, name);
    for (const auto& [flag, value] : flags) {
      if (std::ranges::count(kInputFlags, flag) > 0 && reads_file(*value, is_recursive, path)) {
        return Failure{
            ExitCode::kUsage,
            {fmt::format("--output-dir: would overwrite {}, which is an input ({})", path, flag)}};
      }
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<Failure> write_suggestion(const std::string& folder, SuggestView& view) {
  if (view.advice.routes.empty()) return std::nullopt;
  view.folder = folder.empty() ? kSuggestionFolder : folder;
  // Somebody may have edited the files of an earlier run.
  for (int number = 2;; ++number) {
    view.replaced = differing_files(view.folder, suggestion_texts(view));
    if (!folder.empty() || view.replaced.empty()) break;
    view.folder = fmt::format("{}-{}", kSuggestionFolder, number);
  }
  if (auto failure = spare_inputs(view)) return failure;
  const std::string problem = write_files(view.folder, suggestion_texts(view));
  if (problem.empty()) {
    if (view.replaced.empty()) return std::nullopt;
    log_note(fmt::format("these files in {} were replaced: {}", folder,
                         listed_names(view.replaced, SIZE_MAX)));
    return std::nullopt;
  }
  if (!folder.empty()) return Failure{ExitCode::kUnreadable, {problem}};
  // Nobody has asked for this folder, so the answer does not depend on it.
  log_warning(problem + "; --output-dir names another folder");
  view.folder.clear();
  return std::nullopt;
}

}  // namespace tightfit::cli
