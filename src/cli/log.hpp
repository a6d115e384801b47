// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>

#include "base/status.hpp"

// Everything that is not part of the answer goes to stderr.

namespace tightfit::cli {

// `choice` is "always", "never" or "auto", which depends on the terminal and NO_COLOR. `descriptor`
// is 1 or 2.
bool wants_color(std::string_view choice, int descriptor);

// Call it before the functions below. `verbosity`: -v N.
void open_log(int verbosity, bool color);

// These wrap on a terminal, but for a command at the end (": kubectl get ...", ": tightfit ...").
void log_error(std::string_view message);    // "error: ..."
void log_warning(std::string_view message);  // "warning: ..."
void log_note(std::string_view message);     // "note: ..."
// Shown from -v LEVEL on, in the form of Kubernetes' own logs.
void log_info(int level, std::string_view message);

// A progress line on the terminal, which disappears at the end. It appears only after one second,
// and only if standard error is a terminal.
class ProgressLine {
 public:
  // For the parameters see progress_text(). `silence`: a message if nothing has arrived after some
  // seconds, which is printed even without a terminal; "": none.
  ProgressLine(std::string what, bool bytes, std::string silence = "");
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  ~ProgressLine();

  // The counter to add to; null if no progress is shown.
  Progress* counter() { return shown_.joinable() ? &progress_ : nullptr; }

 private:
  void show();

  std::string what_;
  bool bytes_;
  std::string silence_;
  Progress progress_;
  std::mutex lock_;
  std::condition_variable ended_;
  bool end_ = false;
  std::thread shown_;
};

// Writes all of `text` to standard output. A closed pipe is not an error. Returns why it could not
// be written, or "".
std::string write_stdout(std::string_view text);

// The same for each text that `next` returns, until that is "".
std::string write_pieces(const std::function<std::string()>& next);

// The width of the terminal in columns; 0 if the descriptor (1 or 2) is not a terminal.
int terminal_width(int descriptor);

// Whether the user's locale is UTF-8, by its name. The locale need not be installed.
bool is_unicode_locale();

}  // namespace tightfit::cli
