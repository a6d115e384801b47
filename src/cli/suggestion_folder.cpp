// SPDX-License-Identifier: Apache-2.0
#include "cli/suggestion_folder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "cli/log.hpp"
#include "cli/text_file.hpp"
#include "report/suggest/suggest_report.hpp"

namespace tightfit::cli {
namespace {

constexpr std::string_view kSuggestionFolder = "tightfit-suggestion";

using NamedTexts = std::vector<std::pair<std::string, std::string>>;

bool begins_with(const std::filesystem::path& file, std::string_view head) {
  std::error_code unused;
  if (!std::filesystem::is_regular_file(file, unused)) return false;
  std::string found(head.size() - 1, '\0');  // An editor may have changed the line's end.
  std::ifstream(file).read(found.data(), std::ssize(found));
  return head.starts_with(found);
}

// Only the steps and the lists of restarts make anything happen, so the other files can stay.
void withdraw_earlier_run(const std::filesystem::path& folder, NamedTexts& texts) {
  const auto withdraw = [&](const std::string& name, std::string_view head, const char* note) {
    const bool is_written = std::ranges::count(texts, name, &NamedTexts::value_type::first) > 0;
    if (!is_written && begins_with(folder / name, head)) {
      texts.emplace_back(name, std::string(head) + note);
    }
  };
  withdraw(std::string(kStepsFile), kStepsHead,
           "\nThe last answer has no steps. The other files here are of an earlier run, so do\nnot "
           "apply them. The undo of that run is in the folder .earlier.\n");
  constexpr const char* kNoRestart = "# The last answer needs no restart.\n";
  withdraw(std::string(kRestartList), kRestartListHead, kNoRestart);
  std::error_code failure;
  for (std::filesystem::directory_iterator each(folder, failure), end; each != end;
       each.increment(failure)) {
    const std::filesystem::path name = each->path().filename();
    if (name.string().starts_with("option-")) {
      withdraw(name / kRestartList, kRestartListHead, kNoRestart);
    }
  }
}

// The steps name the view's folder.
NamedTexts suggestion_texts(const SuggestView& view) {
  NamedTexts texts;
  if (!view.advice.routes.empty()) texts.emplace_back(kStepsFile, steps_file(view));
  for (const auto* list : {&view.advice.files.files, &view.advice.files.tools}) {
    for (const SuggestedFile& each : *list) texts.emplace_back(each.name, each.text);
  }
  withdraw_earlier_run(view.folder, texts);
  return texts;
}

// Copies the files that are about to be replaced, with their modes, and then writes the new ones.
// Returns why it failed, or "".
std::string keep_and_write(const SuggestView& view, const std::filesystem::path& copies,
                           const NamedTexts& texts) {
  std::string problem;
  std::error_code failure;
  for (const std::string& name : view.replaced) {
    const std::filesystem::path file = std::filesystem::path(view.folder) / name;
    if (!problem.empty() || !std::filesystem::is_regular_file(file, failure)) continue;
    std::filesystem::create_directories((copies / name).parent_path(), failure);
    if (!failure) std::filesystem::copy_file(file, copies / name, failure);
    if (failure) {
      problem = fmt::format("cannot keep a copy of {}: {}", file.string(), failure.message());
    }
  }
  if (problem.empty()) problem = write_files(view.folder, texts);
  if (!problem.empty()) {
    std::filesystem::remove_all(copies, failure);
    if (is_directory(std::filesystem::symlink_status(copies.parent_path(), failure))) {
      std::filesystem::remove(copies.parent_path(), failure);  // only if it is empty
    }
  }
  return problem;
}

std::string new_folder_for_copies(const std::string& folder) {
  for (int number = 1;; ++number) {
    std::string path = fmt::format("{}/.earlier/{}", folder, number);
    std::error_code unused;
    if (!std::filesystem::exists(std::filesystem::symlink_status(path, unused))) return path;
  }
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
  const bool has_steps = !view.advice.routes.empty();
  if (!has_steps && folder.empty()) return std::nullopt;
  view.folder = folder.empty() ? kSuggestionFolder : folder;
  // Somebody may have edited the files of an earlier run.
  for (int number = 2;; ++number) {
    view.replaced = differing_files(view.folder, suggestion_texts(view));
    if (!folder.empty() || view.replaced.empty()) break;
    view.folder = fmt::format("{}-{}", kSuggestionFolder, number);
  }
  if (auto failure = spare_inputs(view)) return failure;
  const std::string copies = new_folder_for_copies(view.folder);
  const std::string problem = has_steps || !view.replaced.empty()
                                  ? keep_and_write(view, copies, suggestion_texts(view))
                                  : "";
  if (!has_steps) view.folder.clear();
  if (problem.empty()) {
    if (view.replaced.empty()) return std::nullopt;
    log_note(fmt::format("these files in {} were replaced: {}", folder,
                         listed_names(view.replaced, SIZE_MAX)));
    log_note("the files of the earlier run are kept in " + copies);
    return std::nullopt;
  }
  if (!folder.empty()) return Failure{ExitCode::kUnreadable, {problem}};
  // Nobody has asked for this folder, so the answer does not depend on it.
  log_warning(problem + "; --output-dir names another folder");
  view.folder.clear();
  return std::nullopt;
}

}  // namespace tightfit::cli
