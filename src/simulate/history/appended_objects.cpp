// SPDX-License-Identifier: Apache-2.0
#include "simulate/history/appended_objects.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace tightfit {

// Keeps enough text ahead for begins_anew().
bool AppendedObjects::has_byte() {
  constexpr std::size_t kAhead = 64;
  std::string& text = blocks_.text;
  if (at_ + kAhead < text.size() || has_ended_) return at_ < text.size();
  const std::size_t used = depth_ > 0 ? begin_ : std::min(at_, text.size());
  text.erase(0, used);
  dropped_ += used;
  at_ -= used;
  begin_ = 0;
  if (text.size() > kMostObjectBytes) problem_ = "an object must not be longer than 256 MiB";
  if (dropped_ > kMostBytes) problem_ = "a recording must not be longer than 32 GiB";
  has_ended_ = !blocks_.read_more();
  return problem_.empty() && at_ < text.size();
}

// Quotes within a string are escaped, and inner objects are indented further. So these texts stand
// only at the beginning of an object of the top level.
bool AppendedObjects::begins_anew() const {
  constexpr std::array<std::string_view, 3> kEvents = {R"({"type":"ADDED","object":)",
                                                       R"({"type":"MODIFIED","object":)",
                                                       R"({"type":"DELETED","object":)"};
  const std::string_view rest = std::string_view(blocks_.text).substr(at_);
  if (!indented_start_.empty() && rest.starts_with(indented_start_)) return true;
  return std::ranges::any_of(kEvents,
                             [&](std::string_view each) { return rest.starts_with(each); });
}

void AppendedObjects::begin_object() {
  cut_ += depth_ > 0 ? 1 : 0;
  begin_ = at_;
  first_line_ = line_;
  depth_ = 1;
  in_string_ = false;
  const std::string_view rest = std::string_view(blocks_.text).substr(at_);
  const std::size_t key = rest.find_first_not_of(" \t\r\n", 1);
  if (indented_start_.empty() && key != std::string_view::npos &&
      rest.substr(0, key).find("\n ") < key) {
    indented_start_ = rest.substr(0, key + 1);
  }
}

// kubectl writes an object on one line, or closes it at the beginning of a line.
std::string_view AppendedObjects::likely_object() const {
  const std::string_view rest = std::string_view(blocks_.text).substr(begin_);
  const bool is_one_line = rest.starts_with("{\"");
  const std::size_t end = rest.find(is_one_line ? "\n" : "\n}");
  return end == std::string_view::npos ? "" : rest.substr(0, is_one_line ? end : end + 2);
}

std::optional<std::string_view> AppendedObjects::next(
    const std::function<bool(std::string_view)>& is_json) {
  bool is_escaped = false;
  char before = '\n';
  for (; has_byte(); ++at_) {
    const char c = blocks_.text[at_];
    const bool begins_line = before == '\n' || before == '\r';
    before = c;
    line_ += c == '\n' ? 1 : 0;
    // An object on one line does not go on in a line that begins with a bracket.
    const bool may_begin = begins_line && (depth_ == 0 || blocks_.text[begin_ + 1] == '"');
    if (c == '{' && (may_begin || begins_anew())) {
      begin_object();
      is_escaped = false;
      const std::string_view likely = --guesses_left_ > 0 ? likely_object() : "";
      if (likely.empty() || !is_json(likely)) continue;
      guesses_left_ += 2;
      if (likely[1] != '"') line_ += static_cast<std::uint32_t>(std::ranges::count(likely, '\n'));
      at_ += likely.size();
      depth_ = 0;
      return likely;
    } else if (depth_ == 0 || std::exchange(is_escaped, false)) {
      continue;
    } else if (in_string_ || c == '"') {
      in_string_ = in_string_ != (c == '"');
      is_escaped = c == '\\';
    } else if (c == '{') {
      ++depth_;
    } else if (c == '}' && --depth_ == 0) {
      ++at_;
      return std::string_view(blocks_.text).substr(begin_, at_ - begin_);
    }
  }
  cut_ += std::exchange(depth_, 0) > 0 ? 1 : 0;
  return std::nullopt;
}

}  // namespace tightfit
