// SPDX-License-Identifier: Apache-2.0
// Loads the files of -c.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "cli/cluster_input.hpp"
#include "cli/log.hpp"
#include "cli/named_config.hpp"
#include "config/embedded_config.hpp"
#include "lint/lint.hpp"

namespace tightfit::cli {
namespace {

Result<SchedulerConfig, Failure> load_config_file(const std::string& file, Semantics semantics) {
  const Result<std::string> read = file.empty() ? std::string() : read_named_config(file);
  if (!read.ok()) return Failure{ExitCode::kUnreadable, {read.status().message}};
  return load_config_text(read.value(), file, semantics);
}

// Adds the profiles of the file `name` to those of earlier files.
void add_profiles(SchedulerConfig added, const std::string& name, SchedulerConfig& all) {
  if (added.bare_args || all.bare_args) {
    log_warning(fmt::format(
        "-c {} replaces each -c before it, because NodeResourcesFitArgs place all pods", name));
    all = std::move(added);
    return;
  }
  all.fingerprint = all.fingerprint * 31 + added.fingerprint;
  for (schedule::Profile& profile : added.profiles) {
    const auto same =
        std::ranges::find(all.profiles, profile.scheduler_name, &schedule::Profile::scheduler_name);
    if (same == all.profiles.end()) {
      all.profiles.push_back(std::move(profile));
      continue;
    }
    log_warning(fmt::format("-c {} replaces the profile {} of an earlier -c", name,
                            profile.scheduler_name));
    *same = std::move(profile);
  }
}

}  // namespace

Result<SchedulerConfig, Failure> load_config_text(const std::string& text, const std::string& file,
                                                  Semantics semantics) {
  if (file.empty()) return load_scheduler_config("", semantics);
  const std::vector<EmbeddedConfig> embedded = find_embedded_configs(text);
  if (embedded.size() > 1) {
    return Failure{ExitCode::kInvalidConfig,
                   {file + ": expected one configuration, got " + std::to_string(embedded.size())}};
  }
  SchedulerConfig loaded =
      load_scheduler_config(embedded.empty() ? text : embedded.front().text, semantics);
  // For the loader an empty text means no configuration, but an empty file is refused.
  if (loaded.findings.empty() && !text.empty()) {
    const std::string finding = findings_line(text, file, semantics);
    if (!finding.empty()) log_warning(finding);
    return loaded;
  }
  LintOptions options;
  options.target.semantics = semantics;
  Failure failure{ExitCode::kInvalidConfig, {}};
  for (Finding& problem : lint_configuration(text, options).problems) {
    if (problem.rule->severity != Severity::kError) continue;
    problem.place.file = file;
    failure.messages.push_back(to_string(problem));
  }
  return failure;
}

Result<SchedulerConfig, Failure> ConfigOptions::load(Semantics semantics) const {
  if (files.size() < 2) return load_config_file(file, semantics);
  if (std::count(files.begin(), files.end() - 1, "-") > 0) {
    return Failure{ExitCode::kUsage, {"-c -: standard input must be the last configuration"}};
  }
  ASSIGN_OR_RETURN(all, load_config_file(files.front(), semantics));
  for (std::size_t i = 1; i < files.size(); ++i) {
    ASSIGN_OR_RETURN(next, load_config_file(files[i], semantics));
    add_profiles(std::move(next), files[i], all);
  }
  return std::move(all);
}

}  // namespace tightfit::cli
