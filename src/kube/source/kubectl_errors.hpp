// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tightfit {

// Reads the standard error of kubectl, which has a line for each kind that it cannot list and for
// each attempt to reach the server. Not thread-safe.
class KubectlErrors {
 public:
  // Takes the next piece of the text. Returns what is no error and must reach the user at once,
  // such as the prompt of a credential plugin.
  std::string add(std::string_view piece);
  // Call it after the last piece; returns the same.
  std::string finish();

  // The resources that the user may not list: "pods", "replicasets.apps".
  const std::vector<std::string>& forbidden() const { return forbidden_; }
  // Whether these are the only reason why kubectl failed.
  bool only_forbidden() const { return !forbidden_.empty() && error_.empty(); }
  // All errors in one line; "" if there was none.
  std::string summary() const;

 private:
  void end_line();

  std::string line_;      // so far, while it may be an error
  bool passing_ = false;  // the current line is none
  std::vector<std::string> forbidden_;
  std::string error_;   // the first other one
  std::string logged_;  // the last line of kubectl's log
};

}  // namespace tightfit
