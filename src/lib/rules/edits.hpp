// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "document/document.hpp"
#include "rules/problems.hpp"

// Changes of whole entries in a text, in the style in which it is written.

namespace tightfit {

// How a list or mapping is written: within brackets (as in JSON), by indentation, or with an
// anchor, a tag or an alias, which a program should not change.
enum class Style : std::uint8_t { kFlow, kBlock, kOther };
Style style_of(std::string_view text, const Value& container);

// Removes items from a list with their whole lines. `indices` are in ascending order. No edits if
// one of the items is an alias or shares a line with something else.
std::vector<Edit> remove_items(std::string_view text, const Value& list,
                               const std::vector<std::size_t>& indices);

// Removes an entry from a mapping with its whole lines. No edits if it shares a line with something
// else.
std::vector<Edit> remove_member(std::string_view text, const Value& map, std::string_view key);

// The text between two commas or brackets.
struct Span {
  std::size_t begin = 0;
  std::size_t end = 0;
};

// Removes some of the entries within brackets. Neighboring spans are removed with the comma before
// them or, at the beginning, with the comma after them. `indices` are in ascending order.
std::vector<Edit> remove_spans(const std::vector<Span>& spans,
                               const std::vector<std::size_t>& indices);

// `text` as a string within brackets: in quotes for JSON, or if YAML would read something else
// without them.
std::string flow_string(const std::string& text, bool json);

// Where the line that contains `offset` begins, and where the next line does.
std::size_t line_start(std::string_view text, std::size_t offset);
std::size_t after_line(std::string_view text, std::size_t offset);
// The end of the line that contains `offset`, before its line break.
std::size_t line_end(std::string_view text, std::size_t offset);
// How the lines of the text end: "\n" or "\r\n", as the first one does.
std::string_view line_break(std::string_view text);
// A line break, and as many spaces as there are characters before `offset` on its line.
std::string next_line(std::string_view text, std::size_t offset);

// Indents all lines but the first one of text[begin, end).
std::vector<Edit> indent_lines(std::string_view text, std::size_t begin, std::size_t end,
                               std::size_t blanks);

// Changes of single values in a text. The rest of the text stays the same.

// Replaces the key or scalar `was` at `offset` with `now` and keeps its quotes. No edit if it has
// an anchor, a tag or escapes.
std::vector<Edit> replace_token(std::string_view text, std::size_t offset, std::string_view was,
                                std::string_view now);

// The same, but replaces the quotes too.
std::vector<Edit> replace_value(std::string_view text, std::size_t offset, std::string_view was,
                                std::string_view now);

// Removes or adds quotes.
std::vector<Edit> unquote_token(std::string_view text, std::size_t offset, std::string_view was);
std::vector<Edit> quote_token(std::string_view text, std::size_t offset, std::string_view was);

// Removes the entry `key: scalar` of a mapping. No edit if it is alone on a line with a list's
// dash, or shares its line with a comment.
std::vector<Edit> remove_entry(std::string_view text, const Value& map, std::string_view key);

// The edits that do not overlap an earlier one, in the order of the text.
std::vector<Edit> applicable_edits(std::string_view text, std::vector<Edit> edits);

// Applies these.
std::string apply_edits(std::string_view text, std::vector<Edit> edits);

// The offset in the old text for an `offset` in the edited text. Text that an edit wrote comes from
// where that edit begins. `edits` are applicable ones.
std::size_t offset_before_edits(const std::vector<Edit>& edits, std::size_t offset);

}  // namespace tightfit
