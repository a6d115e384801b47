// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <fstream>
#include <iterator>
#include <stdexcept>
#include <string>
#include <vector>

#include "config/scheduler_config.hpp"

namespace tightfit::packing {

// Throws if the file is no valid configuration.
inline std::vector<schedule::Profile> read_profiles(const std::string& path) {
  std::ifstream file(path);
  const std::string text(std::istreambuf_iterator<char>(file), {});
  const SchedulerConfig config = load_scheduler_config(text);
  if (text.empty() || !config.findings.empty()) {
    throw std::runtime_error(path + " is invalid");
  }
  return config.profiles;
}

}  // namespace tightfit::packing
