// SPDX-License-Identifier: Apache-2.0
// Finds where the objects of a JSON input end.
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <utility>

#include "document/document.hpp"
#include "kube/source/stream_formats.hpp"

namespace tightfit {
namespace {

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
  const std::size_t colon = text.find_first_not_of(kJsonSpace);
  if (colon == std::string_view::npos) return After::kCut;
  if (text[colon] != ':') return After::kOther;
  const std::size_t value = text.find_first_not_of(kJsonSpace, colon + 1);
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
  // Looks for a line break and a brace at the right distance, in blocks that compilers vectorize.
  constexpr std::size_t kBlock = 256;
  for (std::size_t from = indent + 1; from < text.size(); from += kBlock) {
    const std::string_view block = text.substr(from, kBlock);
    const char* const breaks = block.data() - indent - 1;
    if (block.size() == kBlock) {
      std::uint8_t least = 1;
      for (std::size_t i = 0; i < kBlock; ++i) {
        least = std::min(least, static_cast<std::uint8_t>((block[i] ^ '}') | (breaks[i] ^ '\n')));
      }
      if (least != 0) continue;
    }
    for (std::size_t at = block.find('}'); at != block.npos; at = block.find('}', at + 1)) {
      const std::string_view line(breaks + at + 1, indent);
      if (breaks[at] == '\n' && line.find_first_not_of(' ') == line.npos) return from + at + 1;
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

// The first line of a text for a message, cut if it is long.
std::string shown(std::string_view text) {
  constexpr std::size_t kMost = 60;
  const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  const std::string_view front = line.substr(0, utf8_prefix(line, kMost));
  return quoted(front) + (front.size() < line.size() ? "..." : "");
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
    } else if (kJsonSpace.find(c) != std::string_view::npos) {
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
      } else if (first == '#' || is_yaml_marker(window_.text(), "---")) {
        return read_yaml_stream(window_, sink_);  // as kubectl does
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
      if (!window_.more()) {
        return stop(window_.position(), "not JSON: the input ends within an object");
      }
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
                    R"(items: expected "," or "]" after an item, got )" + shown(window_.text()));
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

}  // namespace tightfit
