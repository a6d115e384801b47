// SPDX-License-Identifier: Apache-2.0
#include "cli/named_config.hpp"

#include <filesystem>
#include <system_error>

#include "base/text.hpp"
#include "cli/text_file.hpp"
#include "lint/lint.hpp"

namespace tightfit::cli {
namespace {

std::string_view built_in_config(const std::string& name) {
  if (name == "default") {
    return "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n";
  }
  std::string policy;  // "most-allocated" for "MostAllocated"
  for (const char c : name) {
    if (c != lower_case(c) && !policy.empty()) policy += '-';
    policy += lower_case(c);
  }
  return ready_policy(policy);
}

}  // namespace

Result<std::string> read_named_config(const std::string& name) {
  std::error_code unused;
  // Dumps often have a folder for the namespace `default`.
  const bool is_file = std::filesystem::exists(std::filesystem::symlink_status(name, unused)) &&
                       !std::filesystem::is_directory(name, unused);
  const std::string_view built_in = is_file ? "" : built_in_config(name);
  if (!built_in.empty()) return std::string(built_in);
  Result<std::string> read = read_text_file(name);
  if (read.ok() || is_file || name == "-" || name.find_first_of("./") != name.npos) return read;
  Status status = read.status();
  status.message += "; nor is it a built-in name such as default, MostAllocated or pack-nodes";
  return status;
}

}  // namespace tightfit::cli
