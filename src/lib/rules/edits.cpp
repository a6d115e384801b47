// SPDX-License-Identifier: Apache-2.0
#include "rules/edits.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.hpp"

namespace tightfit {

std::size_t line_start(std::string_view text, std::size_t offset) {
  const std::size_t before = text.substr(0, offset).rfind('\n');
  return before == text.npos ? 0 : before + 1;
}

std::size_t after_line(std::string_view text, std::size_t offset) {
  const std::size_t end = text.find('\n', offset);
  return end == text.npos ? text.size() : end + 1;
}

std::vector<Edit> remove_spans(const std::vector<Span>& spans,
                               const std::vector<std::size_t>& indices) {
  std::vector<Edit> edits;
  for (std::size_t i = 0; i < indices.size();) {
    std::size_t last = i;
    while (last + 1 < indices.size() && indices[last + 1] == indices[last] + 1) ++last;
    const std::size_t from = indices[i];
    const std::size_t to = indices[last];
    if (from > 0) {
      edits.push_back({spans[from - 1].end, spans[to].end, ""});
    } else {
      edits.push_back(
          {spans[0].begin, to + 1 < spans.size() ? spans[to + 1].begin : spans[to].end, ""});
    }
    i = last + 1;
  }
  return edits;
}

namespace {

// Removes all lines from `begin` to `end`. Returns nothing if the first one begins with something
// else than `before`.
std::vector<Edit> remove_lines(std::string_view text, std::size_t begin, std::size_t end,
                               std::string_view before) {
  const std::size_t start = line_start(text, begin);
  std::string head;
  for (const char c : text.substr(start, begin - start)) {
    if (c != ' ' && c != '\t') head += c;
  }
  if (head != before) return {};
  return {{start, after_line(text, end), ""}};
}

}  // namespace

Style style_of(std::string_view text, const Value& container) {
  if (container.offset >= text.size()) return Style::kOther;
  const char first = text[container.offset];
  if (first == '{' || first == '[') return Style::kFlow;
  if (first == '&' || first == '!' || first == '*') return Style::kOther;
  return Style::kBlock;
}

std::string flow_string(const std::string& text, bool json) {
  const Document list = json ? Document() : parse_document("[" + text + "]");
  const bool plain = list.root != nullptr && list.root->items.size() == 1 &&
                     list.root->items.front()->kind == ValueKind::kString &&
                     list.root->items.front()->text == text;
  if (plain) return text;
  std::string out;
  append_json_string(out, text);
  return out;
}

std::size_t line_end(std::string_view text, std::size_t offset) {
  std::size_t end = std::min(text.find('\n', offset), text.size());
  if (end > offset && text[end - 1] == '\r') --end;
  return end;
}

std::string_view line_break(std::string_view text) {
  return text.substr(line_end(text, 0), 2) == "\r\n" ? "\r\n" : "\n";
}

std::string next_line(std::string_view text, std::size_t offset) {
  return std::string(line_break(text)).append(offset - line_start(text, offset), ' ');
}

std::vector<Edit> indent_lines(std::string_view text, std::size_t begin, std::size_t end,
                               std::size_t blanks) {
  std::vector<Edit> edits;
  for (std::size_t at = text.find('\n', begin); at < end; at = text.find('\n', at + 1)) {
    if (at + 1 < end) edits.push_back({at + 1, at + 1, std::string(blanks, ' ')});
  }
  return edits;
}

std::vector<Edit> remove_items(std::string_view text, const Value& list,
                               const std::vector<std::size_t>& indices) {
  const Style style = style_of(text, list);
  std::vector<Span> spans;
  for (const Value* item : list.items) {
    const bool alias = item->offset < list.offset || item->end > list.end;
    if (alias) return {};
    spans.push_back({item->offset, item->end});
  }
  if (style == Style::kFlow) return remove_spans(spans, indices);
  if (style == Style::kOther) return {};
  std::vector<Edit> edits;
  for (const std::size_t index : indices) {
    const std::vector<Edit> lines = remove_lines(text, spans[index].begin, spans[index].end, "-");
    if (lines.empty()) return {};
    edits.insert(edits.end(), lines.begin(), lines.end());
  }
  return edits;
}

std::vector<Edit> remove_member(std::string_view text, const Value& map, std::string_view key) {
  const Style style = style_of(text, map);
  std::vector<Span> spans;
  std::size_t index = 0;
  for (const Member& entry : map.members) {
    const bool plain = entry.value->offset >= entry.offset && !entry.repeated;
    if (!plain) return {};
    if (entry.key == key) index = spans.size();
    spans.push_back({entry.offset, entry.value->end});
  }
  if (style == Style::kFlow) return remove_spans(spans, {index});
  if (style == Style::kOther) return {};
  return remove_lines(text, spans[index].begin, spans[index].end, "");
}

namespace {

struct Token {
  std::size_t begin = 0;  // of the text within the quotes
  std::size_t end = 0;
  bool quoted = false;
};

// Whether the character may follow an unquoted key or scalar.
bool ends_token(std::string_view text, std::size_t at) {
  return at >= text.size() || std::string_view(" \t\r\n:,]}#").find(text[at]) != text.npos;
}

std::optional<Token> find_token(std::string_view text, std::size_t offset, std::string_view was) {
  if (was.empty() || offset >= text.size()) return std::nullopt;
  const char quote = text[offset];
  if (quote == '"' || quote == '\'') {
    const std::size_t end = offset + 1 + was.size();
    if (text.substr(offset + 1, was.size()) != was || end >= text.size() || text[end] != quote) {
      return std::nullopt;
    }
    return Token{offset + 1, end, true};
  }
  const std::size_t end = offset + was.size();
  if (text.substr(offset, was.size()) != was || !ends_token(text, end)) return std::nullopt;
  return Token{offset, end, false};
}

std::size_t skip_blanks(std::string_view text, std::size_t at) {
  return std::min(text.find_first_not_of(" \t", at), text.size());
}

// The end of the value of `entry`, if it is a scalar that directly follows its key.
std::optional<std::size_t> entry_end(std::string_view text, const Member& entry) {
  const auto key = find_token(text, entry.offset, entry.key);
  if (!key) return std::nullopt;
  std::size_t at = skip_blanks(text, key->end + (key->quoted ? 1 : 0));
  if (at >= text.size() || text[at] != ':') return std::nullopt;
  at = skip_blanks(text, at + 1);
  if (at != entry.value->offset) return std::nullopt;
  const auto value = find_token(text, at, entry.value->text);
  if (!value) return std::nullopt;
  return value->end + (value->quoted ? 1 : 0);
}

}  // namespace

std::vector<Edit> replace_token(std::string_view text, std::size_t offset, std::string_view was,
                                std::string_view now) {
  const auto token = find_token(text, offset, was);
  if (!token) return {};
  return {{token->begin, token->end, std::string(now)}};
}

std::vector<Edit> replace_value(std::string_view text, std::size_t offset, std::string_view was,
                                std::string_view now) {
  const auto token = find_token(text, offset, was);
  if (!token) return {};
  const std::size_t quote = token->quoted ? 1 : 0;
  return {{token->begin - quote, token->end + quote, std::string(now)}};
}

std::vector<Edit> unquote_token(std::string_view text, std::size_t offset, std::string_view was) {
  const auto token = find_token(text, offset, was);
  if (!token || !token->quoted) return {};
  return replace_value(text, offset, was, was);
}

std::vector<Edit> quote_token(std::string_view text, std::size_t offset, std::string_view was) {
  const auto token = find_token(text, offset, was);
  if (!token || token->quoted) return {};
  return {{token->begin, token->end, '"' + std::string(was) + '"'}};
}

std::vector<Edit> remove_entry(std::string_view text, const Value& map, std::string_view key) {
  const Member* entry = map.member(key);
  if (entry == nullptr) return {};
  const auto end = entry_end(text, *entry);
  if (!end) return {};
  const std::string_view head = text.substr(0, entry->offset);
  const std::size_t after = skip_blanks(text, *end);
  const char next = after < text.size() ? text[after] : '\n';
  if (next == '}' || next == ',') {  // within braces
    const std::size_t before = head.find_last_not_of(" \t\r\n");
    if (before == head.npos) return {};
    if (head[before] == ',') return {{before, *end, ""}};
    if (head[before] != '{' || next != ',') return {};
    return {{entry->offset, skip_blanks(text, after + 1), ""}};
  }
  const std::size_t before = head.find_last_not_of(" \t");
  const bool begins_line = before == head.npos || head[before] == '\n';
  const bool ends_line = next == '\n' || text.substr(after, 2) == "\r\n";
  if (!begins_line || !ends_line) return {};
  const std::size_t line_end = text.find('\n', after);
  return {{before == head.npos ? 0 : before + 1, line_end == text.npos ? text.size() : line_end + 1,
           ""}};
}

std::vector<Edit> applicable_edits(std::string_view text, std::vector<Edit> edits) {
  std::stable_sort(edits.begin(), edits.end(),
                   [](const Edit& a, const Edit& b) { return a.begin < b.begin; });
  std::size_t at = 0;
  const auto overlaps = [&](const Edit& edit) {
    if (edit.begin < at || edit.end > text.size()) return true;
    at = edit.end;
    return false;
  };
  std::vector<Edit> kept;
  for (Edit& edit : edits) {
    if (!overlaps(edit)) kept.push_back(std::move(edit));
  }
  return kept;
}

std::string apply_edits(std::string_view text, std::vector<Edit> edits) {
  std::string out;
  std::size_t at = 0;
  for (const Edit& edit : applicable_edits(text, std::move(edits))) {
    out += text.substr(at, edit.begin - at);
    out += edit.text;
    at = edit.end;
  }
  out += text.substr(std::min(at, text.size()));
  return out;
}

std::size_t offset_before_edits(const std::vector<Edit>& edits, std::size_t offset) {
  std::size_t at = 0;   // in the old text, after the last edit
  std::size_t now = 0;  // the same place in the new one
  for (const Edit& edit : edits) {
    const std::size_t begin = now + (edit.begin - at);
    if (offset < begin) break;
    if (offset < begin + edit.text.size()) return edit.begin;
    at = edit.end;
    now = begin + edit.text.size();
  }
  return at + (offset - now);
}

}  // namespace tightfit
