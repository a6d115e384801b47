// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace tightfit {

// Returns `text` as one word of a POSIX shell: as it is if that is safe, else in single quotes.
// Every name from an input goes through this before it stands in a command that we suggest.
inline std::string shell_word(std::string_view text) {
  constexpr std::string_view kPlain =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789%+,-./:=@_";
  // zsh takes "=name" for the path of a program.
  if (!text.empty() && text.front() != '=' && text.find_first_not_of(kPlain) == text.npos) {
    return std::string(text);
  }
  std::string word = "'";
  for (const char c : text) {
    // fish reads a backslash within single quotes, too, so it stands outside.
    word += c == '\'' ? "'\\''" : c == '\\' ? "'\\\\'" : std::string(1, c);
  }
  return word + "'";
}

}  // namespace tightfit
