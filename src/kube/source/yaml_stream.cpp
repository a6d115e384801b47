// SPDX-License-Identifier: Apache-2.0
// Finds where the documents of a YAML input end.
#include <algorithm>
#include <string>

#include "document/document.hpp"
#include "kube/source/stream_formats.hpp"

namespace tightfit {

bool is_yaml_marker(std::string_view line, std::string_view marker) {
  return line.starts_with(marker) &&
         (line.size() == marker.size() || line.find_first_of(" \t\r\n#", marker.size()) == 3);
}

namespace {

std::string_view without_break(std::string_view line) {
  while (!line.empty() && (line.back() == '\n' || line.back() == '\r')) line.remove_suffix(1);
  return line;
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
  std::string_view text_from(std::size_t at) const {
    std::string_view text = window_.text();
    text.remove_prefix(std::min(at, text.size()));
    return text;
  }

  // The line of the window that begins at `at`, with its line break. Reads more if needed. Empty at
  // the end of the input; a line that is too long is cut.
  std::string_view line_at(std::size_t at) {
    for (;;) {
      const std::string_view text = text_from(at);
      const std::size_t end = text.find('\n');
      if (end != std::string_view::npos) return text.substr(0, end + 1);
      if (text.size() > kMaxObjectBytes || !window_.more()) return text_from(at);
    }
  }

  bool read_document() {
    // kubectl splits at this line, although YAML wants a space before the comment.
    if (line_at(0).starts_with("---#")) window_.advance(3);
    std::size_t size = 0;
    bool directives = false;  // only directives so far: the document has not begun
    for (;;) {
      const std::string_view line = line_at(size);
      const bool start = is_yaml_marker(line, "---");
      const bool next =
          (start && !directives) || line.starts_with(kLogBegins) || kLogBegins.starts_with(line);
      if (line.empty() || is_yaml_marker(line, "...") || (next && size > 0)) {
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
    if (is_yaml_marker(line, "...")) window_.advance(line.size());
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
      if (is_idle(line) || is_yaml_marker(line, "---")) continue;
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
      if (is_yaml_marker(line, "---") || is_yaml_marker(line, "...") ||
          line.starts_with(kLogBegins)) {
        break;
      }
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

}  // namespace tightfit
