// SPDX-License-Identifier: Apache-2.0
#include "base/text.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <iterator>

namespace tightfit {

std::size_t utf8_prefix(std::string_view text, std::size_t limit) noexcept {
  if (text.size() <= limit) return text.size();
  while (limit > 0 && (static_cast<unsigned char>(text[limit]) & 0xC0) == 0x80) --limit;
  return limit;
}

bool has_control_character(std::string_view text) noexcept {
  unsigned char before = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x20 || byte == 0x7f || (before == 0xC2 && byte < 0xA0)) return true;
    before = byte;
  }
  return false;
}

std::string lower_case(std::string_view text) {
  std::string folded;
  for (const char c : text) folded += lower_case(c);
  return folded;
}

bool equals_but_for_case(std::string_view a, std::string_view b) noexcept {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(),
                    [](char x, char y) { return lower_case(x) == lower_case(y); });
}

void append_json_string(std::string& out, std::string_view text) {
  static constexpr char kHex[] = "0123456789abcdef";
  out += '"';
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\') {
      out += '\\';
      out += c;
    } else if (c == '\n') {
      out += "\\n";
    } else if (c == '\t') {
      out += "\\t";
    } else if (byte < 0x20 || byte == 0x7f) {
      out += "\\u00";
      out += kHex[byte >> 4];
      out += kHex[byte & 15];
    } else {
      out += c;
    }
  }
  out += '"';
}

std::string Quoted::operator()(std::string_view text) const {
  const std::size_t kept = utf8_prefix(text, kMaxQuoted);
  std::string out;
  append_json_string(out, to_valid_utf8(text.substr(0, kept)));
  if (kept < text.size()) out.insert(out.size() - 1, "...");
  return out;
}

std::string decimal_text(double value, int decimals) {
  char buffer[400];  // the largest double has 309 digits before the point
  const auto result =
      std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::fixed, decimals);
  return {buffer, result.ptr};
}

std::string plain_number(double value) {
  std::string text = decimal_text(value, 6);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.back() == '.') text.pop_back();
  return text;
}

namespace {

// The length in bytes of the first character of `text`; 0 if it is not valid UTF-8.
std::size_t character_length(std::string_view text) {
  const auto byte = [text](std::size_t i) { return static_cast<unsigned char>(text[i]); };
  const unsigned char lead = byte(0);
  if (lead < 0x80) return 1;
  const std::size_t length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
  constexpr std::uint32_t kLeast[] = {0, 0, 0x80, 0x800, 0x10000};
  if (lead < 0xC0 || lead >= 0xF8 || text.size() < length) return 0;
  std::uint32_t code = lead & (0x7FU >> length);
  for (std::size_t i = 1; i < length; ++i) {
    if ((byte(i) & 0xC0) != 0x80) return 0;
    code = code << 6 | (byte(i) & 0x3FU);
  }
  const bool surrogate = code >= 0xD800 && code <= 0xDFFF;
  if (code < kLeast[length] || code > 0x10FFFF || surrogate) return 0;
  return length;
}

// The character must be valid UTF-8.
std::uint32_t code_point(std::string_view character) {
  const auto lead = static_cast<unsigned char>(character.front());
  if (character.size() == 1) return lead;
  std::uint32_t code = lead & (0x7FU >> character.size());
  for (const char c : character.substr(1))
    code = code << 6 | (static_cast<unsigned char>(c) & 0x3FU);
  return code;
}

bool is_harmless(std::uint32_t code) {
  struct Range {
    std::uint32_t first, last;
  };
  constexpr Range kHarmful[] = {
      {0x00, 0x1F},     {0x7F, 0x9F},                        // controls
      {0xAD, 0xAD},     {0x61C, 0x61C},   {0x180E, 0x180E},  // hyphen, letter mark, vowel separator
      {0x200B, 0x200F}, {0x2028, 0x202E}, {0x2060, 0x206F},  // widths, breaks, directions
      {0xFEFF, 0xFEFF}, {0xFFF9, 0xFFFB}, {0xFFFE, 0xFFFF},  // marks; no characters
  };
  return std::none_of(std::begin(kHarmful), std::end(kHarmful), [code](const Range& range) {
    return code >= range.first && code <= range.last;
  });
}

}  // namespace

std::string visible_text(std::string_view text, bool lines) {
  const bool plain = std::all_of(text.begin(), text.end(), [lines](char c) {
    return (c >= ' ' && c <= '~') || (lines && c == '\n');
  });
  if (plain) return std::string(text);
  static constexpr char kHex[] = "0123456789abcdef";
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const std::size_t length = character_length(text);
    const std::string_view character = text.substr(0, std::max<std::size_t>(length, 1));
    text.remove_prefix(character.size());
    const std::uint32_t code = length == 0 ? 0 : code_point(character);
    if (length == 0) {
      out += "\xEF\xBF\xBD";
    } else if (is_harmless(code) || (lines && code == '\n')) {
      out += character;
    } else {
      out += "\\u";
      for (int shift = 12; shift >= 0; shift -= 4) out += kHex[code >> shift & 15];
    }
  }
  return out;
}

namespace {

constexpr std::uint32_t kReplacement = 0xFFFD;

void append_character(std::string& out, std::uint32_t code) {
  const auto add = [&out](std::uint32_t byte) { out += static_cast<char>(byte); };
  const auto continue_with = [&](int shift) { add(0x80 | (code >> shift & 0x3F)); };
  if (code < 0x80) return add(code);
  if (code < 0x800) {
    add(0xC0 | code >> 6);
  } else if (code < 0x10000) {
    add(0xE0 | code >> 12);
    continue_with(6);
  } else {
    add(0xF0 | code >> 18);
    continue_with(12);
    continue_with(6);
  }
  continue_with(0);
}

}  // namespace

void Utf16Decoder::add(std::string_view bytes, std::string& utf8) {
  for (const char c : bytes) {
    const auto byte = static_cast<std::uint8_t>(c);
    half_ = !half_;
    if (half_) {
      first_byte_ = byte;
    } else {
      add_unit(big_endian_ ? first_byte_ << 8U | byte : byte << 8U | first_byte_, utf8);
    }
  }
}

void Utf16Decoder::add_unit(std::uint32_t unit, std::string& utf8) {
  const bool is_high = unit >= 0xD800 && unit < 0xDC00;
  const bool is_low = unit >= 0xDC00 && unit < 0xE000;
  if (high_ != 0 && is_low) {
    append_character(utf8, 0x10000 + ((high_ - 0xD800) << 10U) + (unit - 0xDC00));
    high_ = 0;
    return;
  }
  if (high_ != 0) append_character(utf8, kReplacement);
  high_ = is_high ? unit : 0;
  if (!is_high) append_character(utf8, is_low ? kReplacement : unit);
}

void Utf16Decoder::finish(std::string& utf8) {
  if (half_ || high_ != 0) append_character(utf8, kReplacement);
  half_ = false;
  high_ = 0;
}

std::string to_valid_utf8(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::size_t length = character_length(text);
    out += length == 0 ? std::string_view("\xEF\xBF\xBD") : text.substr(0, length);
    text.remove_prefix(length == 0 ? 1 : length);
  }
  return out;
}

}  // namespace tightfit
