// SPDX-License-Identifier: Apache-2.0
#include "cli/log.hpp"

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <optional>
#include <system_error>
#include <utility>

#include "base/text.hpp"
#include "report/render/amount_text.hpp"

namespace tightfit::cli {
namespace {

struct Log {
  int verbosity = 0;
  std::shared_ptr<spdlog::logger> plain;  // "warning: text"
  std::shared_ptr<spdlog::logger> klog;   // "I1201 10:00:00.000000   77 tightfit] text"
};

// The names of levels as other command lines print them.
class LevelName final : public spdlog::custom_flag_formatter {
 public:
  void format(const spdlog::details::log_msg& message, const std::tm&,
              spdlog::memory_buf_t& out) override {
    const std::string_view name = message.level == spdlog::level::err    ? "error"
                                  : message.level == spdlog::level::warn ? "warning"
                                                                         : "note";
    out.append(name.data(), name.data() + name.size());
  }
  std::unique_ptr<custom_flag_formatter> clone() const override {
    return spdlog::details::make_unique<LevelName>();
  }
};

Log& log() {
  static Log only;
  return only;
}

std::atomic<bool> is_line_shown = false;  // by a ProgressLine

void print(const std::string& text) {
  // Written in one call, so that no other output gets in between. A closed terminal is not an error
  // here.
  [[maybe_unused]] const ssize_t written = write(STDERR_FILENO, text.data(), text.size());
}

// A message takes the place of the progress line, which comes again below it.
spdlog::logger& plain_log() {
  if (is_line_shown.exchange(false)) print("\r\033[K");
  return *log().plain;
}

// The message in lines that fit on the terminal behind `level`, which the logger prints. A command
// at its end is there to be copied, so it stays whole.
std::string fitted(std::string_view level, std::string_view message) {
  const int width = terminal_width(STDERR_FILENO);
  if (width == 0 || std::cmp_less_equal(level.size() + message.size(), width)) {
    return visible_text(message);
  }
  const std::size_t colon = std::min(message.find(": kubectl get "), message.find(": tightfit "));
  const std::string words(colon == message.npos ? message : message.substr(0, colon + 1));
  std::string text(trimmed(wrapped(std::string(level.size(), ' '), words, width), " \n"));
  return colon == message.npos ? text : text + "\n" + visible_text(message.substr(colon + 2));
}

}  // namespace

bool wants_color(std::string_view choice, int descriptor) {
  if (choice == "always") return true;
  if (choice == "never") return false;
  const char* no_color = std::getenv("NO_COLOR");
  const char* term = std::getenv("TERM");
  const bool dumb = term == nullptr || std::string_view(term) == "dumb";
  return (no_color == nullptr || *no_color == '\0') && !dumb && isatty(descriptor) == 1;
}

void open_log(int verbosity, bool color) {
  const auto mode = color ? spdlog::color_mode::always : spdlog::color_mode::never;
  const auto sink = std::make_shared<spdlog::sinks::stderr_color_sink_st>(mode);
  log().verbosity = verbosity;
  log().plain = std::make_shared<spdlog::logger>("plain", sink);
  auto formatter = std::make_unique<spdlog::pattern_formatter>();
  formatter->add_flag<LevelName>('*').set_pattern("%^%*:%$ %v");
  log().plain->set_formatter(std::move(formatter));
  const auto klog_sink = std::make_shared<spdlog::sinks::stderr_color_sink_st>(mode);
  log().klog = std::make_shared<spdlog::logger>("tightfit", klog_sink);
  log().klog->set_pattern("%L%m%d %H:%M:%S.%f %7P %n] %v");
}

void log_error(std::string_view message) { plain_log().error("{}", fitted("error: ", message)); }

void log_warning(std::string_view message) { plain_log().warn("{}", fitted("warning: ", message)); }

void log_note(std::string_view message) { plain_log().info("{}", fitted("note: ", message)); }

void log_info(int level, std::string_view message) {
  if (level <= log().verbosity) log().klog->info("{}", visible_text(message));
}

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kFirst{1};
constexpr std::chrono::seconds kSilence{5};
constexpr std::chrono::milliseconds kStep{200};

bool shows_lines() {
  const char* const term = std::getenv("TERM");
  return isatty(STDERR_FILENO) == 1 && term != nullptr && std::string_view(term) != "dumb";
}

}  // namespace

ProgressLine::ProgressLine(std::string what, bool bytes, std::string silence)
    : what_(std::move(what)), bytes_(bytes), silence_(std::move(silence)) {
  if (!shows_lines() && silence_.empty()) return;
  try {
    shown_ = std::thread([this] { show(); });
  } catch (const std::system_error&) {
    // Without a thread the work goes on, but shows no progress.
  }
}

ProgressLine::~ProgressLine() {
  if (!shown_.joinable()) return;
  {
    const std::lock_guard<std::mutex> guard(lock_);
    end_ = true;
  }
  ended_.notify_one();
  shown_.join();
}

void ProgressLine::show() {
  const Clock::time_point begin = Clock::now();
  const std::string_view erased = shows_lines() ? "\r\033[K" : "";
  std::uint64_t done = 0;
  Clock::time_point moved = begin;
  std::unique_lock<std::mutex> guard(lock_);
  if (ended_.wait_for(guard, kFirst, [this] { return end_; })) return;
  do {
    const Clock::time_point now = Clock::now();
    const auto passed = now - begin;
    // If there are two calls, the second one may hang.
    if (progress_.done != done) {
      done = progress_.done;
      moved = now;
    }
    if (now - moved >= kSilence && !silence_.empty()) {
      print(std::string(erased) + "note: " + visible_text(std::exchange(silence_, "")) + "\n");
    }
    if (erased.empty()) continue;
    const double seconds = std::chrono::duration<double>(passed).count();
    print("\r" + progress_text(what_, bytes_, progress_.done, progress_.total, seconds) + "\033[K");
    is_line_shown = true;
  } while (!ended_.wait_for(guard, kStep, [this] { return end_; }));
  is_line_shown = false;
  print(std::string(erased));
}

std::string write_stdout(std::string_view text) {
  std::signal(SIGPIPE, SIG_IGN);
  while (!text.empty()) {
    const ssize_t written = write(STDOUT_FILENO, text.data(), text.size());
    if (written >= 0) {
      text.remove_prefix(static_cast<std::size_t>(written));
    } else if (errno == EPIPE) {
      return "";
    } else if (errno != EINTR) {
      return "standard output: " + std::generic_category().message(errno);
    }
  }
  return "";
}

std::string write_pieces(const std::function<std::string()>& next) {
  // A pager or a terminal shows the text itself.
  struct stat output {};
  std::optional<ProgressLine> line;
  if (fstat(STDOUT_FILENO, &output) == 0 && S_ISREG(output.st_mode)) line.emplace("writing", true);
  // An answer of an ordinary size is written whole or not at all, also if memory runs out.
  constexpr std::size_t kHeldBytes = std::size_t{2} << 20;
  std::string held;
  for (std::string text = next(); !text.empty(); text = next()) {
    if (line && line->counter() != nullptr) line->counter()->done += text.size();
    held += text;
    if (held.size() < kHeldBytes) continue;
    if (std::string problem = write_stdout(held); !problem.empty()) return problem;
    held.clear();
  }
  return write_stdout(held);
}

bool is_unicode_locale() {
  for (const char* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
    const char* value = std::getenv(name);
    if (value == nullptr || *value == '\0') continue;
    const std::string locale = lower_case(std::string_view(value));
    return locale.find("utf-8") != std::string::npos || locale.find("utf8") != std::string::npos;
  }
  return false;
}

int terminal_width(int descriptor) {
  winsize size{};
  if (ioctl(descriptor, TIOCGWINSZ, &size) != 0) return 0;
  return size.ws_col > 0 ? size.ws_col : 80;
}

}  // namespace tightfit::cli
