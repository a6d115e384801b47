// SPDX-License-Identifier: Apache-2.0
#include "kube/source/kubectl_errors.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/text.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kForbiddenLine = "Error from server (Forbidden): ";
constexpr std::string_view kErrorLine = "error: ";
// The last two begin an error in the log: E, then the month.
constexpr std::string_view kErrorBeginnings[] = {"Error from server",
                                                 kErrorLine,
                                                 "Unable to connect",
                                                 "The connection to the server",
                                                 "E0",
                                                 "E1"};
constexpr std::size_t kLongestError = 500;
constexpr std::size_t kMostForbidden = 100;

bool may_be_error(std::string_view line) {
  return std::any_of(
      std::begin(kErrorBeginnings), std::end(kErrorBeginnings),
      [&](std::string_view begin) { return line.starts_with(begin) || begin.starts_with(line); });
}

}  // namespace

std::string KubectlErrors::add(std::string_view piece) {
  std::string passed;
  for (const char c : piece) {
    if (line_.size() < kLongestError) line_ += c;
    passing_ = passing_ || !may_be_error(line_);
    if (passing_) passed += std::exchange(line_, "");
    if (c == '\n') end_line();
  }
  return passed;
}

std::string KubectlErrors::finish() { return passing_ || !line_.empty() ? add("\n") : ""; }

void KubectlErrors::end_line() {
  passing_ = false;
  const std::string whole = std::exchange(line_, "");
  std::string_view line = trimmed(whole, " \r\n");
  const std::size_t verdict = line.find(" is forbidden", kForbiddenLine.size());
  if (line.starts_with(kForbiddenLine) && verdict != line.npos) {
    line = line.substr(0, verdict).substr(kForbiddenLine.size());
    if (forbidden_.size() < kMostForbidden) forbidden_.emplace_back(line.substr(0, line.find(' ')));
  } else if (line.starts_with("E0") || line.starts_with("E1")) {
    logged_ = line;
  } else if (error_.empty()) {
    error_ = line.substr(line.starts_with(kErrorLine) ? kErrorLine.size() : 0);
  }
}

std::string KubectlErrors::summary() const {
  if (!error_.empty()) return error_;
  if (forbidden_.empty()) return logged_;
  constexpr std::size_t kNamed = 3;
  std::vector<std::string> names;
  for (const std::string& resource : forbidden_) {
    if (names.size() < kNamed) names.push_back(resource.substr(0, resource.find('.')));
  }
  const std::size_t more = forbidden_.size() - names.size();
  return fmt::format("listing {}{} is forbidden", fmt::join(names, ", "),
                     more == 0 ? "" : fmt::format(" and {} more", more));
}

}  // namespace tightfit
