// SPDX-License-Identifier: Apache-2.0
// Writes the calls of steps as commands for bash and zsh. All functions only read.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "simulate/suggest/step.hpp"

namespace tightfit {

// How the user has called `suggest`.
struct AskedQuestion {
  struct Flag {
    std::string name;  // "--runs"; "-f", "-c" and "-R" have their short names
    std::optional<std::string> value;
  };
  std::string program{};      // as words of a shell
  std::vector<Flag> flags{};  // without those that only shape the output
};

// Returns one line, which reaches the cluster that was asked about. A command of tightfit repeats
// the flags that it shares with `suggest`. `folder` has the files; it is "" or ends in a slash.
std::string command_line(const ToolCall& call, const AskedQuestion& question,
                         const std::string& folder);

// Returns the same in lines for a terminal of 80 columns, as far as its words allow that.
std::vector<std::string> command_lines(const ToolCall& call, const AskedQuestion& question,
                                       const std::string& folder);

}  // namespace tightfit
