// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tightfit {

// The length of the longest prefix of `text` of at most `limit` bytes that ends between characters.
std::size_t utf8_prefix(std::string_view text, std::size_t limit) noexcept;

// Whether UTF-8 text has a control character: U+0000 to U+001F or U+007F to U+009F.
bool has_control_character(std::string_view text) noexcept;

// Lower case for ASCII letters; other bytes stay.
constexpr char lower_case(char c) noexcept {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}
std::string lower_case(std::string_view text);
bool equals_but_for_case(std::string_view a, std::string_view b) noexcept;

// Appends `text` as a JSON string, quotes included. Bytes are passed through as UTF-8; control
// characters are escaped.
void append_json_string(std::string& out, std::string_view text);

// How many bytes of a text a message repeats.
inline constexpr std::size_t kMaxQuoted = 60;

// `text` in double quotes on one line of UTF-8, cut when long. It is an object because
// argument-dependent lookup would prefer std::quoted to a function when given a std::string.
struct Quoted {
  std::string operator()(std::string_view text) const;
};
inline constexpr Quoted quoted;

// `text` without the characters of `blanks` at its ends.
inline std::string_view trimmed(std::string_view text, std::string_view blanks = " \t\r") {
  const std::size_t begin = text.find_first_not_of(blanks);
  if (begin == text.npos) return {};
  return text.substr(begin, text.find_last_not_of(blanks) - begin + 1);
}

// Numbers as text. The decimal point is a point, whatever the locale says.

// Always with this number of decimals.
std::string decimal_text(double value, int decimals);

// With up to six decimals and no trailing zeros: 0.25, 3, 1000.
std::string plain_number(double value);

inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

// `text` with U+FFFD in place of each byte that is not valid UTF-8, as Go writes it to JSON.
std::string to_valid_utf8(std::string_view text);

// Turns UTF-16 into UTF-8, piece by piece. Invalid units become U+FFFD.
class Utf16Decoder {
 public:
  explicit Utf16Decoder(bool big_endian) : big_endian_(big_endian) {}
  void add(std::string_view bytes, std::string& utf8);
  // Call it after the last piece: it writes U+FFFD if a character is incomplete.
  void finish(std::string& utf8);

 private:
  void add_unit(std::uint32_t unit, std::string& utf8);

  bool big_endian_;
  bool half_ = false;  // a byte of a unit has come
  std::uint8_t first_byte_ = 0;
  std::uint32_t high_ = 0;  // the first of two units that make a character
};

// Makes untrusted text safe for a terminal or a log. Control characters, line breaks, invisible
// characters and those that change the direction of text are escaped, such as \u202e. Bytes that
// are not valid UTF-8 become U+FFFD. With `lines`, line breaks stay.
std::string visible_text(std::string_view text, bool lines = false);

}  // namespace tightfit
