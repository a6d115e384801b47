// SPDX-License-Identifier: Apache-2.0
#include "document/document.hpp"

#include "base/text.hpp"

namespace tightfit {

namespace {

// The characters that Go's unicode.IsSpace accepts: kube-scheduler skips them to find the "{" of
// JSON.
constexpr std::string_view kSpaces[] = {
    "\t",           "\n",           "\v",           "\f",           "\r",           " ",
    "\xC2\x85",     "\xC2\xA0",     "\xE1\x9A\x80", "\xE2\x80\x80", "\xE2\x80\x81", "\xE2\x80\x82",
    "\xE2\x80\x83", "\xE2\x80\x84", "\xE2\x80\x85", "\xE2\x80\x86", "\xE2\x80\x87", "\xE2\x80\x88",
    "\xE2\x80\x89", "\xE2\x80\x8A", "\xE2\x80\xA8", "\xE2\x80\xA9", "\xE2\x80\xAF", "\xE2\x81\x9F",
    "\xE3\x80\x80"};

bool is_json(std::string_view text) {
  bool skipped = true;
  while (skipped) {
    skipped = false;
    for (const std::string_view space : kSpaces) {
      if (text.substr(0, space.size()) == space) {
        text.remove_prefix(space.size());
        skipped = true;
      }
    }
  }
  return !text.empty() && text.front() == '{';
}

}  // namespace

const Member* Value::member(std::string_view key) const {
  for (const Member& entry : members) {
    if (!entry.shadowed && entry.key == key) return &entry;
  }
  return nullptr;
}

const Value* Value::find(std::string_view key) const {
  const Member* entry = member(key);
  return entry == nullptr || entry->value->kind == ValueKind::kNull ? nullptr : entry->value;
}

std::string describe(const Value& value) {
  switch (value.kind) {
    case ValueKind::kNull:
      return "null";
    case ValueKind::kBool:
      return value.boolean ? "boolean true" : "boolean false";
    case ValueKind::kNumber:
      return "number " + value.text.substr(0, kMaxQuoted);
    case ValueKind::kString:
      return "string " + quoted(value.text);
    case ValueKind::kList:
      return "a list";
    case ValueKind::kMap:
      return "a mapping";
  }
  return "";
}

namespace {

// The length in bytes of the YAML 1.1 line break at the beginning of `text`; 0 if there is none.
std::size_t break_length(std::string_view text) {
  constexpr std::string_view kBreaks[] = {"\r", "\n", "\xC2\x85", "\xE2\x80\xA8", "\xE2\x80\xA9"};
  for (const std::string_view line_break : kBreaks) {
    if (text.substr(0, line_break.size()) == line_break) return line_break.size();
  }
  return 0;
}

std::size_t blank_length(std::string_view text) {
  const bool space = !text.empty() && (text.front() == ' ' || text.front() == '\t');
  return space ? 1 : break_length(text);
}

}  // namespace

NodeProperties node_properties(std::string_view text) {
  NodeProperties properties;
  std::size_t& at = properties.length;
  const auto skip_until = [&](std::size_t (*length)(std::string_view)) {
    const std::size_t begin = at;
    while (at < text.size() && length(text.substr(at)) == 0) ++at;
    return text.substr(begin, at - begin);
  };
  while (at < text.size()) {
    const std::size_t blank = blank_length(text.substr(at));
    if (blank > 0) {
      at += blank;
    } else if (text[at] == '!') {
      const std::string_view tag = skip_until(blank_length);
      if (properties.tag.empty()) properties.tag = tag;  // a second one is the next node's
    } else if (text[at] == '&') {
      skip_until(blank_length);
    } else if (text[at] == '#') {
      skip_until(break_length);
    } else {
      break;
    }
  }
  return properties;
}

Document parse_document(std::string_view text, const DocumentLimits& limits) {
  if (text.size() > limits.text_bytes) {
    Document document;
    // A caller may have cut the text, so its length is not known.
    document.error = "the text is longer than " + std::to_string(limits.text_bytes >> 20) + " MiB";
    return document;
  }
  return is_json(text) ? read_json(text, limits) : read_yaml(text, limits);
}

namespace {

// Where the next YAML document begins: after a line "---", or at the end of the file.
std::size_t next_document(std::string_view file, std::size_t begin) {
  constexpr std::string_view kMark = "\n---";
  for (std::size_t at = file.find(kMark, begin); at != file.npos; at = file.find(kMark, at + 1)) {
    const std::size_t end = at + kMark.size();
    if (end == file.size() || std::string_view(" \t\r\n#").find(file[end]) != file.npos) return end;
  }
  return file.size();
}

// Returns the length of the object in JSON that another one follows, or else of the whole text.
std::size_t first_json_length(std::string_view text) {
  if (!is_json(text)) return text.size();
  int depth = 0;
  bool in_string = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '"') in_string = !in_string;
    if (c == '\\') ++at;
    if (in_string) continue;
    if (c == '{') ++depth;
    if (c == '}' && --depth == 0) return is_json(text.substr(at + 1)) ? at + 1 : text.size();
  }
  return text.size();
}

}  // namespace

std::vector<std::string_view> split_documents(std::string_view file) {
  std::vector<std::string_view> parts;
  for (std::size_t begin = file.starts_with("---#") ? 3 : 0, end = 0; begin < file.size();
       begin = end) {
    end = next_document(file, begin);
    // YAML allows a tab after the mark, but not at the beginning of a text.
    if (begin > 0) begin = std::min(end, file.find_first_not_of(" \t", begin));
    std::string_view rest = file.substr(begin, end - begin);
    if (rest.ends_with("\n---")) rest.remove_suffix(3);
    do {
      rest.remove_prefix(parts.emplace_back(rest.substr(0, first_json_length(rest))).size());
    } while (!rest.empty());
  }
  return parts;
}

}  // namespace tightfit
