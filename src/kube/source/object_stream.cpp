// SPDX-License-Identifier: Apache-2.0
#include "kube/source/object_stream.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

#include "document/document.hpp"
#include "kube/source/byte_source.hpp"

namespace tightfit {

// Passes the JSON objects of an input to the sink, one after another. Instead of an object with a
// list "items", or of a bare list, it passes the items. Only one object is in memory at a time.
void read_json_stream(TextWindow& window, ObjectSink& sink);

// Passes the YAML documents of an input to the sink, one after another. Only one document is in
// memory at a time. If a document is too large and is a List as kubectl prints it, its items are
// passed one by one: it must have a line "items:", and then items that each begin with "- " in the
// same column.
void read_yaml_stream(TextWindow& window, ObjectSink& sink);

namespace {

constexpr std::string_view kSpace = " \t\r\n";

constexpr std::array<bool, 256> kStops = [] {
  std::array<bool, 256> stops{};
  for (const char c : {'"', '{', '}', '[', ']'}) stops[static_cast<unsigned char>(c)] = true;
  return stops;
}();

std::size_t next_stop(std::string_view text, std::size_t at) {
  while (at < text.size() && !kStops[static_cast<unsigned char>(text[at])]) {
    if (text[at++] != '\n') continue;
    // Most of kubectl's output is indentation.
    constexpr std::string_view kIndent = "        ";
    while (at + kIndent.size() <= text.size() &&
           std::memcmp(text.data() + at, kIndent.data(), kIndent.size()) == 0) {
      at += kIndent.size();
    }
  }
  return at;
}

// The offset after the quote that ends the string whose first character is at `at`; npos if it does
// not end.
std::size_t string_end(std::string_view text, std::size_t at) {
  for (;;) {
    const std::size_t quote = text.find('"', at);
    if (quote == std::string_view::npos) return quote;
    std::size_t escapes = quote;
    while (escapes > at && text[escapes - 1] == '\\') --escapes;
    at = quote + 1;
    if ((quote - escapes) % 2 == 0) return at;
  }
}

int step_of(char c) { return c == '{' || c == '[' ? 1 : -1; }

// Whether the string before `text` is the key of a list. kCut: the text is too short to tell.
enum class After { kList, kOther, kCut };
After after_key(std::string_view text) {
  const std::size_t colon = text.find_first_not_of(kSpace);
  if (colon == std::string_view::npos) return After::kCut;
  if (text[colon] != ':') return After::kOther;
  const std::size_t value = text.find_first_not_of(kSpace, colon + 1);
  if (value == std::string_view::npos) return After::kCut;
  return text[value] == '[' ? After::kList : After::kOther;
}

}  // namespace

std::optional<std::size_t> find_json_end(std::string_view text, int depth) {
  for (std::size_t at = next_stop(text, 0); at < text.size(); at = next_stop(text, at)) {
    const char c = text[at++];
    if (c == '"') {
      at = string_end(text, at);
      if (at == std::string_view::npos) return std::nullopt;
    } else {
      depth += step_of(c);
      if (depth == 0) return at;
    }
  }
  return std::nullopt;
}

std::optional<std::size_t> guess_json_end(std::string_view text, std::size_t indent) {
  for (std::size_t at = text.find('}'); at != std::string_view::npos; at = text.find('}', at + 1)) {
    if (at > indent && text[at - indent - 1] == '\n' &&
        text.substr(at - indent, indent).find_first_not_of(' ') == std::string_view::npos) {
      return at + 1;
    }
  }
  return std::nullopt;
}

std::optional<JsonFront> find_json_front(std::string_view text) {
  constexpr std::string_view kItems = "\"items\"";
  int depth = 0;
  for (std::size_t at = next_stop(text, 0); at < text.size(); at = next_stop(text, at)) {
    const std::size_t begin = at++;
    if (text[begin] != '"') {
      depth += step_of(text[begin]);
      if (depth == 0) return JsonFront{at, false};
      continue;
    }
    at = string_end(text, at);
    if (at == std::string_view::npos) return std::nullopt;
    if (depth != 1 || text.substr(begin, at - begin) != kItems) continue;
    const After after = after_key(text.substr(at));
    if (after == After::kCut) return std::nullopt;
    if (after == After::kList) return JsonFront{text.find('[', at) + 1, true};
  }
  return std::nullopt;
}

namespace {

// Returns what `find` finds in the text of the window, which grows until it finds something.
// Returns nothing at the end of the input and for objects that are too large.
template <typename Find>
auto find_growing(TextWindow& window, Find find) {
  auto found = find(window.text());
  while (!found && window.text().size() <= kMaxObjectBytes && window.more()) {
    found = find(window.text());
  }
  return found;
}

// The first line of a text for a message, cut if it is long.
std::string shown(std::string_view text) {
  constexpr std::size_t kMost = 60;
  const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  const std::string_view front = line.substr(0, utf8_prefix(line, kMost));
  return quoted(front) + (front.size() < line.size() ? "..." : "");
}

// kubectl cluster-info dump prints the log of each container after the list of pods.
constexpr std::string_view kLogBegins = "==== START logs for ";

// The line at the front of the window, without its line break. Empty if it is beyond the bound.
std::string_view front_line(TextWindow& window) {
  const auto end = find_growing(window, [](std::string_view text) {
    const std::size_t at = text.find('\n');
    return at == text.npos ? std::nullopt : std::optional(at);
  });
  const std::string_view line = window.text().substr(0, end.value_or(window.text().size()));
  return line.size() > kMaxObjectBytes ? std::string_view() : line;
}

// Whether a log begins at the front of the window. The input may end within its first words.
bool at_log(TextWindow& window) {
  const std::string_view line = front_line(window);
  return line.starts_with(kLogBegins) ||
         (!line.empty() && line.size() == window.text().size() && kLogBegins.starts_with(line));
}

// Skips the log at the front of the window, whatever it contains and however long it is.
bool skip_log(TextWindow& window, ObjectSink& sink) {
  // It need not begin a line: a log may end without a line break.
  std::string_view name = front_line(window);
  name.remove_prefix(std::min(name.size(), kLogBegins.size()));
  const std::string last = "==== END logs for " + std::string(trimmed(name));
  do {
    const std::string_view text = window.text();
    if (const std::size_t at = text.find(last); at != text.npos) {
      window.advance(at + last.size());
      return true;
    }
    window.advance(text.size() - std::min(text.size(), last.size()));
  } while (window.more());
  window.advance(window.text().size());
  sink.cut_in_log();
  return false;
}

// The offset behind the value at the front of the text, which is not an object. Empty if the text
// ends before.
std::optional<std::size_t> find_value_end(std::string_view text) {
  if (text.front() == '[') return find_json_end(text, 0);
  const bool is_string = text.front() == '"';
  const std::size_t end = is_string ? string_end(text, 1) : text.find_first_of(",]} \t\r\n");
  return end == std::string_view::npos ? std::nullopt : std::optional(end);
}

// Collects the text of an object piece by piece, without the white space between tokens.
class JsonPacker {
 public:
  // Returns how much of the piece belongs to the object.
  std::size_t add(std::string_view piece) {
    std::size_t at = 0;
    while (at < piece.size() && !done_) take(piece[at++]);
    return at;
  }
  bool done() const { return done_; }
  std::string& text() { return text_; }

 private:
  void take(char c) {
    if (in_string_) {
      in_string_ = c != '"' || escaped_;
      escaped_ = c == '\\' && !escaped_;
    } else if (kSpace.find(c) != std::string_view::npos) {
      return;
    } else if (c == '"') {
      in_string_ = true;
    } else if (kStops[static_cast<unsigned char>(c)]) {
      depth_ += step_of(c);
      done_ = depth_ == 0;
    }
    text_ += c;
  }

  std::string text_;
  int depth_ = 0;
  bool in_string_ = false;
  bool escaped_ = false;
  bool done_ = false;
};

class JsonStream {
 public:
  JsonStream(TextWindow& window, ObjectSink& sink) : window_(window), sink_(sink) {}

  void read() {
    bool more = true;
    while (more && window_.skip_space()) {
      const char first = window_.text().front();
      if (first == '{') {
        more = read_object();
      } else if (first == '[') {
        more = read_bare_list();
      } else if (first == '=' && at_log(window_)) {
        more = skip_log(window_, sink_);
      } else {
        more = stop(window_.position(), "expected an object, got " + shown(window_.text()));
      }
    }
  }

 private:
  bool stop(TextPosition position, std::string message) {
    sink_.fail(position, std::move(message));
    return false;
  }

  bool read_object() {
    const auto front = find_growing(window_, find_json_front);
    if (!front || !front->at_items) return hand_over(front ? front->size : 0, {});
    return read_list(front->size);
  }

  // The output of `jq .items` for a List.
  bool read_bare_list() {
    window_.advance(1);
    if (!read_items("")) return false;
    window_.advance(1);
    return true;
  }

  // Passes on the object at the front of the window. Size 0: it does not end, or not within the
  // bound.
  bool hand_over(std::size_t size, ObjectExtent place) {
    place.position = window_.position();
    place.whole = size != 0;
    if (!place.whole) size = window_.text().size();
    if (size > kMaxObjectBytes) {
      if (const auto more = hand_over_packed(place)) return *more;
    }
    const bool more = sink_.json(window_.text().substr(0, size), place);
    window_.advance(size);
    return more && place.whole;
  }

  // Passes on an object that is beyond the bound only because of its white space, without that.
  // Returns nothing for other objects.
  std::optional<bool> hand_over_packed(ObjectExtent place) {
    constexpr std::size_t kMaxUnpacked = 4 * kMaxObjectBytes;
    JsonPacker packer;
    std::size_t used = packer.add(window_.text());
    if (packer.text().size() > used / 2) return std::nullopt;
    for (std::size_t bytes = used; !packer.done(); bytes += used) {
      window_.advance(used);
      if (packer.text().size() > kMaxObjectBytes || bytes > kMaxUnpacked) {
        return stop(place.position,
                    "an object longer than " + std::to_string(kMaxUnpacked >> 20) + " MiB");
      }
      if (!window_.more())
        return stop(window_.position(), "not JSON: the input ends within an object");
      used = packer.add(window_.text());
    }
    window_.advance(used);
    place.whole = true;
    place.packed = true;
    const std::size_t size = packer.text().size();
    packer.text().append(TextWindow::kPadding, ' ');
    return sink_.json(std::string_view(packer.text()).substr(0, size), place);
  }

  // Passes on the item at the front of the window if it is formatted as kubectl does it.
  std::optional<bool> read_as_printed(ObjectExtent place) {
    place.position = window_.position();
    const std::size_t indent = place.position.column - 1;
    const auto end =
        find_growing(window_, [&](std::string_view text) { return guess_json_end(text, indent); });
    std::optional<bool> more;
    if (end) more = sink_.json_if_whole(window_.text().substr(0, *end), place);
    if (more) window_.advance(*end);
    return more;
  }

  // Reads an object that is a list. The text around its items is kept, and is checked at the end
  // like any other object.
  bool read_list(std::size_t head_size) {
    std::string rest(window_.text().substr(0, head_size));
    const TextPosition begin = window_.position();
    window_.advance(head_size);
    const Document head = read_json(rest + "]}", kObjectLimits);
    if (head.error) return stop(position_in(rest, head.error_offset, begin), *head.error);
    if (!read_items(kind_of_items(*head.root))) return false;

    const auto tail =
        find_growing(window_, [](std::string_view text) { return find_json_end(text, 2); });
    const std::size_t tail_size = tail.value_or(window_.text().size());
    const TextPosition tail_begin = window_.position();
    rest += window_.text().substr(0, tail_size);
    window_.advance(tail_size);
    const std::size_t size = rest.size();
    rest.append(TextWindow::kPadding, ' ');
    const ObjectExtent place{begin, false, items_, {}, head_size, tail_begin};
    return sink_.json(std::string_view(rest).substr(0, size), place) && tail.has_value();
  }

  static std::string kind_of_items(const Value& list) {
    const Value* kind = list.find("kind");
    if (kind == nullptr || !kind->text.ends_with("List")) return {};
    return kind->text.substr(0, kind->text.size() - 4);
  }

  // Reads up to the "]" after the items.
  bool read_items(const std::string& kind) {
    ObjectExtent place{{}, true, 0, kind, std::string_view::npos, {}};
    bool as_printed = true;  // until an item is formatted differently
    for (items_ = 0;; ++place.item) {
      if (!window_.skip_space()) return cut();
      const char first = window_.text().front();
      if (first == ']' && place.item == 0) return true;
      constexpr std::string_view kValues = "{[\"-0123456789ntf";
      if (kValues.find(first) == std::string_view::npos) {
        return stop(window_.position(), "items[" + std::to_string(place.item) +
                                            "]: expected an object, got " + shown(window_.text()));
      }
      const bool is_object = first == '{';
      std::optional<bool> more = as_printed && is_object ? read_as_printed(place) : std::nullopt;
      as_printed = more.has_value();
      if (!more) {
        const auto end = find_growing(window_, [&](std::string_view text) {
          return is_object ? find_json_end(text, 0) : find_value_end(text);
        });
        more = hand_over(end.value_or(0), place);
      }
      if (!*more) return false;
      ++items_;
      if (!window_.skip_space()) return cut();
      const char next = window_.text().front();
      if (next == ']') return true;
      if (next != ',') {
        return stop(window_.position(),
                    "items: expected \",\" or \"]\" after an item, got " + shown(window_.text()));
      }
      window_.advance(1);
    }
  }

  bool cut() { return stop(window_.position(), "not JSON: the input ends within the list items"); }

  TextWindow& window_;
  ObjectSink& sink_;
  std::size_t items_ = 0;  // of the last list
};

}  // namespace

void read_json_stream(TextWindow& window, ObjectSink& sink) { JsonStream(window, sink).read(); }

namespace {

std::string_view without_break(std::string_view line) {
  while (!line.empty() && (line.back() == '\n' || line.back() == '\r')) line.remove_suffix(1);
  return line;
}

// `marker` is "---" or "...". libyaml takes every line that begins like this for a marker, even
// inside a text.
bool is_marker(std::string_view line, std::string_view marker) {
  return line.starts_with(marker) &&
         (line.size() == marker.size() || line.find_first_of(" \t\r\n", marker.size()) == 3);
}

// Whether the line has no content, such as a comment.
bool is_idle(std::string_view line) {
  const std::size_t first = line.find_first_not_of(" \t\r\n");
  return first == std::string_view::npos || line[first] == '#';
}

class YamlStream {
 public:
  YamlStream(TextWindow& window, ObjectSink& sink) : window_(window), sink_(sink) {}

  void read() {
    while (!window_.text().empty() || window_.more()) {
      if (!(at_log(window_) ? skip_log(window_, sink_) : read_document())) return;
    }
  }

 private:
  // The line of the window that begins at `at`, with its line break. Reads more if needed. Empty at
  // the end of the input; a line that is too long is cut.
  std::string_view line_at(std::size_t at) {
    for (;;) {
      const std::string_view text = window_.text().substr(std::min(at, window_.text().size()));
      const std::size_t end = text.find('\n');
      if (end != std::string_view::npos) return text.substr(0, end + 1);
      if (text.size() > kMaxObjectBytes || !window_.more()) {
        return window_.text().substr(std::min(at, window_.text().size()));
      }
    }
  }

  bool read_document() {
    std::size_t size = 0;
    bool directives = false;  // only directives so far: the document has not begun
    for (;;) {
      const std::string_view line = line_at(size);
      const bool start = is_marker(line, "---");
      const bool next =
          (start && !directives) || line.starts_with(kLogBegins) || kLogBegins.starts_with(line);
      if (line.empty() || is_marker(line, "...") || (next && size > 0)) {
        return hand_over_before_marker(size);
      }
      directives = !start && (directives ? is_idle(line) || line.front() == '%'
                                         : size == 0 && line.front() == '%');
      size += line.size();
      if (size > kMaxObjectBytes) return read_large();
    }
  }

  bool hand_over_before_marker(std::size_t size) {
    const bool more = size == 0 || hand_over(size, {});
    const std::string_view line = line_at(0);
    if (is_marker(line, "...")) window_.advance(line.size());
    return more;
  }

  bool hand_over(std::size_t size, ObjectExtent place) {
    place.position = window_.position();
    const bool more = sink_.yaml(window_.text().substr(0, size), place);
    window_.advance(size);
    return more;
  }

  // Reads a document beyond the bound: its items, then the text around them.
  bool read_large() {
    std::size_t indent = std::string_view::npos;  // of the document
    for (std::size_t at = 0;;) {
      const std::string_view line = line_at(at);
      if (line.empty() || at > kMaxObjectBytes / 2) return too_large();
      at += line.size();
      if (is_idle(line) || is_marker(line, "---")) continue;
      indent = std::min(indent, line.find_first_not_of(' '));
      if (without_break(line.substr(indent)) != "items:") continue;
      const std::string head = std::string(without_break(window_.text().substr(0, at))) + " []\n";
      ObjectExtent list;
      list.position = window_.position();
      window_.advance(at);
      return read_items(list.item) && read_rest(head, list);
    }
  }

  // Reports that the document is too large, or an error in its first part.
  bool too_large() {
    ObjectExtent place;
    place.whole = false;
    hand_over(window_.text().size(), place);
    return false;
  }

  bool no_list() {
    sink_.fail(window_.position(), "a YAML document longer than " +
                                       std::to_string(kMaxObjectBytes >> 20) +
                                       " MiB that is not a List as kubectl prints it");
    return false;
  }

  bool read_items(std::size_t& count) {
    const std::string_view first = line_at(0);
    const std::size_t indent = std::min(first.find('-'), first.size());
    const std::string dash = std::string(indent, ' ') + "- ";
    if (!first.starts_with(dash)) return no_list();
    ObjectExtent place;
    place.is_item = true;
    for (; line_at(0).starts_with(dash); ++place.item) {
      std::size_t size = 0;
      do {
        size += line_at(size).size();
        if (size > kMaxObjectBytes) return too_large();
      } while (belongs_to_item(line_at(size), indent));
      if (!hand_over(size, place)) return false;
    }
    count = place.item;
    return true;
  }

  static bool belongs_to_item(std::string_view line, std::size_t indent) {
    if (line.empty()) return false;
    const std::size_t first = line.find_first_not_of(' ');
    return first > indent || is_idle(line);
  }

  // Passes on the list without its items. What follows them tells whether they are all there.
  bool read_rest(std::string text, ObjectExtent list) {
    list.resumes = text.size();
    list.resumes_at = window_.position();
    for (std::string_view line = line_at(0); !line.empty(); line = line_at(0)) {
      if (is_marker(line, "---") || is_marker(line, "...") || line.starts_with(kLogBegins)) break;
      if (text.size() + line.size() > kMaxObjectBytes) return no_list();
      text += line;
      window_.advance(line.size());
    }
    return sink_.yaml(text, list);
  }

  TextWindow& window_;
  ObjectSink& sink_;
};

}  // namespace

void read_yaml_stream(TextWindow& window, ObjectSink& sink) { YamlStream(window, sink).read(); }

namespace {

// The size of all files together; 0 if it is not known.
std::uint64_t bytes_of(const std::vector<std::string>& names, bool recursive) {
  std::uint64_t bytes = 0;
  for (const std::string& name : names) {
    const Result<std::vector<std::string>> files = input_files(name, recursive);
    if (name == "-" || !files.ok()) return 0;
    for (const std::string& path : files.value()) {
      struct stat status {};
      if (stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return 0;
      bytes += static_cast<std::uint64_t>(status.st_size);
    }
  }
  return bytes;
}

// Moves `at` to the next character that is not a space and returns that character; '\0' at the end.
char next_character(TextWindow& window, std::size_t& at) {
  std::size_t found = std::string_view::npos;
  do {
    found = window.text().find_first_not_of(kSpace, at);
  } while (found == std::string_view::npos && window.more());
  if (found == std::string_view::npos) return '\0';
  at = found;
  return window.text()[found];
}

// Whether the text begins with a message of kubectl: "Warning: ..." or a log line such as "E0102
// 15:04:05.000000 ...". They come before the objects if a file has both stdout and stderr.
bool is_message(std::string_view text) {
  constexpr std::size_t kDate = 4;
  const std::string_view date = text.substr(std::min<std::size_t>(1, text.size()), kDate);
  return text.starts_with("Warning: ") ||
         (text.find_first_of("IWEF") == 0 && text.substr(1 + date.size()).starts_with(' ') &&
          date.size() == kDate && date.find_first_not_of("0123456789") == date.npos);
}

// Skips white space, but not the indentation of the next line, which YAML needs. False at the end.
bool skip_blank_lines(TextWindow& window) {
  constexpr std::size_t kMostIndent = 1024;
  do {
    const std::string_view text = window.text();
    const std::string_view blank = text.substr(0, text.find_first_not_of(kSpace));
    const std::size_t indent = blank.size() - (blank.find_last_not_of(' ') + 1);
    window.advance(blank.size() - std::min(indent, kMostIndent));
    if (blank.size() < text.size()) return true;
  } while (window.more());
  return window.skip_space();
}

// Skips spaces before the first line if the second has none, as in a text that was pasted.
void skip_stray_indent(TextWindow& window) {
  const std::string_view text = window.text();
  const std::string_view second = text.substr(text.find('\n') + 1);
  const bool flush = !second.empty() && std::isalpha(static_cast<unsigned char>(second[0])) != 0;
  if (flush || is_marker(trimmed(text, " "), "---")) window.skip_space();
}

void skip_messages(TextWindow& window) {
  while (skip_blank_lines(window) && is_message(window.text())) {
    std::size_t end = window.text().find('\n');
    while (end == std::string_view::npos && window.more()) end = window.text().find('\n');
    window.advance(std::min(end, window.text().size()));
  }
}

// YAML also has objects in braces, but their keys need no quotes: {kind: Pod}. A list of anything
// but objects also goes to the YAML reader, which refuses it.
bool begins_json(TextWindow& window) {
  std::size_t at = 0;
  char first = next_character(window, at);
  if (first == '[') first = next_character(window, ++at);
  if (first != '{') return false;
  const auto key = static_cast<unsigned char>(next_character(window, ++at));
  return std::isalpha(key) == 0 && key != '\'';
}

}  // namespace

InputEnd read_objects(ByteSource& source, ObjectSink& sink) {
  const std::unique_ptr<ByteSource> text = as_objects(unpacked(source));
  TextWindow window(*text);
  skip_messages(window);
  if (begins_json(window)) {
    read_json_stream(window, sink);
  } else {
    skip_stray_indent(window);
    read_yaml_stream(window, sink);
  }
  return {window.position(), text->error()};
}

void for_each_input(const std::vector<std::string>& names, bool recursive,
                    std::vector<Finding>& errors,
                    const std::function<void(ByteSource& source, const std::string& name)>& read,
                    Progress* progress) {
  if (progress != nullptr) progress->total = bytes_of(names, recursive);
  for (const std::string& name : names) {
    if (name == "-") {
      FileSource source(STDIN_FILENO, progress);
      read(source, name);
      continue;
    }
    const Result<std::vector<std::string>> files = input_files(name, recursive);
    if (!files.ok()) {
      errors.push_back({{name, 0, 0}, files.status().message});
      continue;
    }
    for (const std::string& path : files.value()) {
      const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
      if (file < 0) {
        errors.push_back(
            {{path, 0, 0}, "cannot be opened: " + std::generic_category().message(errno)});
        continue;
      }
      FileSource source(file, progress);
      read(source, path);
      close(file);
    }
  }
}

}  // namespace tightfit
